using System.Collections.Immutable;
using NetworkBackend.Calendars;
using NetworkBackend.Consultations;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Exports.Passages;

namespace NetworkBackend.Shared.Exports;

/// <summary>Creates the document of a response: the joint text, followed by the organisations' verdicts.</summary>
internal static class ResponseDocumentModel
{
    /// <summary>More names than this would push the text off the first page.</summary>
    private const int MostNamedSigners = 10;

    public static DocumentModel Of(ExportedResponse response)
    {
        var wording = new Wording(response.Language);
        var blocks = Blocks(response, JointTextKind.Response, wording);
        var letter = DocumentModel.Of(
            wording,
            response.Title,
            response.Lead,
            response.Day.At,
            Facts(response, wording),
            blocks
        );

        // A text without a heading would read as a part of the table of contents above it.
        return IsUntitled(response, JointTextKind.Response) ? letter with { Contents = [] } : letter;
    }

    /// <summary>Notes are read at a lectern, so they begin with the time and the speakers, and have no table of contents.</summary>
    public static DocumentModel OfOralHearing(
        ExportedResponse notes,
        DateTimeOffset? heldAt,
        IReadOnlyList<string> speakers
    )
    {
        Wording wording = new(notes.Language);
        (string, string)[] facts =
        [
            (wording.To, notes.Issuer),
            (wording.Reference, notes.Reference),
            (wording.HeldAt, heldAt is { } time ? wording.Moment(Oslo.DayOf(time), Oslo.TimeOf(time)) : ""),
            (wording.SignedBy, Signers(notes, wording)),
            (wording.Speakers, wording.Enumerate(speakers)),
            (wording.Contact, notes.Sender.Contact),
            (wording.Telephone, notes.Sender.Telephone),
            (wording.Email, notes.Sender.Email),
        ];
        var blocks = Blocks(notes, JointTextKind.OralHearing, wording);
        return DocumentModel.Of(wording, notes.Title, notes.Lead, notes.Day.At, facts, blocks) with { Contents = [] };
    }

    private static IEnumerable<(string Name, string Value)> Facts(ExportedResponse response, Wording wording) =>
        [
            (wording.Sender, response.AreSignersSenders ? Signers(response, wording) : response.Lead),
            (wording.Address, response.Sender.Address),
            (wording.Contact, response.Sender.Contact),
            (wording.Telephone, response.Sender.Telephone),
            (wording.Email, response.Sender.Email),
            (wording.To, response.Issuer),
            (wording.Reference, response.Reference),
            response.Day.Submitted
                ? (wording.Date, wording.Day(Oslo.DayOf(response.Day.At)))
                : (wording.Deadline, Deadline(response.Day.At, wording)),
            (wording.SignedBy, response.AreSignersSenders ? "" : Signers(response, wording)),
        ];

    private static string Deadline(DateTimeOffset at, Wording wording)
    {
        var (day, hour) = WrittenDeadline.Of(Oslo.Local(at).DateTime);
        return hour is { } time ? wording.Moment(day, time) : wording.Day(day);
    }

    /// <summary>The signers' names or their number. Neither hides that some signed only with a reservation or an exception.</summary>
    private static string Signers(ExportedResponse response, Wording wording)
    {
        var signatures = response
            .Verdicts.Where(it => it.Verdict is ResponseVerdict.Sign or ResponseVerdict.SignExcept)
            .ToArray();
        if (signatures.Length > MostNamedSigners)
        {
            return wording.ManySigners(
                signatures.Length,
                signatures.Count(it => it.Verdict == ResponseVerdict.SignExcept)
            );
        }

        return wording.Enumerate([.. signatures.Select(new Positions(wording).Signer)]);
    }

    private static ImmutableArray<Block> Blocks(ExportedResponse response, JointTextKind kind, Wording wording) =>
        [.. Text(response, kind), .. new Positions(wording).Of(response.Verdicts)];

    private static IEnumerable<Block> Text(ExportedResponse response, JointTextKind kind)
    {
        if (IsUntitled(response, kind))
        {
            return [new Rule(), .. Passage.Of(response.Sections[0].Text, above: 1, "section-1")];
        }

        var isNumbered = IsNumbered(response);
        return response.Sections.SelectMany((section, index) => Section(section, index, isNumbered));
    }

    /// <summary>An exception names its section by number, even a sole one.</summary>
    private static bool IsNumbered(ExportedResponse response) =>
        response.Sections.Length != 1 || response.Verdicts.Any(it => !it.Except.IsDefaultOrEmpty);

    private static bool IsUntitled(ExportedResponse response, JointTextKind kind) =>
        !IsNumbered(response) && response.Sections[0].Title == DraftTitle.Of(kind, response.Language);

    private static IEnumerable<Block> Section(ResponseSection section, int index, bool isNumbered)
    {
        var anchor = FormattableString.Invariant($"section-{index + 1}");
        var title = isNumbered ? FormattableString.Invariant($"{section.Number}. {section.Title}") : section.Title;
        return [new Heading(2, anchor, [new Words(PlainText.OfName(title))]), .. Passage.Of(section.Text, 2, anchor)];
    }
}
