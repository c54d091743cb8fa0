using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Files;
using NetworkBackend.Pages;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Materials;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Pages;

namespace NetworkBackend.Web.Desk.SitePages;

/// <summary>The model of a static page's edit form.</summary>
/// <param name="Id">Its id; <c>ny</c> for a new page.</param>
/// <param name="Version">The expected version; 0 for a new page.</param>
/// <param name="Title">The title in the form.</param>
/// <param name="Body">The text in the form.</param>
public sealed record StaticPageForm(string Id, long Version, string Title, string Body)
{
    /// <summary>The texts in other languages.</summary>
    public ImmutableArray<UpdateText> Others { get; init; } = [];

    /// <summary>Its files.</summary>
    public ImmutableArray<AttachedFile> Files { get; init; } = [];

    /// <summary>The <see cref="FileUploads.Sign"/> of the stored files.</summary>
    public string FilesBefore { get; init; } = "";

    /// <summary>The authors and titles of the files, and how much of each was checked.</summary>
    public ImmutableArray<FileProperties> Properties { get; init; } = [];

    /// <summary>Files that another centre has.</summary>
    public ImmutableArray<FileId> OfOthers { get; init; } = [];
}

/// <summary>The model of the list of static pages.</summary>
/// <param name="Own">The centre's own pages.</param>
/// <param name="OfAll">The pages of the whole network.</param>
public sealed record SitePageLists(ImmutableArray<PageSummary> Own, ImmutableArray<PageSummary> OfAll);

/// <summary>Edits the site's static pages. For the centres that coordinate the network, and for a centre its own pages.</summary>
internal sealed class StaticPageEditPages(IGrainFactory grains, PageRenderer renderer, FileUploads files) : IDeskSection
{
    private const string New = "ny";
    private const string TitleField = "tittel-side";
    private const string TextField = "tekst-side";
    private const int Most = 500;

    public static DeskMenuEntry Menu { get; } = new(9, "/sider", at => at.Words.PagesOfTheSite) { Help = words => words.HelpWithPages, IsMore = true };

    public ImmutableArray<DeskPage> Pages =>
    [
        new("sitePagesPage", "GET", "/desk/{organisation}/sider", Role.Reader, List),
        new("sitePagePage", "GET", "/desk/{organisation}/sider/{side}", Role.Reader, Show),
        new("saveSitePage", "POST", "/desk/{organisation}/sider/{side}", Role.Editor, Save) { Publishes = Public, TakesFiles = true },
    ];

    private async Task<DeskResponse> List(DeskRequest it, CancellationToken cancellation) =>
        await renderer.Desk<SitePagesPage>(it.At, new SitePageLists(
            await grains.PageQueries.OfCentre(it.Organisation, Most, cancellation), await grains.PageQueries.OfCentre(null, Most, cancellation)));

    /// <summary>Shows a page in the language of the interface, or its default text if nobody has written it yet.</summary>
    private async Task<DeskResponse> Show(DeskRequest it, CancellationToken cancellation)
    {
        var stored = it.Values["side"] != New && PageId.TryFrom(it.Values["side"], out var id) ? await Stored(it, id, cancellation) : new(New, 0, "", "");

        // With unsaved text come the files that were attached to it.
        return await Form(it.At, stored with { Files = await files.Chosen(it, stored.Files, cancellation) });
    }

