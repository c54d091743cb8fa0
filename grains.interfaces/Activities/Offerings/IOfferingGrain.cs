using NetworkBackend.Agendas;
using NetworkBackend.Deadlines;
using NetworkBackend.Networks;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>
/// Something that takes place at a centre every week, or that people can ask for. Keyed by <see cref="OfferingId"/>.
/// </summary>
[Alias("offering"), GrainKey<OfferingId>('v')]
public interface IOfferingGrain : IHasDeadlines, IRemovableFromNetwork
{
    /// <summary>Creates the offering, as a draft or published. For the centre's editors. Idempotent.</summary>
    [Alias("create")]
    Task<Outcome<OfferingView>> Create(
        Command command,
        OrganisationId owner,
        OfferingFacts facts,
        bool publish,
        CancellationToken cancellation
    );

    /// <summary>
    /// Replaces what is said about it. A date with its own times does not outlive its series. For the centre's editors.
    /// Idempotent.
    /// </summary>
    [Alias("change")]
    Task<Outcome<OfferingView>> Edit(
        Command command,
        OfferingFacts facts,
        OfferingEditOptions options,
        CancellationToken cancellation
    );

    /// <summary>
    /// As <see cref="Edit"/> with <see cref="OfferingEditOptions.KeepsDates"/>, and publishes it in the same
    /// transaction. Unlike an edit, it is refused for a centre that has closed down.
    /// </summary>
    [Alias("change-and-publish")]
    Task<Outcome<OfferingView>> EditAndPublish(Command command, OfferingFacts facts, CancellationToken cancellation);

    /// <summary>
    /// Erases all texts of an offering that has ended. The reason takes the place of its description.
    /// Its counts stay. Idempotent.
    /// </summary>
    [Alias("redact")]
    Task<Outcome<OfferingView>> Redact(Command command, string reason, CancellationToken cancellation);

    /// <summary>Adds a time on one day to those that it has then. Idempotent.</summary>
    [Alias("add-time")]
    Task<Outcome<OfferingView>> AddTime(Command command, DateOnly date, TimeOfDay time, CancellationToken cancellation);

    /// <summary>Publishes it, pauses it, or ends it. Idempotent.</summary>
    [Alias("move")]
    Task<Outcome<OfferingView>> SetState(Command command, OfferingState to, CancellationToken cancellation);

    /// <summary>
    /// Makes it a draft because its calendar entry is private, or takes that back. Its dates with seats go on, and
    /// nobody is notified. For the centre's editors. Idempotent.
    /// </summary>
    [Alias("set-private")]
    Task<Refusal?> SetPrivate(Command command, bool isPrivate, CancellationToken cancellation);

    /// <summary>Cancels one date, or gives it other times. No other date changes. Idempotent.</summary>
    [Alias("change-date")]
    Task<Outcome<OfferingView>> ChangeDate(Command command, WeeklyException date, CancellationToken cancellation);

    /// <summary>
    /// Writes or erases the public line about one date. The date's times stay. A line can also be erased after the
    /// offering has ended. Idempotent.
    /// </summary>
    [Alias("write-note")]
    Task<Outcome<OfferingView>> SetDateNote(Command command, DateNote note, CancellationToken cancellation);

    /// <summary>Cancels single times, or restores them. Other times and the counts stay. Idempotent.</summary>
    [Alias("cancel-times")]
    Task<Refusal?> CancelTimes(Command command, TimeCancellation request, CancellationToken cancellation);

    /// <summary>
    /// Says whether it goes on during these days although its centre is closed. Their times stay. Idempotent.
    /// </summary>
    [Alias("go-on")]
    Task<Outcome<OfferingView>> ExemptFromClosing(
        Command command,
        ImmutableArray<DateOnly> days,
        bool goesOn,
        CancellationToken cancellation
    );

    /// <summary>
    /// Notes how many people came on days that are not in the future: all or none. Null removes a count. Idempotent.
    /// </summary>
    [Alias("count-days")]
    Task<Outcome<OfferingView>> RecordHeadCounts(
        Command command,
        ImmutableArray<OfferingCountChange> counts,
        CancellationToken cancellation
    );

    /// <summary>Lets the date be as in other weeks again. Its count stays. Idempotent.</summary>
    [Alias("restore-date")]
    Task<Outcome<OfferingView>> RestoreDate(Command command, DateOnly date, CancellationToken cancellation);

    /// <summary>Confirms that all of it is still right today. Idempotent.</summary>
    [Alias("check")]
    Task<Outcome<OfferingView>> ConfirmUpToDate(Command command, CancellationToken cancellation);

    /// <summary>Says whether it may be in a centre's house. For that centre's editors. Idempotent.</summary>
    [Alias("answer-as-host")]
    Task<Outcome<bool>> AnswerAsHost(
        Command command,
        OrganisationId centre,
        bool agrees,
        CancellationToken cancellation
    );

    /// <summary>Takes the new town and address of a centre, if it is in that centre's house. Idempotent.</summary>
    [Alias("follow")]
    Task ApplyVenueChange(Command command, WatchedChange change, CancellationToken cancellation);

    /// <summary>
    /// Creates the offering, or changes the fields that the sender has changed or staff have ticked. For the centre's
    /// editors. Idempotent.
    /// </summary>
    [Alias("reconcile")]
    Task<Outcome<Reconciled>> Reconcile(
        Command command,
        Reconciliation reconciliation,
        WantedOffering wanted,
        CancellationToken cancellation
    );

    /// <summary>Returns how the offering differs from what is wanted, and changes nothing.</summary>
    [Alias("compare-with-wanted")]
    Task<Outcome<ProgrammeComparison>> PreviewReconciliation(
        Caller by,
        Reconciliation reconciliation,
        WantedOffering wanted,
        CancellationToken cancellation
    );

    /// <summary>Returns the offering, or <c>offering.not_found</c> if the caller may not see it.</summary>
    [Alias("get")]
    Task<Outcome<OfferingView>> Get(Caller by, CancellationToken cancellation);

    /// <summary>Returns its centre if it was public when it ended, and has not been erased; otherwise null.</summary>
    [Alias("find-centre-if-ended")]
    Task<OrganisationId?> GetCentreIfEnded(CancellationToken cancellation);

    /// <summary>
    /// Returns true if the program or calendar that sends it has ended it, or has cancelled this day. False for callers
    /// outside its owner.
    /// </summary>
    [Alias("is-cancelled-by-sender")]
    Task<bool> IsCancelledBySender(Caller by, DateOnly day, CancellationToken cancellation);

    /// <summary>
    /// Returns how its present times misstate the days from <paramref name="first"/> until now. Empty for callers
    /// outside its owner.
    /// </summary>
    [Alias("compare-past-dates")]
    Task<PastDateChanges> GetPastDateChanges(Caller by, DateOnly first, CancellationToken cancellation);

    /// <summary>Returns true if everybody can see it, or once could.</summary>
    [Alias("has-been-public")]
    Task<bool> HasBeenPublic(CancellationToken cancellation);
}
