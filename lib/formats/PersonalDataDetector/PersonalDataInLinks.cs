using NetworkBackend.Html;

namespace NetworkBackend.Formats.PersonalDataDetector;

/// <summary>Extends <see cref="PersonalDataCheck"/> to the decoded addresses of links.</summary>
/// <remarks>A finding in an address covers the whole link, because its writer knows it only by its words.</remarks>
internal static class PersonalDataInLinks
{
    /// <summary>The passages in a text and in its links, in order. Those of one link overlap.</summary>
    public static IEnumerable<(PossibleFinding Passage, string What)> FindInTextAndLinks(string text, bool findsNames)
    {
        var links = WrittenLink.FindIn(text).ToList();
        var written =
            from found in PersonalDataCheck.FindPersonalDataPassages(text, isNews: true, findsNames)
            let link = links.Find(it => it.AddressFrom <= found.Passage.From && found.Passage.To <= it.To)
            select (Passage: link is null ? found.Passage : WidenToLink(link, found.Passage), found.What);
        return written.Concat(links.SelectMany(it => FindEncoded(it, findsNames))).OrderBy(it => it.Passage.From);
    }

    /// <summary>Only the passages that appear when the addresses are decoded.</summary>
    public static IEnumerable<(PossibleFinding Passage, string What)> FindEncoded(string text) =>
        WrittenLink.FindIn(text).SelectMany(it => FindEncoded(it, findsNames: false));

    /// <inheritdoc cref="IdentifyingNumbers.FindIdentityNumbers"/>
    public static IEnumerable<(string Passage, string Digits)> FindIdentityNumbers(string text)
    {
        var decodedAddresses = WrittenLink.FindIn(text).Where(it => it.IsEncoded).Select(it => it.DecodedAddress);
        return decodedAddresses.Prepend(text).SelectMany(IdentifyingNumbers.FindIdentityNumbers);
    }

    private static IEnumerable<(PossibleFinding Passage, string What)> FindEncoded(WrittenLink link, bool findsNames)
    {
        if (!link.IsEncoded)
        {
            return [];
        }

        var written = PersonalDataCheck.FindPersonalDataPassages(link.Address, isNews: true, findsNames);
        return PersonalDataCheck
            .FindPersonalDataPassages(link.DecodedAddress, isNews: true, findsNames)
            .ExceptBy(written.Select(it => it.What), it => it.What)
            .Select(it => (WidenToLink(link, it.Passage), it.What));
    }

    private static PossibleFinding WidenToLink(WrittenLink link, PossibleFinding finding) =>
        finding with
        {
            From = link.From,
            To = link.To,
        };
}
