using System.Collections.Immutable;

namespace NetworkBackend.Shared.Texts;

/// <summary>The result of rebasing an amendment on the current text.</summary>
internal abstract record RebaseResult;

/// <summary>The amendment can be accepted: the text that it replaces is unchanged, now in this range.</summary>
internal sealed record AmendmentApplies(Replacement Replacement) : RebaseResult;

/// <summary>The text already contains the amendment, in this range. Nothing is left to do.</summary>
internal sealed record AmendmentAlreadyApplied(int From, int To) : RebaseResult;

/// <summary>The amendment conflicts with an edit, and a person has to resolve the conflict.</summary>
/// <param name="Wanted">The text that the amendment replaces.</param>
/// <param name="Text">The proposed text.</param>
/// <param name="Now">The current text in its place.</param>
/// <param name="From">The start of the range in the current text.</param>
/// <param name="To">The end of the range, exclusive.</param>
internal sealed record AmendmentConflict(string Wanted, string Text, string Now, int From, int To) : RebaseResult;

/// <summary>Rebases an amendment, a proposed replacement in one version of a text, on later edits, so that none of them is lost.</summary>
internal static class Amendment
{
    /// <summary>
    /// Applies later edits to an amendment's range. Edits beside it move the range. An edit inside, across or around it is a conflict, unless both made the
    /// same change.
    /// </summary>
    /// <param name="basedOn">The text that the amendment is based on.</param>
    /// <param name="amendment">The amendment, already validated with <see cref="Replacement.Check"/>.</param>
    /// <param name="since">
    /// The edits between that text and the current one, version by version, as <see cref="TextEdit.Replacements"/> has them. For an accepted amendment, pass
    /// its own replacement instead of comparing the two texts: a comparison cannot tell which of two equal adjacent words is new, so the result would depend on
    /// the order in which amendments are accepted.
    /// </param>
    public static RebaseResult Carry(string basedOn, Replacement amendment, IEnumerable<ImmutableArray<Replacement>> since)
    {
        Carried carried = new(amendment, false);
        var text = basedOn;
        foreach (var edits in since)
        {
            carried = carried.Over(text, edits);
            text = Replacements.Apply(text, edits);
        }

        var (from, to, _) = carried.Change;
        return text[from..to] == carried.Change.Text ? new AmendmentAlreadyApplied(from, to)
            : carried.IsLost ? new AmendmentConflict(basedOn[amendment.From..amendment.To], amendment.Text, text[from..to], from, to)
            : new AmendmentApplies(carried.Change);
    }

    /// <param name="Change">The amendment, with its range in the text so far.</param>
    /// <param name="IsLost">True once an edit conflicted with it. The range then includes that edit.</param>
    private readonly record struct Carried(Replacement Change, bool IsLost)
    {
        public Carried Over(string text, ImmutableArray<Replacement> edits)
        {
            var change = Change;
            ImmutableArray<Replacement> meeting = [.. edits.Where(it => it.Touches(change))];
            ImmutableArray<Replacement> colliding = [.. meeting.Where(it => it.Collides(change))];
            return !IsLost && IsSame(text, meeting) ? this with { Change = Covering(edits, meeting) with { Text = Done(text, meeting) } }
                : new(Covering(edits, colliding), IsLost || !colliding.IsEmpty);
        }

        /// <summary>True if the edits and the amendment make the same change where they meet, whichever came first.</summary>
        private bool IsSame(string text, ImmutableArray<Replacement> meeting) =>
            !meeting.IsEmpty && Done(text, meeting) == Done(text, [Change], Around(meeting));

        private string Done(string text, ImmutableArray<Replacement> meeting) => Done(text, meeting, Around(meeting));

        private static string Done(string text, ImmutableArray<Replacement> changes, (int From, int To) around) =>
            Replacements.Apply(text, around.From, around.To, changes);

        /// <summary>The combined range of the amendment and some edits, in the text after all edits.</summary>
        private Replacement Covering(ImmutableArray<Replacement> edits, ImmutableArray<Replacement> some)
        {
            var (from, to) = Around(some);
            var before = edits.Except(some).Where(it => it.To <= from).Sum(it => it.Shift);
            return Change with { From = from + before, To = to + before + some.Sum(it => it.Shift) };
        }

        private (int From, int To) Around(ImmutableArray<Replacement> some) =>
            (some.Select(it => it.From).Append(Change.From).Min(), some.Select(it => it.To).Append(Change.To).Max());
    }
}
