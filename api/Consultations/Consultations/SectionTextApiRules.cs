using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Consultations;

internal static class SectionTextApiRules
{
    public static ApiRule Footnotes =>
        new(
            [ConsultationOperations.BeginResponse, ConsultationOperations.PutSection],
            """
            **Footnotes.** Write a footnote inside its sentence: `Half live alone.^[Annual report, page 14.]` The HTML
            and Word exports number the notes. Only sections have footnotes. A version that was saved before the server
            had footnotes shows `^[` as text.
            """
        );
}
