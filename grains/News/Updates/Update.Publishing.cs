using NetworkBackend.Calendars;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Updates;

/// <summary>Publication, scheduling and withdrawal.</summary>
internal sealed partial record Update
{
    public Decision<UpdateEvent> Publish(UpdateViewer who, UpdateContext facts, DateTimeOffset now) =>
        (ForOwner(who), State) switch
        {
            ({ } refusal, _) => refusal,
            (_, UpdateState.Published) => Decision.AlreadySo,
            (_, UpdateState.Withdrawn) => UpdateRefusals.IsWithdrawn,
            (_, UpdateState.Merged) => UpdateRefusals.IsMerged,
            _ when Readable.IsEmpty => UpdateRefusals.NoText,
            _ => facts.Check(who.By) is { } refusal ? refusal : PublicationOf(Said, FirstPublished, now),
        };

    public Decision<UpdateEvent> Schedule(UpdateViewer who, Moment moment, DateTimeOffset now) =>
        (ForOwner(who), State, TimeOf(moment, now)) switch
        {
            ({ } refusal, _, _) => refusal,
            (_, UpdateState.Withdrawn, _) => UpdateRefusals.IsWithdrawn,
            (_, UpdateState.Merged, _) => UpdateRefusals.IsMerged,
            (_, UpdateState.Published, _) => UpdateRefusals.IsPublished,
            (_, _, { Refusal: { } refusal }) => refusal,
            (_, _, var at) when at.Time == PublishAt => Decision.AlreadySo,
            (_, _, var at) => new PublicationScheduled(at.Time),
        };

    public Decision<UpdateEvent> Unschedule(UpdateViewer who) =>
        (ForOwner(who), PublishAt) switch
        {
            ({ } refusal, _) => refusal,
            (_, null) => Decision.AlreadySo,
            _ => new PublicationUnscheduled(),
        };

    /// <summary>Publishes, schedules or unschedules a draft that has just been saved.</summary>
    public Decision<UpdateEvent> Advance(
        UpdateViewer who,
        Publication? publication,
        UpdateContext facts,
        DateTimeOffset now
    ) =>
        publication switch
        {
            _ when publication is null || State == UpdateState.Published => Decision.AlreadySo,
            _ when !who.By.MayPublishUpdates() => UpdateRefusals.PublishOutOfScope,
            { IsNow: true } => Publish(who, facts, now),
            { At: { } moment } => Schedule(who, moment, now),
            _ => Unschedule(who),
        };

    /// <summary>Publishes the update at its scheduled time. The permission was checked when it was scheduled; all other rules apply as of now.</summary>
    public Decision<UpdateEvent> PublishAsScheduled(UpdateContext facts, DateTimeOffset now) =>
        PublishAt is null || PublishAt > now ? Decision.AlreadySo
        : Publish(SystemEditor, facts, now) is { Refusal: { } refusal } ? new PublicationMissed(refusal.Code)
        : PublicationOf(Said, FirstPublished, now) with { AsScheduled = true };

    public Decision<UpdateEvent> Withdraw(UpdateViewer who, string reason, string reasonHash, DateTimeOffset now) =>
        (ForOwner(who), State) switch
        {
            ({ } refusal, _) => refusal,
            (_, UpdateState.Withdrawn) => Decision.AlreadySo,
            _ when string.IsNullOrWhiteSpace(reason) => UpdateRefusals.NoReason,
            _ when CommandTextFields.WithdrawalReason.Check(reason) is { } tooLong => tooLong,
            _ => new UpdateWithdrawn(reasonHash, now),
        };

    /// <summary>Gives a withdrawn update another reason. The time stays.</summary>
    public Decision<UpdateEvent> CorrectReason(UpdateViewer who, string reason, string reasonHash) =>
        (ForOwner(who) ?? CommandTextFields.WithdrawalReason.Check(reason)) is { } refusal ? refusal
        : string.IsNullOrWhiteSpace(reason) ? UpdateRefusals.NoReason
        : reasonHash == ReasonHash ? Decision.AlreadySo
        : new UpdateWithdrawn(reasonHash, Withdrawn!.Value);

    /// <summary>
    /// True if erasing the update need not withdraw it again. An update that was published and withdrawn after the caller had read a version does not count:
    /// the caller may have seen a draft.
    /// </summary>
    public bool IsWithdrawnFor(Command command) =>
        State == UpdateState.Withdrawn && (Published is null || command.Expected is null);

    private static (DateTimeOffset Time, Refusal? Refusal) TimeOf(Moment moment, DateTimeOffset now) =>
        Oslo.InstantOf(moment) switch
        {
            (_, { } refusal) => (default, refusal),
            ({ } at, _) when at <= now => (default, UpdateRefusals.SchedulePast),
            ({ } at, _) => (at, null),
            _ => throw new InvalidOperationException("a moment is an instant or a local time"),
        };
}
