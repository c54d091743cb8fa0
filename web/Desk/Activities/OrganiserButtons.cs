using System.Collections.Immutable;
using NetworkBackend.Web.Desk.Activities.Attendance;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Activities.Copies;
using NetworkBackend.Web.Desk.Activities.DoorLinks;
using NetworkBackend.Web.Desk.Activities.Editing;
using NetworkBackend.Web.Desk.Activities.Evaluations;
using NetworkBackend.Web.Desk.Activities.Locations;
using NetworkBackend.Web.Desk.Activities.Reports;
using NetworkBackend.Web.Desk.Activities.Schedules;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>The values of the buttons with which an invited organiser answers.</summary>
internal static class OrganiserButtons
{
    public const string Accept = "ja";
    public const string Decline = "nei";
    public const string Acknowledge = "lest";

    public static ImmutableArray<string> All { get; } = [Accept, Decline, Acknowledge];
}
