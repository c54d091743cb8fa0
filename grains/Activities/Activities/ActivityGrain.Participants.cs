using System.Collections.Immutable;
using NetworkBackend.Activities.Participants;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities;

/// <summary>Hands the calls about participants to <see cref="ActivityParticipants"/>.</summary>
internal sealed partial class ActivityGrain
{
    private ActivityParticipants? _participants;

    public Task<Outcome<RegistrationView>> Register(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    ) => Participants().Registrar.Register(command, registration, cancellation);

    public Task<Outcome<RegistrationView>> SignUp(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    ) => Participants().Registrar.SignUp(command, registration, cancellation);

    public Task<Outcome<RegistrationView>> Cancel(Command command, RegistrationId id, CancellationToken cancellation) =>
        Participants().Registrar.Cancel(command, id, cancellation);

    public Task<Outcome<RegistrationView>> AcceptOffer(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    ) => Participants().Registrar.AcceptOffer(command, id, cancellation);

    public Task<Outcome<RegistrationView>> Choose(
        Command command,
        RegistrationId id,
        AttendanceMode mode,
        CancellationToken cancellation
    ) => Participants().Registrar.Choose(command, id, mode, cancellation);

    public Task<Outcome<RegistrationView>> Enter(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    ) => Participants().Entries.Enter(command, registration, cancellation);

    public Task<Outcome<RegistrationView>> Admit(
        Command command,
        OrganisationId centre,
        RegistrantDetails details,
        int party,
        DateOnly? day,
        CancellationToken cancellation
    ) => Participants().Entries.Admit(command, centre, details, party, day, cancellation);

    public Task<Outcome<bool>> BeginList(Command command, CancellationToken cancellation) =>
        Participants().Entries.BeginList(command, cancellation);

    public Task<Outcome<RegistrationView>> Correct(
        Command command,
        RegistrationId id,
        RegistrantDetails details,
        CancellationToken cancellation
    ) => Participants().Corrections.Correct(command, id, details, party: null, cancellation);

    public Task<Outcome<RegistrationView>> CorrectParty(
        Command command,
        RegistrationId id,
        RegistrantDetails details,
        int? party,
        CancellationToken cancellation
    ) => Participants().Corrections.Correct(command, id, details, party, cancellation);

    public Task<Outcome<RegistrationView>> EraseEntry(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    ) => Participants().Corrections.Erase(command, id, cancellation);

    public Task<Outcome<RegistrationView>> Registration(Caller by, RegistrationId id, CancellationToken cancellation) =>
        Participants().Views.One(by, id, cancellation);

    public Task<Outcome<ImmutableArray<RegistrationView>>> Registrations(
        Caller by,
        RegistrationState? state,
        RegistrationId? after,
        int limit,
        CancellationToken cancellation
    ) => Participants().Views.List(by, state, after, limit, cancellation);

    public Task<Outcome<ImmutableArray<RegistrationView>>> VisibleRegistrations(
        Caller by,
        RegistrationState? state,
        RegistrationId? after,
        int limit,
        CancellationToken cancellation
    ) => Participants().Views.ListVisible(by, state, after, limit, cancellation);

    public Task<Outcome<ImmutableArray<RegistrationView>>> OwnRegistrations(
        Caller by,
        CancellationToken cancellation
    ) => Participants().Views.ListOwn(by, cancellation);

    public Task<Outcome<ImmutableArray<RegistrationNotice>>> Notices(
        Caller by,
        RegistrationId id,
        long after,
        int limit,
        CancellationToken cancellation
    ) => Participants().Views.Notices(by, id, after, limit, cancellation);

    public Task<Outcome<ImmutableArray<OriginCount>>> Origins(Caller by, CancellationToken cancellation) =>
        Participants().Views.Origins(by, cancellation);

    public Task<Outcome<ImmutableArray<SeatEntry>>> WaitlistJournal(
        Caller by,
        SeatCursor? after,
        int limit,
        CancellationToken cancellation
    ) => Participants().Waitlist.Read(by, after, limit, cancellation);

