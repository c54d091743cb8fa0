using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Callers;

namespace NetworkBackend.Api.Proceedings;

/// <summary>The operations of group work, minutes and reports.</summary>
internal static class ProceedingsOperations
{
    private static readonly Access editors = Access.Of(Role.Editor, "a centre that arranges the activity");

    public static Operation ListGroupWork { get; } = Operation.Read(
        "listGroupWork", "Lists the questions of an activity's group work, and the tables that answered them.");
    public static Operation GetQuestion { get; } = Operation.Read("getQuestion", "Returns a question of the group work, with its summary.");
    public static Operation PutQuestion { get; } = Operation.Put(
        "putQuestion", "Creates or changes a question of the group work, and its summary.", "activities.write").For(editors);
    public static Operation ListQuestionVersions { get; } = Operation.Read(
        "listQuestionVersions", "Lists the versions of a question and its summary, oldest first.") with { Cost = RequestCosts.Page };
    public static Operation GetQuestionVersion { get; } = Operation.Read("getQuestionVersion", "Returns a version of a question and its summary.");
    public static Operation RedactQuestion { get; } = Operation.Write(
        "redactQuestion", "Permanently removes an earlier version of a question and its summary.", "activities.write").For(editors);
    public static Operation GetTable { get; } = Operation.Read("getTable", "Returns a table's answer to a question.");
    public static Operation PutTable { get; } = Operation.Put(
        "putTable", "Creates or changes a table's answer to a question.", "activities.write").For(editors);
    public static Operation ListTableVersions { get; } = Operation.Read(
        "listTableVersions", "Lists the versions of a table's answer, oldest first.") with { Cost = RequestCosts.Page };
    public static Operation GetTableVersion { get; } = Operation.Read("getTableVersion", "Returns a version of a table's answer.");
    public static Operation RedactTable { get; } = Operation.Write(
        "redactTable", "Permanently removes an earlier version of a table's answer.", "activities.write").For(editors);
    public static Operation GetMinutes { get; } = Operation.Read("getMinutes", "Returns the minutes of an activity, and the number of approvals.");
    public static Operation PutMinutes { get; } = Operation.Put(
        "putMinutes", "Creates or changes the minutes of an activity.", "activities.write").For(editors);
    public static Operation ListMinutesVersions { get; } = Operation.Read(
        "listMinutesVersions", "Lists the versions of the minutes, oldest first.") with { Cost = RequestCosts.Page };
    public static Operation GetMinutesVersion { get; } = Operation.Read("getMinutesVersion", "Returns a version of the minutes.");
    public static Operation RedactMinutes { get; } = Operation.Write(
        "redactMinutes", "Permanently removes an earlier version of the minutes.", "activities.write").For(editors);
    public static Operation AgreeToMinutes { get; } = Operation.Write(
        "agreeToMinutes", "Approves a version of the minutes, as a participant.", "registrations.write").For(Access.Persons);
    public static Operation ReportMarkdown { get; } = Operation.Read("reportMarkdown", "Returns an activity's report as Markdown.") with { Cost = 100 };
    public static Operation ReportHtml { get; } = Operation.Read("reportHtml", "Returns an activity's report as HTML.") with { Cost = 100 };
    public static Operation ReportDocx { get; } = Operation.Read("reportDocx", "Returns an activity's report as .docx.") with { Cost = 100 };
}
