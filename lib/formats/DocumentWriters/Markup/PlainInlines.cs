using NetworkBackend.Formats.DocumentWriters.Passages;

namespace NetworkBackend.Formats.DocumentWriters.Markup;

/// <summary>Removes emphasis from inline content. Links and code stay.</summary>
internal static class PlainInlines
{
    public static bool HasEmphasis(Inline inline) =>
        inline is EmphasisedInline || (inline is Link link && link.Inlines.Any(HasEmphasis));

    public static ImmutableArray<Inline> RemoveEmphasis(ImmutableArray<Inline> inlines)
    {
        List<Inline> unmarked = [];
        foreach (var inline in inlines.SelectMany(UnwrapEmphasis))
        {
            if (inline is TextInline next && unmarked is [.., TextInline last])
            {
                unmarked[^1] = new TextInline(last.Text + next.Text);
            }
            else
            {
                unmarked.Add(inline);
            }
        }

        return [.. unmarked];
    }

    private static IEnumerable<Inline> UnwrapEmphasis(Inline inline) =>
        inline switch
        {
            EmphasisedInline emphasised => emphasised.Inlines.SelectMany(UnwrapEmphasis),
            Link link => [link with { Inlines = RemoveEmphasis(link.Inlines) }],
            _ => [inline],
        };
}
