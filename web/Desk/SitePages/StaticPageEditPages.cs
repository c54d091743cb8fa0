using System.Collections.Immutable;
using NetworkBackend.Callers;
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
    : IFormModel<UpdateText>;

/// <summary>The model of the list of static pages.</summary>
/// <param name="Own">The centre's own pages.</param>
/// <param name="OfAll">The pages of the whole network.</param>
public sealed record SitePageLists(ImmutableArray<PageSummary> Own, ImmutableArray<PageSummary> OfAll);

/// <summary>Edits the site's static pages. For the centres that coordinate the network, and for a centre its own pages.</summary>
internal sealed class StaticPageEditPages(IGrainFactory grains, PageRenderer renderer, FormEditor editor) : IDeskSection
{
    private const int Most = 500;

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
    ];

    private async Task<DeskResponse> List(DeskRequest request, CancellationToken cancellation) =>
        await renderer.Desk<SitePagesPage>(
            request.At,
            new SitePageLists(
                await grains.PageQueries.OfCentre(request.Organisation, Most, cancellation),
                await grains.PageQueries.OfCentre(null, Most, cancellation)
            )
        );

    /// <summary>The page in the language of the interface; its text in another language, or the usual one, if there is none.</summary>
    private async Task<StaticPageForm?> Load(DeskRequest request, CancellationToken cancellation)
    {
        var name =
            request.Values["side"] == DeskLinks.New
                ? SiteLinks.Slug(request.Line("tittel-side", int.MaxValue))
                : request.Values["side"];
        var isNamed = PageId.TryFrom(name, out var id);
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
        return new(
            request.Values["side"],
            others,
            form.Text(UpdateTextFields.Title, words.Title, "tittel-side")
                .Text(UpdateTextFields.Body, words.Text, "tekst-side", input =>
                    input with
                    {
                        Type = InputType.Editor,
                        Language = onlyLanguage ?? text?.Language,
                    }
                )
        );
    }

    private async Task<Outcome<DeskResponse>> Write(Edit edit, StaticPageForm page, CancellationToken cancellation)
    {
        var request = edit.Request;
        if (!PageId.TryFrom(page.Form.History!.Id, out var id))
        {
            return DeskWords.Unreadable(request.At.Words.NameNeedsLetters);
        }

        var saved = await grains
            .Page(id)
            .Revise(
                edit.Command,
                new(
                    [page.Form.Bind(request), .. page.Others],
                    [.. edit.Files.Select(it => it.Id)],
                    request.ErasesEarlier
                ),
                cancellation
            );
        return saved.Select(_ => DeskResponse.To(request.At.Site.Links.Of(id)) with { HasSaved = true });
    }
}
