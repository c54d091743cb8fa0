using System.Text;
using NetworkBackend.Formats.DocumentWriters.Passages;

namespace NetworkBackend.Formats.DocumentWriters.Markup;

/// <summary>
/// The anchors of headings in Markdown. CommonMark defines none, so these follow the common convention of sites that
/// render it: lower case, no punctuation, hyphens for spaces, and a number for repeated names.
/// </summary>
internal static class MarkdownAnchors
{
    public static IReadOnlyDictionary<Heading, string> AssignAnchors(IEnumerable<Heading> headings)
    {
        Dictionary<Heading, string> anchors = new(ReferenceEqualityComparer.Instance);
        Dictionary<string, int> taken = new(StringComparer.Ordinal);
        foreach (var heading in headings)
        {
            var name = Slugify(PlainText.Of(heading.Inlines));
            var times = taken.GetValueOrDefault(name);
            var anchor = name;
            while (taken.ContainsKey(anchor))
            {
                anchor = FormattableString.Invariant($"{name}-{++times}");
            }

            taken[name] = times;
            taken.TryAdd(anchor, 0);
            anchors[heading] = anchor;
        }

        return anchors;
    }

    private static string Slugify(string title)
    {
        StringBuilder name = new(title.Length);
        foreach (var rune in title.EnumerateRunes())
        {
            if (rune.Value is ' ' or '-')
            {
                name.Append('-');
            }
            else if (Rune.IsLetterOrDigit(rune) || rune.Value == '_')
            {
                name.Append(Rune.ToLowerInvariant(rune));
            }
        }

        return name.ToString();
    }
}
