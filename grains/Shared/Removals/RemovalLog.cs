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

    /// <summary>The same decision and extras, with the statements that log their steps.</summary>
    public async ValueTask<(Func<TState, Decision<TEvent>> Decide, AppendExtras Extras)> WithRemovalLogging(
        IJournal<TState, TEvent> journal,
        Command command,
        Func<TState, Decision<TEvent>> decide,
        AppendExtras extras,
        CancellationToken cancellation
    )
    {
        if (command.IsExpiry)
        {
            return (
                decide,
                extras with
                {
                    ExtraStatements = RemovalRows.WithoutErasureLogging(extras.ExtraStatements),
                }
            );
        }

        Func<TState, IEnumerable<Removal>>? stepsOfEdit = null;
        if (edited is not null && extras.ExtraStatements.Any(it => it.ErasesTextWithHash is not null))
        {
            stepsOfEdit = await LoadEditRemovalsFunction(journal, edited, extras.Texts, cancellation);
            var deletesTexts = extras.ExtraStatements.ToLookup(it => it.ErasesTextWithHash is not null);
            extras = extras with
            {
                ExtraStatements =
                [
                    .. deletesTexts[false],
                    .. RemovalRows.WithoutErasureLogging([.. deletesTexts[true]]),
                ],
            };
        }

        var logEditedOut = await parts.PrepareLogging(journal, command, extras.Texts, cancellation);
        return (removals is null && stepsOfEdit is null && logEditedOut is null ? decide : Decide, extras);

        Decision<TEvent> Decide(TState before)
        {
            var decision = decide(before);
            if (decision.Refusal is not null || ReferenceEquals(before, definition.InitialState))
            {
                return decision;
            }

            var after = decision.Events.Aggregate(before, definition.With);
            var steps = removals?.RemovalsIn(
                new Transition<TState, TEvent>(before, decision.Events, after, command.By, Today)
            ) ?? [];

            // Steps are repeated in this order. What the edit erases must not be kept as a hidden text, and an imported
            // picture that staff removed must not be hidden as if its source had.
            return decision with
            {
                ExtraStatements =
                [
                    .. decision.ExtraStatements ?? [],
                    .. (stepsOfEdit?.Invoke(after) ?? []).Select(LogStatement),
                    .. logEditedOut?.Invoke(before, decision.Events) ?? [],
                    .. steps.Select(LogStatement),
                ],
            };
        }

        Statement LogStatement(Removal step) => RemovalRows.LogRemovalStatement(journal.Stream, step, clock.Now());
    }

    /// <summary>
    /// What takes a step again. Nobody else writes before a restore is complete, so the state is the current one.
    /// </summary>
    public async Task<ErasurePlan<TEvent>> PlanRepetition(
        IJournal<TState, TEvent> journal,
        Removal removal,
        CancellationToken cancellation
    )
    {
        if (EditedOut.From(removal) is { } edit)
        {
            return await parts.PlanHiding(journal, edit, cancellation);
        }

        var stream = journal.Stream;
        var state = journal.LastCommit.State;
        RemovalContext context = new(stream, clock.Now());
        if (removals?.RequiredOpenCentre(removal) is { } centre && !await IsCentreOpen(centre, cancellation))
        {
            return new(Decision.AlreadySo, AppendExtras.SkipIfNoEvents);
        }

        if (edited is null || removal.ActionCode is not (WordsRemoved or VersionsErased))
        {
            var decision = removals?.DecideRepeatedRemoval(state, removal, context) ?? Decision.AlreadySo;
            var reason = removals?.ReasonFor(removal) ?? RemovalContext.PlaceholderReason;
            return new(decision, AppendExtras.SkipIfNoEvents with { Texts = [reason] });
        }

        string[] hashes = [.. edited.TextHashesOf(state)];
        if (removal.ActionCode == VersionsErased)
        {
            return new(
                Decision.AlreadySo,
                new AppendExtras(
                    [],
                    RemovalRows.WithoutErasureLogging([ErasedTexts.DeleteAllExceptStatement(stream, hashes)])
                )
            );
        }

        var texts = await store.ReadTexts(stream, hashes, cancellation);
        if (
            !edited
                .FieldTextsOf(state, texts, Today)
                .Any(it => it.FieldKey == removal.AffectedIdsOrDates && it.Text.Length > 0)
        )
        {
            return new(Decision.AlreadySo, AppendExtras.SkipIfNoEvents);
        }

        var (change, left) = edited.EmptyingEventAndTexts(state, texts, removal.AffectedIdsOrDates, context.Now);
        var task = edited.EmptiedFieldTaskStatement(state, context, removal.AffectedIdsOrDates);
        var replaced = await ErasedTexts.FindReplacedHashes(journal, [change], _ => true, cancellation);
        AppendExtras erasure;
        if (replaced.IsEmpty)
        {
            erasure = new AppendExtras(
                left,
                [ErasedTexts.DeleteAllExceptStatement(stream, left.Select(it => it.Hash))]
            );
        }
        else
        {
            erasure = ErasedTexts.ErasureAppendExtras(stream, replaced) with
            {
                PayloadsWhoseTextsAreKept = [EventJson<TEvent>.Write(change)],
            };
        }

        ImmutableArray<TEvent> events = [change, .. edited.RedactionEvents(replaced)];
        return new(
            events,
            erasure with
            {
                ExtraStatements = RemovalRows.WithoutErasureLogging(erasure.ExtraStatements).Add(task),
            }
        );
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
    private async Task<Func<TState, IEnumerable<Removal>>> LoadEditRemovalsFunction(
        IJournal<TState, TEvent> journal,
        IEditedTexts<TState, TEvent> concept,
        ImmutableArray<StoredText> writtenTexts,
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
        var all = stored.SetItems(writtenTexts.Select(it => KeyValuePair.Create(it.Hash, it)));
        return after =>
        {
            var left = concept.FieldTextsOf(after, all, Today).ToArray();
            var fields = versions.SelectMany(it =>
                FieldText.FieldsWithRemovedWords(concept.FieldTextsOf(it, stored, Today), left)
            );
            var steps = fields.Distinct().Select(it => new Removal(WordsRemoved, it));
            return concept.KeepsEarlierVersions ? steps.Append(new Removal(VersionsErased)) : steps;
        };
    }
}
