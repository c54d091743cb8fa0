using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Proceedings;

internal static class ProceedingsApiRules
{
    public static ApiRule Readers =>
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

    public static ApiRule Redaction =>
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

    public static ApiRule Writing =>
        new(
            [ProceedingsOperations.PutMinutes, ProceedingsOperations.PutQuestion, ProceedingsOperations.PutTable],
            """
            Send `If-None-Match: *` to create a text, and its `ETag` in `If-Match` to change it. `hash` is the SHA-256 of
            the title, an empty line and the text.
            """
        );
}
