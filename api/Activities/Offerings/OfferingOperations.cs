using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Callers;

namespace NetworkBackend.Api.Offerings;

internal static class OfferingOperations
{
    private const string Scope = "offerings.write";

    private static readonly Access editors = Access.Of(Role.Editor, "the centre");

    public static Operation ListOfferings { get; } = Operation.Read("listOfferings", "Lists groups, drop-ins and courses of the centres.");
    public static Operation ListOfferingDates { get; } = Operation.Read(
        "listOfferingDates", "Lists what is on from one day to another, also near a place.") with { Cost = RequestCosts.Page, MayBeMissing = true };
    public static Operation CreateOffering { get; } = Operation.Write("createOffering", "Creates an offering.", Scope, 201).For(editors);
    public static Operation GetOffering { get; } = Operation.Read("getOffering", "Returns an offering.");
    public static Operation ChangeOffering { get; } = Operation.Change("changeOffering", "Replaces what is said about an offering.", Scope).For(editors);
    public static Operation PatchOffering { get; } = Operation.Change(
        "patchOffering", "Changes single fields of an offering; only texts after it has ended.", Scope).For(editors);
    public static Operation PublishOffering { get; } = Operation.Write("publishOffering", "Publishes an offering, also after a break.", Scope).For(editors);
    public static Operation PauseOffering { get; } = Operation.Write("pauseOffering", "Lets an offering take a break.", Scope).For(editors);
    public static Operation EndOffering { get; } = Operation.Write("endOffering", "Ends an offering for good.", Scope).For(editors);
    public static Operation RedactOffering { get; } = Operation.Write(
        "redactOffering", "Permanently removes the texts of an offering that has ended.", Scope).For(editors);
    public static Operation CheckOffering { get; } = Operation.Write("checkOffering", "Confirms that an offering is still right.", Scope).For(editors);
    public static Operation AnswerAsHost { get; } = Operation.Write(
        "answerAsHost", "Says whether another centre's offering may be in a centre's house.", Scope)
        .For(Access.Of(Role.Editor, "the centre whose house it names"));
    public static Operation PutOfferingDate { get; } = Operation.Write(
        "putOfferingDate", "Cancels an offering on one day, or gives that day other times.", Scope).For(editors);
    public static Operation GetCalendarOfOffering { get; } = Operation.Read("getCalendarOfOffering", "Returns an offering for a participant's own calendar.");
    public static Operation GetCalendarOfOfferings { get; } = Operation.Read(
        "getCalendarOfOfferings", "Returns a centre's offerings as a calendar.") with { Cost = RequestCosts.Page };
    public static Operation DeleteOfferingDate { get; } = Operation.Write("deleteOfferingDate", "Lets a day be as in other weeks again.", Scope).For(editors);

    /// <summary>A key without a scope for offerings sees what the public sees.</summary>
    public static Caller ForOfferings(this Caller caller) => CreateOffering.IsWithin(caller) ? caller : Caller.Public;
}
