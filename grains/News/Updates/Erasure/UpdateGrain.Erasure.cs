using System.Globalization;
using NetworkBackend.Pictures;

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
    ) => CorrectAndEraseEarlierRevisions(command, correction: null, revision, cancellation);

    public async Task<bool> RemoveDeletedPicture(PictureId picture, CancellationToken cancellation)
    {
        var command = Command.Internal(Caller.System, $"{Id}:forget:{picture}");
        var erasure = erasures.ForDeletedPicture(picture, cancellation);
        var outcome = await Execute(
            command,
            _ => Decision.AlreadySo,
            cancellation,
            CommandOptions.SkipsEmptyCommand,
            erasure
        );
        return outcome.Succeeded;
    }

    public async Task<Outcome<UpdateView>> Erase(Command command, string reason, CancellationToken cancellation)
    {
        var withdrawn = await WithdrawForErasure(command, reason, cancellation);
        if (!withdrawn.Succeeded)
        {
            return withdrawn;
        }

        // Before the texts: a deleted draft is due until these are gone, so a crash leaves no comment behind.
        var outcome = await RedactAllComments(StepOfErasure(command, "comments"), cancellation) ?? withdrawn;
        if (!outcome.Succeeded)
        {
            return outcome;
        }

        await GrainFactory.Recommendations(Id).Erase(StepOfErasure(command, "recommendations"), cancellation);
        for (var revision = outcome.Value.Revision; outcome.Succeeded && revision > 0; revision--)
        {
            var step = StepOfErasure(command, revision.ToString(CultureInfo.InvariantCulture));
            outcome = await RedactRevision(step, new RedactionRequest(revision, Languages: [], reason), cancellation);
        }

        return outcome;
    }

    private static Command StepOfErasure(Command command, string step) =>
        command with
        {
            Id = $"{command.Id}:{step}",
            Expected = null,
        };

    private async Task<Outcome<UpdateView>> WithdrawForErasure(
        Command command,
        string reason,
        CancellationToken cancellation
    )
    {
        var before = Committed;
        var outcome = before.IsAlreadyWithdrawnFor(command)
            ? await Get(command.By, cancellation)
            : await Execute(command, (it, viewer) => it.WithdrawForErasure(viewer, reason, Clock.Now()), cancellation);
        return outcome.Succeeded && before.IsReasonReplacedByErasure(reason)
            ? await Withdraw(command.Step("reason"), reason, cancellation)
            : outcome;
    }

    /// <returns>Null if there are none.</returns>
    private async Task<Outcome<UpdateView>?> RedactAllComments(Command command, CancellationToken cancellation)
    {
        var hashes = await history.CommentHashesOf(centre: null, cancellation);
        if (hashes.IsEmpty)
        {
            return null;
        }

        return await Execute(
            command,
            (it, viewer) => it.RedactComments(viewer, centre: null, hashes, Clock.Now()),
            cancellation
        );
    }

    private async Task<WriteAttempt<UpdateView>> TryRedact(
        Command command,
        RedactionRequest redaction,
        CancellationToken cancellation
    )
    {
        var context = await history.LoadRedactionContext(redaction.Revision, redaction.Languages, cancellation);
        var outcome = await Execute(
            command,
            (it, viewer) => it.RedactRevision(viewer, redaction, context, Clock.Now()),
            cancellation,
            erasure: erasures.ForRedaction(command, redaction, context, cancellation)
        );
        var wasEdited = Committed.WriteCount != context.SearchedWritingCount;
        return new(outcome, IsOutdated: wasEdited || outcome.Refusal == UpdateRefusals.WrittenMeanwhile);
    }

    /// <param name="correction">The change that is saved with the erasure; null for none.</param>
    /// <param name="number">The only revision to erase; null for all.</param>
    private async Task<Outcome<UpdateView>> CorrectAndEraseEarlierRevisions(
        Command command,
        RevisionDecision? correction,
        int? number,
        CancellationToken cancellation
    )
    {
        var erasure = erasures.ForEarlierRevisions(correction, number, cancellation);
        var outcome = await Execute(command, Decide, cancellation, erasure: erasure);
        if (outcome.Succeeded)
        {
            await EraseMergedCopies();
        }

        return outcome;

        Decision<UpdateEvent> Decide(Update update, UpdateViewer viewer)
        {
            var corrected = correction?.Decide(update, viewer, Clock.Now()) ?? Decision.AlreadySo;
            return corrected.Then(_ => update.CheckCanEraseRevision(viewer, number));
        }
    }

    /// <summary>
    /// Merged copies have the same text and photographs, and the desk does not show them. They stay merged, so that
    /// their URLs still lead here. A caller who leaves does not stop this, and a repeated erasure completes it.
    /// </summary>
    private async Task EraseMergedCopies()
    {
        var update = Committed;
        if (!update.ErasesMergedCopies())
        {
            return;
        }

        var copies = await lookup.FindCopiesMergedInto(Id, update.Owner, CancellationToken.None);
        foreach (var copy in copies.Where(it => update.ErasesMergedCopy(it.IsMirrored)))
        {
            for (var revision = copy.Revision; revision > 0; revision--)
            {
                var command = Command.Internal(update.SystemEditor, $"{Id}:erase-copy:{Guid.CreateVersion7()}");
                RedactionRequest redaction = new(revision, [], "Noe er slettet fra saken som denne er en kopi av.");
                await GrainFactory.Update(copy.Id).RedactRevision(command, redaction, CancellationToken.None);
            }
        }
    }
}
