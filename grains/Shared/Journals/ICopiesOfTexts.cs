namespace NetworkBackend.Shared.Journals;

/// <summary>A place outside a stream that can have copies of its texts.</summary>
internal interface ICopiesOfTexts
{
    /// <summary>
    /// The statements that erase there what an append erases (<see cref="Statement.ErasesTextWithHash"/>), for its
    /// transaction.
    /// </summary>
    Task<ImmutableArray<Statement>> ErasureStatementsFor(
        string stream,
        AppendExtras extras,
        CancellationToken cancellation
    );
}
