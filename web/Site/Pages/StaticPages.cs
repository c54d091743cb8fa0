using NetworkBackend.Centres;
using NetworkBackend.Feeds;
using NetworkBackend.Files;
using NetworkBackend.Html;
using NetworkBackend.Networks;
using NetworkBackend.Pages;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Pages;

/// <summary>The model of a static page.</summary>
/// <param name="Language">The language of title and body.</param>
/// <param name="BodyHtml">The text, as sanitised HTML.</param>
/// <param name="ContactCentres">The centres to list on the contact page.</param>
/// <param name="NationalNetwork">The national network, on the page about it.</param>
/// <param name="Owner">The centre that the page belongs to; null for one of the whole network.</param>
/// <param name="OtherPages">The network's pages of its own, on the page about it.</param>
public sealed record ShownStaticPage(
    string Title,
    string Language,
    string BodyHtml,
    ImmutableArray<CentreView> ContactCentres,
    NetworkView? NationalNetwork,
    OrganisationId? Owner,
    ImmutableArray<PageSummary> OtherPages
)
{
    public ImmutableArray<AttachedFile> Files { get; init; } = [];
}

/// <summary>Renders static pages. The fixed ones have a default text until an editor writes them.</summary>
internal sealed class StaticPages(IGrainFactory grains, PageRenderer renderer) : ISiteSection
{
    private const int MaxOthers = 200;
    public const string About = "om";
    public const string Contact = "kontakt";
    public const string Privacy = "personvern";
    public const string Accessibility = "tilgjengelighet";

    /// <summary>The page in Northern Sámi.</summary>
    public const string Sami = "davvisamegiella";

    /// <summary>The page for people who read with difficulty.</summary>
    public const string Easy = "lettlest";

    public ImmutableArray<string> RootSegments => ["sider", .. PageId.Fixed.Select(it => it.Value)];

    public Task<Outcome<SitePage>>? RenderPage(
        string[] path,
        SiteContext at,
        PageQuery query,
        CancellationToken cancellation
    ) =>
        path switch
        {
            [var text] when PageId.TryFrom(text, out var id) && PageId.Fixed.Contains(id) => RenderStaticPage(
                at,
                id,
                query.Language,
                cancellation
            ),
            ["sider", var text] when PageId.TryFrom(text, out var id) => RenderStaticPage(
                at,
                id,
                query.Language,
                cancellation
            ),
            _ => null,
        };

    public IAsyncEnumerable<SitemapEntry> SitemapEntries(SiteContext at, CancellationToken cancellation) =>
        SitemapEntry
            .ReadAll<PageView>(
                (last, maxCount) => grains.PageQueries.List(last?.Id.Value, maxCount, cancellation),
                it => IsOwnedByClosedCentre(at, it.Centre) ? null : new(it.Slug.Path, it.Changed)
            )
            .Concat(PageId.Fixed.Select(it => new SitemapEntry(it.Path)).ToAsyncEnumerable())
            .DistinctBy(it => it.PagePath);

    internal static bool IsOwnedByClosedCentre(SiteContext at, OrganisationId? owner) =>
        at.ClosedCentres.Any(it => it.Id == owner);

    /// <summary>Returns the default text of a fixed page; null for others.</summary>
    internal static (string Title, string Text)? DefaultTextOf(PageId id, SiteWords words) =>
        id.Value switch
        {
            About => (words.About, words.AboutText),
            Contact => (words.Contact, words.ContactText),
            Privacy => (words.Privacy, words.PrivacyText),
            Accessibility => (words.Accessibility, words.AccessibilityText),
            Easy => (EasyToReadText.Title, EasyToReadText.Text),
            Sami => (SamiText.Title, SamiText.Text),
            _ => null,
        };

    /// <summary>The language of a page that has only one; null for others.</summary>
    internal static string? FixedLanguageOf(PageId id) =>
        id.Value switch
        {
            Sami => "se",
            Easy => "nb-x-lettlest",
            _ => null,
        };

    private async Task<Outcome<SitePage>> RenderStaticPage(
        SiteContext at,
        PageId slug,
        string? language,
        CancellationToken cancellation
    )
    {
        var words = at.Words;
        var id = await grains.PageQueries.GetId(slug, cancellation);
        var written = await grains.Page(id).Get(cancellation);
        if (written.Value is { } found && found.Slug != slug)
        {
            return new SitePage(Content: null, at.Links.PathOf(found.Slug));
        }

        var text = written.Value is { } page
            ? Languages.Choose(page.Texts, language ?? words.Language, it => it.Language)
            : null;
        var available = text is null ? DefaultTextOf(id, words) : (text.Title, text.Body);
        if (available is not { } content)
        {
            return SiteRefusals.NoSuchPage;
        }

        var centres = id.Value is Contact or Easy or Sami ? at.Centres : [];
        var network = id.Value == About ? at.NationalNetwork : null;
        var others =
            id.Value == About
                ? (await grains.PageQueries.ListByCentre(null, MaxOthers, cancellation)).RemoveAll(it =>
                    PageId.Fixed.Contains(it.Id)
                )
                : [];
        return await renderer.RenderSitePage<StaticPage>(
            at,
            new ShownStaticPage(
                content.Title,
                FixedLanguageOf(id) ?? text?.Language ?? words.Language,
                HtmlSanitizer.RenderMarkdown(
                    content.Text.Replace("](/", $"]({at.PublicOrigin}/", StringComparison.Ordinal)
                ),
                [.. centres.OrderBy(it => it.Profile.Kind).ThenBy(it => it.Profile.Name, StringComparer.Ordinal)],
                network,
                written.Value?.Centre,
                others
            )
            {
                Files = written.Value?.Files ?? [],
            }
        );
    }
}
