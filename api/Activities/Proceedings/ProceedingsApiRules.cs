using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Proceedings;

internal static class ProceedingsApiRules
{
    public static ApiRule ReadPermissions =>
        new(
            [
                ProceedingsOperations.GetMinutes,
                ProceedingsOperations.ListGroupWork,
                ProceedingsOperations.ListMinutesVersions,
                ProceedingsOperations.ListQuestionVersions,
                ProceedingsOperations.ListTableVersions,
            ],
            """
            | who reads | current text | earlier versions |
            |---|---|---|
            | organisers | always | all |
            | participants | from the beginning of the activity | the same as everybody |
            | everybody | once the activity is `reported` | the version that was current when it was reported, and later ones |
            """
        );

    public static ApiRule RedactedVersionsAreGone =>
        new(
            [
                ProceedingsOperations.RedactMinutes,
                ProceedingsOperations.RedactQuestion,
                ProceedingsOperations.RedactTable,
            ],
            """
            Requests for an erased version return `410 proceedings.redacted`. To erase the current text, change it first.
            """
        );

    public static ApiRule WritePreconditions =>
        new(
            [ProceedingsOperations.PutMinutes, ProceedingsOperations.PutQuestion, ProceedingsOperations.PutTable],
            """
            Send `If-None-Match: *` to create a text, and its `ETag` in `If-Match` to change it. `hash` is the SHA-256 of
            the title, an empty line and the text.
            """
        );

    public static ApiRule MinutesAndGroupWork =>
        new(
            [ProceedingsOperations.PutMinutes],
            """
            In group work, participants discuss a question at several tables. Store the question with
            `PUT …/groupwork/{question}`, and each table's answer with `PUT …/groupwork/{question}/tables/{table}`. Store the
            minutes of the activity with `PUT …/minutes`.

            Participants approve the minutes after the activity with `POST …/minutes/agree` `{ hash }`, where `hash` identifies
            the text that they have read.
            """
        );

    public static ApiRule ReportContents =>
        new(
            [ProceedingsOperations.ReportMarkdown],
            """
            `GET …/report.md`, `.html` and `.docx` combine the minutes and group work with attendance figures and evaluation
            results. They leave out the participants' names and the evaluation's free-text answers. These documents are public
            once the activity is `reported`. They omit the attendance if nobody was counted or checked in. An update that was
            made from the minutes names the activity in `source`. Only its owner sees that field while the activity is unlisted.
            """
        );
}