    /// <summary>Publishes the page in the language of the interface, merged with what others have saved since it was opened. Other languages stay.</summary>
    private async Task<DeskResponse> Save(DeskRequest it, CancellationToken cancellation)
    {
        var name = it.Values["side"] == New ? SiteLinks.Slug(it.Line(TitleField)) : it.Values["side"];
        if (!PageId.TryFrom(name, out var id))
        {
            return await Form(it.At.With(it.At.Words.NameNeedsLetters), await Typed(it, new(it.Values["side"], 0, "", ""), cancellation));
        }

        for (var attempt = 1; ; attempt++)
        {
            var stored = await Stored(it, id, cancellation);
            StoredForm now = new(stored.Version, FieldsOf(stored, it.At));
            var merged = await new SharedForms(grains).Merge(
                it, now, async field => await EarlierText(it, id, cancellation) is { } old ? field == TextField ? old.Body : old.Title : null,
                () => grains.VersionQueries.LastAuthor(it.By, "page", id.Value, cancellation), cancellation);
            var typed = await Typed(merged, stored, cancellation);
            if (FileUploads.Error(it) is { } error)
            {
                return await Form(merged.At.With(error), typed);
            }

            var (page, command) = (grains.Page(id), it.Command(expected: now.ExpectedBy(merged)));
            ImmutableArray<UpdateText> texts = [new(Language(it), typed.Title, typed.Body), .. stored.Others];
            var saved = await page.Revise(command, new(texts, [.. typed.Files.Select(file => file.Id)], it.Has("slett-gammelt")), cancellation);
            if (saved.Succeeded)
            {
                return DeskResponse.To($"{it.At.Site.Words.Prefix}{id.Path}") with { HasSaved = true };
            }

            if (SharedForms.AnswerTo(saved.Refusal, merged, attempt) is { } at)
            {
                return await Form(at, typed);
            }
        }
    }

    /// <summary>The fields of <see cref="SitePagePage"/>.</summary>
    internal static ImmutableArray<SharedField> FieldsOf(StaticPageForm it, DeskContext at) =>
        [SharedField.Line(at.Words.Title, TitleField, it.Title), SharedField.Text(at.Words.Text, TextField, it.Body)];

    private static string Language(DeskRequest it) => it.At.Site.Words.Language;

    private async Task<StaticPageForm> Typed(DeskRequest it, StaticPageForm stored, CancellationToken cancellation) => stored with
    {
        Version = it.Number("versjon") ?? 0, Title = it.Line(TitleField), Body = it.Text(TextField).TrimStart('\n'),
        Files = await files.Chosen(it, stored.Files, cancellation),
    };

    /// <summary>The stored page in the language of the interface; its text in another language, or the usual one, if there is none.</summary>
    private async Task<StaticPageForm> Stored(DeskRequest it, PageId id, CancellationToken cancellation)
    {
        var page = (await grains.Page(id).Get(cancellation)).Value;
        var text = page?.Texts.FirstOrDefault(text => text.Language == Language(it)) ?? page?.Texts.FirstOrDefault();
        var (title, body) = text is not null ? (text.Title, text.Body) : StaticPages.FixedText(id, it.At.Site.Words) ?? ("", "");
        return new(id.Value, page?.Version ?? 0, title, body)
        {
            Others = [.. (page?.Texts ?? []).Where(other => other.Language != Language(it))],
            Files = page?.Files ?? [],
            FilesBefore = FileUploads.Sign(page?.Files ?? []),
        };
    }

    /// <summary>The text on which the form is based.</summary>
    private async Task<UpdateText?> EarlierText(DeskRequest it, PageId id, CancellationToken cancellation) =>
        it.Number("versjon") is > 0 and var version && (await grains.Page(id).Versions(it.By, version + 1, 1, cancellation)).First() is { } then
            ? then.Texts.FirstOrDefault(text => text.Language == Language(it)) : null;

    private async Task<DeskResponse> Form(DeskContext at, StaticPageForm page)
    {
        ImmutableArray<FileId> ids = [.. page.Files.Select(it => it.Id)];
        var own = ids.IsEmpty ? [] : await grains.FileQueries.OfOwner(at.Organisation!.Value, ids, CancellationToken.None);
        return await renderer.Desk<SitePagePage>(
            at, page with { Properties = await files.Properties(page.Files, CancellationToken.None), OfOthers = [.. ids.Except(own.Select(it => it.Id))] });
    }

    private async Task<PublicForm?> Public(DeskRequest it, CancellationToken cancellation)
    {
        var stored = PageId.TryFrom(it.Values.GetValueOrDefault("side"), out var id) ? (await grains.Page(id).Get(cancellation)).Value : null;
        var form = PublicForm.Of([.. stored?.Texts.Select(PublicForm.TextOf) ?? []], $"{it.Line(TitleField)}\n\n{it.Text(TextField)}");
        var now = stored?.Files ?? [];
        return await files.In(form, now, await files.Chosen(it, now, cancellation), it.At.Home, cancellation);
    }
}
