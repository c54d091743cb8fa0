using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Offerings;

internal static class OfferingOperations
{
    private const string Scope = "offerings.write";

    private static readonly Access editors = Access.RoleInOrganisationOrOperator(Role.Editor, "the centre");

    public static Operation ListOfferings { get; } = Operation.CreateRead("listOfferings", "Lists groups, drop-ins and courses of the centres.");
    public static Operation ListOfferingDates { get; } = Operation.CreateRead(
        "listOfferingDates", "Lists what is on from one day to another, also near a place.") with { Cost = RequestCosts.Page, MayBeMissing = true };
    public static Operation CreateOffering { get; } = Operation.CreateWrite("createOffering", "Creates an offering.", Scope, 201).WithAccess(editors);
    public static Operation GetOffering { get; } = Operation.CreateRead("getOffering", "Returns an offering.");
    public static Operation ChangeOffering { get; } = Operation.CreateConditionalWrite("changeOffering", "Replaces what is said about an offering.", Scope).WithAccess(editors);
    public static Operation PatchOffering { get; } = Operation.CreateConditionalWrite(
        "patchOffering", "Changes single fields of an offering; only texts after it has ended.", Scope).WithAccess(editors);
    public static Operation PublishOffering { get; } = Operation.CreateWrite("publishOffering", "Publishes an offering, also after a break.", Scope).WithAccess(editors);
    public static Operation PauseOffering { get; } = Operation.CreateWrite("pauseOffering", "Lets an offering take a break.", Scope).WithAccess(editors);
    public static Operation EndOffering { get; } = Operation.CreateWrite("endOffering", "Ends an offering for good.", Scope).WithAccess(editors);
    public static Operation RedactOffering { get; } = Operation.CreateWrite(
        "redactOffering", "Permanently removes the texts of an offering that has ended.", Scope).WithAccess(editors);
    public static Operation CheckOffering { get; } = Operation.CreateWrite("checkOffering", "Confirms that an offering is still right.", Scope).WithAccess(editors);
    public static Operation AnswerAsHost { get; } = Operation.CreateWrite(
        "answerAsHost", "Says whether another centre's offering may be in a centre's house.", Scope)
        .WithAccess(Access.RoleInOrganisationOrOperator(Role.Editor, "the centre whose house it names"));
    public static Operation PutOfferingDate { get; } = Operation.CreateWrite(
        "putOfferingDate", "Cancels an offering on one day, or gives that day other times or a note.", Scope).WithAccess(editors);
    public static Operation GetCalendarOfOffering { get; } = Operation.CreateRead("getCalendarOfOffering", "Returns an offering for a participant's own calendar.");
    public static Operation GetCalendarOfOfferings { get; } = Operation.CreateRead(
        "getCalendarOfOfferings", "Returns a centre's offerings as a calendar.") with { Cost = RequestCosts.Page };
    public static Operation DeleteOfferingDate { get; } = Operation.CreateWrite("deleteOfferingDate", "Lets a day be as in other weeks again.", Scope)
        .WithAccess(editors);
    public static Operation DeleteOfferingCount { get; } = Operation.CreateWrite("deleteOfferingCount", "Removes the attendance count of a day.", Scope)
        .WithAccess(editors);

    /// <summary>A key without a scope for offerings sees what the public sees.</summary>
    public static Caller PublicIfLackingOfferingScope(this Caller caller) => CreateOffering.IsWithinScopesOf(caller) ? caller : Caller.Public;
}
