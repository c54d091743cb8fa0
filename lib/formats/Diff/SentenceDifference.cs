using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace NetworkBackend.Shared.Texts;

/// <summary>
/// Compares two texts for a merge: first by sentences, and then by words between the unchanged sentences. By words
/// alone, a change could reach into a sentence that nobody touched, because sentences share their common words.
/// </summary>
internal static partial class SentenceDifference
{
    /// <summary>The replacements that turn the first text into the second, in order.</summary>
    public static ImmutableArray<Replacement> Between(string before, string after)
    {
        var changes = ImmutableArray.CreateBuilder<Replacement>();
        var oldStart = 0;
        var newStart = 0;
        foreach (var (old, current) in Unchanged(SentencesOf(before), SentencesOf(after)))
        {
            Compare(before[oldStart..old.Index], after[newStart..current.Index]);
            oldStart = old.Index + old.Length;
            newStart = current.Index + current.Length;
        }

        Compare(before[oldStart..], after[newStart..]);
        return changes.ToImmutable();

        // The space around the changed sentences also belongs to their neighbours, so it is kept out of the changes.
        void Compare(string old, string current)
        {
            var leading = CommonSpace(old, current);
            var trailing = CommonSpace(old[leading..].Reverse(), current[leading..].Reverse());
            var within = old == current ? [] : Difference.Between(old[leading..^trailing], current[leading..^trailing]);
            var offset = oldStart + leading;
            changes.AddRange(within.Select(it => it with { From = offset + it.From, To = offset + it.To }));
        }
    }

    private static int CommonSpace(IEnumerable<char> one, IEnumerable<char> other) =>
        one.Zip(other).TakeWhile(it => it.First == it.Second && char.IsWhiteSpace(it.First)).Count();

    private static Match[] SentencesOf(string text) => [.. Sentence().Matches(text).AsEnumerable()];

    private static (Match Old, Match Current)[] Unchanged(Match[] before, Match[] after)
    {
        var numbers = before.Concat(after).Select(it => it.Value).Distinct().Index().ToDictionary(it => it.Item, it => it.Index);
        EditScript script = new([.. before.Select(it => numbers[it.Value])], [.. after.Select(it => numbers[it.Value])]);
        script.Compare(new(0, before.Length, 0, after.Length));
        var kept = before.Where((_, i) => !script.Removed[i]).Zip(after.Where((_, i) => !script.Added[i])).ToArray();

        // Of several equal sentences, the unchanged one is most likely the one that has kept its place.
        var inPlace = before.Zip(after).Where(it => it.First.Value == it.Second.Value).ToArray();
        return before.Length == after.Length && inPlace.Length >= kept.Length ? inPlace : kept;
    }

    /// <summary>Ends with a full stop or the like before a space, or with the line.</summary>
    [GeneratedRegex(@"\S.*?(?:(?<=[.!?])(?=\s)|$)", RegexOptions.Multiline)]
    private static partial Regex Sentence();
}
