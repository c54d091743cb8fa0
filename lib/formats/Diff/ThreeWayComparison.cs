namespace NetworkBackend.Formats.Diff;

/// <summary>How two concurrent edits changed a part of a text.</summary>
internal enum MergePartKind
{
    Unchanged,
    OnlyMine,
    OnlyTheirs,
    BothTheSame,
    Conflict,
}

/// <summary>
/// A part of a text: its base, and the result of each of the two edits. Some of them can be empty, but not all.
/// </summary>
internal sealed record MergePart(MergePartKind Kind, string Base, string Mine, string Theirs);

/// <summary>
/// A three-way comparison for a refused edit: the edit, the current text and their common base. The parts in order form
/// each of the three texts exactly.
/// </summary>
internal sealed record ThreeWayComparison(ImmutableArray<MergePart> Parts)
{
    /// <summary>Compares the edit and the current text with their common base.</summary>
    public static ThreeWayComparison Of(string basedOn, string mine, string theirs)
    {
        SidedChange[] changes =
        [
            .. Difference
                .ReplacementsBetween(basedOn, mine)
                .Select(it => new SidedChange(true, it))
                .Concat(Difference.ReplacementsBetween(basedOn, theirs).Select(it => new SidedChange(false, it)))
                .OrderBy(it => it.Change.From)
                .ThenBy(it => it.Change.To),
        ];
        var parts = ImmutableArray.CreateBuilder<MergePart>();
        var at = 0;
        foreach (var group in GroupCollidingChanges(changes))
        {
            var part = ToMergePart(basedOn, group);
            AddUnchanged(basedOn[at..StartOf(group)]);
            parts.Add(part);
            at = StartOf(group) + part.Base.Length;
        }

        AddUnchanged(basedOn[at..]);
        return new(parts.ToImmutable());

        void AddUnchanged(string text)
        {
            if (text.Length > 0)
            {
                parts.Add(new(MergePartKind.Unchanged, text, text, text));
            }
        }
    }

    /// <summary>
    /// Marks changes as conflicts if together they would make a sentence or list that nobody wrote, or take an added
    /// sentence from its neighbour.
    /// </summary>
    public ThreeWayComparison WithSentenceConflicts()
    {
        var written = SentencesOf(it => it.Mine).Concat(SentencesOf(it => it.Theirs)).Select(it => it.Text).ToHashSet();
        written.ExceptWith(
            FindDetachedAdditions(TextOf(it => it.Base), TextOf(it => it.Mine), TextOf(it => it.Theirs))
        );
        var sentences = SentencesOf(Result).Where(it => !written.Contains(it.Text));
        var lists = IntroducedList.FindWithMismatchedIntroduction(
            TextOf(Result),
            TextOf(it => it.Mine),
            TextOf(it => it.Theirs)
        );
        Queue<SentenceOrLineBreak> mixed = new(sentences.Concat(lists.Select(it => it.Passage)).OrderBy(it => it.From));
        var parts = Parts.ToBuilder();
        var offset = 0;
        foreach (var (index, part) in Parts.Index())
        {
            while (mixed.TryPeek(out var passed) && passed.To < offset)
            {
                mixed.Dequeue();
            }

            offset += Result(part).Length;
            if (part.Mine != part.Theirs && mixed.TryPeek(out var next) && next.From <= offset)
            {
                parts[index] = part with { Kind = MergePartKind.Conflict };
            }
        }

        return new(parts.ToImmutable());

        static string Result(MergePart part) => part.Kind == MergePartKind.OnlyTheirs ? part.Theirs : part.Mine;

        string TextOf(Func<MergePart, string> side) => string.Concat(Parts.Select(side));

        IEnumerable<SentenceOrLineBreak> SentencesOf(Func<MergePart, string> side) =>
            SentenceSplitter.Split(TextOf(side), endsWithLine: true).Where(it => !it.IsLineBreak);
    }

    private static IEnumerable<string> FindDetachedAdditions(string basedOn, string mine, string theirs)
    {
        var original = SentenceSplitter.Split(basedOn, endsWithLine: true);
        SentenceDifference myEdit = new(original, SentenceSplitter.Split(mine, endsWithLine: true));
        SentenceDifference theirEdit = new(original, SentenceSplitter.Split(theirs, endsWithLine: true));
        return FindDetached(myEdit, theirEdit).Concat(FindDetached(theirEdit, myEdit));

        static IEnumerable<string> FindDetached(SentenceDifference own, SentenceDifference other) =>
            from added in AddedSentence.FindAllIn(own, endsWithLine: true)
            where added.FindLostNeighbour(own, other) is not null
            select added.Text;
    }

    /// <summary>Groups the changes that conflict with each other. Adjacent changes stay separate.</summary>
    private static IEnumerable<List<SidedChange>> GroupCollidingChanges(IEnumerable<SidedChange> changes)
    {
        List<SidedChange> group = [];
        foreach (var change in changes)
        {
            if (group.Count > 0 && !group.Any(it => it.Change.CollidesWith(change.Change)))
            {
                yield return group;
                group = [];
            }

            group.Add(change);
        }

        if (group.Count > 0)
        {
            yield return group;
        }
    }

    private static MergePart ToMergePart(string basedOn, List<SidedChange> group)
    {
        var from = StartOf(group);
        var to = group.Max(it => it.Change.To);
        var mine = Replacements.Apply(basedOn, from, to, group.Where(it => it.IsMine).Select(it => it.Change));
        var theirs = Replacements.Apply(basedOn, from, to, group.Where(it => !it.IsMine).Select(it => it.Change));
        return new(KindOf(group, mine, theirs), basedOn[from..to], mine, theirs);
    }

    private static MergePartKind KindOf(List<SidedChange> group, string mine, string theirs)
    {
        if (group.TrueForAll(it => it.IsMine))
        {
            return MergePartKind.OnlyMine;
        }

        if (group.TrueForAll(it => !it.IsMine))
        {
            return MergePartKind.OnlyTheirs;
        }

        return mine == theirs ? MergePartKind.BothTheSame : MergePartKind.Conflict;
    }

    private static int StartOf(List<SidedChange> group) => group[0].Change.From;

    private readonly record struct SidedChange(bool IsMine, Replacement Change);
}
