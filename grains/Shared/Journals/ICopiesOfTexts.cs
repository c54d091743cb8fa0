namespace NetworkBackend.Shared.Journals;

/// <summary>The statements that erase the copies of what an append erases, for its transaction.</summary>
/// <param name="newTexts">The texts that the append stores.</param>
/// <param name="statements">Its statements, see <see cref="Statement.ErasesTextWithHash"/>.</param>
/// <param name="keptPayloads">The payloads of its events whose words stay.</param>
internal delegate ImmutableArray<Statement> CopyErasure(
    ImmutableArray<StoredText> newTexts,
    ImmutableArray<Statement> statements,
    IEnumerable<string> keptPayloads
);

/// <summary>A place outside a stream that can have copies of its texts.</summary>
internal interface ICopiesOfTexts
{
    Task<CopyErasure> ReadCopies(string stream, CancellationToken cancellation);
}
