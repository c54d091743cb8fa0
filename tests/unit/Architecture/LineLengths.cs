using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Architecture;

/// <summary>Code is as wide as .editorconfig allows. Only a long text in quotes in a C# file may be wider.</summary>
public partial class LineLengths
{
    private static readonly int maxLength = int.Parse(
        MaxLineLength().Match(File.ReadAllText(Path.Combine(Repository.Root, ".editorconfig"))).Groups[1].Value,
        CultureInfo.InvariantCulture
    );

    [Fact]
    public void no_source_line_exceeds_the_length_limit() =>
        Assert.Empty(
            from folder in new[]
            {
                "api",
                "clients/dotnet",
                "grains",
                "grains.interfaces",
                "lib",
                "silo",
                "tests",
                "web",
            }
            from file in Directory.EnumerateFiles(
                Path.Combine(Repository.Root, folder),
                "*.cs",
                SearchOption.AllDirectories
            )
            let path = Path.GetRelativePath(Repository.Root, file)
            where !path.Split(Path.DirectorySeparatorChar).Any(it => it is "bin" or "obj" or "Releases")
            from number in TooLong(File.ReadAllLines(file))
            select $"{path}:{number}"
        );

    [Fact]
    public void the_check_reports_long_code_lines_and_ignores_long_strings()
    {
        var (code, text) = (new string('x', maxLength), $"\"{new string('y', maxLength)}\"");
        Assert.Equal(
            [2, 7],
            TooLong([code, $"{code}x", text, "\"\"\"", $"{code} within a raw string", "\"\"\";", $"{code}; // {code}"])
        );
    }

    [Fact]
    public void no_page_line_exceeds_the_length_limit()
    {
        var pages = Directory.GetFiles(Path.Combine(Repository.Root, "web"), "*.razor", SearchOption.AllDirectories);

        Assert.NotEmpty(pages);
        Assert.Empty(
            from page in pages
            from number in TooLongInPage(File.ReadAllLines(page))
            select $"{Path.GetRelativePath(Repository.Root, page)}:{number}"
        );
    }

    [Fact]
    public void a_page_line_with_a_long_attribute_is_reported()
    {
        var text = new string('x', maxLength);
        Assert.Equal([2, 3], TooLongInPage([text, $"{text}x", $"<a href=\"{text}\">"]));
    }

    /// <summary>Pages have no exemption for text in quotes, because their attributes would match it.</summary>
    private static IEnumerable<int> TooLongInPage(string[] lines) =>
        lines.Index().Where(it => it.Item.Length > maxLength).Select(it => it.Index + 1);

    private static IEnumerable<int> TooLong(string[] lines)
    {
        var isInRawString = false;
        foreach (var (index, line) in lines.Index())
        {
            var wasInRawString = isInRawString;
            isInRawString ^= RawStringQuotes().Count(line) % 2 == 1;
            if (line.Length > maxLength && !wasInRawString && !isInRawString && !LongText().IsMatch(line))
            {
                yield return index + 1;
            }
        }
    }

    [GeneratedRegex(@"^max_line_length = (\d+)", RegexOptions.Multiline)]
    private static partial Regex MaxLineLength();

    [GeneratedRegex("\"{3,}")]
    private static partial Regex RawStringQuotes();

    /// <summary>More than 40 characters in quotes.</summary>
    [GeneratedRegex("\"([^\"\\\\]|\\\\.){40,}\"|\"{3}.{40,}\"{3}")]
    private static partial Regex LongText();
}
