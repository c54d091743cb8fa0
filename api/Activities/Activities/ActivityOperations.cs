using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Callers;

namespace NetworkBackend.Api.Activities;

internal static class ActivityOperations
{
    private static readonly Access editorsOfOwner = Access.Of(Role.Editor, "the activity's owner");
    private static readonly Access editorsOfOrganisers = Access.Of(Role.Editor, "a centre that arranges the activity");
    private static readonly Access editorsOfOrganisersOrPartners = Access.Of(Role.Editor, "a centre or partner that organises the activity");
    private static readonly Access editorsOfInvited = Access.Of(Role.Editor, "the organisation that was asked or named");
    private static readonly Access editorsOfOrganisersOrOneself = Access.Of(Role.Editor, "a centre that arranges the activity") with { Oneself = true };

    public static Operation ProposeActivity { get; } = Operation.Write(
        "proposeActivity", "Proposes an activity, and invites other centres to arrange it too.", "activities.write", 201).For(editorsOfOwner);
    public static Operation RepeatActivity { get; } = Operation.Write(
        "repeatActivity",
        "Proposes the same activity at another date or centre: its texts, programme, seats and rules, without the people.",
        "activities.write", 201).For(editorsOfOrganisers);
    public static Operation ListActivities { get; } = Operation.Read(
        "listActivities", "Lists the activities that the caller may see, the latest first.") with { Cost = RequestCosts.Page };
    public static Operation GetActivity { get; } = Operation.Read("getActivity", "Returns an activity, with its available seats.");
    public static Operation ChangeActivity { get; } = Operation.Change(
        "changeActivity", "Changes an activity, invites more centres, or adds seats.", "activities.write").For(editorsOfOrganisers);
    public static Operation AcceptActivity { get; } = Operation.Write(
        "acceptActivity", "Accepts an invitation to organise an activity, or a change that another organiser made.",
        "activities.write").For(editorsOfInvited);
    public static Operation LeaveActivity { get; } = Operation.Write(
        "leaveActivity", "Declines an invitation to arrange an activity, or withdraws an organiser, partner or host.",
        "activities.write").For(editorsOfInvited);
    public static Operation ConfirmActivity { get; } = Operation.Change(
        "confirmActivity",
        "Confirms and publishes an activity, and announces it in a joint update, "
        + "unless `announce` is false or the key's scopes lack `updates.publish`.",
        "activities.write").For(editorsOfOrganisers);
    public static Operation OpenActivity { get; } = Operation.Change(
        "openActivity", "Opens an activity for registration.", "activities.write").For(editorsOfOrganisers);
    public static Operation HoldActivity { get; } = Operation.Change(
        "holdActivity", "Records that an activity took place.", "activities.write").For(editorsOfOrganisers);
    public static Operation ReportActivity { get; } = Operation.Change(
        "reportActivity", "Marks an activity as reported.", "activities.write").For(editorsOfOrganisers);
    public static Operation ReshapeActivity { get; } = Operation.Change(
        "reshapeActivity",
        "Changes an activity's format, size or date, or cancels it, and moves all registrations in one step. "
        + "Can also return a preview.",
        "activities.write").For(editorsOfOrganisers);
    public static Operation RedactActivity { get; } = Operation.Write(
        "redactActivity", "Permanently removes earlier titles, summaries and programmes of an activity.", "activities.write").For(editorsOfOrganisers);
    public static Operation Register { get; } = Operation.Write(
        "register",
        "Registers a person for an activity. If no seat is free, they join the end of the waiting list.", "registrations.write", 201).For(Access.Persons)
        with { MayBeThere = true };
    public static Operation ListRegistrations { get; } = Operation.Read(
        "listRegistrations", "Lists an activity's registrations. Partners that co-organise get those that they made.", "registrations.read")
        .For(editorsOfOrganisersOrPartners) with { Cost = RequestCosts.Page };
    public static Operation ListOwnRegistrations { get; } = Operation.Read(
        "listOwnRegistrations", "Lists the caller's own registrations for an activity.", "registrations.read").For(Access.Persons);
    public static Operation RegisterSeveral { get; } = Operation.Write(
        "registerSeveral",
        "Registers up to 100 people for an activity, in order, and returns a result for each. The same list can be sent again. "
        + "Only for organisers, and for partners that co-organise.",
        "registrations.write").For(editorsOfOrganisersOrPartners);
    public static Operation GetDoorList { get; } = Operation.Read(
        "getDoorList", "Returns an activity's participants by name, as CSV. Only for organisers.", "registrations.read").For(editorsOfOrganisers);
    public static Operation CountRegistrations { get; } = Operation.Read(
        "countRegistrations",
        "Returns the number of participants from each organisation, while that data is retained. "
        + "Only for organisers.",
        "registrations.read").For(editorsOfOrganisers);
    public static Operation CorrectRegistration { get; } = Operation.Write(
        "correctRegistration",
        "Corrects the name, contact details, note and party of a registration that was made by name. Partners correct those that they made. "
        + "Another address or number replaces the private links.",
        "registrations.write").For(editorsOfOrganisersOrPartners);
    public static Operation EraseRegistration { get; } = Operation.Write(
        "eraseRegistration",
        "Erases a registration that was made by name. Partners erase those that they made. "
        + "Frees the seat if the activity has not begun.",
        "registrations.write", 204).For(editorsOfOrganisersOrPartners);
    public static Operation ReplacePrivateLink { get; } = Operation.Write(
        "replacePrivateLink",
        "Ends the private links of a registration, and returns a new one. The participant gets theirs by e-mail. Partners replace those that they made.",
        "registrations.write").For(editorsOfOrganisersOrOneself);
    public static Operation GetRegistration { get; } = Operation.Read(
        "getRegistration", "Returns a registration. Only for the registered person, organisers, and the partner that made it.", "registrations.read")
        .For(editorsOfOrganisersOrOneself);
    public static Operation ListRegistrationNotices { get; } = Operation.Read(
        "listRegistrationNotices", "Lists the notifications about a registration, oldest first.", "registrations.read").For(editorsOfOrganisersOrOneself)
        with { Cost = RequestCosts.Page };
    public static Operation CancelRegistration { get; } = Operation.Write(
        "cancelRegistration", "Cancels a registration.", "registrations.write").For(editorsOfOrganisersOrOneself);
    public static Operation AcceptOffer { get; } = Operation.Write(
        "acceptOffer", "Accepts the seats that are offered to a registration.", "registrations.write").For(editorsOfOrganisersOrOneself);
    public static Operation ChooseMode { get; } = Operation.Write(
        "chooseMode",
        "Changes between physical and digital attendance, also after a change of format.", "registrations.write").For(editorsOfOrganisersOrOneself);
    public static Operation AttendActivity { get; } = Operation.Write(
        "attendActivity", "Records that a registered person attended.", "activities.write").For(editorsOfOrganisers);
    public static Operation TakeBackAttendance { get; } = Operation.Write(
        "takeBackAttendance", "Removes a recorded attendance. Possible until the activity is reported.", "activities.write").For(editorsOfOrganisers);
    public static Operation MakeDoorLink { get; } = Operation.Write(
        "makeDoorLink",
        "Makes the link with which volunteers at the door record who attends, without a key. It replaces the one before. "
        + "A key with scopes also needs `registrations.read`.",
        "activities.write", 201).For(editorsOfOrganisers);
    public static Operation WithdrawDoorLink { get; } = Operation.Write(
        "withdrawDoorLink", "Withdraws the link for the door.", "activities.write", 204).For(editorsOfOrganisers);
    public static Operation CertifyMarkdown { get; } = Operation.Read(
        "certifyMarkdown",
        "Returns a certificate of attendance as Markdown. "
        + "Only for the registered person and organisers.",
        "registrations.read").For(editorsOfOrganisersOrOneself)
        with { MayBeEarly = true };
    public static Operation CertifyHtml { get; } = Operation.Read(
        "certifyHtml",
        "Returns a certificate of attendance as HTML. Only for the registered person and organisers.", "registrations.read").For(editorsOfOrganisersOrOneself)
        with { MayBeEarly = true };
    public static Operation CertifyDocx { get; } = Operation.Read(
        "certifyDocx",
        "Returns a certificate of attendance as .docx. Only for the registered person and organisers.", "registrations.read").For(editorsOfOrganisersOrOneself)
        with { MayBeEarly = true };
    public static Operation ListWaitlistJournal { get; } = Operation.Read(
        "listWaitlistJournal",
        "Lists the decisions about seats and their reasons, oldest first. Only for organisers.", "registrations.read").For(editorsOfOrganisers)
        with { Cost = RequestCosts.Page };
    public static Operation GetActivityPage { get; } = Operation.Read("getActivityPage", "Returns a public activity as HTML. Links in calendars lead here.");

    /// <summary>A key without a scope for activities sees what the public sees.</summary>
    public static Caller ForActivities(this Caller caller) => ProposeActivity.IsWithin(caller) ? caller : Caller.Public;
}
