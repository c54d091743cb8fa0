using NetworkBackend.Activities;
using NetworkBackend.Callers;
using NetworkBackend.Minutes;
using NetworkBackend.Shared.Journals;
using Held = NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Minutes;

/// <summary>What came of a conference of sagatun, in writing.</summary>
internal static class Example
{
    public static readonly DateTimeOffset Noon = Held.Noon;

    /// <summary>As sagatun's editor sees a conference that was held.</summary>
    public static readonly ActivityAccess Organiser = new(
        ActivityState.Held,
        true,
        true,
        null,
        null,
        "nb",
        Held.Starts
    );

    /// <summary>As somebody sees it who was there.</summary>
    public static readonly ActivityAccess Participant = Organiser with
    {
        IsOrganiser = false,
        NotArranging = ActivityRefusals.NotAnOrganiser,
        Seat = Held.Id(1),
    };

    /// <summary>As everybody else does.</summary>
    public static readonly ActivityAccess Outsider = Participant with { Seat = null };

    public static readonly Caller Kari = Held.Person(1);

    public static readonly ActivityMinutes WithMinutes = ActivityMinutes.None.After(it =>
        it.WritePart(Organiser, 0, Text(PartId.Minutes, "Referat", "Alle var der."))
    );

    public static MinutesPart Text(PartId id, string title, string text) =>
        MinutesPart.NormaliseAndCreate(id, new(title, text), Noon).Part!;

    /// <summary>Writes a version whose body does not matter.</summary>
    public static Decision<MinutesEvent> WritePart(
        this ActivityMinutes proceedings,
        ActivityAccess access,
        int basedOn,
        MinutesPart part
    ) => proceedings.WritePart(access, basedOn, part, new StoredText(part.Stored, "", "", ""));

    public static ActivityMinutes After(
        this ActivityMinutes proceedings,
        Func<ActivityMinutes, Decision<MinutesEvent>> decide
    ) =>
        decide(proceedings) is { Refusal: { } refusal }
            ? throw new InvalidOperationException(refusal.Code)
            : decide(proceedings).Events.Aggregate(proceedings, (state, change) => state.With(change));

    public static string OutcomeCode(Decision<MinutesEvent> decision) =>
        decision.Refusal is { } refusal ? refusal.Code
        : decision.Events.IsEmpty ? "so"
        : "yes";
}
