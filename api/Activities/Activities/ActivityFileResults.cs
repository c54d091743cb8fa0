using NetworkBackend.Activities;
using NetworkBackend.Api.Http.Conditionals;

namespace NetworkBackend.Api.Activities;

/// <summary>Returns documents about activities as files.</summary>
internal static class ActivityFileResults
{
    /// <summary>The file, with the extension of its format.</summary>
    public static FileResult ToFileResult(this Outcome<ActivityFile> outcome, string name)
    {
        if (!outcome.Succeeded)
        {
            return outcome.Refusal.ToProblem();
        }

        var (mediaType, ending) = outcome.Value.Format switch
        {
            ActivityFileFormat.Markdown => (DocumentMediaTypes.Markdown, "md"),
            ActivityFileFormat.Html => (DocumentMediaTypes.Html, "html"),
            _ => (DocumentMediaTypes.Docx, "docx"),
        };
        return new(
            [.. outcome.Value.Content],
            mediaType,
            $"{name}.{ending}",
            EntityTag.Of(outcome.Value.Content.AsSpan())
        );
    }
}
