using NetworkBackend.Activities.Participants;

namespace NetworkBackend.Activities;

/// <summary>An activity's registrations, seats and waiting list.</summary>
internal sealed partial class ActivityGrain : IActivityRegistrations
{
    private ParticipantComponents? _participants;

    public Task<Outcome<RegistrationView>> RegisterParticipant(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().Registrar.Register(command, registration, cancellation);

    public Task<Outcome<RegistrationView>> SignUp(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().Registrar.SignUpFromPublicForm(command, registration, cancellation);

    public Task<Outcome<RegistrationView>> RegisterByName(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    ) =>
        MarkUnreachedOffers(
            GetOrCreateParticipants().EntriesByName.RegisterByName(command, registration, cancellation),
            cancellation
        );

    public Task<Outcome<RegistrationView>> AddParticipant(
        Command command,
        ParticipantAddition addition,
        CancellationToken cancellation
    ) =>
        MarkUnreachedOffers(
            GetOrCreateParticipants().EntriesByName.AddParticipant(command, addition, cancellation),
            cancellation
        );

    public Task<Outcome<bool>> BeginParticipantList(Command command, CancellationToken cancellation) =>
        GetOrCreateParticipants().EntriesByName.BeginParticipantList(command, cancellation);

    public Task<Outcome<RegistrationView>> CorrectRegistration(
        Command command,
        RegistrationCorrection correction,
        CancellationToken cancellation
    )
    {
        var (id, details, party) = correction;
        var corrections = GetOrCreateParticipants().Corrections;
        var corrected = corrections.CorrectDetailsAndPartySize(command, id, details, party, cancellation);
        return MarkUnreachedOffers(corrected, cancellation);
    }

    public Task<Outcome<RegistrationView>> ChooseAttendanceMode(
        Command command,
        RegistrationId id,
        AttendanceMode mode,
        CancellationToken cancellation
    ) =>
        MarkUnreachedOffers(
            GetOrCreateParticipants().Registrar.ChooseAttendanceMode(command, id, mode, cancellation),
            cancellation
        );

    public Task<Outcome<RegistrationView>> AcceptSeatOffer(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().Registrar.AcceptSeatOffer(command, id, cancellation);

    public Task<Outcome<RegistrationView>> CancelRegistration(
        Command command,
        RegistrationCancellation request,
        CancellationToken cancellation
    )
    {
        var registrar = GetOrCreateParticipants().Registrar;
        return request.ShownState is { } state
            ? registrar.CancelIfUnchanged(command, new ShownRegistration(request.Id, state), cancellation)
            : registrar.CancelAndEraseNotes(command, request.Id, cancellation);
    }

    public Task<Outcome<RegistrationView>> EraseParticipantDetails(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().Corrections.EraseDetails(command, id, cancellation);

    public Task<Outcome<RegistrationView>> GetRegistration(Caller by, RegistrationId id, CancellationToken cancellation) =>
        MarkUnreachedOffers(GetOrCreateParticipants().Views.Get(by, id, cancellation), cancellation);

    public Task<Outcome<ImmutableArray<RegistrationView>>> ListRegistrations(
        Caller by,
        RegistrationState? state,
        RegistrationId? after,
        int limit,
        CancellationToken cancellation
    ) => MarkUnreachedOffers(GetOrCreateParticipants().Views.List(by, state, after, limit, cancellation), cancellation);

    public Task<Outcome<ImmutableArray<RegistrationView>>> ListVisibleRegistrations(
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

    public Task<Outcome<ImmutableArray<RegistrationView>>> ListOwnRegistrations(
        Caller by,
        CancellationToken cancellation
    ) => MarkUnreachedOffers(GetOrCreateParticipants().Views.ListOwn(by, cancellation), cancellation);

    public Task<ParticipantActions> ListAllowedRegistrationActions(
        Caller by,
        ParticipantActionsQuery query,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().Actions.Read(by, query, cancellation);

    public Task<Outcome<ImmutableArray<SeatEntry>>> ListSeatAssignments(
        Caller by,
        SeatCursor? after,
        int limit,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().Waitlist.ReadSeatEntries(by, after, limit, cancellation);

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
