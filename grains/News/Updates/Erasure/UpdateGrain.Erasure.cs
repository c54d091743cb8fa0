using System.Globalization;
using NetworkBackend.Files;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;
using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Updates;

/// <summary>The permanent erasure of an update's texts and pictures.</summary>
internal sealed partial class UpdateGrain : IUpdateErasure
{
    public async Task<Outcome<UpdateView>> RedactRevision(
        Command command,
        RedactionRequest redaction,
        CancellationToken cancellation
    )
    {
        var outcome = await OptimisticWrite.RetryWhileOutdated(() => TryRedact(command, redaction, cancellation));
        if (outcome.Succeeded)
        {
            await EraseMergedCopies();
        }

        return outcome;
    }

    public Task<Outcome<UpdateView>> EraseEarlierRevisions(
        Command command,
        int? revision,
        CancellationToken cancellation
    ) => EraseEarlier(command, correction: null, revision, cancellation);

    public async Task<bool> RemoveDeletedPicture(PictureId picture, CancellationToken cancellation)
    {
        Command command = new(Caller.System, $"{Id}:forget:{picture}", Fingerprint: "");
        var outcome = await RecordAndErase(command, _ => Decision.AlreadySo, Plan, it => it.WriteCount, cancellation);
        return outcome.Succeeded;

        async Task<ErasurePlan<UpdateEvent>> Plan(Update before, ImmutableArray<UpdateEvent> events)
        {
            var reason = StoredTextFactory.FromBody("Et bilde er slettet.");
            var ownWritings = await history.ListWritings(cancellation);
            var writings = ownWritings.Select(it => it.Said).Concat(before.Originals.Select(it => it.Said));
            var isNews = await lookup.WasPictureDeletedByStaff(picture, cancellation);
            var published = isNews ? await history.ListPublishedContents(cancellation) : [];
            var redaction = before.RedactionEventForDeletedPicture(
                picture,
                writings,
                published,
                reason.Hash,
                Clock.Now()
            );
            return redaction is not null
                ? new(redaction, new AppendExtras([reason], [.. ErasureStatementsFor(redaction)]))
                : new(Decision.AlreadySo, AppendExtras.SkipIfNoEvents);
        }
    }

    public async Task<Outcome<UpdateView>> Erase(Command command, string reason, CancellationToken cancellation)
    {
        var hasPublicReason = Committed is { State: UpdateState.Withdrawn, Published: not null };
        var outcome = Committed.IsAlreadyWithdrawnFor(command)
            ? await Get(command.By, cancellation)
            : await WithdrawForErasure(command, reason, cancellation);

        // The reason for an earlier withdrawal can name the same person.
        if (outcome.Succeeded && hasPublicReason && !WithdrawalReasons.IsAutomatic(reason))
        {
            var replacement = StoredTextFactory.FromBody(reason);
            outcome = await CorrectWithdrawalReason(command.Step("reason"), replacement, cancellation);
        }

        // Before the texts: a deleted draft is due until these are gone, so a crash leaves no comment behind.
        if (outcome.Succeeded && !(await history.CommentHashesOf(null, cancellation)).IsEmpty)
        {
            var stepCommand = command with { Id = $"{command.Id}:comments", Expected = null };
            outcome = await RedactComments(stepCommand, (OrganisationId?)null, cancellation);
        }

        if (outcome.Succeeded)
        {
            await GrainFactory
                .Recommendations(Id)
                .Erase(command with { Id = $"{command.Id}:recommendations", Expected = null }, cancellation);
        }

        var lastRevision = outcome.Succeeded ? outcome.Value.Revision : 0;
        for (var revision = lastRevision; outcome.Succeeded && revision > 0; revision--)
        {
            var stepCommand = command with
            {
                Id = string.Create(CultureInfo.InvariantCulture, $"{command.Id}:{revision}"),
                Expected = null,
            };
            outcome = await RedactRevision(stepCommand, new RedactionRequest(revision, [], reason), cancellation);
        }

        return outcome;
    }

