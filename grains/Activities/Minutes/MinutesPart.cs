using System.Text;
using System.Text.Json.Serialization;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Html;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Minutes;

/// <summary>The current version of a text.</summary>
/// <param name="Title">
/// The title, one line. Empty in events from release 0.4.0 on: the stored text has it, so that it can be erased.
/// </param>
/// <param name="Version">The version, from 1.</param>
/// <param name="Hash">SHA-256 of the title, two line feeds and the text.</param>
/// <param name="Stored">The hash of the stored text, by which it is found.</param>
/// <param name="Bytes">The length of the text in bytes, as UTF-8.</param>
/// <param name="At">The time of the edit.</param>
internal sealed record MinutesPart(
    PartId Id,
    string Title,
    int Version,
    string Hash,
    string Stored,
    int Bytes,
    DateTimeOffset At
)
{
    public const int MaxBytes = 200_000;

    /// <summary>
    /// The sort key: questions in their order, each followed by its tables' answers; the minutes last.
    /// </summary>
    [JsonIgnore]
    public (int Question, int Table) SortKey => (Id.Question ?? int.MaxValue, Id.Table ?? 0);

    [JsonIgnore]
    public PartSummary Summary => new(Id, Title, Version, Hash, Bytes, At);

    /// <summary>The version with its title, which the stored text has unless the event is older.</summary>
    public MinutesPart WithTitleIfMissing(string? title) => Title.Length > 0 ? this : this with { Title = title ?? "" };

    /// <summary>The next version, with a title that names nobody and a text that is stored already.</summary>
    public MinutesPart NextVersionWith(string title, StoredText text, DateTimeOffset at) =>
        new(Id, title, Version + 1, HashOf(title, text.Body), text.Hash, Encoding.UTF8.GetByteCount(text.Body), at);

    /// <summary>Normalises a written text, and returns it with the text to store, or a refusal.</summary>
    public static (MinutesPart? Part, StoredText? Text, Refusal? Refusal) NormaliseAndCreate(
        PartId id,
        PartText writtenText,
        DateTimeOffset at
    )
    {
        var (text, refusal) = NormalisedText.Normalise(writtenText.Text);
        if (Characters.IndexOfFirstInvalid(writtenText.Title) is { } place)
        {
            return (null, null, TextRefusals.InvalidCharacterAt(place));
        }

        if (text is null || !OneLine.IsValid(writtenText.Title))
        {
            return (null, null, refusal ?? MinutesRefusals.NotOneLine);
        }

        var title = writtenText.Title.NormalizeLeniently().Trim();
        var storedText = StoredTextFactory.ToStored(title, text.Text);
        var bytes = Encoding.UTF8.GetByteCount(text.Text);
        return bytes > MaxBytes
            ? (null, null, MinutesRefusals.TooLong)
            : (new(id, "", 0, HashOf(title, text.Text), storedText.Hash, bytes, at), storedText, null);
    }

    private static string HashOf(string title, string text) => Digest.Of($"{title}\n\n{text}");
}
