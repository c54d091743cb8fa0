using NetworkBackend.Web.Desk.Activities.Attendance;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Activities.Copies;
using NetworkBackend.Web.Desk.Activities.DoorLinks;
using NetworkBackend.Web.Desk.Activities.Editing;
using NetworkBackend.Web.Desk.Activities.Locations;
using NetworkBackend.Web.Desk.Activities.Reports;
using NetworkBackend.Web.Desk.Activities.Schedules;

namespace NetworkBackend.Web.Desk.Activities.Evaluations;

/// <summary>The values of the buttons of an activity's evaluation.</summary>
internal static class EvaluationButtons
{
    public const string MakeSlips = "lapper";
    public const string Close = "lukk";
}
