using System.Text.RegularExpressions;
using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Updates;

/// <summary>
/// A website makes the address of a post from its title, so the address can have a name that is erased.
/// </summary>
internal static partial class OriginalLinks
{
    /// <summary>The kind of label of an update whose link is erased.</summary>
    public const string ErasedLabel = "link-erased";

    /// <summary>
    /// True if a mirror's id is an address with words, or a part of the post's link. Any other id stays, because the
    /// mirror finds its deleted posts in the list of ids.
    /// </summary>
    public static bool IsAddress(string externalId, IEnumerable<string> links)
    {
        if (!externalId.Any(char.IsLetter) || NumberedAddressPattern().IsMatch(externalId))
        {
            return false;
        }

        var id = Uri.UnescapeDataString(externalId);
        return HttpUrl.IsValid(externalId)
            || links.Any(it => Uri.UnescapeDataString(it).Contains(id, StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>
    /// Deletes the redirects from an imported website, except those that have only the post's number.
    /// </summary>
    public static Statement DeleteRedirectsStatement(UpdateId update)
    {
        var target = $"/nyheter/{update}";
        return Statement.OfErasure($"DELETE FROM old_address WHERE target = {target} AND path NOT LIKE '%?%'");
    }

    /// <summary>Takes a link out of the lists of items that the owner's sources have dropped.</summary>
    public static Statement EraseFromPollsStatement(OrganisationId owner, string link)
    {
        var field = $"\"link\":{JournalJson.Write(link)}";
        return Statement.OfErasure(
            $"""
            UPDATE source_poll SET data = REPLACE(data, {field}, '"link":null')
            WHERE source IN (SELECT id FROM source_row WHERE centre = {owner.Value})
            """
        );
    }

    /// <summary>Such as WordPress's guid, <c>https://example.org/?p=17</c>, which is not made from the post.</summary>
    [GeneratedRegex(@"^https?://[^/?]+(?:(?:/[a-z]+)?/?\?[a-z_]+=|/)[0-9]+/?$")]
    private static partial Regex NumberedAddressPattern();
}
