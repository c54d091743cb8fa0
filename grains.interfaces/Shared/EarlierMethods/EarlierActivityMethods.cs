using System.ComponentModel;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Networks;

/// <summary>
/// Keeps source compiling that calls methods which <see cref="IActivityGrain"/> had in earlier releases.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierActivityMethods
{
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<NewActivity>> Again(
        this IActivityGrain grain,
        Caller by,
        ActivityAgain again,
        CancellationToken cancellation
    ) => grain.PlanCopy(by, again, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityAccount>> Account(
        this IActivityGrain grain,
        Caller by,
        CancellationToken cancellation
    ) => grain.GetWithFormatAndScheduleHistory(by, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityStanding>> Standing(
        this IActivityGrain grain,
        Caller by,
        CancellationToken cancellation
    ) => grain.GetStatusForCaller(by, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityView>> Change(
        this IActivityGrain grain,
        Command command,
        long? basedOn,
        ActivityChange change,
        CancellationToken cancellation
    ) => grain.Edit(command, basedOn, change, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityView>> Save(
        this IActivityGrain grain,
        Command command,
        long? basedOn,
        ActivityChange change,
        ShapeChange shape,
        CancellationToken cancellation
    ) => grain.EditWithFormatAndSchedule(command, basedOn, change, shape, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ShapeOutcome>> PreviewSave(
        this IActivityGrain grain,
        Caller by,
        ActivityChange change,
        ShapeChange? shape,
        CancellationToken cancellation
    ) => grain.PreviewEffectOnParticipants(by, change, shape, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static async Task<ImmutableArray<AffectedParticipant>> AffectedBy(
        this IActivityGrain grain,
        Caller by,
        ActivityChange change,
        CancellationToken cancellation
    )
    {
        var preview = await grain.PreviewEffectOnParticipants(by, change, shape: null, cancellation);
        return preview.Value?.Affected ?? [];
    }

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task Follow(
        this IActivityGrain grain,
        Command command,
        WatchedChange change,
        CancellationToken cancellation
    ) => grain.OnVenueOrOfferingChanged(command, change, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<AffectedActivity> PreviewFollow(
        this IActivityGrain grain,
        Caller by,
        WatchedChange change,
        CancellationToken cancellation
    ) => grain.PreviewVenueOrOfferingChange(by, change, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<ImmutableArray<ParticipantFollowUp>> FollowUps(
        this IActivityGrain grain,
        Caller by,
        bool hasMail,
        CancellationToken cancellation
    ) => grain.ListParticipantsToContact(by, hasMail, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task ResendLink(this IActivityGrain grain, string email, CancellationToken cancellation) =>
        grain.ResendPrivateLinks(email, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityView>> Accept(
        this IActivityGrain grain,
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => grain.AcceptInvitation(command, centre, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityView>> Leave(
        this IActivityGrain grain,
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => grain.DeclineOrLeave(command, centre, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Refusal?> AnswerMention(
        this IActivityGrain grain,
        Command command,
        OrganisationId organisation,
        bool agrees,
        CancellationToken cancellation
    ) => grain.AnswerAsPartnerOrHost(command, organisation, agrees, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityView>> Acknowledge(
        this IActivityGrain grain,
        Command command,
        OrganisationId centre,
        long revision,
        CancellationToken cancellation
    ) => grain.AcknowledgeFormatOrScheduleChange(command, centre, revision, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityView>> AddDate(
        this IActivityGrain grain,
        Command command,
        ActivityTime time,
        CancellationToken cancellation
    ) => grain.AddProposedDate(command, time, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityView>> ChooseDate(
        this IActivityGrain grain,
        Command command,
        DateTimeOffset starts,
        CancellationToken cancellation
    ) => grain.ChooseProposedDate(command, starts, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityView>> AnswerDates(
        this IActivityGrain grain,
        Command command,
        OrganisationId centre,
        ImmutableArray<DateTimeOffset> suiting,
        CancellationToken cancellation
    ) => grain.RecordSuitableDates(command, centre, suiting, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityView>> Confirm(
        this IActivityGrain grain,
        Command command,
        long? basedOn,
        CancellationToken cancellation
    ) => grain.ConfirmAndPublish(command, new ActivityConfirmation(basedOn), cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityView>> ConfirmQuietly(
        this IActivityGrain grain,
        Command command,
        long? basedOn,
        CancellationToken cancellation
    ) => grain.ConfirmAndPublish(command, new ActivityConfirmation(basedOn, IsQuiet: true), cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<ImmutableArray<NetworkId>> OpenNetworks(
        this IActivityGrain grain,
        Caller by,
        CancellationToken cancellation
    ) => grain.ListAvailableNetworks(by, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityView>> Open(
        this IActivityGrain grain,
        Command command,
        long? basedOn,
        CancellationToken cancellation
    ) => grain.OpenRegistration(command, basedOn, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityView>> GoOn(
        this IActivityGrain grain,
        Command command,
        DateOnly day,
        bool goesOn,
        CancellationToken cancellation
    ) => grain.OverruleVenueClosing(command, day, goesOn, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityView>> Hold(
        this IActivityGrain grain,
        Command command,
        long? basedOn,
        CancellationToken cancellation
    ) => grain.MarkAsHeld(command, new ActivityCompletion(basedOn), cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityView>> HoldCounted(
        this IActivityGrain grain,
        Command command,
        long? basedOn,
        HeadCount counted,
        CancellationToken cancellation
    ) => grain.MarkAsHeld(command, new ActivityCompletion(basedOn, counted), cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityView>> HoldAndAsk(
        this IActivityGrain grain,
        Command command,
        long? basedOn,
        HeadCount? counted,
        CancellationToken cancellation
    ) => grain.MarkAsHeld(command, new ActivityCompletion(basedOn, counted, AsksParticipants: true), cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityView>> Report(
        this IActivityGrain grain,
        Command command,
        long? basedOn,
        CancellationToken cancellation
    ) => grain.MarkAsReported(command, basedOn, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static async Task<Outcome<ActivityView>> SendMessage(
        this IActivityGrain grain,
        Command command,
        string text,
        CancellationToken cancellation
    )
    {
        var sent = await grain.SendMessageToParticipants(command, new ParticipantMessage(text), cancellation);
        return sent.Select(it => it with { Told = [] });
    }

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityView>> Redact(
        this IActivityGrain grain,
        Command command,
        string reason,
        CancellationToken cancellation
    ) => grain.RedactEarlierTexts(command, reason, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<RegistrationView>> Enter(
        this IActivityGrain grain,
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    ) => grain.RegisterByName(command, registration, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<RegistrationView>> Admit(
        this IActivityGrain grain,
        Command command,
        OrganisationId centre,
        RegistrantDetails details,
        int party,
        DateOnly? day,
        CancellationToken cancellation
    ) => grain.RegisterAndRecordAttendance(command, centre, details, party, day, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<bool>> BeginList(
        this IActivityGrain grain,
        Command command,
        CancellationToken cancellation
    ) => grain.BeginParticipantList(command, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<RegistrationView>> Correct(
        this IActivityGrain grain,
        Command command,
        RegistrationId id,
        RegistrantDetails details,
        CancellationToken cancellation
    ) => grain.CorrectRegistration(command, new RegistrationCorrection(id, details), cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<RegistrationView>> CorrectParty(
        this IActivityGrain grain,
        Command command,
        RegistrationId id,
        RegistrantDetails details,
        int? party,
        CancellationToken cancellation
    ) => grain.CorrectRegistration(command, new RegistrationCorrection(id, details, party), cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<RegistrationView>> EraseEntry(
        this IActivityGrain grain,
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    ) => grain.EraseParticipantDetails(command, id, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<string?> PrivateLinkMadeBy(
        this IActivityGrain grain,
        Command command,
        CancellationToken cancellation
    ) => grain.FindPrivateLinkCreatedByCommand(command, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ImmutableArray<OriginCount>>> Origins(
        this IActivityGrain grain,
        Caller by,
        CancellationToken cancellation
    ) => grain.CountParticipantsByOrganisation(by, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<RegistrationView>> Cancel(
        this IActivityGrain grain,
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    ) => grain.CancelRegistration(command, new RegistrationCancellation(id), cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<RegistrationView>> CancelIfUnchanged(
        this IActivityGrain grain,
        Command command,
        ShownRegistration shown,
        CancellationToken cancellation
    ) => grain.CancelRegistration(command, new RegistrationCancellation(shown.Id, shown.State), cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<RegistrationView>> AcceptOffer(
        this IActivityGrain grain,
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    ) => grain.AcceptSeatOffer(command, id, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<RegistrationView>> Choose(
        this IActivityGrain grain,
        Command command,
        RegistrationId id,
        AttendanceMode mode,
        CancellationToken cancellation
    ) => grain.ChooseAttendanceMode(command, id, mode, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<RegistrationView>> Attend(
        this IActivityGrain grain,
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    ) => grain.RecordAttendance(command, new AttendanceMark(id), cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<RegistrationView>> AttendOn(
        this IActivityGrain grain,
        Command command,
        RegistrationId id,
        DateOnly day,
        CancellationToken cancellation
    ) => grain.RecordAttendance(command, new AttendanceMark(id, day), cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<RegistrationView>> TakeBackAttendance(
        this IActivityGrain grain,
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    ) => grain.RevertAttendance(command, new AttendanceMark(id), cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<RegistrationView>> TakeBackAttendanceOn(
        this IActivityGrain grain,
        Command command,
        RegistrationId id,
        DateOnly day,
        CancellationToken cancellation
    ) => grain.RevertAttendance(command, new AttendanceMark(id, day), cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<DoorView>> Door(
        this IActivityGrain grain,
        string code,
        CancellationToken cancellation
    ) => grain.GetCheckInList(new CheckInQuery(code), cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<DoorView>> DoorEntry(
        this IActivityGrain grain,
        string code,
        RegistrationId id,
        CancellationToken cancellation
    ) => grain.GetCheckInList(new CheckInQuery(code, id), cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Refusal?> TickOff(
        this IActivityGrain grain,
        Command command,
        string code,
        RegistrationId id,
        bool isHere,
        CancellationToken cancellation
    ) => grain.SetAttendanceByDoorLink(command, code, id, isHere, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityFile>> Certificate(
        this IActivityGrain grain,
        Caller by,
        RegistrationId id,
        ActivityFileFormat format,
        CancellationToken cancellation
    ) => grain.IssueCertificate(by, new CertificateQuery(id, format), cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ActivityFile>> CompanionCertificate(
        this IActivityGrain grain,
        Caller by,
        RegistrationId id,
        string name,
        ActivityFileFormat format,
        CancellationToken cancellation
    ) => grain.IssueCertificate(by, new CertificateQuery(id, format, name ?? ""), cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ImmutableArray<RegistrationNotice>>> Notices(
        this IActivityGrain grain,
        Caller by,
        RegistrationId id,
        long after,
        int limit,
        CancellationToken cancellation
    ) => grain.ListRegistrationNotices(by, id, after, limit, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Refusal?> AcknowledgeRemoval(
        this IActivityGrain grain,
        Command command,
        NetworkId network,
        CancellationToken cancellation
    ) => grain.AcknowledgeNetworkRemoval(command, network, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ShapeOutcome>> Reshape(
        this IActivityGrain grain,
        Command command,
        long? basedOn,
        ShapeChange change,
        bool isDryRun,
        CancellationToken cancellation
    ) => grain.ChangeFormatScheduleOrCancel(command, basedOn, change, isDryRun, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Refusal?> CompleteFollowUp(
        this IActivityGrain grain,
        Command command,
        ParticipantFollowUp followUp,
        int changesSeen,
        CancellationToken cancellation
    ) => grain.MarkParticipantAsContacted(command, followUp, changesSeen, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task ExtendOffer(this IActivityGrain grain, MailedOffer offer, CancellationToken cancellation) =>
        grain.ExtendSeatOfferDeadline(offer, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<DateTimeOffset?> RestartedOfferDeadline(
        this IActivityGrain grain,
        RegistrationId id,
        CancellationToken cancellation
    ) => grain.PreviewRestartedOfferDeadline(id, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<ParticipantActions> ParticipantActions(
        this IActivityGrain grain,
        Caller by,
        ParticipantActionsQuery query,
        CancellationToken cancellation
    ) => grain.ListAllowedRegistrationActions(by, query, cancellation);
}
