using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Minutes;

/// <summary>The operations of group work, minutes and reports.</summary>
internal static class MinutesOperations
{
    private static readonly Access editors = Access.RoleInOrganisationOrOperator(Role.Editor, "a centre that arranges the activity");

    public static Operation ListGroupWork { get; } = Operation.CreateRead(
        "listGroupWork", "Lists the questions of an activity's group work, and the tables that answered them.");
    public static Operation GetQuestion { get; } = Operation.CreateRead("getQuestion", "Returns a question of the group work, with its summary.");
    public static Operation PutQuestion { get; } = Operation.CreateConditionalPut(
        "putQuestion", "Creates or changes a question of the group work, and its summary.", "activities.write").WithAccess(editors);
    public static Operation ListQuestionVersions { get; } = Operation.CreateRead(
        "listQuestionVersions", "Lists the versions of a question and its summary, oldest first.") with { Cost = RequestCosts.Page };
    public static Operation GetQuestionVersion { get; } = Operation.CreateRead("getQuestionVersion", "Returns a version of a question and its summary.");
    public static Operation RedactQuestion { get; } = Operation.CreateWrite(
        "redactQuestion", "Permanently removes an earlier version of a question and its summary.", "activities.write").WithAccess(editors);
    public static Operation GetTable { get; } = Operation.CreateRead("getTable", "Returns a table's answer to a question.");
    public static Operation PutTable { get; } = Operation.CreateConditionalPut(
        "putTable", "Creates or changes a table's answer to a question.", "activities.write").WithAccess(editors);
    public static Operation ListTableVersions { get; } = Operation.CreateRead(
        "listTableVersions", "Lists the versions of a table's answer, oldest first.") with { Cost = RequestCosts.Page };
    public static Operation GetTableVersion { get; } = Operation.CreateRead("getTableVersion", "Returns a version of a table's answer.");
    public static Operation RedactTable { get; } = Operation.CreateWrite(
        "redactTable", "Permanently removes an earlier version of a table's answer.", "activities.write").WithAccess(editors);
    public static Operation ListReportFindings { get; } = Operation.CreateRead(
        "listReportFindings", "Lists possible personal data in an activity's minutes and group work.") with { Cost = 100 };
    public static Operation GetMinutes { get; } = Operation.CreateRead("getMinutes", "Returns the minutes of an activity, and the number of approvals.");
    public static Operation PutMinutes { get; } = Operation.CreateConditionalPut(
        "putMinutes", "Creates or changes the minutes of an activity.", "activities.write").WithAccess(editors);
    public static Operation ListMinutesVersions { get; } = Operation.CreateRead(
        "listMinutesVersions", "Lists the versions of the minutes, oldest first.") with { Cost = RequestCosts.Page };
    public static Operation GetMinutesVersion { get; } = Operation.CreateRead("getMinutesVersion", "Returns a version of the minutes.");
    public static Operation RedactMinutes { get; } = Operation.CreateWrite(
        "redactMinutes", "Permanently removes an earlier version of the minutes.", "activities.write").WithAccess(editors);
    public static Operation AgreeToMinutes { get; } = Operation.CreateWrite(
        "agreeToMinutes", "Approves a version of the minutes, as a participant.", "registrations.write").WithAccess(Access.AnyCredential);
    public static Operation ReportMarkdown { get; } = Operation.CreateRead("reportMarkdown", "Returns an activity's report as Markdown.") with { Cost = 100 };
    public static Operation ReportHtml { get; } = Operation.CreateRead("reportHtml", "Returns an activity's report as HTML.") with { Cost = 100 };
    public static Operation ReportDocx { get; } = Operation.CreateRead("reportDocx", "Returns an activity's report as .docx.") with { Cost = 100 };
}
