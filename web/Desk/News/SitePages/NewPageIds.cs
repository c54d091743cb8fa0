using NetworkBackend.Pages;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.SitePages;

/// <summary>Chooses the address of a new page: a slug for the whole network, and an id for a centre.</summary>
/// <remarks>
/// An address stays when the title is corrected, and a centre's title may name a visitor. So only the pages of the
/// whole network are named after their titles.
/// </remarks>
internal static class NewPageIds
{
    private const int MaxLength = 64;
    private const int SuffixLength = 6;
    private const int OpaqueLength = 10;

    /// <summary>Possible addresses, the best first. None for a title without letters or digits.</summary>
    /// <param name="digest">A text that only this submission has, so that sending it again finds the same page.</param>
    public static IEnumerable<PageId> CandidatesFor(string title, OrganisationId? centre, string digest)
    {
        var slug = SiteLinks.Slugify(title);
        if (slug.Length == 0)
        {
            yield break;
        }

        string[] names = centre is { } owner
            ? [PageId.PrefixOf(owner) + digest[..OpaqueLength]]
            : [Truncate(slug, MaxLength), $"{Truncate(slug, MaxLength - SuffixLength - 1)}-{digest[..SuffixLength]}"];
        foreach (var candidate in names)
        {
            if (PageId.TryFrom(candidate, out var id))
            {
                yield return id;
            }
        }
    }

    private static string Truncate(string name, int length) => name[..Math.Min(name.Length, length)].TrimEnd('-');
}
