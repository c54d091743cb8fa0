using NetworkBackend.Consultations;
using NetworkBackend.Formats.Diff.Merging;

namespace NetworkBackend.Formats.Diff.Reviewing;

/// <summary>Divides the edit of one block into a step for each sentence.</summary>
internal sealed class SentenceSteps
{
    private readonly MarkdownBlock _block;
    private readonly WordingHistory _history;
    private readonly List<Alternative<SentenceOrLineBreak>> _sentences = [];

    public SentenceSteps(MarkdownBlock block, string editedBody, WordingHistory history)
    {
        _block = block;
        _history = history;
        var original = SplitIntoSentences(block.Body);
        var edited = SplitIntoSentences(editedBody);
        var changes = ParagraphDifference.FindChangedRanges(
            original.ConvertAll(it => it.Text),
            edited.ConvertAll(it => it.Text)
        );
        var end = 0;
        foreach (var change in changes)
        {
            AddUnchanged(original[end..change.Left]);
            AddChange(original[change.Left..change.Right], edited[change.Top..change.Bottom]);
            end = change.Right;
        }

        AddUnchanged(original[end..]);
        foreach (var step in Steps)
        {
            var result = BlockText.Join(Apply(new HashSet<EditStep> { step }));
            step.Passage = new(block.From, block.Marker + block.Body, result);
        }
    }

    public IEnumerable<EditStep> Steps => _sentences.Select(it => it.Step).OfType<EditStep>();

    /// <summary>The block with some of its steps; nothing if no sentence remains.</summary>
    public List<MarkdownBlock> Apply(IReadOnlySet<EditStep> applied)
    {
        var sentences = _sentences.SelectMany(it => it.Choose(applied));
        var body = string.Concat(sentences.Select(it => it.LeadingSpace + it.Text)).TrimStart();
        return body.Length == 0 ? [] : [_block with { Body = body }];
    }

    /// <summary>Each sentence keeps the line break before it, so that a table's row stays a row.</summary>
    private static List<SentenceOrLineBreak> SplitIntoSentences(string body)
    {
        List<SentenceOrLineBreak> sentences = [];
        var lineBreak = body.StartsWith('|') ? "\n" : null;
        foreach (var segment in SentenceSplitter.Split(body))
        {
            if (segment.IsLineBreak)
            {
                lineBreak = segment.Text;
                continue;
            }

            sentences.Add(segment with { LeadingSpace = lineBreak ?? segment.LeadingSpace });
            lineBreak = null;
        }

        return sentences;
    }

    private void AddUnchanged(List<SentenceOrLineBreak> sentences) =>
        _sentences.Add(new(Step: null, sentences, sentences));

    private void AddChange(List<SentenceOrLineBreak> old, List<SentenceOrLineBreak> written)
    {
        if (old.Count == 1 && written.Count == 1)
        {
            AddReplacement(old[0], written[0]);
            return;
        }

        old.ForEach(AddDeletion);
        written.ForEach(AddInsertion);
    }

    /// <summary>Unlike sentences share only their place. One can be her own, and the other somebody else's.</summary>
    private void AddReplacement(SentenceOrLineBreak old, SentenceOrLineBreak written)
    {
        if (old.Text == written.Text)
        {
            AddUnchanged([old]);
            return;
        }

        if (_history.IsRivalOf(old.Text, written.Text))
        {
            _sentences.Add(new(EditStep.OfRivals(old.Text, written.Text), [old], [written]));
            return;
        }

        var writing = _history.CheckWritten(written.Text, old.Text);
        var areAlike = SentenceComparison.AreAlike(old.Text, written.Text);
        var deletion = areAlike ? ChangeDoubt.None : _history.CheckDeleted(old.Text);
        var isOnlyOneInDoubt = (deletion == ChangeDoubt.None) != (writing == ChangeDoubt.None);
        if (areAlike || !isOnlyOneInDoubt || _history.HasReplacedAnother(old.Text))
        {
            EditStep step = new(old.Text, written.Text, EditStep.FirstOf([writing, deletion]));
            _sentences.Add(new(step, [old], [written]));
            return;
        }

        AddDeletion(old);
        AddInsertion(written);
    }

    private void AddDeletion(SentenceOrLineBreak old)
    {
        EditStep step = new(old.Text, written: "", _history.CheckDeleted(old.Text));
        _sentences.Add(new(step, Without: [old], With: []));
    }

    private void AddInsertion(SentenceOrLineBreak written)
    {
        EditStep step = new(removed: "", written.Text, _history.CheckWritten(written.Text, replaced: ""));
        _sentences.Add(new(step, Without: [], With: [written]));
    }
}
