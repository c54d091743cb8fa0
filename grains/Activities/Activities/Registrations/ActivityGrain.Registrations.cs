using NetworkBackend.Activities.Participants;

namespace NetworkBackend.Activities;

/// <summary>An activity's registrations, seats and waiting list.</summary>
internal sealed partial class ActivityGrain : IActivityRegistrations
{
    /// <summary>These use the committed state, so that nobody waits for the commits of others who sign up.</summary>
    private ParticipantComponents Participants
    {
        get
        {
            if (!Exists)
            {
                // Many of these calls execute nothing, and a read lets the grain of an invented id go.
                Read(CancellationToken.None).Ignore();
            }

            return field ??= CreateParticipants();
        }
    }

    public Task<Outcome<RegistrationView>> RegisterParticipant(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    ) => Participants.Registrar.Register(command, registration, cancellation);

    public Task<Outcome<RegistrationView>> SignUp(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    ) => Participants.Registrar.SignUpFromPublicForm(command, registration, cancellation);

    public Task<Outcome<RegistrationView>> RegisterByName(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    ) =>
        MarkUnreachedOffers(
            Participants.EntriesByName.RegisterByName(command, registration, cancellation),
            cancellation
        );

    public Task<Outcome<RegistrationView>> AddParticipant(
        Command command,
        ParticipantAddition addition,
        CancellationToken cancellation
    ) => MarkUnreachedOffers(Participants.EntriesByName.AddParticipant(command, addition, cancellation), cancellation);

    public Task<Outcome<bool>> BeginParticipantList(Command command, CancellationToken cancellation) =>
        Participants.EntriesByName.BeginParticipantList(command, cancellation);

    public Task<Outcome<RegistrationView>> CorrectRegistration(
        Command command,
        RegistrationCorrection correction,
        CancellationToken cancellation
    )
    {
        var (id, details, party) = correction;
        var corrections = Participants.Corrections;
        var corrected = corrections.CorrectDetailsAndPartySize(command, id, details, party, cancellation);
        return MarkUnreachedOffers(corrected, cancellation);
    }

    public Task<Outcome<RegistrationView>> ChooseAttendanceMode(
        Command command,
        RegistrationId id,
        AttendanceMode mode,
        CancellationToken cancellation
    ) =>
        MarkUnreachedOffers(Participants.Registrar.ChooseAttendanceMode(command, id, mode, cancellation), cancellation);

    public Task<Outcome<RegistrationView>> AcceptSeatOffer(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    ) => Participants.Registrar.AcceptSeatOffer(command, id, cancellation);

    public Task<Outcome<RegistrationView>> CancelRegistration(
        Command command,
        RegistrationCancellation request,
        CancellationToken cancellation
    ) => Participants.Registrar.Cancel(command, request, cancellation);

    public Task<Outcome<RegistrationView>> EraseParticipantDetails(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    ) => Participants.Corrections.EraseDetails(command, id, cancellation);

    public async Task<Refusal?> RedactWordsInRegistration(
        Command command,
        RegistrationId id,
        ImmutableArray<string> words,
        CancellationToken cancellation
    )
    {
        var visible = await Participants.Views.Get(command.By, id, cancellation);
        return visible.Succeeded
            ? await Participants.Corrections.RedactWords(command.By, visible.Value, words, cancellation)
            : visible.Refusal;
    }

    public Task<Outcome<RegistrationView>> GetRegistration(
        Caller by,
        RegistrationId id,
        CancellationToken cancellation
    ) => MarkUnreachedOffers(Participants.Views.Get(by, id, cancellation), cancellation);

    public Task<Outcome<ImmutableArray<RegistrationView>>> ListRegistrations(
        Caller by,
        RegistrationState? state,
        RegistrationId? after,
        int limit,
        CancellationToken cancellation
    ) => MarkUnreachedOffers(Participants.Views.List(by, state, after, limit, cancellation), cancellation);

    public Task<Outcome<ImmutableArray<RegistrationView>>> ListVisibleRegistrations(
        Caller by,
        RegistrationState? state,
        RegistrationId? after,
        int limit,
        CancellationToken cancellation
    ) =>
        MarkUnreachedOffers(
            Participants.Views.ListAllOrSentByCaller(by, state, after, limit, cancellation),
            cancellation
        );

    public Task<Outcome<ImmutableArray<RegistrationView>>> ListOwnRegistrations(
        Caller by,
        CancellationToken cancellation
    ) => MarkUnreachedOffers(Participants.Views.ListOwn(by, cancellation), cancellation);

    public Task<ParticipantActions> ListAllowedRegistrationActions(
        Caller by,
        ParticipantActionsQuery query,
        CancellationToken cancellation
    ) => Participants.Actions.Read(by, query, cancellation);

    public Task<Outcome<ImmutableArray<SeatEntry>>> ListSeatAssignments(
        Caller by,
        SeatCursor? after,
        int limit,
        CancellationToken cancellation
    ) => Participants.Waitlist.ReadSeatEntries(by, after, limit, cancellation);

    private async Task<Outcome<RegistrationView>> MarkUnreachedOffers(
        Task<Outcome<RegistrationView>> view,
        CancellationToken cancellation
    ) => await Participants.Offers.MarkIfUnreached(await view, cancellation);

    private async Task<Outcome<ImmutableArray<RegistrationView>>> MarkUnreachedOffers(
        Task<Outcome<ImmutableArray<RegistrationView>>> views,
        CancellationToken cancellation
    ) => await Participants.Offers.MarkIfUnreached(await views, cancellation);

    private ParticipantComponents CreateParticipants()
    {
        ActivityRecorder recorder = new(
            Id,
            Journal,
            (command, decide, options, cancellation) => Execute(command, decide, cancellation, options),
            Clock
        );
        return new(recorder, registrants, followUps, store, GrainFactory, mail);
    }
}
