using NetworkBackend.DeclaredTexts;
using NetworkBackend.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Shared.Removals;

/// <summary>
/// Logs the parts of a public item from which an edit removes something. After a restore that has lost the edit, it
/// writes a version without these parts, and puts them back when staff ask for that.
/// </summary>
/// <remarks>
/// <para>Hiding is an ordinary edit, so it reaches pages, feeds, calendars, the search and announcements. Only staff
/// read the earlier version.</para>
/// <para>Rejected alternative: Logging hashes of the removed words, to hide only these. Anybody with the file could
/// try names until one matches.</para>
/// </remarks>
internal sealed class EditedOutParts<TState, TEvent>(
    IAggregateDefinition<TState, TEvent> definition,
    IEventStore store,
    TimeProvider clock,
    IPublicParts<TState, TEvent>? concept = null
)
    where TEvent : class
{
    /// <summary>False if a decision cannot edit anything out of a public item.</summary>
    public bool MayEditOut(TState committed, Command command, Decision<TEvent> decision)
    {
        // The server's own edits follow from others, and do so again when those are repeated.
        return concept is not null
            && command.By != Caller.System
            && !decision.Events.IsDefaultOrEmpty
            && decision.Events.Any(concept.IsPublicEdit)
            && concept.IsPublic(committed);
    }

    /// <summary>
    /// Reads the current texts for a decision that <see cref="MayEditOut"/>. Returns the statements that log it, given
    /// the state before it.
    /// </summary>
    public async Task<Func<TState, Decision<TEvent>, IEnumerable<Statement>>> PrepareLogging(
        IJournal<TState, TEvent> journal,
        bool storesTexts,
        CancellationToken cancellation
    )
    {
        var committed = journal.LastCommit.State;
        var stored =
            concept!.ReplacesTextsOnlyByOthers && !storesTexts
                ? ImmutableDictionary<string, StoredText>.Empty
                : await ReadTexts(journal.Stream, committed, cancellation);
        return (before, decision) =>
        {
            var texts = stored.SetItems(decision.Texts.Select(it => KeyValuePair.Create(it.Hash, it)));

            // The state before can be that of a concurrent edit, whose texts were not read.
            TState[] versions = [committed, before];
            var left = FieldTextsOf(decision.Events.Aggregate(before, definition.With), texts);
            var keys = versions.SelectMany(it => FieldText.FieldsWithRemovedWords(FieldTextsOf(it, texts), left));
            var isAtSource = decision.Events.Any(concept.IsAtSource);
            return keys.Distinct().SelectMany(key => LogStatements(journal.Stream, new EditedOut(key, isAtSource)));
        };
    }

    /// <summary>What hides a part, and gives staff a task about it.</summary>
    public async Task<Decision<TEvent>> PlanHiding(
        IJournal<TState, TEvent> journal,
        EditedOut edit,
        CancellationToken cancellation
    )
    {
        var (state, version) = journal.LastCommit;
        var texts = await ReadTexts(journal.Stream, state, cancellation);
        PartWrite<TState> hiding = new(state, texts, Text: null, clock.Now()) { IsAtSource = edit.IsAtSource };
        if (
            concept?.MayBecomePublic(state) is not true
            || FindPart(state, texts, edit.Key)?.Write(hiding) is not { } change
        )
        {
            return Decision.AlreadySo;
        }

        var tasks = concept.TaskStatements(state, journal.Stream, new HiddenPartKey(edit.Key, version));
        return Decision.Of(change.Event).Storing(change.Texts).Writing(tasks);
    }

    /// <inheritdoc cref="IReplaysErasures.GetHiddenPart"/>
    public async Task<HiddenPart?> FindHidden(
        IJournal<TState, TEvent> journal,
        HiddenPartKey key,
        CancellationToken cancellation
    )
    {
        if (await PrepareWriteIfHidden(journal, key, cancellation) is not { } write)
        {
            return null;
        }

        if (await ReadEarlierPart(journal, key, cancellation) is not { } part)
        {
            return new(Text: "", CanBeShownAgain: false);
        }

        var isAttachment = part.Picture is not null || part.File is not null;
        return new(
            isAttachment ? "" : part.Text,
            CanBeShownAgain: part.Write(write with { Text = part.Text }) is not null
        )
        {
            MaxLength = part.EditableAs?.MaxLength,
            HasParagraphs = part.EditableAs?.Kind == TextKind.Paragraphs,
            Picture = part.Picture,
            File = part.File,
        };
    }

    /// <summary>What puts a hidden part back.</summary>
    /// <param name="correctedText">The text as staff want it; null for a part that they cannot correct.</param>
    public async Task<Decision<TEvent>> PlanShowing(
        IJournal<TState, TEvent> journal,
        HiddenPartKey key,
        string? correctedText,
        CancellationToken cancellation
    )
    {
        Decision<TEvent> outdated = CommonRefusals.StaleVersion(journal.LastCommit.Version);
        var write = await PrepareWriteIfHidden(journal, key, cancellation);
        var part = await ReadEarlierPart(journal, key, cancellation);
        if (write is null || part is null)
        {
            return outdated;
        }

        var text = part.EditableAs switch
        {
            null => part.Text,
            { Kind: TextKind.Paragraphs } => correctedText,
            _ => correctedText?.ReplaceLineEndings(" "),
        };
        if (part.EditableAs?.Check(text, stored: part.Text) is { } tooLong)
        {
            return tooLong;
        }

        var change = string.IsNullOrWhiteSpace(text) ? null : part.Write(write with { Text = text });
        return change is null ? outdated : Decision.Of(change.Event).Storing(change.Texts);
    }

    /// <summary>A part that an edit changes is no longer hidden, so a task about it must not return.</summary>
    private Statement[] LogStatements(string stream, EditedOut edit)
    {
        var now = clock.Now();
        return
        [
            RemovalRows.LogRemovalStatement(stream, edit.ToRemoval(now), now),
            HiddenPartKey.EndTasksStatement(stream, edit.Key),
        ];
    }

    /// <summary>Null if staff have written the part again, or the item has ended.</summary>
    private async Task<PartWrite<TState>?> PrepareWriteIfHidden(
        IJournal<TState, TEvent> journal,
        HiddenPartKey key,
        CancellationToken cancellation
    )
    {
        var state = journal.LastCommit.State;
        var texts = await ReadTexts(journal.Stream, state, cancellation);
        var isHidden = concept?.MayBecomePublic(state) is true && FindPart(state, texts, key.Key) is null;
        return isHidden ? new(state, texts, Text: null, clock.Now()) : null;
    }

    /// <summary>Null if it has been erased since.</summary>
    private async Task<PublicPart<TState, TEvent>?> ReadEarlierPart(
        IJournal<TState, TEvent> journal,
        HiddenPartKey key,
        CancellationToken cancellation
    )
    {
        var earlier = await journal.ReadStateAtVersion(key.Version, cancellation);
        return FindPart(earlier, await ReadTexts(journal.Stream, earlier, cancellation), key.Key);
    }

    private async Task<ImmutableDictionary<string, StoredText>> ReadTexts(
        string stream,
        TState state,
        CancellationToken cancellation
    )
    {
        string[] hashes = [.. concept?.TextHashesOf(state).Distinct() ?? []];
        return hashes.Length == 0
            ? ImmutableDictionary<string, StoredText>.Empty
            : await store.ReadTexts(stream, hashes, cancellation);
    }

    private PublicPart<TState, TEvent>? FindPart(
        TState state,
        ImmutableDictionary<string, StoredText> texts,
        string key
    ) => ShownParts(state, texts).FirstOrDefault(it => it.Key == key);

    private FieldText[] FieldTextsOf(TState state, ImmutableDictionary<string, StoredText> texts) =>
        [.. ShownParts(state, texts).Select(it => new FieldText(it.Key, it.Text))];

    private IEnumerable<PublicPart<TState, TEvent>> ShownParts(
        TState state,
        ImmutableDictionary<string, StoredText> texts
    ) => concept?.PartsOf(state, texts).Where(it => it.Text is not ("" or ErasedTexts.Untitled)) ?? [];
}
