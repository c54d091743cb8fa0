namespace NetworkBackend.Shared.Texts;

/// <summary>The ways in which a decision removes texts that are stored beside its stream.</summary>
internal abstract record TextErasure
{
    public abstract IEnumerable<Statement> ToStatements(string stream);

    /// <summary>
    /// Empties texts, and leaves a row for each as a trace. An event has to list them: its type ends in
    /// <c>.redacted</c>, and its list is called <c>Hashes</c>. The snapshot can have the texts, and is removed first.
    /// </summary>
    public sealed record Redaction(ImmutableArray<string> Hashes) : TextErasure
    {
        public override IEnumerable<Statement> ToStatements(string stream) =>
            Hashes.Chunk(ErasedTexts.HashesPerStatement).Select(it => ErasedTexts.EraseStatement(stream, it));
    }

    /// <summary>
    /// Deletes texts that others have replaced. No event lists them, so the same words can be written again.
    /// </summary>
    public sealed record Deletion(ImmutableArray<string> Hashes) : TextErasure
    {
        public override IEnumerable<Statement> ToStatements(string stream) =>
            ErasedTexts.DeleteReplacedStatements(stream, Hashes);
    }

    /// <summary>Deletes all texts of the stream but these.</summary>
    public sealed record DeletionOfOthers(ImmutableArray<string> KeptHashes) : TextErasure
    {
        public override IEnumerable<Statement> ToStatements(string stream) =>
            [ErasedTexts.DeleteAllExceptStatement(stream, KeptHashes)];
    }
}
