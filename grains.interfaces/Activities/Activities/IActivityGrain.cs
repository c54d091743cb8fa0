using NetworkBackend.Agendas;
using NetworkBackend.Calendars;
using NetworkBackend.Journals;
using NetworkBackend.Networks;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>
/// An activity that centres organise together, and its registrations. Keyed by <see cref="ActivityId"/>. The journal
/// has no personal data: who a registration belongs to is stored outside of it, and what participants do with their own
/// registration is recorded without their identity.
/// </summary>
[Alias("activity"), GrainKey<ActivityId>('a')]
public interface IActivityGrain : ITells, IActsWhenDue
{
    /// <summary>Creates the activity and invites other centres as co-organisers.</summary>
    [Alias("propose")]
    Task<Outcome<ActivityView>> Propose(Command command, NewActivity activity, CancellationToken cancellation);

    /// <summary>
    /// Returns the plan of the same activity at another time, for <see cref="Propose"/>: its texts, programme, seats
    /// and rules, without any people. For organisers.
    /// </summary>
    [Alias("again")]
    Task<Outcome<NewActivity>> Again(Caller by, ActivityAgain again, CancellationToken cancellation);

    /// <summary>Returns the activity, or <c>activity.not_found</c> if the caller may not see it yet.</summary>
    [Alias("get")]
    Task<Outcome<ActivityView>> Get(Caller by, CancellationToken cancellation);

    /// <summary>Returns the same as <see cref="Get"/>, with <see cref="ActivityView.Actions"/>.</summary>
    [Alias("get-with-actions")]
    Task<Outcome<ActivityView>> GetWithActions(Caller by, CancellationToken cancellation);

    /// <summary>Returns what the caller can do with some registrations now.</summary>
    [Alias("participant-actions")]
    Task<ParticipantActions> ParticipantActions(
        Caller by,
        ParticipantActionsQuery query,
        CancellationToken cancellation
    );

    /// <summary>
    /// Gives the announcement the organisers' current names, unless staff have edited its text. False if it has to be
    /// tried again.
    /// </summary>
    [Alias("refresh-announcement")]
    Task<bool> RefreshAnnouncement(CancellationToken cancellation);

    /// <summary>Returns the announcements that the caller can read and that still have a text, oldest first.</summary>
    [Alias("announcements")]
    Task<ImmutableArray<UpdateView>> Announcements(Caller by, CancellationToken cancellation);

