namespace NetworkBackend.Web.Desk.Activities.CheckInLinks;

/// <summary>The values of the buttons of the volunteers' check-in list.</summary>
internal static class CheckInButtons
{
    public const string Open = "apne";
    public const string TickOff = "her";
    public const string UndoTick = "angre";

    public static ImmutableArray<string> All { get; } = [Open, TickOff, UndoTick];
}