    private async Task<WriteAttempt<UpdateView>> TryRedact(
        Command command,
        RedactionRequest redaction,
        CancellationToken cancellation
    )
    {
        var reason = StoredTextFactory.FromBody(redaction.Reason);
        var context = await history.LoadRedactionContext(redaction.Revision, redaction.Languages, cancellation);
        var before = Committed;
        context = context with { OriginsToErase = before.OriginHashesErasedWith(context.TextsToErase) };
        ImmutableArray<string> hashes =
        [
            .. context.TextsToErase.Select(it => it.Hash),
            .. context.OriginsToErase,
            .. context.AttachmentHashesToErase,
        ];
        AppendExtras extras = new(
            [reason],
            [
                ErasedTexts.EraseStatement(Journal.Stream, hashes),
                .. context.PicturesToErase.SelectMany(it =>
                    StoredPictures.EraseIfUnusedStatements(it, Id, Clock.Now())
                ),
                .. FileTables.EraseUnusedFilesStatements(context.FilesToErase, Id),
                .. before.State == UpdateState.Withdrawn
                    ? new[] { UnsavedCopies.DeleteFormsStatement(Journal.Stream) }
                    : [],
            ]
        );
        var viewer = await LoadViewer(command.By, cancellation);
        var recorded = await RecordAndErase(
            command,
            it => it.Redact(viewer, redaction, context, reason.Hash, Clock.Now()),
            Plan,
            it => it.PlanningBasis,
            cancellation,
            contended: UpdateRefusals.WrittenMeanwhile
        );
        var outcome = await ToViewOutcome(command, recorded, cancellation);
        var wasEdited = Committed.WriteCount != context.SearchedWritingCount;
        return new(outcome, IsOutdated: wasEdited || outcome.Refusal == UpdateRefusals.WrittenMeanwhile);

        Task<ErasurePlan<UpdateEvent>> Plan(Update update, ImmutableArray<UpdateEvent> events)
        {
            ErasurePlan<UpdateEvent> plan = new(Decision.AlreadySo, extras);
            PendingErasure erasure = new(Id, update, update.With(events), reason.Hash);
            var isOfCopy = update.State == UpdateState.Merged || WithdrawalReasons.IsAutomatic(redaction.Reason);
            var isRequested = !command.IsExpiry && !isOfCopy;
            return events.IsEmpty
                ? Task.FromResult(plan)
                : WithFollowUp(plan, erasure, [.. events.OfType<TextsRedacted>()], isRequested, cancellation);
        }
    }

    /// <param name="correction">The change that is saved with the erasure; null for none.</param>
    /// <param name="number">The only revision to erase; null for all.</param>
    private async Task<Outcome<UpdateView>> EraseEarlier(
        Command command,
        RevisionDecision? correction,
        int? number,
        CancellationToken cancellation
    )
    {
        var viewer = await LoadViewer(command.By, cancellation);
        var outcome = await RecordAndErase(command, Decide, Plan, it => it.PlanningBasis, cancellation);
        if (outcome.Succeeded)
        {
            await EraseMergedCopies();
        }

        return await ToViewOutcome(command, outcome, cancellation);

        Decision<UpdateEvent> Decide(Update update)
        {
            var corrected = correction?.Decide(update, viewer, Clock.Now()) ?? Decision.AlreadySo;
            return corrected.Then(_ => update.CheckCanEraseRevision(viewer, number));
        }

        async Task<ErasurePlan<UpdateEvent>> Plan(Update before, ImmutableArray<UpdateEvent> events)
        {
            var reason = StoredTextFactory.FromBody(ErasedTexts.AfterCorrection);
            var texts = correction?.Content.TextsToStore ?? [];
            var corrected = before.With(events);
            var redactions = await RedactionsOfEarlierContent(corrected, number, reason.Hash, cancellation);
            var published = await history.ListPublishedContents(cancellation);
            ImmutableArray<UpdateEvent> marked = [.. redactions.Select(it => before.MarkAsNewsIfShared(it, published))];
            ErasurePlan<UpdateEvent> plan = new(
                marked,
                new AppendExtras([.. texts, reason], [.. redactions.SelectMany(ErasureStatementsFor)])
            );

            // A mirror may ask for an erasure with every post, also if there is nothing to erase.
            var isFromWebsite = correction?.MirrorOrImportRevision is not null;
            if (isFromWebsite && redactions.All(it => it.Languages.IsEmpty && it.Pictures is null))
            {
                return plan;
            }

            PendingErasure erasure = new(Id, before, corrected.With(marked), reason.Hash)
            {
                NewTexts = texts,
                IsFromWebsite = isFromWebsite,
            };
            return await WithFollowUp(plan, erasure, redactions, isRequested: true, cancellation);
        }
    }

