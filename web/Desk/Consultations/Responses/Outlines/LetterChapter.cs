using System.Text.RegularExpressions;
using NetworkBackend.Html.Footnotes;
using NetworkBackend.Html.Reading;

namespace NetworkBackend.Web.Desk.Responses.Outlines;

/// <summary>A line in the contents of a joint text.</summary>
/// <param name="Id">The id of its first paragraph.</param>
/// <param name="Level">That of its heading; 0 for the title of a section.</param>
internal sealed partial record LetterChapter(
    string Title,
    string Id,
    int Level,
    (int SectionIndex, int Paragraph) Start
)
{
    private const int MinChapters = 3;

    /// <summary>The top headings, down to the first level that gives enough of them; none if no level does.</summary>
    public static List<LetterChapter> FindAll(ImmutableArray<DiscussedSection> sections)
    {
        var all = sections.SelectMany(FindIn).Where(it => it.Level > 0 || sections.Length > 1).ToList();
        if (all.Count < MinChapters)
        {
            return [];
        }

        var lowestLevel = all.Select(it => it.Level).Order().ElementAt(MinChapters - 1);
        return all.FindAll(it => it.Level <= lowestLevel);
    }

    private static IEnumerable<LetterChapter> FindIn(DiscussedSection section, int sectionIndex)
    {
        if (section.IsErased)
        {
            yield break;
        }

        var number = section.Section.Number;
        yield return new(section.Section.Title, ResponseLinks.ParagraphId(number, 1), Level: 0, (sectionIndex, 0));
        foreach (var (index, html) in section.Paragraphs.Html.Index())
        {
            var heading = HeadingPattern().Match(FootnoteHtml.Replace(html, _ => ""));
            var title = heading.Success ? PlainTextRenderer.Render(heading.Groups["title"].Value).Trim() : "";
            if (title.Length > 0)
            {
                var level = heading.Groups["level"].Value[0] - '0';
                yield return new(title, ResponseLinks.ParagraphId(number, index + 1), level, (sectionIndex, index));
            }
        }
    }

    [GeneratedRegex(@"\A<h(?<level>[1-6])[^>]*>(?<title>.*?)</h[1-6]>", RegexOptions.Singleline)]
    private static partial Regex HeadingPattern();
}
