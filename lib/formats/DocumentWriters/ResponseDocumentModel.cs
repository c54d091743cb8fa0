using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Exports.Passages;

namespace NetworkBackend.Shared.Exports;

/// <summary>Creates the document of a response: the joint text, followed by the organisations' verdicts.</summary>
internal static class ResponseDocumentModel
{
    public static DocumentModel Of(ExportedResponse response)
    {
        var wording = new Wording(response.Language);
        return DocumentModel.Of(
            wording, response.Title, response.Lead, response.Day.At, Facts(response, wording),
            [.. response.Sections.SelectMany(Section), .. new Positions(wording).Of(response.Verdicts)]);
    }

    /// <summary>Notes are read at a lectern, so they begin with the time and the speakers, and have no table of contents.</summary>
    public static DocumentModel OfOralHearing(ExportedResponse notes, DateTimeOffset? heldAt, IReadOnlyList<string> speakers)
    {
        Wording wording = new(notes.Language);
        (string, string)[] facts =
        [
            (wording.To, notes.Issuer),
            (wording.Reference, notes.Reference),
            (wording.HeldAt, heldAt is { } time ? wording.Moment(Oslo.DayOf(time), Oslo.TimeOf(time)) : ""),
            (wording.Speakers, wording.Enumerate(speakers)),
            (wording.Contact, notes.Sender.Contact),
            (wording.Telephone, notes.Sender.Telephone),
            (wording.Email, notes.Sender.Email),
        ];
        return DocumentModel.Of(wording, notes.Title, notes.Lead, notes.Day.At, facts, Of(notes).Blocks) with { Contents = [] };
    }

    private static IEnumerable<(string Name, string Value)> Facts(ExportedResponse response, Wording wording) =>
    [
        (wording.Sender, response.Lead),
        (wording.Address, response.Sender.Address),
        (wording.Contact, response.Sender.Contact),
        (wording.Telephone, response.Sender.Telephone),
        (wording.Email, response.Sender.Email),
        (wording.To, response.Issuer),
        (wording.Reference, response.Reference),
        response.Day.Submitted ? (wording.Date, wording.Day(Oslo.DayOf(response.Day.At)))
            : (wording.Deadline, wording.Moment(Oslo.DayOf(response.Day.At), Oslo.TimeOf(response.Day.At))),
    ];

    private static IEnumerable<Block> Section(ResponseSection section, int index)
    {
        var anchor = FormattableString.Invariant($"section-{index + 1}");
        var title = PlainText.OfName(FormattableString.Invariant($"{section.Number}. {section.Title}"));
        return [new Heading(2, anchor, [new Words(title)]), .. Passage.Of(section.Text, 2, anchor)];
    }
}
