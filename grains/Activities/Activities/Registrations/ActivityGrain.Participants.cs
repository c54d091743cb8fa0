using NetworkBackend.Activities.Participants;

namespace NetworkBackend.Activities;

/// <summary>Hands the calls about participants to <see cref="ParticipantComponents"/>.</summary>
internal sealed partial class ActivityGrain
{
    private ParticipantComponents? _participants;

    public Task<Outcome<RegistrationView>> Register(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().Registrar.Register(command, registration, cancellation);

    public Task<Outcome<RegistrationView>> SignUp(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().Registrar.SignUpFromPublicForm(command, registration, cancellation);

    public Task<Outcome<RegistrationView>> Cancel(Command command, RegistrationId id, CancellationToken cancellation) =>
        GetOrCreateParticipants().Registrar.CancelAndEraseNotes(command, id, cancellation);

    public Task<Outcome<RegistrationView>> CancelIfUnchanged(
        Command command,
        ShownRegistration shown,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().Registrar.CancelIfUnchanged(command, shown, cancellation);

    public Task<Outcome<RegistrationView>> AcceptOffer(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().Registrar.AcceptSeatOffer(command, id, cancellation);

    public Task<Outcome<RegistrationView>> Choose(
        Command command,
        RegistrationId id,
        AttendanceMode mode,
        CancellationToken cancellation
    ) =>
        MarkUnreachedOffers(
            GetOrCreateParticipants().Registrar.ChooseAttendanceMode(command, id, mode, cancellation),
            cancellation
        );

    public Task<Outcome<RegistrationView>> Enter(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    ) =>
        MarkUnreachedOffers(
            GetOrCreateParticipants().EntriesByName.RegisterByName(command, registration, cancellation),
            cancellation
        );

    public Task<Outcome<RegistrationView>> Admit(
        Command command,
        OrganisationId centre,
        RegistrantDetails details,
        int party,
        DateOnly? day,
        CancellationToken cancellation
    ) =>
        MarkUnreachedOffers(
            GetOrCreateParticipants()
                .EntriesByName.RegisterAndRecordAttendance(command, centre, details, party, day, cancellation),
            cancellation
        );

    public Task<Outcome<bool>> BeginList(Command command, CancellationToken cancellation) =>
        GetOrCreateParticipants().EntriesByName.BeginParticipantList(command, cancellation);

    public Task<Outcome<RegistrationView>> Correct(
        Command command,
        RegistrationId id,
        RegistrantDetails details,
        CancellationToken cancellation
    ) =>
        MarkUnreachedOffers(
            GetOrCreateParticipants()
                .Corrections.CorrectDetailsAndPartySize(command, id, details, party: null, cancellation),
            cancellation
        );

    public Task<Outcome<RegistrationView>> CorrectParty(
        Command command,
        RegistrationId id,
        RegistrantDetails details,
        int? party,
        CancellationToken cancellation
    ) =>
        MarkUnreachedOffers(
            GetOrCreateParticipants().Corrections.CorrectDetailsAndPartySize(command, id, details, party, cancellation),
            cancellation
        );

    public Task<Outcome<RegistrationView>> EraseEntry(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().Corrections.EraseDetails(command, id, cancellation);

    public Task<Outcome<RegistrationView>> Registration(Caller by, RegistrationId id, CancellationToken cancellation) =>
        MarkUnreachedOffers(GetOrCreateParticipants().Views.Get(by, id, cancellation), cancellation);

    public Task<Outcome<ImmutableArray<RegistrationView>>> Registrations(
        Caller by,
        RegistrationState? state,
        RegistrationId? after,
        int limit,
        CancellationToken cancellation
    ) => MarkUnreachedOffers(GetOrCreateParticipants().Views.List(by, state, after, limit, cancellation), cancellation);

    public Task<Outcome<ImmutableArray<RegistrationView>>> VisibleRegistrations(
        Caller by,
        RegistrationState? state,
        RegistrationId? after,
        int limit,
        CancellationToken cancellation
    ) =>
        MarkUnreachedOffers(
            GetOrCreateParticipants().Views.ListAllOrSentByCaller(by, state, after, limit, cancellation),
            cancellation
        );

    public Task<Outcome<ImmutableArray<RegistrationView>>> OwnRegistrations(
        Caller by,
        CancellationToken cancellation
    ) => MarkUnreachedOffers(GetOrCreateParticipants().Views.ListOwn(by, cancellation), cancellation);

    public Task<ParticipantActions> ParticipantActions(
        Caller by,
        ParticipantActionsQuery query,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().Actions.Read(by, query, cancellation);

    public Task<Outcome<ImmutableArray<RegistrationNotice>>> Notices(
        Caller by,
        RegistrationId id,
        long after,
        int limit,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().Views.ListRegistrationNotices(by, id, after, limit, cancellation);

    public Task<Outcome<ImmutableArray<OriginCount>>> Origins(Caller by, CancellationToken cancellation) =>
        GetOrCreateParticipants().Views.CountByOrigin(by, cancellation);

    public Task<Outcome<ImmutableArray<SeatEntry>>> WaitlistJournal(
        Caller by,
        SeatCursor? after,
        int limit,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().Waitlist.ReadSeatEntries(by, after, limit, cancellation);

    public Task<ImmutableArray<ParticipantFollowUp>> FollowUps(
        Caller by,
        bool hasMail,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().FollowUps.List(by, hasMail, cancellation);

    public Task<Refusal?> CompleteFollowUp(
        Command command,
        ParticipantFollowUp followUp,
        int changesSeen,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().FollowUps.MarkAsDone(command, followUp, changesSeen, cancellation);

    public Task<Outcome<RegistrationView>> Attend(Command command, RegistrationId id, CancellationToken cancellation) =>
        RecordAttendance(command, id, it => it.RecordAttendance(command.By, id, Clock.Now()), cancellation);

    public Task<Outcome<RegistrationView>> AttendOn(
        Command command,
        RegistrationId id,
        DateOnly day,
        CancellationToken cancellation
    ) => RecordAttendance(command, id, it => it.RecordAttendance(command.By, id, Clock.Now(), day), cancellation);

    public Task<Outcome<RegistrationView>> TakeBackAttendance(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    ) => RecordAttendance(command, id, it => it.TakeBackAttendance(command.By, id), cancellation);

    public Task<Outcome<RegistrationView>> TakeBackAttendanceOn(
        Command command,
        RegistrationId id,
        DateOnly day,
        CancellationToken cancellation
    ) => RecordAttendance(command, id, it => it.TakeBackAttendance(command.By, id, day), cancellation);

    public Task<Outcome<ActivityFile>> Certificate(
        Caller by,
        RegistrationId id,
        ActivityFileFormat format,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().Certificates.Issue(by, id, companion: null, format, cancellation);

    public Task<Outcome<ActivityFile>> CompanionCertificate(
        Caller by,
        RegistrationId id,
        string name,
        ActivityFileFormat format,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().Certificates.IssueToCompanion(by, id, name, format, cancellation);

    public Task<Outcome<DoorLink>> MakeDoorLink(Command command, CancellationToken cancellation) =>
        GetOrCreateParticipants().CheckIn.CreateDoorLink(command, cancellation);

    public Task<Refusal?> WithdrawDoorLink(Command command, CancellationToken cancellation) =>
        GetOrCreateParticipants().CheckIn.WithdrawDoorLink(command, cancellation);

    public Task<DoorLink?> DoorLink(Caller by, CancellationToken cancellation) =>
        GetOrCreateParticipants().CheckIn.FindCurrentLink(by, cancellation);

    public Task<Outcome<DoorView>> Door(string code, CancellationToken cancellation) =>
        GetOrCreateParticipants().CheckIn.GetCheckInViewByCode(code, only: null, cancellation);

    public Task<Outcome<DoorView>> DoorEntry(string code, RegistrationId id, CancellationToken cancellation) =>
        GetOrCreateParticipants().CheckIn.GetCheckInViewByCode(code, id, cancellation);

    public Task<Refusal?> TickOff(
        Command command,
        string code,
        RegistrationId id,
        bool isHere,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().CheckIn.SetAttendanceByDoorLink(command, code, id, isHere, cancellation);

    public Task<Outcome<string>> ShowPrivateLink(Command command, RegistrationId id, CancellationToken cancellation) =>
        GetOrCreateParticipants().Links.RevealSeatLinkCode(command, id, cancellation);

    public Task<Outcome<RegistrationView>> ReplacePrivateLink(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    ) => MarkUnreachedOffers(GetOrCreateParticipants().Links.ReplaceLinks(command, id, cancellation), cancellation);

    public Task<string?> PrivateLinkMadeBy(Command command, CancellationToken cancellation) =>
        GetOrCreateParticipants().Links.FindLinkCodeCreatedByCommand(command, cancellation);

    public async Task ResendLink(string email, CancellationToken cancellation)
    {
        await GetOrCreateParticipants().Links.QueueMailWithLinks(email, cancellation);
        WakeMailer();
    }

    public async Task<Outcome<ActivityStanding>> Standing(Caller by, CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        DeactivateSoonIfUnknown();
        if (Committed.CheckVisible(by) is { } refusal)
        {
            return refusal;
        }

        var ownRegistrations = await registrants.FindOwnRegistrations(Id, by, cancellation);
        return Committed.StatusForCaller(by, ownRegistrations, Clock.Now());
    }

    private async Task<Outcome<RegistrationView>> RecordAttendance(
        Command command,
        RegistrationId id,
        Func<Activity, Decision<ActivityEvent>> decide,
        CancellationToken cancellation
    ) => (await Record(command, decide, cancellation)).Select(it => it.ToView(id));

    private async Task<Outcome<RegistrationView>> MarkUnreachedOffers(
        Task<Outcome<RegistrationView>> view,
        CancellationToken cancellation
    ) => await GetOrCreateParticipants().Offers.MarkIfUnreached(await view, cancellation);

    private async Task<Outcome<ImmutableArray<RegistrationView>>> MarkUnreachedOffers(
        Task<Outcome<ImmutableArray<RegistrationView>>> views,
        CancellationToken cancellation
    ) => await GetOrCreateParticipants().Offers.MarkIfUnreached(await views, cancellation);

    /// <summary>Also lets the grain of an invented id go, because many of these calls record nothing.</summary>
    private ParticipantComponents GetOrCreateParticipants()
    {
        DeactivateSoonIfUnknown();
        _participants ??= new(
            new ActivityRecorder(Id, Journal, Record, Clock),
            registrants,
            followUps,
            store,
            GrainFactory,
            mail
        );
        return _participants;
    }
}