    /// <summary>
    /// Merged copies have the same text and photographs, and the desk does not show them. They stay merged, so that
    /// their URLs still lead here. A caller who leaves does not stop this, and a repeated erasure completes it.
    /// </summary>
    private async Task EraseMergedCopies()
    {
        var update = Committed;
        if (update.Published is null || update.Redactions.IsEmpty)
        {
            return;
        }

        foreach (var copy in await lookup.FindCopiesMergedInto(Id, update.Owner, CancellationToken.None))
        {
            // An erasure takes the external id along, which the mirror needs to delete the post.
            if (copy.IsMirrored && update.State != UpdateState.Withdrawn)
            {
                continue;
            }

            for (var revision = copy.Revision; revision > 0; revision--)
            {
                Command command = new(update.SystemEditor, $"{Id}:erase-copy:{Guid.CreateVersion7()}", Fingerprint: "");
                RedactionRequest redaction = new(revision, [], "Noe er slettet fra saken som denne er en kopi av.");
                await GrainFactory.Update(copy.Id).RedactRevision(command, redaction, CancellationToken.None);
            }
        }
    }

    /// <summary>The events that erase what a revision, or any, has and the update lacks.</summary>
    private async Task<TextsRedacted[]> RedactionsOfEarlierContent(
        Update update,
        int? revision,
        string reasonHash,
        CancellationToken cancellation
    )
    {
        var all = await history.ListWritings(cancellation);
        var writings = all.RemoveAll(it => revision is not null && it.Revision != revision);
        var shownPictures = writings.SelectMany(it => it.Said.PictureIds()).Distinct();
        var pictures = await GrainFactory.PictureQueries.ListByIds([.. shownPictures], cancellation);
        return [.. update.RedactionsOfEarlierContent(writings, pictures.Select(it => it.Id), reasonHash, Clock.Now())];
    }

    private IEnumerable<Statement> ErasureStatementsFor(TextsRedacted redaction) =>
        [
            ErasedTexts.EraseStatement(Journal.Stream, redaction.Hashes),
            .. (redaction.Pictures ?? []).SelectMany(it => StoredPictures.EraseIfUnusedStatements(it, Id, Clock.Now())),
            .. FileTables.EraseUnusedFilesStatements(redaction.Files ?? [], Id),
        ];

    private async Task<Outcome<UpdateView>> CorrectWithdrawalReason(
        Command command,
        StoredText reason,
        CancellationToken cancellation
    )
    {
        var viewer = await LoadViewer(command.By, cancellation);
        var outcome = await RecordAndErase(
            command,
            it => it.CorrectWithdrawalReason(viewer, reason.Body, reason.Hash),
            (before, _) =>
                Task.FromResult(
                    new ErasurePlan<UpdateEvent>(
                        Decision.AlreadySo,
                        new AppendExtras(
                            [reason],
                            ErasedTexts.DeleteReplacedStatements(
                                Journal.Stream,
                                before.ReasonHash == reason.Hash ? [] : [before.ReasonHash!]
                            )
                        )
                    )
                ),
            it => it.ReasonHash!,
            cancellation
        );
        return await ToViewOutcome(command, outcome, cancellation);
    }

    /// <summary>Withdraws the update before its texts are erased, also if it is a deleted draft.</summary>
    private Task<Outcome<UpdateView>> WithdrawForErasure(Command command, string reason, CancellationToken cancellation)
    {
        var storedText = StoredTextFactory.FromBody(reason);
        var extras = AppendExtras.None with { Texts = [storedText] };
        return RecordAndView(
            command,
            (it, viewer) => it.WithdrawForErasure(viewer, reason, storedText.Hash, Clock.Now()),
            extras,
            cancellation
        );
    }
}
