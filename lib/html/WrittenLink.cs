using System.Net;
using System.Text.RegularExpressions;

namespace NetworkBackend.Html;

/// <summary>A link in Markdown or plain text. Its address can hold what neither writer nor readers see.</summary>
/// <param name="From">The start of the whole link, with its words.</param>
/// <param name="To">Its end, exclusive.</param>
/// <param name="AddressFrom">The start of its address.</param>
internal sealed partial record WrittenLink(int From, int To, int AddressFrom, string Address)
{
    /// <summary>A link within a link is encoded once more.</summary>
    private const int MaxEncodings = 10;

    private const string Scheme = @"(?:https?://|www\.|mailto:|tel:|sms:)";

    public string DecodedAddress { get; } = Decode(Address);

    public bool IsEncoded => DecodedAddress != Address;

    public static IEnumerable<WrittenLink> FindIn(string text) =>
        from link in LinkPattern().Matches(text)
        let address = link.Groups["address"]
        select new WrittenLink(link.Index, link.Index + link.Length, address.Index, address.Value);

    private static string Decode(string address)
    {
        var decoded = WebUtility.HtmlDecode(address);
        for (var i = 0; i < MaxEncodings && decoded.Contains('%', StringComparison.Ordinal); i++)
        {
            decoded = Uri.UnescapeDataString(decoded);
        }

        return decoded;
    }

    [GeneratedRegex(
        $$"""
            \[[^\[\]]{0,500}\]\((?:<(?<address>[^<>\n]+)>|(?<address>(?>[^\s()<>\[]+|\([^\s()]*\))+))
            (?:\x20+(?:"(?:[^"\\\n]|\\.){0,500}"|'(?:[^'\\\n]|\\.){0,500}'))?\)
            |(?<address>{{Scheme}}[^\s<>"]*[^\s<>".,;:!?)\]])
            """,
        RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex LinkPattern();
}
