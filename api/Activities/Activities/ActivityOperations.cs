using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Activities;

internal static class ActivityOperations
{
    private static readonly Access editorsOfOwner = Access.RoleInOrganisationOrOperator(Role.Editor, "the activity's owner");
    private static readonly Access editorsOfOrganisers = Access.RoleInOrganisationOrOperator(Role.Editor, "a centre that arranges the activity");
    private static readonly Access editorsOfOrganisersOrPartners = Access.RoleInOrganisationOrOperator(Role.Editor, "a centre or partner that organises the activity");
    private static readonly Access editorsOfInvited = Access.RoleInOrganisationOrOperator(Role.Editor, "the organisation that was asked or named");
    private static readonly Access editorsOfOrganisersOrOneself = Access.RoleInOrganisationOrOperator(Role.Editor, "a centre that arranges the activity")
        with { Oneself = true };

    public static Operation ProposeActivity { get; } = Operation.CreateWrite(
        "proposeActivity", "Creates an activity as a proposal, or published at once, and invites co-organisers.", "activities.write", 201).WithAccess(editorsOfOwner);
    public static Operation RepeatActivity { get; } = Operation.CreateWrite(
        "repeatActivity",
        "Proposes the same activity at another date or centre: its texts, programme, seats and rules, without the people.",
        "activities.write", 201).WithAccess(editorsOfOrganisers);
    public static Operation ListActivities { get; } = Operation.CreateRead(
        "listActivities", "Lists the activities that the caller may see, the latest first.") with { Cost = RequestCosts.Page };
    public static Operation GetActivity { get; } = Operation.CreateRead("getActivity", "Returns an activity, with its available seats.");
    public static Operation ChangeActivity { get; } = Operation.CreateConditionalWrite(
        "changeActivity", "Changes an activity, invites more centres, or adds seats.", "activities.write").WithAccess(editorsOfOrganisers);
    public static Operation AcceptActivity { get; } = Operation.CreateWrite(
        "acceptActivity", "Accepts an invitation to organise an activity, or a change that another organiser made.",
        "activities.write").WithAccess(editorsOfInvited);
    public static Operation LeaveActivity { get; } = Operation.CreateWrite(
        "leaveActivity", "Declines an invitation to arrange an activity, or withdraws an organiser, partner or host.",
        "activities.write").WithAccess(editorsOfInvited);
    public static Operation UninviteOrganiser { get; } = Operation.CreateWrite(
        "uninviteOrganiser", "Takes back an invitation to organise an activity, unless it has been accepted.", "activities.write").WithAccess(editorsOfOwner);
    public static Operation RemoveOrganiser { get; } = Operation.CreateWrite(
        "removeOrganiser", "Removes an organiser from an activity, or takes back its invitation.", "activities.write").WithAccess(editorsOfOwner);
    public static Operation ConfirmActivity { get; } = Operation.CreateConditionalWrite(
        "confirmActivity",
        "Confirms and publishes an activity, and announces it in a joint update, "
        + "unless `announce` is false or the key's scopes lack `updates.publish`.",
        "activities.write").WithAccess(editorsOfOrganisers);
    public static Operation OpenActivity { get; } = Operation.CreateConditionalWrite(
        "openActivity", "Opens an activity for registration.", "activities.write").WithAccess(editorsOfOrganisers);
    public static Operation HoldActivity { get; } = Operation.CreateConditionalWrite(
        "holdActivity", "Records that an activity took place.", "activities.write").WithAccess(editorsOfOrganisers);
    public static Operation ReportActivity { get; } = Operation.CreateConditionalWrite(
        "reportActivity",
        "Marks an activity as reported, which makes its minutes and group work public.",
        "activities.write").WithAccess(editorsOfOrganisers);
    public static Operation ReshapeActivity { get; } = Operation.CreateConditionalWrite(
        "reshapeActivity",
        "Moves, postpones or cancels an activity, or changes its format or size. All registrations are kept.",
        "activities.write").WithAccess(editorsOfOrganisers);
    public static Operation RedactActivity { get; } = Operation.CreateWrite(
        "redactActivity", "Permanently removes earlier titles, summaries and programmes of an activity.", "activities.write").WithAccess(editorsOfOrganisers);
    public static Operation Register { get; } = Operation.CreateWrite(
        "register",
        "Registers a person for an activity. If no seat is free, they join the end of the waiting list.", "registrations.write", 201).WithAccess(Access.AnyCredential)
        with { MayBeThere = true };
    public static Operation ListRegistrations { get; } = Operation.CreateRead(
        "listRegistrations", "Lists an activity's registrations. Partners that co-organise get those that they made.", "registrations.read")
        .WithAccess(editorsOfOrganisersOrPartners) with { Cost = RequestCosts.Page };
    public static Operation ListOwnRegistrations { get; } = Operation.CreateRead(
        "listOwnRegistrations", "Lists the caller's own registrations for an activity.", "registrations.read").WithAccess(Access.AnyCredential);
    public static Operation RegisterSeveral { get; } = Operation.CreateWrite(
        "registerSeveral",
        "Registers up to 100 people for an activity, in order, and returns a result for each. The same list can be sent again. "
        + "Only for organisers, and for partners that co-organise.",
        "registrations.write").WithAccess(editorsOfOrganisersOrPartners);
    public static Operation GetDoorList { get; } = Operation.CreateRead(
        "getDoorList", "Returns an activity's participants by name, as CSV. Only for organisers.", "registrations.read").WithAccess(editorsOfOrganisers);
    public static Operation CountRegistrations { get; } = Operation.CreateRead(
        "countRegistrations",
        "Returns the number of participants from each organisation, while that data is retained. "
        + "Only for organisers.",
        "registrations.read").WithAccess(editorsOfOrganisers);
    public static Operation CorrectRegistration { get; } = Operation.CreateWrite(
        "correctRegistration",
        "Corrects the name, contact details, note and party of a registration that was made by name. Partners correct those that they made. "
        + "Another address or number replaces the private links.",
        "registrations.write").WithAccess(editorsOfOrganisersOrPartners);
    public static Operation EraseRegistration { get; } = Operation.CreateWrite(
        "eraseRegistration",
        "Erases a registration that was made by name. Partners erase those that they made. "
        + "Frees the seat if the activity has not begun.",
        "registrations.write", 204).WithAccess(editorsOfOrganisersOrPartners);
    public static Operation ReplacePrivateLink { get; } = Operation.CreateWrite(
        "replacePrivateLink",
        "Ends the private links of a registration, and returns a new one. The participant gets theirs by e-mail. Partners replace those that they made.",
        "registrations.write").WithAccess(editorsOfOrganisersOrOneself);
    public static Operation GetRegistration { get; } = Operation.CreateRead(
        "getRegistration", "Returns a registration. Only for the registered person, organisers, and the partner that made it.", "registrations.read")
        .WithAccess(editorsOfOrganisersOrOneself);
    public static Operation ListRegistrationNotices { get; } = Operation.CreateRead(
        "listRegistrationNotices", "Lists the notifications about a registration, oldest first.", "registrations.read").WithAccess(editorsOfOrganisersOrOneself)
        with { Cost = RequestCosts.Page };
    public static Operation CancelRegistration { get; } = Operation.CreateWrite(
        "cancelRegistration", "Cancels a registration.", "registrations.write").WithAccess(editorsOfOrganisersOrOneself);
    public static Operation AcceptOffer { get; } = Operation.CreateWrite(
        "acceptOffer", "Accepts the seats that are offered to a registration.", "registrations.write").WithAccess(editorsOfOrganisersOrOneself);
    public static Operation ChooseMode { get; } = Operation.CreateWrite(
        "chooseMode",
        "Changes between physical and digital attendance, also after a change of format.", "registrations.write").WithAccess(editorsOfOrganisersOrOneself);
    public static Operation AttendActivity { get; } = Operation.CreateWrite(
        "attendActivity", "Records that a registered person attended.", "activities.write").WithAccess(editorsOfOrganisers);
    public static Operation TakeBackAttendance { get; } = Operation.CreateWrite(
        "takeBackAttendance", "Removes a recorded attendance. Possible until the activity is reported.", "activities.write").WithAccess(editorsOfOrganisers);
    public static Operation MakeDoorLink { get; } = Operation.CreateWrite(
        "makeDoorLink",
        "Makes the link with which volunteers at the door record who attends, without a key. It replaces the one before. "
        + "A key with scopes also needs `registrations.read`.",
        "activities.write", 201).WithAccess(editorsOfOrganisers);
    public static Operation WithdrawDoorLink { get; } = Operation.CreateWrite(
        "withdrawDoorLink", "Withdraws the link for the door.", "activities.write", 204).WithAccess(editorsOfOrganisers);
    public static Operation CertifyMarkdown { get; } = Operation.CreateRead(
        "certifyMarkdown",
        "Returns a certificate of attendance as Markdown. "
        + "Only for the registered person and organisers.",
        "registrations.read").WithAccess(editorsOfOrganisersOrOneself)
        with { MayBeEarly = true };
    public static Operation CertifyHtml { get; } = Operation.CreateRead(
        "certifyHtml",
        "Returns a certificate of attendance as HTML. Only for the registered person and organisers.", "registrations.read").WithAccess(editorsOfOrganisersOrOneself)
        with { MayBeEarly = true };
    public static Operation CertifyDocx { get; } = Operation.CreateRead(
        "certifyDocx",
        "Returns a certificate of attendance as .docx. Only for the registered person and organisers.", "registrations.read").WithAccess(editorsOfOrganisersOrOneself)
        with { MayBeEarly = true };
    public static Operation ListWaitlistJournal { get; } = Operation.CreateRead(
        "listWaitlistJournal",
        "Lists the decisions about seats and their reasons, oldest first. Only for organisers.", "registrations.read").WithAccess(editorsOfOrganisers)
        with { Cost = RequestCosts.Page };
    public static Operation GetActivityPage { get; } = Operation.CreateRead("getActivityPage", "Returns a public activity as HTML. Links in calendars lead here.");

    /// <summary>A key without a scope for activities sees what the public sees.</summary>
    public static Caller PublicIfLackingActivityScope(this Caller caller) => ProposeActivity.IsWithinScopesOf(caller) ? caller : Caller.Public;
}
