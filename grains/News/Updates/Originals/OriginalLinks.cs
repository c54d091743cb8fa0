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
    /// True if an address's slug has a word that the update does not show, which can be an erased name.
    /// </summary>
    public static bool HasHiddenWord(string address, UpdateContent shown)
    {
        var path = HttpUrl.IsValid(address) ? new Uri(address).PathAndQuery : address;
        var withoutDigits = DigitsPattern().Replace(Uri.UnescapeDataString(path), " ");
        var slug = withoutDigits.Split('/').LastOrDefault(it => it.Any(char.IsLetter)) ?? "";
        var shownWords = PostWords.WordsOf(shown).Select(AsInSlug);
        return PostWords.WordsOf(slug).Select(AsInSlug).Except(shownWords).Any();

        static string AsInSlug(string word) =>
            word.ToLowerInvariant().Replace("æ", "ae", StringComparison.Ordinal).Replace('ø', 'o').Replace('å', 'a');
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

    /// <summary>
    /// Such as WordPress's guid, <c>https://example.org/?p=17</c>, or <c>https://example.org/node/17</c>.
    /// </summary>
    [GeneratedRegex(@"^https?://[^/?]+(?:/[a-z]+)?(?:/?\?[a-z_]+=|/)[0-9]+/?$")]
    private static partial Regex NumberedAddressPattern();

    [GeneratedRegex("[0-9]+")]
    private static partial Regex DigitsPattern();
}
