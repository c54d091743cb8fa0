using System.Collections.Immutable;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>The values of the buttons of the volunteers' list for the door.</summary>
internal static class DoorButtons
{
    public const string Open = "apne";
    public const string TickOff = "her";
    public const string UndoTick = "angre";

    public static ImmutableArray<string> All { get; } = [Open, TickOff, UndoTick];
}
