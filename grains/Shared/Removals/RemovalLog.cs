using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Restores;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Shared.Removals;

/// <summary>
/// Logs what the commands of a concept take away, in their own transaction, and plans its repetition.
/// </summary>
/// <remarks>
/// <para><c>erased.log</c> contains no text that people have entered, so the reasons that staff gave for withdrawals
/// and cancellations are lost.</para>
/// </remarks>
internal sealed class RemovalLog<TState, TEvent>(
    IAggregateDefinition<TState, TEvent> definition,
    IEventStore store,
    IReadModel readModel,
    EditedOutParts<TState, TEvent> parts,
    TimeProvider clock,
    IRemovals<TState, TEvent>? removals = null,
    IEditedTexts<TState, TEvent>? edited = null
)
    where TEvent : class
{
    private const string WordsRemoved = "words-removed";
    private const string VersionsErased = "versions-erased";

    private DateOnly Today => Oslo.DayOf(clock.GetUtcNow());

    /// <summary>The same decision, with the statements that log its steps.</summary>
    public Func<TState, Decision<TEvent>> WithRemovalLogging(
        IJournal<TState, TEvent> journal,
        Command command,
        Func<TState, Decision<TEvent>> decide,
        CancellationToken cancellation
    )
    {
        Func<TState, ImmutableArray<StoredText>, IEnumerable<Removal>>? stepsOfEdit = null;
        Func<TState, Decision<TEvent>, IEnumerable<Statement>>? logEditedOut = null;
        return DecideAndLog;

        Decision<TEvent> DecideAndLog(TState before)
        {
            var decision = decide(before).WithErasuresAsStatements(journal.Stream);
            if (decision.Refusal is not null)
            {
                return decision;
            }

            if (command.IsExpiry)
            {
                return decision with { Statements = RemovalRows.WithoutErasureLogging(decision.Statements) };
            }

            var deletesTexts = edited is not null && decision.Statements.Any(it => it.ErasesFieldTexts);
            decision = deletesTexts ? WithoutLoggingOfDeletedTexts(decision) : decision;
            if (ReferenceEquals(before, definition.InitialState))
            {
                return decision;
            }

            if (deletesTexts && stepsOfEdit is null)
            {
                return Decision<TEvent>.After(ReadDeletedTexts);
            }

            var mayEditOut = parts.MayEditOut(journal.LastCommit.State, command, decision);
            if (mayEditOut && logEditedOut is null)
            {
                return Decision<TEvent>.After(() => ReadPublicTexts(storesTexts: !decision.Texts.IsEmpty));
            }

            if (removals is null && !deletesTexts && !mayEditOut)
            {
                return decision;
            }

            var after = decision.Events.Aggregate(before, definition.With);
            var steps = removals?.RemovalsIn(new(before, decision.Events, after, command.By, Today)) ?? [];

            // Steps are repeated in this order. What the edit erases must not be kept as a hidden text, and an imported
            // picture that staff removed must not be hidden as if its source had.
            return decision
                .Writing(deletesTexts ? stepsOfEdit!(after, decision.Texts).Select(LogStatement) : [])
                .Writing(mayEditOut ? logEditedOut!(before, decision) : [])
                .Writing(steps.Select(LogStatement));
        }

        async Task ReadDeletedTexts() => stepsOfEdit = await LoadEditRemovalsFunction(journal, edited!, cancellation);

        async Task ReadPublicTexts(bool storesTexts) =>
            logEditedOut = await parts.PrepareLogging(journal, storesTexts, cancellation);

        Statement LogStatement(Removal step) => RemovalRows.LogRemovalStatement(journal.Stream, step, clock.Now());
    }

    /// <summary>
    /// What takes a step again. Nobody else writes before a restore is complete, so the state is the current one.
    /// </summary>
    public async Task<(Decision<TEvent> Decision, CommandOptions Options)> PlanRepetition(
        IJournal<TState, TEvent> journal,
        Removal removal,
        CancellationToken cancellation
    )
    {
        if (EditedOut.From(removal) is { } edit)
        {
            return (await parts.PlanHiding(journal, edit, cancellation), CommandOptions.SkipsEmptyCommand);
        }

        var state = journal.LastCommit.State;
        RemovalContext context = new(journal.Stream, clock.Now());
        if (removals?.RequiredOpenCentre(removal) is { } centre && !await IsCentreOpen(centre, cancellation))
        {
            return (Decision.AlreadySo, CommandOptions.SkipsEmptyCommand);
        }

        if (edited is not null && removal.ActionCode == VersionsErased)
        {
            var deletion = Decision.Of<TEvent>().DeletingAllExcept([.. edited.TextHashesOf(state)]);
            return (WithoutErasureLogging(deletion, journal.Stream), CommandOptions.None);
        }

        if (edited is not null && removal.ActionCode == WordsRemoved)
        {
            var emptying = await PlanEmptyingField(journal, edited, removal.AffectedIdsOrDates, context, cancellation);
            return (emptying, CommandOptions.SkipsEmptyCommand);
        }

        var decision = removals?.DecideRepeatedRemoval(state, removal, context) ?? Decision.AlreadySo;
        var reason = removals?.ReasonFor(removal) ?? RemovalContext.PlaceholderReason;
        return (decision.Storing(reason), CommandOptions.SkipsEmptyCommand);
    }

    /// <summary>
    /// The task for an item whose correction is lost, while the version in the backup had to be erased again.
    /// </summary>
    public ImmutableArray<Statement> RewriteTaskStatements(
        IJournal<TState, TEvent> journal,
        ImmutableArray<string> hashes
    )
    {
        var owner = removals?.OrganisationThatMustRewrite(
            journal.LastCommit.State,
            hashes,
            GrainAccess.IdOfStream(journal.Stream)
        );
        return owner is null
            ? []
            : [RemovalRows.StaffTaskStatement(owner, RestoreTaskTypes.Texts, journal.Stream, FieldText.Erased)];
    }

    /// <summary>The steps of an edit are logged instead, because a restore brings back texts with other hashes.</summary>
    private static Decision<TEvent> WithoutLoggingOfDeletedTexts(Decision<TEvent> decision)
    {
        var deletesTexts = decision.Statements.ToLookup(it => it.ErasesFieldTexts);
        return decision with
        {
            Statements = [.. deletesTexts[false], .. RemovalRows.WithoutErasureLogging([.. deletesTexts[true]])],
        };
    }

    private static Decision<TEvent> WithoutErasureLogging(Decision<TEvent> decision, string stream)
    {
        var erasure = decision.WithErasuresAsStatements(stream);
        return erasure with { Statements = RemovalRows.WithoutErasureLogging(erasure.Statements) };
    }

    /// <summary>Empties a field from which a lost edit had removed words, and gives staff a task about it.</summary>
    private async Task<Decision<TEvent>> PlanEmptyingField(
        IJournal<TState, TEvent> journal,
        IEditedTexts<TState, TEvent> concept,
        string fieldKey,
        RemovalContext context,
        CancellationToken cancellation
    )
    {
        var state = journal.LastCommit.State;
        var texts = await store.ReadTexts(journal.Stream, [.. concept.TextHashesOf(state)], cancellation);
        if (!concept.FieldTextsOf(state, texts, Today).Any(it => it.FieldKey == fieldKey && it.Text.Length > 0))
        {
            return Decision.AlreadySo;
        }

        var (change, left) = concept.EmptyingEventAndTexts(state, texts, fieldKey, context.Now);
        var replaced = await ErasedTexts.FindReplacedHashes(journal, [change], _ => true, cancellation);
        var emptying = Decision.Of<TEvent>([change, .. concept.RedactionEvents(replaced)]);
        var erasure = replaced.IsEmpty
            ? emptying.Storing(left).DeletingAllExcept([.. left.Select(it => it.Hash)])
            : emptying.Erasing(replaced) with
            {
                EventsWhoseWordsAreKept = [change],
            };
        var task = concept.EmptiedFieldTaskStatement(state, context, fieldKey);
        return WithoutErasureLogging(erasure, journal.Stream).Writing(task);
    }

    private async Task<bool> IsCentreOpen(OrganisationId centre, CancellationToken cancellation)
    {
        var found = await readModel.Query(
            $"SELECT id FROM centre_row WHERE id = {centre.Value} AND closing IS NULL",
            row => row.Text("id"),
            cancellation
        );
        return !found.IsEmpty;
    }

    /// <summary>Reads the texts that an edit deletes, and returns its steps for the state after it.</summary>
    private async Task<Func<TState, ImmutableArray<StoredText>, IEnumerable<Removal>>> LoadEditRemovalsFunction(
        IJournal<TState, TEvent> journal,
        IEditedTexts<TState, TEvent> concept,
        CancellationToken cancellation
    )
    {
        await journal.WaitForCommitsInFlight(cancellation);
        List<TState> versions = journal.LastCommit.Version == 0 ? [] : [journal.LastCommit.State];
        if (concept.KeepsEarlierVersions)
        {
            versions = await journal.ReadHistory(cancellation).Select(it => it.After).ToListAsync(cancellation);
        }

        var stored = await store.ReadTexts(
            journal.Stream,
            [.. versions.SelectMany(concept.TextHashesOf)],
            cancellation
        );
        return (after, writtenTexts) =>
        {
            var all = stored.SetItems(writtenTexts.Select(it => KeyValuePair.Create(it.Hash, it)));
            var left = concept.FieldTextsOf(after, all, Today).ToArray();
            var fields = versions.SelectMany(it =>
                FieldText.FieldsWithRemovedWords(concept.FieldTextsOf(it, stored, Today), left)
            );
            var steps = fields.Distinct().Select(it => new Removal(WordsRemoved, it));
            return concept.KeepsEarlierVersions ? steps.Append(new Removal(VersionsErased)) : steps;
        };
    }
}
