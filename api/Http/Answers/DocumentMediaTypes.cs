namespace NetworkBackend.Api.Http.Answers;

/// <summary>The media types of generated documents.</summary>
internal static class DocumentMediaTypes
{
    public const string Markdown = "text/markdown; charset=utf-8";
    public const string Html = "text/html; charset=utf-8";
    public const string Docx = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";
}
