using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>The addresses of activities.</summary>
internal static class ActivityPaths
{
    public static string Door(ActivityId id, string code) => $"/dor/{id}/{code}";

    public static string EvaluationForm(ActivityId id) => $"/evaluering/{id}";

    extension(DeskLinks links)
    {
        public string Activities => $"{links.Home}/aktiviteter";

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

    public string Edit => $"{Path}?rett=ja";

    public string Step => $"{Path}/trinn";

    public string Answer => $"{Path}/svar";

    public string Dates => $"{Path}/datoer";

    public string StartAgain => $"{Path}/igjen";

    public string LegacyEdit => $"{Path}/endre";

    public string Attendance => $"{Path}/folk";

    public string AttendanceSheet => $"{Path}/deltakere.csv";

    public string PartnerList => $"{Path}/vare";

    public string Certificates => $"{Path}/kursbevis";

    public string Evaluation => $"{Path}/lapper";

    public string Report => $"{Path}/rapport.docx";

    public string Minutes => $"{Path}/referat";

    public string Notes(object part) => $"{Minutes}/{part}";

    public string Certificate(RegistrationId registration) => $"{Attendance}/{registration}/kursbevis.docx";
}