    /// <summary>Returns the activity with its history of format and schedule changes.</summary>
    [Alias("account")]
    Task<Outcome<ActivityAccount>> Account(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Returns its state and the caller's relation to it, for its minutes and evaluation; <c>activity.not_found</c> if
    /// the caller may not see it yet.
    /// </summary>
    [Alias("standing")]
    Task<Outcome<ActivityStanding>> Standing(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Changes the activity. <paramref name="basedOn"/> is its expected revision, or null for any. For organisers.
    /// </summary>
    [Alias("change")]
    Task<Outcome<ActivityView>> Change(
        Command command,
        long? basedOn,
        ActivityChange change,
        CancellationToken cancellation
    );

    /// <summary>
    /// <see cref="Change"/> and <see cref="Reshape"/> as one decision. The reason may be empty if no participant is
    /// affected. Seats, place and link come from the change: a place in the shape only says that staff confirm it.
    /// </summary>
    [Alias("save")]
    Task<Outcome<ActivityView>> Save(
        Command command,
        long? basedOn,
        ActivityChange change,
        ShapeChange shape,
        CancellationToken cancellation
    );

    /// <summary>Returns what <see cref="Save"/> would do to the participants, and changes nothing.</summary>
    [Alias("preview-save")]
    Task<Outcome<ShapeOutcome>> PreviewSave(
        Caller by,
        ActivityChange change,
        ShapeChange? shape,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the participants who would be told of a change, and changes nothing. Empty if it would be refused.
    /// </summary>
    [Alias("affected-by")]
    Task<ImmutableArray<AffectedParticipant>> AffectedBy(
        Caller by,
        ActivityChange change,
        CancellationToken cancellation
    );

    /// <summary>Follows a change to its house or its offering, and tells those for whom something differs.</summary>
    [Alias("follow")]
    Task Follow(Command command, WatchedChange change, CancellationToken cancellation);

    /// <summary>Returns whom <see cref="Follow"/> would tell, and changes nothing.</summary>
    [Alias("preview-follow")]
    Task<AffectedActivity> PreviewFollow(Caller by, WatchedChange change, CancellationToken cancellation);

    /// <summary>
    /// Returns the participants whom the caller should contact. Empty for callers who may not see them.
    /// </summary>
    /// <param name="hasMail">False if the installation sends no e-mail.</param>
    [Alias("follow-ups")]
    Task<ImmutableArray<ParticipantFollowUp>> FollowUps(Caller by, bool hasMail, CancellationToken cancellation);

    /// <summary>
    /// Records that an organiser has contacted a participant. <paramref name="changesSeen"/> is the
    /// <see cref="ParticipantChanges.Count"/> that the organiser knew of: a later change stays to be told.
    /// </summary>
    [Alias("complete-follow-up")]
    Task<Refusal?> CompleteFollowUp(
        Command command,
        ParticipantFollowUp followUp,
        int changesSeen,
        CancellationToken cancellation
    );

    /// <summary>
    /// Sends an address its private links in one e-mail, at most once in 24 hours. Nothing tells whether it has any.
    /// </summary>
    [Alias("resend-link")]
    Task ResendLink(string email, CancellationToken cancellation);

    /// <summary>Accepts an invitation, and agrees to be named as partner or host. Idempotent.</summary>
    [Alias("accept")]
    Task<Outcome<ActivityView>> Accept(Command command, OrganisationId centre, CancellationToken cancellation);

    /// <summary>Declines an invitation, or withdraws an organisation as organiser, partner and host.</summary>
    [Alias("leave")]
    Task<Outcome<ActivityView>> Leave(Command command, OrganisationId centre, CancellationToken cancellation);

    /// <summary>Answers only as partner or host, which makes nobody an organiser. Idempotent.</summary>
    [Alias("answer-mention")]
    Task<Refusal?> AnswerMention(
        Command command,
        OrganisationId organisation,
        bool agrees,
        CancellationToken cancellation
    );

    /// <summary>
    /// Records that an organiser has seen a change of format or schedule. Does nothing for an older revision.
    /// </summary>
    [Alias("acknowledge")]
    Task<Outcome<ActivityView>> Acknowledge(
        Command command,
        OrganisationId centre,
        long revision,
        CancellationToken cancellation
    );

    /// <summary>
    /// Proposes one more date, up to 20. For organisers, until the activity is confirmed. Idempotent.
    /// </summary>
    [Alias("add-date")]
    Task<Outcome<ActivityView>> AddDate(Command command, ActivityTime time, CancellationToken cancellation);

    /// <summary>
    /// Moves the activity and its programme to the proposed date with this start. For organisers. Idempotent.
    /// </summary>
    [Alias("choose-date")]
    Task<Outcome<ActivityView>> ChooseDate(Command command, DateTimeOffset starts, CancellationToken cancellation);

    /// <summary>
    /// Records which of the proposed dates suit a centre, by their start times. For organisers and invited centres.
    /// </summary>
    [Alias("answer-dates")]
    Task<Outcome<ActivityView>> AnswerDates(
        Command command,
        OrganisationId centre,
        ImmutableArray<DateTimeOffset> suiting,
        CancellationToken cancellation
    );

    /// <summary>
    /// Confirms and publishes the activity. A joint update announces it, unless the caller's scopes lack
    /// <c>updates.publish</c>.
    /// </summary>
    [Alias("confirm")]
    Task<Outcome<ActivityView>> Confirm(Command command, long? basedOn, CancellationToken cancellation);

    /// <summary>Confirms and publishes the activity without announcing it in an update, now or later.</summary>
    [Alias("confirm-quietly")]
    Task<Outcome<ActivityView>> ConfirmQuietly(Command command, long? basedOn, CancellationToken cancellation);

    /// <summary>The networks open to the caller: the owner's, and those that a co-organiser coordinates.</summary>
    [Alias("open-networks")]
    Task<ImmutableArray<NetworkId>> OpenNetworks(Caller by, CancellationToken cancellation);

    /// <summary>Opens registration.</summary>
    [Alias("open")]
    Task<Outcome<ActivityView>> Open(Command command, long? basedOn, CancellationToken cancellation);

    /// <summary>Says whether a day takes place although its house is closed. For organisers. Idempotent.</summary>
    [Alias("go-on")]
    Task<Outcome<ActivityView>> GoOn(Command command, DateOnly day, bool goesOn, CancellationToken cancellation);

    /// <summary>Records that the activity has taken place. A course runs on until its last day has begun.</summary>
    [Alias("hold")]
    Task<Outcome<ActivityView>> Hold(Command command, long? basedOn, CancellationToken cancellation);

    /// <summary>Marks the activity as held with a head count, or corrects the count later.</summary>
    [Alias("hold-counted")]
    Task<Outcome<ActivityView>> HoldCounted(
        Command command,
        long? basedOn,
        HeadCount counted,
        CancellationToken cancellation
    );

    /// <summary>
    /// Marks the activity as held, and opens the usual evaluation if it has none and enough people attended for answers
    /// to be anonymous; also after a crash.
    /// </summary>
    [Alias("hold-and-ask")]
    Task<Outcome<ActivityView>> HoldAndAsk(
        Command command,
        long? basedOn,
        HeadCount? counted,
        CancellationToken cancellation
    );

    /// <summary>Marks the activity as reported and makes its minutes public.</summary>
    [Alias("report")]
    Task<Outcome<ActivityView>> Report(Command command, long? basedOn, CancellationToken cancellation);

    /// <summary>
    /// Marks the activity as held with its head count, and publishes its report if asked to, all or nothing. A draft
    /// does not end a running activity, and a corrected count opens no evaluation. Idempotent.
    /// </summary>
    [Alias("save-report")]
    Task<Outcome<ActivityView>> SaveReport(Command command, ReportStep report, CancellationToken cancellation);

    /// <summary>
    /// Sends an e-mail to everybody who has a seat. Those without an address have to be called. For organisers.
    /// </summary>
    [Alias("send-message")]
    Task<Outcome<ActivityView>> SendMessage(Command command, string text, CancellationToken cancellation);

    /// <summary>
    /// Erases all earlier descriptions, programmes and reasons, the messages that were sent to participants, and
    /// earlier versions of the announcement, with a reason for the audit log. The current texts stay, so correct them
    /// first. For the organisers' editors. Idempotent.
    /// </summary>
    [Alias("redact")]
    Task<Outcome<ActivityView>> Redact(Command command, string reason, CancellationToken cancellation);

    /// <summary>
    /// Changes format, date or capacity, or postpones or cancels it, together with all registrations, atomically. A dry
    /// run returns the consequences and changes nothing. The current format or state with another reason only corrects
    /// the reason.
    /// </summary>
    [Alias("reshape")]
    Task<Outcome<ShapeOutcome>> Reshape(
        Command command,
        long? basedOn,
        ShapeChange change,
        bool isDryRun,
        CancellationToken cancellation
    );

    /// <summary>
    /// Registers the caller or, for organisers, another person. Each person has one registration; seats are assigned in
    /// order of arrival.
    /// </summary>
    [Alias("register")]
    Task<Outcome<RegistrationView>> Register(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    );

    /// <summary>
    /// Registers a participant without an API key, by name. For organisers, and for partners that co-organise. A
    /// participant already registered under the same <see cref="RegistrantDetails.ExternalId"/> is corrected, or
    /// refused together with that registration if the name is another.
    /// </summary>
    [Alias("enter")]
    Task<Outcome<RegistrationView>> Enter(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    );

    /// <summary>
    /// The same for somebody who may stand at the door, on a seat reserved for <paramref name="centre"/> if it has any.
    /// If attendance can be recorded for the day, it is, also if it is full. A repeated command completes an
    /// interrupted one.
    /// </summary>
    [Alias("admit")]
    Task<Outcome<RegistrationView>> Admit(
        Command command,
        OrganisationId centre,
        RegistrantDetails details,
        int party,
        DateOnly? day,
        CancellationToken cancellation
    );

    /// <summary>
    /// Begins a list of participants, whose rows follow as commands of their own. Refused for callers who may not
    /// register others by name, and if the command belongs to another list. A repeated list is <c>Replayed</c>.
    /// </summary>
    [Alias("begin-list")]
    Task<Outcome<bool>> BeginList(Command command, CancellationToken cancellation);

    /// <summary>
    /// Registers a participant who signs up without an API key, by name and e-mail address or telephone number. The
    /// response has the code of their <see cref="PrivateLink"/>; repeating the command returns the same code. Every
    /// other sign-up takes a seat of its own, or waits.
    /// </summary>
    [Alias("sign-up")]
    Task<Outcome<RegistrationView>> SignUp(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    );

    /// <summary>
    /// Corrects the details of a participant without an API key. Null fields stay unchanged; an empty string clears a
    /// field. For organisers, and for the participant with their own link, who must stay reachable. Another address or
    /// number replaces the private links.
    /// </summary>
    [Alias("correct-entry")]
    Task<Outcome<RegistrationView>> Correct(
        Command command,
        RegistrationId id,
        RegistrantDetails details,
        CancellationToken cancellation
    );

    /// <summary>
    /// The same with a number of people, while registration is open. They keep their seats, and get more only if enough
    /// are free. Details and number change in one transaction, or neither does.
    /// </summary>
    [Alias("correct-party")]
    Task<Outcome<RegistrationView>> CorrectParty(
        Command command,
        RegistrationId id,
        RegistrantDetails details,
        int? party,
        CancellationToken cancellation
    );

    /// <summary>
    /// Erases the details of a participant, and releases the seat while a day remains. For organisers if the
    /// participant has no API key, and for the participant. Idempotent.
    /// </summary>
    [Alias("erase-entry")]
    Task<Outcome<RegistrationView>> EraseEntry(Command command, RegistrationId id, CancellationToken cancellation);

    /// <summary>
    /// Returns the code of a participant's seat link, and records who saw it. For organisers who see the participant's
    /// details.
    /// </summary>
    [Alias("show-private-link")]
    Task<Outcome<string>> ShowPrivateLink(Command command, RegistrationId id, CancellationToken cancellation);

    /// <summary>
    /// Ends the private links of a registration, and returns it with the code of a new one. The participant gets a new
    /// link by e-mail. For all who may erase the registration; whoever has only the seat link replaces only that.
    /// </summary>
    [Alias("replace-private-link")]
    Task<Outcome<RegistrationView>> ReplacePrivateLink(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the code of the link with which this very command replaced the caller's; null if it did not. A form that
    /// is sent twice has the old link.
    /// </summary>
    [Alias("private-link-made-by")]
    Task<string?> PrivateLinkMadeBy(Command command, CancellationToken cancellation);

    /// <summary>
    /// Returns the number of participants from each organisation, until that is erased. For organisers.
    /// </summary>
    [Alias("origins")]
    Task<Outcome<ImmutableArray<OriginCount>>> Origins(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Returns the caller's own registration or, for organisers, any; <c>registration.not_found</c> for other callers.
    /// </summary>
    [Alias("registration")]
    Task<Outcome<RegistrationView>> Registration(Caller by, RegistrationId id, CancellationToken cancellation);

    /// <summary>
    /// Returns registrations in order of arrival, after a cursor, at most <paramref name="limit"/>. For organisers.
    /// </summary>
    [Alias("registrations")]
    Task<Outcome<ImmutableArray<RegistrationView>>> Registrations(
        Caller by,
        RegistrationState? state,
        RegistrationId? after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// The same for organisers. Partners that co-organise get those whom they registered with an external id, and only
    /// what they sent.
    /// </summary>
    [Alias("visible-registrations")]
    Task<Outcome<ImmutableArray<RegistrationView>>> VisibleRegistrations(
        Caller by,
        RegistrationState? state,
        RegistrationId? after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the registrations that were made with the caller's credential, newest first. With their own link, also
    /// the stored details.
    /// </summary>
    [Alias("own-registrations")]
    Task<Outcome<ImmutableArray<RegistrationView>>> OwnRegistrations(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Cancels the caller's own registration or, for organisers, any. Its note is erased at once, and the other details
    /// after seven days.
    /// </summary>
    [Alias("cancel")]
    Task<Outcome<RegistrationView>> Cancel(Command command, RegistrationId id, CancellationToken cancellation);

    /// <summary>Cancels in the same way, unless the state has changed: the person may have accepted meanwhile.</summary>
    [Alias("cancel-if-unchanged")]
    Task<Outcome<RegistrationView>> CancelIfUnchanged(
        Command command,
        ShownRegistration shown,
        CancellationToken cancellation
    );

    /// <summary>Accepts the seats that are held for a registration.</summary>
    [Alias("accept-offer")]
    Task<Outcome<RegistrationView>> AcceptOffer(Command command, RegistrationId id, CancellationToken cancellation);

    /// <summary>
    /// Chooses the attendance mode after a format change, or switches to the other mode, at the end of its waiting
    /// list.
    /// </summary>
    [Alias("choose")]
    Task<Outcome<RegistrationView>> Choose(
        Command command,
        RegistrationId id,
        AttendanceMode mode,
        CancellationToken cancellation
    );

    /// <summary>
    /// Records that a participant attended, of an activity over several days on the day that it is. For organisers.
    /// </summary>
    [Alias("attend")]
    Task<Outcome<RegistrationView>> Attend(Command command, RegistrationId id, CancellationToken cancellation);

    /// <summary>Records that a participant attended on a day in Norway. For organisers.</summary>
    [Alias("attend-on")]
    Task<Outcome<RegistrationView>> AttendOn(
        Command command,
        RegistrationId id,
        DateOnly day,
        CancellationToken cancellation
    );

    /// <summary>
    /// Reverts <see cref="Attend"/>, until the activity is reported; of several days, the last one. Has no effect on a
    /// registration without attendance. For organisers.
    /// </summary>
    [Alias("take-back-attendance")]
    Task<Outcome<RegistrationView>> TakeBackAttendance(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    );

    /// <summary>Reverts <see cref="AttendOn"/>, until the activity is reported. For organisers.</summary>
    [Alias("take-back-attendance-on")]
    Task<Outcome<RegistrationView>> TakeBackAttendanceOn(
        Command command,
        RegistrationId id,
        DateOnly day,
        CancellationToken cancellation
    );

    /// <summary>
    /// Makes the link for the door, which replaces an earlier one. For organisers. The link ends with the role of
    /// whoever made it, and with the day after the activity.
    /// </summary>
    [Alias("make-door-link")]
    Task<Outcome<DoorLink>> MakeDoorLink(Command command, CancellationToken cancellation);

    /// <summary>Withdraws the link for the door, effective at once. For organisers. Idempotent.</summary>
    [Alias("withdraw-door-link")]
    Task<Refusal?> WithdrawDoorLink(Command command, CancellationToken cancellation);

    /// <summary>Returns the link for the door to organisers; null if there is none that works.</summary>
    [Alias("door-link")]
    Task<DoorLink?> DoorLink(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Returns who comes to the door, to whoever has the code of the link; <c>activity.no_door_link</c> if it does not
    /// work.
    /// </summary>
    [Alias("door")]
    Task<Outcome<DoorView>> Door(string code, CancellationToken cancellation);

    /// <summary>Returns the same as <see cref="Door"/>, with only one of the people.</summary>
    [Alias("door-entry")]
    Task<Outcome<DoorView>> DoorEntry(string code, RegistrationId id, CancellationToken cancellation);

    /// <summary>
    /// Records that a participant came, or reverts it, with the code of the link for the door. The caller is not
    /// recorded.
    /// </summary>
    [Alias("tick-off")]
    Task<Refusal?> TickOff(
        Command command,
        string code,
        RegistrationId id,
        bool isHere,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the certificate of attendance, for the participant and for organisers. Available once an organiser has
    /// recorded the attendance, until the participant's identity is erased. Other callers get
    /// <c>registration.not_found</c>.
    /// </summary>
    [Alias("certificate")]
    Task<Outcome<ActivityFile>> Certificate(
        Caller by,
        RegistrationId id,
        ActivityFileFormat format,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns a certificate for one person of a group that signed up together. The name is only printed, because names
    /// of others are not stored.
    /// </summary>
    [Alias("companion-certificate")]
    Task<Outcome<ActivityFile>> CompanionCertificate(
        Caller by,
        RegistrationId id,
        string name,
        ActivityFileFormat format,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the notifications of a registration, oldest first, after a cursor, at most <paramref name="limit"/>. For
    /// the participant and organisers.
    /// </summary>
    [Alias("notices")]
    Task<Outcome<ImmutableArray<RegistrationNotice>>> Notices(
        Caller by,
        RegistrationId id,
        long after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the log of seat assignments with their causes, oldest first, after a cursor, at most
    /// <paramref name="limit"/>. For organisers.
    /// </summary>
    [Alias("waitlist-journal")]
    Task<Outcome<ImmutableArray<SeatEntry>>> WaitlistJournal(
        Caller by,
        SeatCursor? after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// When an offer would expire if its time to answer began now; null without an offer. For the mailer. It changes
    /// nothing.
    /// </summary>
    [Alias("restarted-offer-deadline")]
    Task<DateTimeOffset?> RestartedOfferDeadline(RegistrationId id, CancellationToken cancellation);

    /// <summary>
    /// Called by the mailer when an offer's delayed e-mail has left. Gives the offer the deadline that it states. Safe
    /// to repeat.
    /// </summary>
    [Alias("extend-offer")]
    Task ExtendOffer(MailedOffer offer, CancellationToken cancellation);

    /// <summary>
    /// Removes its network for good. Page and participants stay. For leaders of the network's coordinators. Idempotent.
    /// </summary>
    [Alias("remove-network")]
    Task<Outcome<NetworkRemoval>> RemoveNetwork(
        Command command,
        NetworkRemoval removal,
        CancellationToken cancellation
    );

    /// <summary>Ends the task about a removal, and erases its reason. For the owner's editors. Idempotent.</summary>
    [Alias("acknowledge-removal")]
    Task<Refusal?> AcknowledgeRemoval(Command command, NetworkId network, CancellationToken cancellation);
}

/// <summary>A cursor in the log of seat assignments.</summary>
/// <param name="Version">As <see cref="SeatEntry.Version"/>.</param>
/// <param name="Index">As <see cref="SeatEntry.Index"/>.</param>
[GenerateSerializer, Immutable, Alias("seat-cursor")]
public sealed partial record SeatCursor(long Version, int Index);
