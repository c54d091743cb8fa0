using System.Globalization;
using System.Text;
using NetworkBackend.Activities;
using NetworkBackend.Consultations;
using NetworkBackend.Feeds;
using NetworkBackend.Html;
using NetworkBackend.Ids;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Pages;
using NetworkBackend.Updates;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Layout;

/// <summary>
/// The paths of the site's pages. That of an update, activity or consultation contains its title for readers and ends
/// in its id. Only the id counts, so links stay valid when the title changes.
/// </summary>
/// <param name="LanguagePrefix">The language prefix: empty, <c>/nn</c> or <c>/en</c>.</param>
public sealed record SiteLinks(string LanguagePrefix)
{
    private const int MaxTitleLength = 60;

    public string FrontPagePath => LanguagePrefix.Length == 0 ? "/" : LanguagePrefix;

    public string News => $"{LanguagePrefix}/nyheter";

    public string Activities => $"{LanguagePrefix}/aktiviteter";

    public string Materials => $"{LanguagePrefix}/ressurser";

    public string Offerings => $"{LanguagePrefix}/tilbud";

    public string Centres => $"{LanguagePrefix}/sentre";

    public string Networks => $"{LanguagePrefix}/nettverk";

    public string Responses => $"{LanguagePrefix}/horingssvar";

    public string Search => $"{LanguagePrefix}/sok";

    public string ShareOnWebsite => $"{LanguagePrefix}/del";

    public string About => $"{LanguagePrefix}/om";

    public string Contact => $"{LanguagePrefix}/kontakt";

    public string Privacy => $"{LanguagePrefix}/personvern";

    public string Accessibility => $"{LanguagePrefix}/tilgjengelighet";

    public string EasyToRead => $"{LanguagePrefix}/lettlest";

    public string SamiLanguagePage => $"{LanguagePrefix}/davvisamegiella";

    public string PathOf(UpdateId id, string? title) => $"{News}/{SlugWithId(title, id.Value)}";

    public string PathOf(ActivityId id, string? title) => $"{Activities}/{SlugWithId(title, id.Value)}";

    /// <param name="id">The offering.</param>
    /// <param name="centre">
    /// The name of its centre, which stands in the path instead of the title: it must not reveal to others what
    /// somebody needs.
    /// </param>
    public string PathOf(OfferingId id, string? centre) => $"{Offerings}/{SlugWithId(centre, id.Value)}";

    public string PathOf(ConsultationId id, string? title) => $"{Responses}/{SlugWithId(title, id.Value)}";

    /// <summary>The page of an announcement's source.</summary>
    public string PathOf(Announced source) =>
        source.Activity is { } activity
            ? PathOf(activity, title: null)
            : PathOf(source.Consultation!.Value, title: null);

    public string PathOf(OrganisationId id) => $"{Centres}/{id}";

    /// <summary>The page of a member organisation.</summary>
    public string PathOfMember(OrganisationId id) => $"{LanguagePrefix}/organisasjoner/{id}";

    public string PathOf(NetworkId id) => $"{Networks}/{id}";

    public string PathOf(PageId id) => $"{LanguagePrefix}{id.Path}";

    /// <summary>Returns the path of the same page in a language.</summary>
    /// <param name="words">The texts of that language.</param>
    /// <param name="path">The path in any language.</param>
    public static string PathInLanguage(SiteWords words, string path)
    {
        var bare = Site.SplitLanguagePrefix(path).Path;
        return bare == "/" ? new SiteLinks(words.Prefix).FrontPagePath : words.Prefix + bare;
    }

    /// <summary>
    /// Keeps the reader's language in an address that staff typed, if it is that of a list or of one of its pages.
    /// </summary>
    public string LocaliseKnownSitePath(string address)
    {
        string[] lists =
        [
            News,
            Activities,
            Materials,
            Offerings,
            Centres,
            Networks,
            Responses,
            About,
            Contact,
            $"{LanguagePrefix}/sider",
        ];
        var path = $"{LanguagePrefix}{address.Split('?', '#')[0]}/";
        return lists.Any(it => path.StartsWith($"{it}/", StringComparison.Ordinal))
            ? LanguagePrefix + address
            : address;
    }

    /// <summary>The query string for feeds and calendars, which are in Norwegian without one.</summary>
    public string LanguageQueryString => LanguagePrefix == SiteWords.English.Prefix ? "?lang=en" : "";

    /// <summary>Returns the path of a feed's RSS document.</summary>
    public string FeedPathOf(FeedId feed) => $"/feeds/{feed}.rss{LanguageQueryString}";

    /// <summary>Returns the id at the end of a path segment; null if there is none.</summary>
    public static TId? ParseTrailingId<TId>(string part, string prefix)
        where TId : struct, IId<TId>
    {
        var at = part.LastIndexOf($"{prefix}-", StringComparison.Ordinal);
        return at >= 0 && (at == 0 || part[at - 1] == '-') && TId.TryFrom(part[at..], out var id) ? id : null;
    }

    /// <summary>
    /// Converts a title to a URL slug: lower-case letters, digits and hyphens, truncated between words.
    /// </summary>
    public static string Slugify(string title)
    {
        StringBuilder slug = new(MaxTitleLength + 10);
        foreach (
            var c in title
                .ToLowerInvariant()
                .Replace("æ", "ae", StringComparison.Ordinal)
                .Replace('ø', 'o')
                .Replace('đ', 'd')
                .Replace('ŋ', 'n')
                .Replace('ŧ', 't')
                .NormalizeLeniently(NormalizationForm.FormD)
        )
        {
            if (char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c))
            {
                slug.Append(c);
            }
            else if (
                CharUnicodeInfo.GetUnicodeCategory(c) != UnicodeCategory.NonSpacingMark
                && slug.Length > 0
                && slug[^1] != '-'
            )
            {
                if (slug.Length >= MaxTitleLength)
                {
                    break;
                }

                slug.Append('-');
            }
        }

        var whole = slug.ToString().Trim('-');
        return whole.Length <= MaxTitleLength + 20 ? whole : whole[..MaxTitleLength];
    }

    private static string SlugWithId(string? title, string id) =>
        title is null || Slugify(title) is not { Length: > 0 } slug ? id : $"{slug}-{id}";
}
