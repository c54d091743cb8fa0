using NetworkBackend.Pages;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.SitePages;

/// <summary>Names a new page after its centre and its title.</summary>
internal static class NewPageIds
{
    private const int Longest = 64;
    private const int SuffixLength = 6;

    /// <summary>Possible ids, the best first. None for a title without letters or digits.</summary>
    /// <param name="digest">A text that only this submission has, so that sending it again finds the same page.</param>
    public static IEnumerable<PageId> CandidatesFor(string title, OrganisationId? centre, string digest)
    {
        var slug = SiteLinks.Slugify(title);
        if (slug.Length == 0)
        {
            yield break;
        }

        var name = centre is { } owner ? PageId.PrefixOf(owner) + slug : slug;
        string[] names =
        [
            Truncate(name, Longest),
            $"{Truncate(name, Longest - SuffixLength - 1)}-{digest[..SuffixLength]}",
        ];
        foreach (var candidate in names)
        {
            if (candidate != DeskLinks.New && PageId.TryFrom(candidate, out var id))
            {
                yield return id;
            }
        }
    }

    private static string Truncate(string name, int length) => name[..Math.Min(name.Length, length)].TrimEnd('-');
}
