using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Minutes;

internal static class MinutesApiRules
{
    public static ApiRule WritingMinutes =>
        new(
            [MinutesOperations.PutMinutes],
            """
            Stores the minutes of the activity. Once it is `reported`, participants approve them with
            `POST …/minutes/agree` `{ hash }`, where `hash` identifies the text that they have read.
            """
        );

    public static ApiRule WritingGroupWork =>
        new(
            [MinutesOperations.PutQuestion, MinutesOperations.PutTable],
            """
            In group work, participants discuss a question at several tables. Store the question first, and then each
            table's answer.
            """
        );

    public static ApiRule WritePreconditions =>
        new(
            [MinutesOperations.PutMinutes, MinutesOperations.PutQuestion, MinutesOperations.PutTable],
            """
            Send `If-None-Match: *` to create a text, and its `ETag` in `If-Match` to change it. `hash` is the SHA-256 of
            the title, an empty line and the text.
            """
        );

    public static ApiRule WrittenTextsBecomePublic =>
        new(
            [MinutesOperations.PutMinutes, MinutesOperations.PutQuestion, MinutesOperations.PutTable],
            """
            **Everybody can read this text once the activity is `reported`**, and sees later changes at once. A change
            that then adds a name or other possible personal data returns `409 proceedings.findings_open`, and is not
            saved. A person must make that change at the desk.
            """
        );

    public static ApiRule FindingsHoldTheReport =>
        new(
            [MinutesOperations.ListReportFindings],
            """
            Returns the first 200 findings that hold `POST …/report`. If there are more, confirm them at the desk. The
            list is empty for callers who do not organise the activity, and once the report is public.
            """
        );

    public static ApiRule ReadPermissions =>
        new(
            [
                MinutesOperations.GetMinutes,
                MinutesOperations.ListGroupWork,
                MinutesOperations.ListMinutesVersions,
                MinutesOperations.ListQuestionVersions,
                MinutesOperations.ListTableVersions,
            ],
            """
            | who reads | current text | earlier versions |
            |---|---|---|
            | organisers | always | all |
            | everybody | once the activity is `reported` | none |
            """
        );

    public static ApiRule RedactedVersionsAreGone =>
        new(
            [MinutesOperations.RedactMinutes, MinutesOperations.RedactQuestion, MinutesOperations.RedactTable],
            """
            Requests for an erased version return `410 proceedings.redacted`. To erase the current text, change it first.
            """
        );

    public static ApiRule ReportContents =>
        new(
            [MinutesOperations.ReportMarkdown],
            """
            The report, also as `.html` and `.docx`, combines the minutes and group work with attendance figures and
            evaluation results. It leaves out the participants' names and the evaluation's free-text answers. It is
            public once the activity is `reported`. It omits the attendance if nobody was counted or checked in. An
            update that was made from the minutes names the activity in `source`. Only its owner sees that field while
            the activity is unlisted.
            """
        );
}
