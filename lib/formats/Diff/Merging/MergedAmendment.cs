using NetworkBackend.Consultations;

namespace NetworkBackend.Formats.Diff.Merging;

/// <summary>A passage in which an amendment does not fit with what others have changed.</summary>
/// <param name="ExpectedText">The text that the amendment replaces.</param>
/// <param name="CurrentText">The current text in its place.</param>
/// <param name="From">Its start in the current text.</param>
internal sealed record AmendmentConflict(
    string ExpectedText,
    string CurrentText,
    int From,
    ConflictCause Cause = ConflictCause.ChangedPassage
);

/// <summary>An amendment, merged with the current text.</summary>
/// <param name="Passages">
/// The affected paragraphs of the current text, with the changes of both. In a conflict they have the amendment's words.
/// </param>
/// <param name="Conflict">The first conflict; null if there is none.</param>
internal sealed record MergedAmendment(ImmutableArray<Replacement> Passages, AmendmentConflict? Conflict)
{
    /// <summary>In a conflict: <see cref="Passages"/> without the sentences that would be doubled.</summary>
    public ImmutableArray<Replacement> Proposals { get; init; } = [];

    /// <summary>In a conflict: every affected passage, with only the changes that do not conflict.</summary>
    public ImmutableArray<Replacement> Drafts { get; init; } = [];

    /// <inheritdoc cref="BlockMerge.UnplacedTexts"/>
    public ImmutableArray<string> UnplacedTexts { get; init; } = [];
}

/// <summary>What a merge writes where there is a conflict.</summary>
/// <param name="PrefersAmendment">True for the amendment's words, and false for the current ones.</param>
/// <param name="ExcludedSentences">Sentences that the amendment must not add, because they would be doubled.</param>
internal sealed record ConflictPolicy(bool PrefersAmendment, ImmutableHashSet<string> ExcludedSentences)
{
    public static ConflictPolicy PreferAmendment { get; } = new(PrefersAmendment: true, ExcludedSentences: []);

    /// <summary>What remains of an added block; nothing if all its sentences are excluded.</summary>
    public List<MarkdownBlock> WithoutExcludedSentences(MarkdownBlock block)
    {
        var segments = SentenceSplitter.Split(block.Body);
        if (segments.RemoveAll(it => ExcludedSentences.Contains(it.Text)) == 0)
        {
            return [block];
        }

        var body = SentenceMerge.JoinSegments(segments).Trim();
        return body.Length == 0 ? [] : [block with { Body = body }];
    }
}
