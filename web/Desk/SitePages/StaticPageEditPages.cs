using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Pages;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Pages;

namespace NetworkBackend.Web.Desk.SitePages;

/// <summary>The model of a static page's edit form.</summary>
/// <param name="Id">Its id; <c>ny</c> for a new page.</param>
/// <param name="Others">The texts in other languages, which stay as they are.</param>
/// <param name="Form">The form of the text in the language of the interface.</param>
public sealed record StaticPageForm(string Id, ImmutableArray<UpdateText> Others, Form<UpdateText> Form)
    : IFormModel<UpdateText>
{
    /// <summary>True for a stored page that the caller edits, unless the site always has it.</summary>
    public bool MayRemove { get; init; }
}

/// <summary>The model of the list of static pages.</summary>
/// <param name="Own">The centre's own pages.</param>
/// <param name="OfAll">The pages of the whole network.</param>
/// <param name="MayEditAll">True if the caller can write these.</param>
public sealed record SitePageLists(ImmutableArray<PageSummary> Own, ImmutableArray<PageSummary> OfAll, bool MayEditAll);

/// <summary>Edits the site's static pages. For the centres that coordinate the network, and for a centre its own pages.</summary>
internal sealed class StaticPageEditPages(IGrainFactory grains, PageRenderer renderer, FormEditor editor) : IDeskSection
{
    private const int Most = 500;

    /// <summary>The input that says whose a new page is, and its values.</summary>
    private const string Owner = "eier",
        WholeNetwork = "alle",
        OwnCentre = "senter";

    public static DeskMenuEntry Menu { get; } =
        new(9, links => links.SitePages, at => at.Words.PagesOfTheSite)
        {
            Help = words => words.HelpWithPages,
            IsMore = true,
        };

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("sitePagesPage", "GET", DeskLinks.Routes.SitePages, Role.Reader, List),
        new("sitePagePage", "GET", DeskLinks.Routes.SitePage(new("{side}")), Role.Reader, renderer.Shows<SitePagePage, StaticPageForm>(Load)),
        new("saveSitePage", "POST", DeskLinks.Routes.SitePage(new("{side}")), Role.Editor, editor.Saves<SitePagePage, StaticPageForm>(Load, Write))
            { TakesFiles = true },
        new("removeSitePage", "POST", DeskLinks.Routes.SitePageRemoval(new("{side}")), Role.Editor, Remove) { Buttons = [DeskButtons.Erase] },
    ];

    private async Task<DeskResponse> List(DeskRequest request, CancellationToken cancellation) =>
        await renderer.Desk<SitePagesPage>(
            request.At,
            new SitePageLists(
                await grains.PageQueries.OfCentre(request.Organisation, Most, cancellation),
                await grains.PageQueries.OfCentre(null, Most, cancellation),
                await grains.PageQueries.MayEditAll(request.By, cancellation)
            )
        );

    /// <summary>The page in the language of the interface; its text in another language, or the usual one, if there is none.</summary>
    private async Task<StaticPageForm?> Load(DeskRequest request, CancellationToken cancellation)
    {
        var name = request.Values["side"];
        var isNew = name == DeskLinks.New;
        var isNamed = PageId.TryFrom(name, out var id) && !isNew;
        var words = request.At.Words;
        var page = isNamed ? (await grains.Page(id).Get(cancellation)).Value : null;
        var onlyLanguage = isNamed ? StaticPages.LanguageOf(id) : null;
        var language = words.IsEnglish && onlyLanguage is not null ? "nb" : words.Language; // the Sámi and easy-read pages have no English text
        var text = page?.Texts.OrderBy(it => it.Language != language).FirstOrDefault();
        var usual = isNamed ? StaticPages.FixedText(id, request.At.Site.Words) : null;
        var (title, body) = text is not null ? (text.Title, text.Body) : usual ?? ("", "");
        var others = page?.Texts.RemoveAll(it => it.Language == language) ?? [];
        Form<UpdateText> form = new(new UpdateText(language, title, body))
        {
            Version = page?.Version ?? 0,
            History = new(StaticPageVersions.Name, name),
            IsPublic = true,
            Known = others.Select(PublicForm.TextOf),
            Files = page?.Files ?? [],
        };
        var mayEditAll = await grains.PageQueries.MayEditAll(request.By, cancellation);
        if (isNew && mayEditAll && request.At.IsCentre)
        {
            (string, string)[] owners =
            [
                (WholeNetwork, words.PagesOfAll),
                (OwnCentre, request.At.Site.NameOf(request.Organisation)),
            ];
            form.Add(Field.Radios(words.WhosePage, Owner, owners, WholeNetwork));
        }

        form.Text(UpdateTextFields.Title, words.Title, "tittel-side")
            .Text(UpdateTextFields.Body, words.Text, "tekst-side", input =>
                input with
                {
                    Type = InputType.Editor,
                    Language = onlyLanguage ?? text?.Language,
                }
            );
        var mayEdit = mayEditAll || (page?.Centre is { } centre && request.By.MayEditFor(centre));
        return new(name, others, form) { MayRemove = mayEdit && page is not null && !PageId.Fixed.Contains(id) };
    }

    private async Task<Outcome<DeskResponse>> Write(Edit edit, StaticPageForm page, CancellationToken cancellation)
    {
        var request = edit.Request;
        if (!PageId.TryFrom(page.Id, out var id))
        {
            return DeskWords.Unreadable(request.At.Words.NameNeedsLetters);
        }

        PageChange change = new(
            [page.Form.Bind(request), .. page.Others],
            [.. edit.Files.Select(it => it.Id)],
            request.ErasesEarlier
        );
        var saved =
            page.Id == DeskLinks.New
                ? await Create(request, change, cancellation)
                : await grains.Page(id).Revise(edit.Command, change, cancellation);
        return saved.Select(it => DeskResponse.To(request.At.Site.Links.Of(it.Id)) with { HasSaved = true });
    }

    private async Task<Outcome<PageView>> Create(
        DeskRequest request,
        PageChange content,
        CancellationToken cancellation
    )
    {
        var isOwn = request.At.IsCentre && request.Text(Owner) != WholeNetwork;
        OrganisationId? centre = isOwn ? request.Organisation : null;
        Outcome<PageView> created = DeskWords.Unreadable(request.At.Words.NameNeedsLetters);
        foreach (var id in NewPageIds.For(content.Texts[0].Title, centre, request.Digest()))
        {
            created = await grains.Page(id).Create(request.Command($":{id}"), new(centre, content), cancellation);
            if (created.Refusal?.Code != "page.id_taken")
            {
                break;
            }
        }

        return created;
    }

    private async Task<DeskResponse> Remove(DeskRequest request, CancellationToken cancellation)
    {
        if (!PageId.TryFrom(request.Values["side"], out var id))
        {
            return request.ToSection();
        }

        var removed =
            request.Button == DeskButtons.Erase
                ? await grains.Page(id).Remove(request.Command(), cancellation)
                : request.At.Words.UnknownButton;
        return removed.Succeeded
            ? DeskResponse.To(request.At.Links.SitePages, SharedMessages.Deleted)
            : await List(request.With(removed.Refusal), cancellation);
    }
}
