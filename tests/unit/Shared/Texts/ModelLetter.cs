using System.Text;

namespace NetworkBackend.Tests.Texts;

internal enum ModelKind
{
    Heading,
    Paragraph,
    Introduction,
    Bullet,
    Numbered,
}

/// <param name="Unit">The id of the block that it moves with: its own, or that of its list's introduction.</param>
internal sealed record ModelBlock(int Id, int Unit, ModelKind Kind, ImmutableList<string> Sentences)
{
    public bool IsItem => Kind is ModelKind.Bullet or ModelKind.Numbered;
}

/// <summary>A letter whose paragraphs have ids, so that it needs no comparison to know what became of them.</summary>
internal sealed record ModelLetter(ImmutableList<ModelBlock> Blocks)
{
    public string ToMarkdown()
    {
        StringBuilder text = new();
        var number = 0;
        foreach (var block in Blocks)
        {
            number = block.IsItem ? number + 1 : 0;
            var marker = block.Kind switch
            {
                ModelKind.Heading => "## ",
                ModelKind.Bullet => "- ",
                ModelKind.Numbered => $"{number}. ",
                _ => "",
            };
            text.Append(number > 1 ? "\n" : "\n\n").Append(marker).AppendJoin(' ', block.Sentences);
        }

        return $"{text.ToString().TrimStart()}\n";
    }

    public ModelBlock? Find(int id) => Blocks.Find(it => it.Id == id);

    public int IndexOf(ModelBlock block) => Blocks.FindIndex(it => it.Id == block.Id);

    public ModelLetter With(ModelBlock block) =>
        new(block.Sentences.IsEmpty ? Blocks.RemoveAt(IndexOf(block)) : Blocks.SetItem(IndexOf(block), block));

    public IEnumerable<string> ItemSentencesOf(int unit) =>
        Blocks.Where(it => it.Unit == unit && it.IsItem).SelectMany(it => it.Sentences);
}

/// <summary>What the model expects of a merge.</summary>
/// <param name="Letters">The right results; none if it must conflict.</param>
internal sealed record ModelOutcome(List<ModelLetter> Letters, bool MayConflict = false)
{
    public static ModelOutcome Conflict => new([], MayConflict: true);
}

/// <summary>A change to one block of a version.</summary>
internal abstract record ModelChange(ModelLetter BasedOn, ModelBlock Block)
{
    public abstract ModelOutcome ApplyTo(ModelLetter current);

    protected bool MeetsOtherHalfOfList(ModelLetter current, ModelBlock written) =>
        written.Kind switch
        {
            ModelKind.Introduction => current
                .ItemSentencesOf(Block.Unit)
                .Except(BasedOn.ItemSentencesOf(Block.Unit))
                .Any(),
            _ => written.IsItem && current.Find(Block.Unit) != BasedOn.Find(Block.Unit),
        };

    /// <summary>A deletion beside an addition gives the same text as a rewritten paragraph.</summary>
    protected bool HasNewBlocks(ModelLetter current) => current.Blocks.Exists(it => BasedOn.Find(it.Id) is null);
}

/// <param name="Old">The sentence to replace; null to add one at the end.</param>
internal sealed record SentenceChange(ModelLetter BasedOn, ModelBlock Block, string? Old, string New)
    : ModelChange(BasedOn, Block)
{
    public override ModelOutcome ApplyTo(ModelLetter current)
    {
        var block = current.Find(Block.Id);
        if (
            block is null
            || (Old is not null && !block.Sentences.Contains(Old))
            || MeetsOtherHalfOfList(current, block)
        )
        {
            return ModelOutcome.Conflict;
        }

        var ending = Block.Sentences[^1];
        var followsChangedEnding = Old is null && !block.Sentences.Contains(ending);
        var changesContinuedEnding = Old == ending && block.Sentences[^1] != ending;
        if (followsChangedEnding || changesContinuedEnding)
        {
            return ModelOutcome.Conflict;
        }

        var sentences = Old is null ? block.Sentences.Add(New) : block.Sentences.Replace(Old, New);
        return new([current.With(block with { Sentences = sentences })]);
    }
}

internal sealed record BlockDeletion(ModelLetter BasedOn, ModelBlock Block) : ModelChange(BasedOn, Block)
{
    public override ModelOutcome ApplyTo(ModelLetter current)
    {
        if (current.Find(Block.Id) is not { } block)
        {
            return new([current], MayConflict: HasNewBlocks(current));
        }

        if (!Block.Sentences.SequenceEqual(block.Sentences))
        {
            return ModelOutcome.Conflict;
        }

        // Of two paragraphs that have changed places, either can be the one that was moved.
        var mayHaveMoved = !IdsAbove(BasedOn, current).SetEquals(IdsAbove(current, BasedOn));
        var next = current.Blocks.ElementAtOrDefault(current.IndexOf(block) + 1);
        var mayBeContinued = !block.IsItem && next is not null && BasedOn.Find(next.Id) is null;
        return new([current.With(block with { Sentences = [] })], mayHaveMoved || mayBeContinued);
    }

    private HashSet<int> IdsAbove(ModelLetter letter, ModelLetter other) =>
        [.. letter.Blocks.Take(letter.IndexOf(Block)).Select(it => it.Id).Where(it => other.Find(it) is not null)];
}

internal sealed record BlockAddition(ModelLetter BasedOn, ModelBlock Block, ModelBlock Added)
    : ModelChange(BasedOn, Block)
{
    public override ModelOutcome ApplyTo(ModelLetter current)
    {
        var position = BasedOn.IndexOf(Block);
        var anchor = BasedOn.Blocks.Take(position + 1).Last(it => current.Find(it.Id) is not null);
        var start = current.IndexOf(anchor) + 1;
        var earlier = current
            .Blocks.Skip(start)
            .TakeWhile(it => BasedOn.Find(it.Id) is null && (it.IsItem || !Added.IsItem))
            .Count();
        var hasLostParagraph = anchor != Block && !Block.IsItem;
        if (MeetsOtherHalfOfList(current, Added) || (hasLostParagraph && earlier == 0))
        {
            return ModelOutcome.Conflict;
        }

        // An earlier addition may be the next paragraph, rewritten, and then belongs after this one.
        var isNextGone = BasedOn.Blocks.ElementAtOrDefault(position + 1) is { } next && current.Find(next.Id) is null;
        var places = isNextGone ? Enumerable.Range(start, earlier + 1) : [start + earlier];
        return new([.. places.Select(it => new ModelLetter(current.Blocks.Insert(it, Added)))], hasLostParagraph);
    }
}
