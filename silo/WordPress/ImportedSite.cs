using System.Collections.Immutable;
using System.Globalization;
using System.Net;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Sources.Cleaning;
using NetworkBackend.Sources.Reading.Markup;
using NetworkBackend.Updates;

namespace NetworkBackend.Silo.WordPress;

/// <summary>A WordPress site, and what its items become here. Pure.</summary>
/// <param name="Export">What the site has.</param>
/// <param name="Owner">The centre that it belongs to; null for the site of the network.</param>
/// <param name="Centres">All centres.</param>
internal sealed record ImportedSite(WordPressExport Export, OrganisationId? Owner, ImmutableArray<CentreView> Centres)
{
    private const int LongestTag = UpdateContentLimits.Tags;
    private const int MostTags = UpdateContentLimits.TagsItems;

    /// <summary>The path of a site that shares its host with others, as in a network of sites; else empty.</summary>
    public string Folder { get; } = Export.Home?.AbsolutePath.TrimEnd('/') ?? "";

    /// <summary>The host of the site.</summary>
    public string Host { get; } = Export.Home?.IdnHost ?? "";

    /// <summary>The plugin that kept elsewhere who may read the texts; null if there is no sign of one.</summary>
    public string? Guard { get; } = Restriction.PluginOf(Export.Items);

    /// <summary>
    /// A text that only this item has on this server, because ids are unique only within one site. With <paramref name="isOld"/> as release 0.3.0 derived it,
    /// which took the sites of a host for one.
    /// </summary>
    public string DigestOf(WordPressItem item, string more = "", bool isOld = false) =>
        Digest.Of(
            $"{(Uri.TryCreate(item.Link, UriKind.Absolute, out var at) ? at.Host : "")}{(isOld ? "" : Folder)} {(item.Id == 0 ? item.Link : item.Id)} {more}",
            24
        );

    /// <summary>A command of the import. Repeating it changes nothing.</summary>
    public Command CommandFor(string step, WordPressItem item, bool isOld = false) =>
        new(Caller.System, $"{WrittenHere.Prefix}{step}:{DigestOf(item, isOld: isOld)}", "");

    /// <summary>
    /// The part of a page's URL that it is named after. WordPress allows the same last part below different pages, so it is the whole path for these.
    /// </summary>
    public string NamingPathOf(WordPressItem page)
    {
        var isAlone =
            page.Parent == 0
            && page.Slug.Length > 0
            && Export.Items.Count(it => it is { Type: "page", Status: "publish" } && it.Slug == page.Slug) == 1;
        var path =
            !isAlone && Uri.TryCreate(page.Link, UriKind.Absolute, out var link) ? link.AbsolutePath.Trim('/') : "";
        path = path.StartsWith(Folder.Trim('/'), StringComparison.Ordinal) ? path[Folder.Trim('/').Length..] : path;
        return path.Trim('/') is { Length: > 0 } whole ? whole : page.Slug;
    }

    /// <summary>The centre of a post: the one that a category names, else that of the site.</summary>
    public OrganisationId? OwnerOf(WordPressItem post) =>
        Centres.FirstOrDefault(it => post.Categories.Any(category => Is(it, category)))?.Id ?? Owner;

    /// <summary>The centre that a category names; null for another category.</summary>
    public OrganisationId? CentreOf(WordPressTerm category) => Centres.FirstOrDefault(it => Is(it, category))?.Id;

    /// <summary>The tags of an update: categories that name no centre, and tags. The second part does not fit.</summary>
    public (ImmutableArray<string> Taken, ImmutableArray<string> Left) TagsOf(WordPressItem post)
    {
        string[] all =
        [
            .. post
                .Categories.Where(it => CentreOf(it) is null && !IsNone(it))
                .Concat(post.Tags)
                .Select(TagOf)
                .Where(it => it.Length > 0)
                .Distinct(),
        ];
        ImmutableArray<string> taken = [.. all.Where(it => it.Length <= LongestTag).Take(MostTags)];
        return (taken, [.. all.Except(taken)]);
    }

    public static string TagOf(WordPressTerm term) => Plain(term.Name);

    /// <summary>True for the category of posts without one.</summary>
    public static bool IsNone(WordPressTerm category) =>
        category.Slug is "uncategorized" or "ukategorisert" or "uten-kategori" or "ukategoriserte";

    /// <summary>The title, or the first sentence of a text without one, or the name of a file.</summary>
    public static string TitleOf(WordPressItem item, string text)
    {
        if (Plain(item.Title) is { Length: > 0 } title)
        {
            return WrittenText.TruncateTitle(title);
        }

        if (item.Upload is { } upload)
        {
            return Path.GetFileNameWithoutExtension(Uri.UnescapeDataString(new Uri(upload.Address).AbsolutePath));
        }

        return Titles.ChooseTitle(null, text, isMade: false)
            ?? string.Create(CultureInfo.InvariantCulture, $"Uten tittel ({item.Id})");
    }

    /// <summary>The language of an item. Plugins for several languages store it as a term.</summary>
    public string LanguageOf(WordPressItem item, string text) =>
        WrittenLanguage.Of(text, item.Terms.FirstOrDefault(it => it.Kind == "language")?.Slug ?? Export.Language);

    public static string Plain(string html) => FeedHeading.FromHtml(html) ?? "";

    private static bool Is(CentreView centre, WordPressTerm category) =>
        centre.Id.Value == category.Slug
        || centre.Profile.Name.Equals(WebUtility.HtmlDecode(category.Name), StringComparison.OrdinalIgnoreCase);
}
