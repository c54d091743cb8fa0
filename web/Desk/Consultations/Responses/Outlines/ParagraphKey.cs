using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Consultations;

namespace NetworkBackend.Web.Desk.Responses.Outlines;

/// <summary>Names a paragraph in links and forms. It has the version, because others edit meanwhile.</summary>
public sealed partial record ParagraphKey(int Section, int Version, int Offset)
{
    public ParagraphPosition Position => new(Version, Offset);

    /// <summary>Null if the text does not end with a key.</summary>
    public static ParagraphKey? FindIn(string? text)
    {
        var match = KeyPattern().Match(text ?? "");
        return match.Success ? new(NumberOf("section"), NumberOf("version"), NumberOf("offset")) : null;

        int NumberOf(string group) => int.Parse(match.Groups[group].ValueSpan, CultureInfo.InvariantCulture);
    }

    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"sted-{Section}-{Version}-{Offset}");

    [GeneratedRegex(@"sted-(?<section>[0-9]{1,7})-(?<version>[0-9]{1,7})-(?<offset>[0-9]{1,7})\z")]
    private static partial Regex KeyPattern();
}
