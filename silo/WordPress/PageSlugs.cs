using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Members;
using NetworkBackend.Pages;

namespace NetworkBackend.Silo.WordPress;

/// <summary>
/// Names pages after their old URL. The slugs of a centre's pages begin with its id, so that none takes the address of
/// another centre or of the network.
/// </summary>
internal static partial class PageSlugs
{
    private const int MaxLength = 64;

    /// <summary>Possible slugs, the best first. The last ones are unique within the site, and on this server.</summary>
    /// <param name="path">
    /// The part of its URL to name it after: the last one, or the whole path where other pages end in the same.
    /// </param>
    /// <param name="centre">The centre that it belongs to; null for the whole network.</param>
    /// <param name="digest">A text that only this page has.</param>
    public static IEnumerable<PageId> CandidatesBestFirst(
        WordPressItem page,
        string path,
        OrganisationId? centre,
        string digest
    )
    {
        path = LegacyUrlRedirects.NormalisePath(path);
        var name =
            $"{(centre is null ? "" : $"{centre}-")}{NonAlphanumericPattern().Replace(path, "-").Trim('-')}".Trim('-');
        string Ended(string end) =>
            $"{(name.Length + end.Length < MaxLength ? name : name[..(MaxLength - end.Length - 1)].TrimEnd('-'))}-{end}".TrimStart(
                '-'
            );
        var isWhole = name.Length is > 0 and <= MaxLength && !path.Any(it => char.IsLetter(it) && !char.IsAscii(it));
        return new[] { isWhole ? name : "", Ended(page.Id.ToString(CultureInfo.InvariantCulture)), Ended(digest[..12]) }
            .Select(it => PageId.TryFrom(it, out var id) ? id : default)
            .Where(it => it != default && !PageId.Fixed.Contains(it));
    }

    [GeneratedRegex("[^a-z0-9]+")]
    private static partial Regex NonAlphanumericPattern();
}
