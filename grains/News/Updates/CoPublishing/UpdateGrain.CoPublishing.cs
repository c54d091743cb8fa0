using NetworkBackend.Centres;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>Invitations to co-publish, and their answers.</summary>
internal sealed partial class UpdateGrain : IUpdateCoPublishing
{
    public async Task<Outcome<UpdateView>> AnswerInvitation(
        Command command,
        InvitationAnswer answer,
        CancellationToken cancellation
    )
    {
        var comment = string.IsNullOrWhiteSpace(answer.Comment)
            ? null
            : StoredTextFactory.ToSalted(answer.Comment.Trim());
        ConsentContext context = new(
            ReadWritingNumber: await WritingNumberAt(answer.Version, cancellation),
            CommentHash: comment?.Hash,
            AnsweringCentreIfClosedDown: await GrainFactory.ClosedAmong([answer.Centre], command.By, cancellation)
        );
        return await RecordAndEraseReplacedComment(
            command,
            (it, viewer) => it.Answer(viewer, answer, context),
            answer.Centre,
            comment,
            cancellation
        );
    }

    public Task<Outcome<UpdateView>> RevokeInvitation(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) =>
        RecordAndEraseReplacedComment(
            command,
            (it, viewer) => it.TakeBack(viewer, centre),
            centre,
            newComment: null,
            cancellation
        );

    public async Task<Outcome<UpdateView>> ReinviteCoPublisher(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var closed = await GrainFactory.ClosedAmong([centre], command.By, cancellation);
        return await RecordAndView(
            command,
            (it, viewer) => it.Reinvite(viewer, centre, closed),
            AppendExtras.None,
            cancellation
        );
    }

    public Task<Outcome<UpdateView>> RemoveCoPublisher(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) =>
        RecordAndEraseReplacedComment(
            command,
            (it, viewer) => it.RemoveCoPublisher(viewer, centre),
            centre,
            newComment: null,
            cancellation
        );

    public Task<Outcome<UpdateView>> MarkNoticesAsRead(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => RecordAndView(command, (it, viewer) => it.Read(viewer, centre), AppendExtras.None, cancellation);

    public Task<Outcome<UpdateView>> RedactComments(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => RedactComments(command, (OrganisationId?)centre, cancellation);

    public async Task<ChangesSinceAnswer?> GetChangesSinceAnswer(
        Caller by,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        var update = Committed;
        var refusal = CheckVisible(await LoadViewer(by, cancellation));
        if (refusal is not null || !by.MayReadFor(centre) || update.State == UpdateState.Withdrawn)
        {
            return null;
        }

        var accepted = update.OutdatedConsents.FirstOrDefault(it => it.Centre == centre);
        var writing = accepted?.Writing ?? await history.FindWritingDeclinedBy(centre, cancellation);
        if (writing is not { } answered || (accepted is null && answered >= update.LastChangeNumber))
        {
            return null;
        }

        return new(
            await history.ContentOfWriting(answered, cancellation),
            await history.TextChangesSinceWriting(answered, cancellation),
            WasAccepted: accepted is not null
        );
    }

    /// <summary>No page shows a replaced comment, so nobody could find or erase it later.</summary>
    private async Task<Outcome<UpdateView>> RecordAndEraseReplacedComment(
        Command command,
        Func<Update, UpdateViewer, Decision<UpdateEvent>> decide,
        OrganisationId centre,
        StoredText? newComment,
        CancellationToken cancellation
    )
    {
        var viewer = await LoadViewer(command.By, cancellation);
        var outcome = await RecordAndErase(
            command,
            it => decide(it, viewer),
            (before, events) => Task.FromResult(Plan(before, events)),
            BasisOfPlan,
            cancellation
        );
        return await ToViewOutcome(command, outcome, cancellation);

        // Not the whole state, so that centres which answer at the same time do not make each other start again.
        object BasisOfPlan(Update update)
        {
            var decision = decide(update, viewer);
            var comment = update.AnswerComments.LastOrDefault(it => it.Centre == centre);
            return (comment, decision.Refusal?.Code, decision.Events.Length);
        }

        ErasurePlan<UpdateEvent> Plan(Update before, ImmutableArray<UpdateEvent> events)
        {
            var replaced = before.AnswerComments.Except(before.With(events).AnswerComments);
            ImmutableArray<string> hashes = [.. replaced.Select(it => it.Hash)];
            history.EvictTexts(hashes);
            ImmutableArray<UpdateEvent> redactions = hashes.IsEmpty
                ? []
                : [TextsRedacted.ForComments(hashes, Clock.Now())];
            var extras = ErasedTexts.ErasureAppendExtras(Journal.Stream, hashes);
            return new(redactions, extras with { Texts = newComment is null ? [] : [newComment] });
        }
    }

    /// <summary>The number of the text that the update had at a version; null without a version.</summary>
    private async Task<int?> WritingNumberAt(long? version, CancellationToken cancellation)
    {
        if (version is null)
        {
            return null;
        }

        var current = Journal.LastCommit;
        var update =
            version >= current.Version ? current.State : await Journal.ReadStateAtVersion(version.Value, cancellation);
        return update.WriteCount;
    }

    /// <param name="centre">The centre that wrote them; null for all.</param>
    /// <param name="cancellation">Stops waiting.</param>
    private async Task<Outcome<UpdateView>> RedactComments(
        Command command,
        OrganisationId? centre,
        CancellationToken cancellation
    )
    {
        var hashes = await history.CommentHashesOf(centre, cancellation);
        var outcome = await RecordAndView(
            command,
            (it, viewer) => it.RedactComments(viewer, centre, hashes, Clock.Now()),
            ErasedTexts.ErasureAppendExtras(Journal.Stream, hashes),
            cancellation
        );
        if (outcome.Succeeded)
        {
            history.EvictTexts(hashes);
        }

        return outcome;
    }
}
