namespace NetworkBackend.Web.Desk.Comparisons;

/// <summary>A format or a link that was added, removed or replaced. At least one side is not null.</summary>
internal sealed record FormatChange(FormattedWords? Old, FormattedWords? New)
{
    public FormattedWords Latest => New ?? Old!;

    public bool IsLink => Latest.Element == "a";

    /// <summary>Leaves out what the changed words show by themselves.</summary>
    public static IEnumerable<FormatChange> FindAll(ReadableText before, ReadableText after)
    {
        var removed = before.Formats.RemoveRange(after.Formats).ToList();
        var added = after.Formats.RemoveRange(before.Formats);
        foreach (var format in added)
        {
            var alike = removed.FindAll(it => it.Element == format.Element);
            var old = alike.Find(it => it.Words == format.Words) ?? alike.Find(it => IsReworded(it, format));
            if (old is not null)
            {
                removed.Remove(old);
            }

            if (old?.Address != format.Address && !SpellsOutAddress(format))
            {
                yield return new(old, format);
            }
        }

        foreach (
            var format in removed.Where(it => ContainsWordsOf(after, it) && !SpellsOutAddress(it) && !WasExtended(it))
        )
        {
            yield return new(format, New: null);
        }

        bool IsReworded(FormattedWords old, FormattedWords current) =>
            !ContainsWordsOf(after, old) && !ContainsWordsOf(before, current);

        bool WasExtended(FormattedWords old) =>
            added.Any(it => it.Element == old.Element && it.Words.Contains(old.Words, StringComparison.Ordinal));
    }

    private static bool ContainsWordsOf(ReadableText text, FormattedWords format) =>
        text.Words.Contains(format.Words, StringComparison.Ordinal);

    private static bool SpellsOutAddress(FormattedWords link) => link.Address == link.Words;
}
