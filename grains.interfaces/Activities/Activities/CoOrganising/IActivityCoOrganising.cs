namespace NetworkBackend.Activities;

/// <summary>Invitations to organise an activity, and the choice of its date.</summary>
[Alias("activity-co-organising")]
public interface IActivityCoOrganising : IGrainWithStringKey
{
    /// <summary>
    /// Answers for an organisation in all its roles: as organiser, partner and host. One that declines after it has
    /// accepted leaves. Idempotent.
    /// </summary>
    [Alias("answer-invitation")]
    Task<Outcome<ActivityView>> AnswerInvitation(
        Command command,
        OrganisationId organisation,
        bool accepts,
        CancellationToken cancellation
    );

    /// <summary>
    /// Takes an invitation back, or removes an organiser. It cannot accept until it is invited again. For the owner.
    /// Idempotent.
    /// </summary>
    [Alias("remove-organiser")]
    Task<Outcome<ActivityView>> RemoveOrganiser(
        Command command,
        OrganiserRemoval removal,
        CancellationToken cancellation
    );

    /// <summary>
    /// Takes a centre that has closed down off a coming activity, or closes the sign-up if it is the owner. For that
    /// centre's grain. Idempotent.
    /// </summary>
    [Alias("follow-closing-down")]
    Task ApplyCentreClosure(OrganisationId centre, CancellationToken cancellation);

    /// <summary>Records that an organisation has read that the owner removed it. Idempotent.</summary>
    [Alias("acknowledge-own-removal")]
    Task<Refusal?> AcknowledgeOwnRemoval(Command command, OrganisationId organisation, CancellationToken cancellation);

    /// <summary>Answers only as partner or host, which makes nobody an organiser. Idempotent.</summary>
    [Alias("answer-as-partner-or-host")]
    Task<Refusal?> AnswerAsPartnerOrHost(
        Command command,
        OrganisationId organisation,
        bool agrees,
        CancellationToken cancellation
    );

    /// <summary>
    /// Records that an organiser has seen a change of format or schedule. Does nothing for an older revision.
    /// </summary>
    [Alias("acknowledge-format-or-schedule-change")]
    Task<Outcome<ActivityView>> AcknowledgeFormatOrScheduleChange(
        Command command,
        OrganisationId centre,
        long revision,
        CancellationToken cancellation
    );

    /// <summary>
    /// Proposes one more date, up to 20. For organisers, until the activity is confirmed. Idempotent.
    /// </summary>
    [Alias("add-proposed-date")]
    Task<Outcome<ActivityView>> AddProposedDate(Command command, ActivityTime time, CancellationToken cancellation);

    /// <summary>
    /// Records which of the proposed dates suit a centre, by their start times. For organisers and invited centres.
    /// </summary>
    [Alias("record-suitable-dates")]
    Task<Outcome<ActivityView>> RecordSuitableDates(
        Command command,
        OrganisationId centre,
        ImmutableArray<DateTimeOffset> suiting,
        CancellationToken cancellation
    );

    /// <summary>
    /// Moves the activity and its programme to the proposed date with this start. For organisers. Idempotent.
    /// </summary>
    [Alias("choose-proposed-date")]
    Task<Outcome<ActivityView>> ChooseProposedDate(
        Command command,
        DateTimeOffset starts,
        CancellationToken cancellation
    );
}
