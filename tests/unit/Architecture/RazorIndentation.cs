using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Architecture;

/// <summary>No formatter reads the Razor pages, so this checks that each block indents its content.</summary>
public class RazorIndentation
{
    [Fact]
    public void every_page_indents_its_blocks()
    {
        var pages = Directory.GetFiles(Path.Combine(Repository.Root, "web"), "*.razor", SearchOption.AllDirectories);

        Assert.NotEmpty(pages);
        Assert.Empty(
            from page in pages
            from number in UnindentedLines(File.ReadAllLines(page))
            select $"{Path.GetRelativePath(Repository.Root, page)}:{number}"
        );
    }

    [Fact]
    public void a_line_at_the_level_of_its_braces_is_reported() =>
        Assert.Equal([5], UnindentedLines(["@if (IsOpen)", "{", "    <hr>", "", "<hr>", "}", "<hr>"]));

    private static IEnumerable<int> UnindentedLines(string[] lines)
    {
        Stack<int> braceColumns = [];
        foreach (var (index, line) in lines.Index().Where(it => it.Item.Length > 0))
        {
            var code = line.TrimStart();
            var column = line.Length - code.Length;
            var isInBlock = braceColumns.TryPeek(out var braceColumn);
            if (isInBlock && column == braceColumn && code.StartsWith('}'))
            {
                braceColumns.Pop();
            }
            else if (isInBlock && column <= braceColumn)
            {
                yield return index + 1;
            }

            if (code == "{")
            {
                braceColumns.Push(column);
            }
        }
    }
}
