using System.Text;
using NetworkBackend.Formats.DocumentWriters.Markup;
using NetworkBackend.Formats.DocumentWriters.Passages;
using NetworkBackend.Minutes;

namespace NetworkBackend.Updates;

/// <summary>
/// The text of an update about a whole gathering: its minutes, then each question with the notes of its tables.
/// </summary>
internal static class MinutesWithGroupWork
{
    /// <summary>
    /// Null if the source is not the minutes, if there is no group work, or if the whole is too long for an update.
    /// </summary>
    public static async Task<string?> ComposeBody(
        IMinutesGrain proceedings,
        Caller by,
        PartSource source,
        CancellationToken cancellation
    )
    {
        var groupWork = source.Part == PartId.Minutes ? await proceedings.ListGroupWork(by, cancellation) : null;
        if (groupWork is not { Succeeded: true, Value.IsEmpty: false })
        {
            return null;
        }

        if (
            (await proceedings.GetPartForQuoting(by, source.Part, source.Version, cancellation)).Value
            is not { } minutes
        )
        {
            return null;
        }

        var body = minutes.Text;
        foreach (var part in groupWork.Value)
        {
            var notes = await proceedings.GetPartForQuoting(by, part.Id, version: null, cancellation);
            if (notes.Succeeded)
            {
                var level = part.Id.Table is null ? "##" : "###";
                var heading = string.Join(' ', MarkdownInlines.RenderLines([new TextInline(notes.Value.Title)]));
                body = $"{body.TrimEnd()}\n\n{level} {heading}\n\n{notes.Value.Text}";
            }

            if (Encoding.UTF8.GetByteCount(body) > UpdateTextLimits.Body)
            {
                return null;
            }
        }

        return body;
    }

    /// <summary>Begins with the activity's title, because "Referat" alone says nothing in a list of news.</summary>
    public static string ComposeTitle(string activity, string part)
    {
        if (part.StartsWith(activity, StringComparison.OrdinalIgnoreCase))
        {
            return part;
        }

        var both = $"{activity}: {part}";
        return both.Length <= UpdateTextLimits.Title ? both : activity;
    }
}
