using NetworkBackend.Api.Http.Bodies;

namespace NetworkBackend.Tests.Gateway;

/// <summary>What people type or paste into forms.</summary>
public class TidyingWhatIsTyped
{
    [Theory]
    [InlineData("Kari Nordmann", "Kari Nordmann")]
    [InlineData(" Kari  Nordmann ", "Kari Nordmann")]
    [InlineData("Kari\u00A0Nordmann\u202F", "Kari Nordmann")]
    [InlineData("Kari\tNordmann\r\n", "Kari Nordmann")]
    [InlineData("\uFEFFKari\u200B Nord\u00ADmann", "Kari Nordmann")]
    [InlineData("Siri O'Connor-\u00D8degA\u030Ard", "Siri O'Connor-\u00D8deg\u00C5rd")]
    [InlineData("\u0645\u06CC\u200C\u0646\u0627", "\u0645\u06CC\u200C\u0646\u0627")]
    [InlineData("\u200B \u2060", "")]
    public void a_name_is_trimmed_to_one_line_without_invisible_characters(string typed, string name) =>
        Assert.Equal(name, TextCleaner.NormaliseName(typed));

    [Theory]
    [InlineData("\u00C5rsm\u00F8te 10\u009612. mars", "\u00C5rsm\u00F8te 10\u201312. mars")]
    [InlineData("\u0093Hei\u0094\u0085", "\u201CHei\u201D\u2026")]
    [InlineData(" To  blanke og\ttabulator ", " To  blanke og\ttabulator ")]
    public void a_title_keeps_its_spacing_and_gets_windows_1252_punctuation_repaired(string typed, string title) =>
        Assert.Equal(title, TextCleaner.ReplacePastedControlCharacters(typed));
}
