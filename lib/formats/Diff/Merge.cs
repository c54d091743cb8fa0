using System.Collections.Immutable;

namespace NetworkBackend.Shared.Texts;

/// <summary>How two concurrent edits changed a part of a text.</summary>
internal enum PartKind
{
    Unchanged,
    OnlyMine,
    OnlyTheirs,
    BothTheSame,
    Conflict,
}

/// <summary>A part of a text: its base, and the result of each of the two edits. Some of them can be empty, but not all.</summary>
internal sealed record MergePart(PartKind Kind, string Base, string Mine, string Theirs);

/// <summary>
/// A three-way comparison for a refused edit: the edit, the current text and their common base. The parts in order form each of the three texts exactly.
/// </summary>
internal sealed record Merge(ImmutableArray<MergePart> Parts)
{
    /// <summary>Compares the edit and the current text with their common base.</summary>
    public static Merge Of(string basedOn, string mine, string theirs)
    {
        Side[] changes =
        [
            .. Difference
                .Between(basedOn, mine)
                .Select(it => new Side(true, it))
                .Concat(Difference.Between(basedOn, theirs).Select(it => new Side(false, it)))
                .OrderBy(it => it.Change.From)
                .ThenBy(it => it.Change.To),
        ];
        var parts = ImmutableArray.CreateBuilder<MergePart>();
        var at = 0;
        foreach (var group in Grouped(changes))
        {
            var part = Part(basedOn, group);
            AddUnchanged(basedOn[at..From(group)]);
            parts.Add(part);
            at = From(group) + part.Base.Length;
        }

        AddUnchanged(basedOn[at..]);
        return new(parts.ToImmutable());

        void AddUnchanged(string text)
        {
            if (text.Length > 0)
            {
                parts.Add(new(PartKind.Unchanged, text, text, text));
            }
        }
    }

    /// <summary>Marks changes as conflicts if together they would make a sentence or list that nobody wrote.</summary>
    public Merge BySentences()
    {
        var written = SentencesOf(it => it.Mine).Concat(SentencesOf(it => it.Theirs)).Select(it => it.Text).ToHashSet();
        var sentences = SentencesOf(Result).Where(it => !written.Contains(it.Text));
        var lists = IntroducedList.Mixed(TextOf(Result), TextOf(it => it.Mine), TextOf(it => it.Theirs));
        Queue<Segment> mixed = new(sentences.Concat(lists.Select(it => it.Passage)).OrderBy(it => it.From));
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
                parts[index] = part with { Kind = PartKind.Conflict };
            }
        }

        return new(parts.ToImmutable());

        static string Result(MergePart part) => part.Kind == PartKind.OnlyTheirs ? part.Theirs : part.Mine;

        string TextOf(Func<MergePart, string> side) => string.Concat(Parts.Select(side));

        IEnumerable<Segment> SentencesOf(Func<MergePart, string> side) =>
            SentenceSplitter.Split(TextOf(side), endsWithLine: true).Where(it => !it.IsBreak);
    }

    /// <summary>Groups the changes that conflict with each other. Adjacent changes stay separate.</summary>
    private static IEnumerable<List<Side>> Grouped(IEnumerable<Side> changes)
    {
        List<Side> group = [];
        foreach (var change in changes)
        {
            if (group.Count > 0 && !group.Any(it => it.Change.Collides(change.Change)))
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

    private static MergePart Part(string basedOn, List<Side> group)
    {
        var from = From(group);
        var to = group.Max(it => it.Change.To);
        var mine = Replacements.Apply(basedOn, from, to, group.Where(it => it.IsMine).Select(it => it.Change));
        var theirs = Replacements.Apply(basedOn, from, to, group.Where(it => !it.IsMine).Select(it => it.Change));
        return new(KindOf(group, mine, theirs), basedOn[from..to], mine, theirs);
    }

    private static PartKind KindOf(List<Side> group, string mine, string theirs)
    {
        if (group.TrueForAll(it => it.IsMine))
        {
            return PartKind.OnlyMine;
        }

        if (group.TrueForAll(it => !it.IsMine))
        {
            return PartKind.OnlyTheirs;
        }

        return mine == theirs ? PartKind.BothTheSame : PartKind.Conflict;
    }

    private static int From(List<Side> group) => group[0].Change.From;

    private readonly record struct Side(bool IsMine, Replacement Change);
}
