using System.Collections.Immutable;
using NetworkBackend.Web.Desk.Activities.Attendance;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Activities.Copies;
using NetworkBackend.Web.Desk.Activities.Editing;
using NetworkBackend.Web.Desk.Activities.Evaluations;
using NetworkBackend.Web.Desk.Activities.Locations;
using NetworkBackend.Web.Desk.Activities.Reports;
using NetworkBackend.Web.Desk.Activities.Schedules;

namespace NetworkBackend.Web.Desk.Activities.DoorLinks;

/// <summary>The values of the buttons of the volunteers' check-in list.</summary>
internal static class CheckInButtons
{
    public const string Open = "apne";
    public const string TickOff = "her";
    public const string UndoTick = "angre";

    public static ImmutableArray<string> All { get; } = [Open, TickOff, UndoTick];
}
