namespace NetworkBackend.Formats.FeedParsing.Reading.Markup;

/// <summary>Elements of HTML whose content is neither markup nor readable text.</summary>
internal static class RawElements
{
    public static bool Contains(string name) =>
        name
            is "script"
                or "style"
                or "template"
                or "iframe"
                or "noembed"
                or "noframes"
                or "noscript"
                or "textarea"
                or "xmp"
                or "object"
                or "svg"
                or "math";
}
