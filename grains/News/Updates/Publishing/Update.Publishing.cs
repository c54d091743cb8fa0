using NetworkBackend.Centres;
using NetworkBackend.Deadlines;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>Publication, scheduling and withdrawal.</summary>
internal sealed partial record Update
{
    public Decision<UpdateEvent> Publish(UpdateViewer viewer, UpdateContext context, DateTimeOffset now)
    {
        Decision<UpdateEvent> decision = (CheckEditorOfOwner(viewer), State) switch
        {
            ({ } refusal, _) => refusal,
            (_, UpdateState.Published) => Decision.AlreadySo,
            _ when AwaitsComparison => UpdateRefusals.AwaitsComparison,
            (_, UpdateState.Withdrawn) => UpdateRefusals.IsWithdrawn,
            (_, UpdateState.Merged) => UpdateRefusals.IsMerged,
            _ when UnredactedTexts.IsEmpty => UpdateRefusals.NoText,
            _ when CheckReferences(viewer.By, context) is { } refusal => refusal,
            _ => CreatePublishedEvent(Hashes, FirstPublished, now),
        };
        return decision.RefuseIfCentreClosed(context.ClosedCentres, CentresJoiningWith);
    }

    public Decision<UpdateEvent> Schedule(UpdateViewer viewer, Moment moment, UpdateContext context, DateTimeOffset now)
    {
        Decision<UpdateEvent> decision = (CheckEditorOfOwner(viewer), State, ResolveFutureTime(moment, now)) switch
        {
            ({ } refusal, _, _) => refusal,
            (_, UpdateState.Withdrawn, _) => UpdateRefusals.IsWithdrawn,
            (_, UpdateState.Merged, _) => UpdateRefusals.IsMerged,
            (_, UpdateState.Published, _) => UpdateRefusals.IsPublished,
            (_, _, { Refusal: { } refusal }) => refusal,
            (_, _, var at) when at.Time == PublishAt => Decision.AlreadySo,
            (_, _, var at) => new PublicationScheduled(at.Time),
        };
        return decision.RefuseIfCentreClosed(context.ClosedCentres, CentresJoiningWith);
    }

    public Decision<UpdateEvent> Unschedule(UpdateViewer viewer) =>
        (CheckEditorOfOwner(viewer), PublishAt) switch
        {
            ({ } refusal, _) => refusal,
            (_, null) => Decision.AlreadySo,
            _ => new PublicationUnscheduled(),
        };

    /// <summary>Publishes, schedules or unschedules a draft that has just been saved.</summary>
    public Decision<UpdateEvent> ApplyPublicationRequest(
        UpdateViewer viewer,
        Publication? publication,
        UpdateContext context,
        DateTimeOffset now
    ) =>
        publication switch
        {
            _ when publication is null || State == UpdateState.Published => Decision.AlreadySo,
            _ when !viewer.By.MayPublishUpdates() => UpdateRefusals.PublishOutOfScope,
            { IsNow: true } => Publish(viewer, context, now),
            { At: { } moment } => Schedule(viewer, moment, context, now),
            _ => Unschedule(viewer),
        };

    /// <summary>
    /// Publishes at the scheduled time. Permission and closed centres were checked when it was scheduled; other rules
    /// apply now.
    /// </summary>
    public Decision<UpdateEvent> PublishIfScheduledTimeReached(UpdateContext context, DateTimeOffset now)
    {
        if (PublishAt is null || PublishAt > now)
        {
            return Decision.AlreadySo;
        }

        if (Publish(SystemEditor, context, now).Refusal is { } refusal)
        {
            return new PublicationMissed(refusal.Code);
        }

        var published = CreatePublishedEvent(Hashes, FirstPublished, now);
        return published with { AsScheduled = true };
    }

    /// <summary>Withdrawing a withdrawn update corrects its reason.</summary>
    public Decision<UpdateEvent> Withdraw(UpdateViewer viewer, string reason, DateTimeOffset now)
    {
        if (CheckEditorOfOwner(viewer) is { } refusal)
        {
            return refusal;
        }

        var storedReason = StoredTextFactory.FromBody(reason);
        var decision =
            State == UpdateState.Withdrawn ? CorrectReason(storedReason) : BeginWithdrawal(storedReason, now);
        return decision.Storing(storedReason);
    }

    private Decision<UpdateEvent> BeginWithdrawal(StoredText reason, DateTimeOffset now)
    {
        if (string.IsNullOrWhiteSpace(reason.Body))
        {
            return UpdateRefusals.NoReason;
        }

        if (CommandTextFields.WithdrawalReason.Check(reason.Body) is { } tooLong)
        {
            return tooLong;
        }

        return new UpdateWithdrawn(reason.Hash, now, IsNews: IsWithdrawalNews(reason.Body) ? true : null);
    }

    private bool IsWithdrawalNews(string reason) =>
        State == UpdateState.Published && ConsentingCentres.Any() && !WithdrawalReasons.IsAutomatic(reason);

    /// <summary>Gives a withdrawn update another reason, and deletes the earlier one. The time stays.</summary>
    private Decision<UpdateEvent> CorrectReason(StoredText reason)
    {
        if (CommandTextFields.WithdrawalReason.Check(reason.Body) is { } tooLong)
        {
            return tooLong;
        }

        if (string.IsNullOrWhiteSpace(reason.Body))
        {
            return UpdateRefusals.NoReason;
        }

        Decision<UpdateEvent> withdrawal = new UpdateWithdrawn(reason.Hash, Withdrawn!.Value);
        if (reason.Hash != ReasonHash)
        {
            return withdrawal.Deleting(ReasonHash!);
        }

        // Staff who withdraw it themselves keep it from returning, whatever their reason.
        var isTemporary = IsWithdrawnForPassword || IsWithdrawnForAbsence || IsHiddenForComparison;
        return isTemporary ? withdrawal : Decision.AlreadySo;
    }

    /// <summary>
    /// True if erasing the update need not withdraw it again. An update that was published and withdrawn after the
    /// caller had read a version does not count: the caller may have seen a draft.
    /// </summary>
    public bool IsAlreadyWithdrawnFor(Command command) =>
        State == UpdateState.Withdrawn && (Published is null || command.Expected is null);

    /// <summary>The public reason for an earlier withdrawal can name the person who is erased.</summary>
    public bool IsReasonReplacedByErasure(string erasureReason) =>
        State == UpdateState.Withdrawn && Published is not null && !WithdrawalReasons.IsAutomatic(erasureReason);

    private static (DateTimeOffset Time, Refusal? Refusal) ResolveFutureTime(Moment moment, DateTimeOffset now) =>
        Oslo.InstantOrRefusalOf(moment) switch
        {
            (_, { } refusal) => (default, refusal),
            ({ } at, _) when at <= now => (default, UpdateRefusals.SchedulePast),
            ({ } at, _) => (at, null),
            _ => throw new InvalidOperationException("a moment is an instant or a local time"),
        };
}
