using System.Globalization;
using System.Text;
using NetworkBackend.Activities;
using NetworkBackend.Consultations;
using NetworkBackend.Feeds;
using NetworkBackend.Html;
using NetworkBackend.Ids;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Pages;
using NetworkBackend.Updates;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Layout;

/// <summary>
/// The paths of the site's pages. That of an update, activity or consultation contains its title for readers and ends in its id. Only the id counts, so links
/// stay valid when the title changes.
/// </summary>
/// <param name="Prefix">The language prefix: empty, <c>/nn</c> or <c>/en</c>.</param>
public sealed record SiteLinks(string Prefix)
{
    private const int LongestTitle = 60;

    public string Front => Prefix.Length == 0 ? "/" : Prefix;

    public string News => $"{Prefix}/nyheter";

    public string Activities => $"{Prefix}/aktiviteter";

    public string Materials => $"{Prefix}/ressurser";

    public string Offerings => $"{Prefix}/tilbud";

    public string Centres => $"{Prefix}/sentre";

    public string Networks => $"{Prefix}/nettverk";

    public string Responses => $"{Prefix}/horingssvar";

    public string Search => $"{Prefix}/sok";

    public string Share => $"{Prefix}/del";

    public string About => $"{Prefix}/om";

    public string Contact => $"{Prefix}/kontakt";

    public string Privacy => $"{Prefix}/personvern";

    public string Accessibility => $"{Prefix}/tilgjengelighet";

    public string Easy => $"{Prefix}/lettlest";

    public string Sami => $"{Prefix}/davvisamegiella";

    public string Of(UpdateId id, string? title) => $"{News}/{Named(title, id.Value)}";

    public string Of(ActivityId id, string? title) => $"{Activities}/{Named(title, id.Value)}";

    /// <param name="id">The offering.</param>
    /// <param name="centre">The name of its centre, which stands in the path instead of the title: it must not tell others what somebody needs.</param>
    public string Of(OfferingId id, string? centre) => $"{Offerings}/{Named(centre, id.Value)}";

    public string Of(ConsultationId id, string? title) => $"{Responses}/{Named(title, id.Value)}";

    /// <summary>The page of an announcement's source.</summary>
    public string Of(Announced source) =>
        source.Activity is { } activity ? Of(activity, title: null) : Of(source.Consultation!.Value, title: null);

    public string Of(OrganisationId id) => $"{Centres}/{id}";

    /// <summary>The page of a member organisation.</summary>
    public string OfMember(OrganisationId id) => $"{Prefix}/organisasjoner/{id}";

    public string Of(NetworkId id) => $"{Networks}/{id}";

    public string Of(PageId id) => $"{Prefix}{id.Path}";

    /// <summary>Returns the path of the same page in a language.</summary>
    /// <param name="words">The texts of that language.</param>
    /// <param name="path">The path in any language.</param>
    public static string In(SiteWords words, string path)
    {
        var bare = Site.Split(path).Path;
        return bare == "/" ? new SiteLinks(words.Prefix).Front : words.Prefix + bare;
    }

    /// <summary>Keeps the reader's language in an address that staff typed, if it is that of a list or of one of its pages.</summary>
    public string Localised(string address)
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
            $"{Prefix}/sider",
        ];
        var path = $"{Prefix}{address.Split('?', '#')[0]}/";
        return lists.Any(it => path.StartsWith($"{it}/", StringComparison.Ordinal)) ? Prefix + address : address;
    }

    /// <summary>The query string for feeds and calendars, which are in Norwegian without one.</summary>
    public string LanguageQuery => Prefix == SiteWords.English.Prefix ? "?lang=en" : "";

    /// <summary>Returns the path of a feed's RSS document.</summary>
    public string FeedOf(FeedId feed) => $"/feeds/{feed}.rss{LanguageQuery}";

    /// <summary>Returns the id at the end of a path segment; null if there is none.</summary>
    public static TId? IdIn<TId>(string part, string prefix)
        where TId : struct, IId<TId>
    {
        var at = part.LastIndexOf($"{prefix}-", StringComparison.Ordinal);
        return at >= 0 && (at == 0 || part[at - 1] == '-') && TId.TryFrom(part[at..], out var id) ? id : null;
    }

    /// <summary>Converts a title to a URL slug: lower-case letters, digits and hyphens, truncated between words.</summary>
    public static string Slug(string title)
    {
        StringBuilder slug = new(LongestTitle + 10);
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
                if (slug.Length >= LongestTitle)
                {
                    break;
                }

                slug.Append('-');
            }
        }

        var whole = slug.ToString().Trim('-');
        return whole.Length <= LongestTitle + 20 ? whole : whole[..LongestTitle];
    }

    private static string Named(string? title, string id) =>
        title is null || Slug(title) is not { Length: > 0 } slug ? id : $"{slug}-{id}";
}
