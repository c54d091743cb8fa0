using NetworkBackend.Web.Desk.Activities;
using NetworkBackend.Web.Desk.Activities.Attendance;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Activities.Copies;
using NetworkBackend.Web.Desk.Activities.DoorLinks;
using NetworkBackend.Web.Desk.Activities.Editing;
using NetworkBackend.Web.Desk.Activities.Evaluations;
using NetworkBackend.Web.Desk.Activities.Locations;
using NetworkBackend.Web.Desk.Activities.Reports;
using NetworkBackend.Web.Desk.Activities.Schedules;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Agendas;

/// <summary>The addresses of what others announce in an organisation's name.</summary>
internal static class AgendaPaths
{
    extension(DeskLinks links)
    {
        public string Mentions => $"{links.Activities}/andre";
    }
}
