using System.Globalization;
using System.Net;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Formats.FeedParsing.Reading.Markup;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Members;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;

namespace NetworkBackend.Silo.WordPress;

/// <summary>A WordPress site, and what its items become here. Pure.</summary>
/// <param name="Export">What the site has.</param>
/// <param name="OwningCentre">The centre that it belongs to; null for the site of the network.</param>
/// <param name="Centres">All centres.</param>
internal sealed record ImportedSite(
    WordPressExport Export,
    OrganisationId? OwningCentre,
    ImmutableArray<CentreView> Centres
)
{
    private const int MaxTagLength = UpdateContentLimits.Tags;
    private const int MaxTags = UpdateContentLimits.TagsItems;

    /// <summary>The path of a site that shares its host with others, as in a network of sites; else empty.</summary>
    public string BasePath { get; } = Export.HomeUrl?.AbsolutePath.TrimEnd('/') ?? "";

    public string Host { get; } = Export.HomeUrl?.IdnHost ?? "";

    /// <summary>The plugin that kept elsewhere who may read the texts; null if there is no sign of one.</summary>
    public string? RestrictionPlugin { get; } = AccessRestrictions.FindRestrictionPlugin(Export.Items);

    /// <summary>
    /// A text that only this item has on this server, because ids are unique only within one site. With
    /// <paramref name="isOld"/> as release 0.3.0 derived it, which took the sites of a host for one.
    /// </summary>
    public string UniqueHashOf(WordPressItem item, string more = "", bool isOld = false) =>
        Digest.Of(
            $"{(Uri.TryCreate(item.Url, UriKind.Absolute, out var url) ? url.Host : "")}{(isOld ? "" : BasePath)} {(item.Id == 0 ? item.Url : item.Id)} {more}",
            24
        );

    public PictureId PictureIdOf(WordPressItem upload, OrganisationId owner) =>
        new($"pic-{UniqueHashOf(upload, owner.Value)}");

    /// <summary>A command of the import. Repeating it changes nothing.</summary>
    public Command CommandFor(string step, WordPressItem item, bool isOld = false) =>
        new(Caller.System, $"{ImportHistory.Prefix}{step}:{UniqueHashOf(item, isOld: isOld)}", "");

    /// <summary>
    /// The part of a page's URL that it is named after. WordPress allows the same last part below different pages, so
    /// it is the whole path for these.
    /// </summary>
    public string PathToDerivePageIdFrom(WordPressItem page)
    {
        var isAlone =
            page.ParentId == 0
            && page.Slug.Length > 0
            && Export.Items.Count(it => it is { Type: "page", Status: "publish" } && it.Slug == page.Slug) == 1;
        var path =
            !isAlone && Uri.TryCreate(page.Url, UriKind.Absolute, out var link) ? link.AbsolutePath.Trim('/') : "";
        path = path.StartsWith(BasePath.Trim('/'), StringComparison.Ordinal) ? path[BasePath.Trim('/').Length..] : path;
        return path.Trim('/') is { Length: > 0 } whole ? whole : page.Slug;
    }

    /// <summary>The centre of a post: the one that a category names, else that of the site.</summary>
    public OrganisationId? OwnerOf(WordPressItem post) =>
        Centres.FirstOrDefault(it => post.Categories.Any(category => IsCentreNamedByCategory(it, category)))?.Id
        ?? OwningCentre;

    /// <summary>The centre that a category names; null for another category.</summary>
    public OrganisationId? CentreNamedByCategory(WordPressTerm category) =>
        Centres.FirstOrDefault(it => IsCentreNamedByCategory(it, category))?.Id;

    /// <summary>
    /// The tags of an update: categories that name no centre, and tags. The second part does not fit.
    /// </summary>
    public (ImmutableArray<string> Taken, ImmutableArray<string> Left) SplitTakenAndSkippedTags(WordPressItem post)
    {
        string[] all =
        [
            .. post
                .Categories.Where(it => CentreNamedByCategory(it) is null && !IsUncategorised(it))
                .Concat(post.Tags)
                .Select(TagNameOf)
                .Where(it => it.Length > 0)
                .Distinct(),
        ];
        ImmutableArray<string> taken = [.. all.Where(it => it.Length <= MaxTagLength).Take(MaxTags)];
        return (taken, [.. all.Except(taken)]);
    }

    public static string TagNameOf(WordPressTerm term) => ToPlainText(term.NameHtml);

    /// <summary>True for the category of posts without one.</summary>
    public static bool IsUncategorised(WordPressTerm category) =>
        category.Slug is "uncategorized" or "ukategorisert" or "uten-kategori" or "ukategoriserte";

    /// <summary>The title, or the first sentence of a text without one, or the name of a file.</summary>
    public static string TitleOf(WordPressItem item, string text)
    {
        if (ToPlainText(item.TitleHtml) is { Length: > 0 } title)
        {
            return StoredTextFactory.TruncateTitle(title);
        }

        if (item.Upload is { } upload)
        {
            return Path.GetFileNameWithoutExtension(Uri.UnescapeDataString(new Uri(upload.Url).AbsolutePath));
        }

        return FeedItemTitles.ChooseTitle(null, text, isMade: false)
            ?? string.Create(CultureInfo.InvariantCulture, $"Uten tittel ({item.Id})");
    }

    /// <summary>The language of an item. Plugins for several languages store it as a term.</summary>
    public string LanguageOf(WordPressItem item, string text) =>
        LanguageDetector.Detect(
            text,
            item.Terms.FirstOrDefault(it => it.Taxonomy == "language")?.Slug ?? Export.Language
        );

    public static string ToPlainText(string html) => FeedTitleText.HtmlToPlainLine(html) ?? "";

    private static bool IsCentreNamedByCategory(CentreView centre, WordPressTerm category) =>
        centre.Id.Value == category.Slug
        || centre.Profile.Name.Equals(WebUtility.HtmlDecode(category.NameHtml), StringComparison.OrdinalIgnoreCase);
}
