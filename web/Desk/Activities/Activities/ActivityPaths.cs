using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>The addresses of activities.</summary>
internal static class ActivityPaths
{
    public static string DoorLinkPath(ActivityId id, string code) => $"/dor/{id}/{code}";

    public static string EvaluationFormPath(ActivityId id) => $"/evaluering/{id}";

    extension(DeskLinks links)
    {
        public string Activities => $"{links.HomePath}/aktiviteter";

        public string NewActivity => $"{links.Activities}/{DeskLinks.New}";

        public string UnclearActivities => $"{links.Activities}/uklart";

        public string ServiceEvaluation => $"{links.Activities}/evaluer";

        public ActivityLinks Activity(ActivityId id) => new($"{links.Activities}/{id}");
    }
}

/// <summary>An activity's page, and the addresses below it.</summary>
internal sealed record ActivityLinks(string Path) : DeskAddress(Path)
{
    public static ActivityLinks Route { get; } = DeskLinks.Routes.Activity(new("{id}"));

    public string EditFormPath => $"{Path}?rett=ja";

    public string HoursFormPath => $"{EditFormPath}#tid";

    public string ChangeStatePath => $"{Path}/trinn";

    public string AnswerInvitationPath => $"{Path}/svar";

    public string Organisers => $"{Path}/arrangorer";

    public string DatePoll => $"{Path}/datoer";

    public string ProposeAgainPath => $"{Path}/igjen";

    public string AttendanceList => $"{Path}/folk";

    public string AttendanceCsv => $"{Path}/deltakere.csv";

    public string PartnerSignUpList => $"{Path}/vare";

    public string Certificates => $"{Path}/kursbevis";

    public string Evaluation => $"{Path}/lapper";

    public string ReportDocx => $"{Path}/rapport.docx";

    public string Minutes => $"{Path}/referat";

    public string GroupNotes(object part) => $"{Minutes}/{part}";

    public string Certificate(RegistrationId registration) => $"{AttendanceList}/{registration}/kursbevis.docx";
}