    public Task<ImmutableArray<ParticipantFollowUp>> FollowUps(
        Caller by,
        bool hasMail,
        CancellationToken cancellation
    ) => Participants().FollowUps.List(by, hasMail, cancellation);

    public Task<Refusal?> CompleteFollowUp(
        Command command,
        ParticipantFollowUp followUp,
        int changesSeen,
        CancellationToken cancellation
    ) => Participants().FollowUps.Complete(command, followUp, changesSeen, cancellation);

    public Task<Outcome<RegistrationView>> Attend(Command command, RegistrationId id, CancellationToken cancellation) =>
        RecordAttendance(command, id, it => it.Attend(command.By, id, Clock.Now()), cancellation);

    public Task<Outcome<RegistrationView>> AttendOn(
        Command command,
        RegistrationId id,
        DateOnly day,
        CancellationToken cancellation
    ) => RecordAttendance(command, id, it => it.Attend(command.By, id, Clock.Now(), day), cancellation);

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
    ) => Participants().Certificates.Issue(by, id, companion: null, format, cancellation);

    public Task<Outcome<ActivityFile>> CompanionCertificate(
        Caller by,
        RegistrationId id,
        string name,
        ActivityFileFormat format,
        CancellationToken cancellation
    ) => Participants().Certificates.IssueToCompanion(by, id, name, format, cancellation);

    public Task<Outcome<DoorLink>> MakeDoorLink(Command command, CancellationToken cancellation) =>
        Participants().Door.MakeLink(command, cancellation);

    public Task<Refusal?> WithdrawDoorLink(Command command, CancellationToken cancellation) =>
        Participants().Door.WithdrawLink(command, cancellation);

    public Task<DoorLink?> DoorLink(Caller by, CancellationToken cancellation) =>
        Participants().Door.Link(by, cancellation);

    public Task<Outcome<DoorView>> Door(string code, CancellationToken cancellation) =>
        Participants().Door.Open(code, cancellation);

    public Task<Refusal?> TickOff(
        Command command,
        string code,
        RegistrationId id,
        bool isHere,
        CancellationToken cancellation
    ) => Participants().Door.TickOff(command, code, id, isHere, cancellation);

    public Task<Outcome<string>> ShowPrivateLink(Command command, RegistrationId id, CancellationToken cancellation) =>
        Participants().Links.Show(command, id, cancellation);

    public Task<Outcome<RegistrationView>> ReplacePrivateLink(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    ) => Participants().Links.Replace(command, id, cancellation);

    public Task<string?> PrivateLinkMadeBy(Command command, CancellationToken cancellation) =>
        Participants().Links.MadeBy(command, cancellation);

    public async Task ResendLink(string email, CancellationToken cancellation)
    {
        await Participants().Links.Resend(email, cancellation);
        SendMailSoon();
    }

    public async Task<Outcome<ActivityStanding>> Standing(Caller by, CancellationToken cancellation)
    {
        await Journal.WaitUntilSettled(cancellation);
        DeactivateSoonIfUnknown();
        if (Journal.DurableState.State.CheckVisible(by) is { } hidden)
        {
            return hidden;
        }

        var own = await registrants.MadeBy(Id, by, cancellation);
        return Journal.DurableState.State.StandingOf(by, own, Clock.Now());
    }

    private async Task<Outcome<RegistrationView>> RecordAttendance(
        Command command,
        RegistrationId id,
        Func<Activity, Decision<ActivityEvent>> decide,
        CancellationToken cancellation
    ) => (await Record(command, decide, AppendExtras.None, cancellation)).Select(it => it.View(id));

    /// <summary>Also lets the grain of an invented id go, because many of these calls record nothing.</summary>
    private ActivityParticipants Participants()
    {
        DeactivateSoonIfUnknown();
        _participants ??= new(
            new ActivityRecorder(Id, Journal, Record, Clock),
            registrants,
            followUps,
            store,
            GrainFactory
        );
        return _participants;
    }
}
