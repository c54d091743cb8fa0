namespace NetworkBackend.Shared.Texts;

/// <summary>Erases texts that are stored beside the event log. Their hashes remain there.</summary>
internal static class ErasedTexts
{
    /// <summary>The recorded reason where a correction erases what it replaces, for readers and staff.</summary>
    public const string AfterCorrection = "Slettet av senteret etter en retting.";

    /// <summary>The title of something whose own was erased.</summary>
    public const string Untitled = "Uten tittel";

    public const int HashesPerStatement = 500;

    private const string Redactions = ".redacted";

    /// <summary>The hashes that an event lists as erased; none unless it is a redaction.</summary>
    public static string[] HashesErasedBy(RecordedEvent recorded) =>
        IsRedaction(recorded) ? JournalJson.Read<RedactionPayload>(recorded.Payload).Hashes : [];

    /// <summary>
    /// Finds the texts of events that a later event has replaced, such as titles before a correction. Without erased
    /// ones.
    /// </summary>
    /// <param name="journal">The history to look through.</param>
    /// <param name="following">Events that are about to be recorded.</param>
    /// <param name="replacesAll">True for events that have all texts anew, false for those that change some.</param>
    /// <param name="cancellation">Stops reading.</param>
    public static async Task<ImmutableArray<string>> FindReplacedHashes<TState, TEvent>(
        IJournal<TState, TEvent> journal,
        ImmutableArray<TEvent> following,
        Func<TEvent, bool> replacesAll,
        CancellationToken cancellation
    )
        where TEvent : class
    {
        List<string> replaced = [],
            current = [];
        await foreach (var (recorded, _) in journal.ReadHistory(cancellation))
        {
            if (EventTexts.TextsHashOf(recorded.Payload) is not { } hash || IsRedaction(recorded))
            {
                continue; // the reasons of redactions stay
            }

            if (replacesAll(EventJson<TEvent>.Read(recorded.Type, recorded.Payload)))
            {
                replaced.AddRange(current);
                current.Clear();
            }

            current.Add(hash);
        }

        return following.Any(replacesAll) ? [.. replaced, .. current] : [.. replaced];
    }

    /// <summary>Erases texts of a stream, and leaves a row for each as a trace.</summary>
    public static Statement EraseStatement(string stream, IEnumerable<string> hashes) =>
        Statements.WithInList(
            "UPDATE content SET title = '', summary = '', body = '', terms = '', redacted = TRUE WHERE stream = @p0 AND hash IN",
            hashes,
            stream
        ) with
        {
            IsErasure = true,
            ErasesTextWithHash = hashes.Contains,
        };

    /// <inheritdoc cref="TextErasure.Deletion"/>
    public static ImmutableArray<Statement> DeleteReplacedStatements(string stream, IEnumerable<string> hashes) =>
        [
            .. from some in hashes.Distinct().Chunk(HashesPerStatement)
            let delete = Statements.WithInList(
                "DELETE FROM content WHERE stream = @p0 AND NOT redacted AND hash IN",
                some,
                stream
            )
            select delete with
            {
                IsErasure = true,
                ErasesTextWithHash = some.Contains,
            },
        ];

    /// <summary>The same for texts that are no field of the item, see <see cref="Statement.IsSideText"/>.</summary>
    public static IEnumerable<Statement> DeleteSideTextsStatements(string stream, IEnumerable<string> hashes) =>
        DeleteReplacedStatements(stream, hashes).Select(it => it with { IsSideText = true });

    /// <summary>Deletes all texts of a stream but these.</summary>
    public static Statement DeleteAllExceptStatement(string stream, IEnumerable<string> hashes) =>
        Statements.WithInList(
            "DELETE FROM content WHERE stream = @p0 AND hash NOT IN",
            hashes.DefaultIfEmpty(""),
            stream
        ) with
        {
            IsErasure = true,
            ErasesTextWithHash = it => !hashes.Contains(it),
        };

    private static bool IsRedaction(RecordedEvent recorded) =>
        recorded.Type.EndsWith(Redactions, StringComparison.Ordinal);

    /// <summary>The field that the redactions of all concepts have.</summary>
    private sealed record RedactionPayload(string[] Hashes);
}
