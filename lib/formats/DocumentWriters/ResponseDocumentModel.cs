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
        var wording = new DocumentPhrases(response.Language);
        var blocks = TextAndVerdictBlocks(response, JointTextKind.Response, wording);
        var letter = DocumentModel.Of(
            wording,
            response.Title,
            response.LeadCentreName,
            response.DocumentDate.At,
            HeaderFacts(response, wording),
            blocks
        );

        // A text without a heading would read as a part of the table of contents above it.
        return HasOnlyUntitledSection(response, JointTextKind.Response)
            ? letter with
            {
                ContentsHeadings = [],
            }
            : letter;
    }

    /// <summary>
    /// Notes are read at a lectern, so they begin with the time and the speakers, and have no table of contents.
    /// </summary>
    public static DocumentModel OfOralHearing(
        ExportedResponse notes,
        DateTimeOffset? heldAt,
        IReadOnlyList<string> speakers
    )
    {
        DocumentPhrases wording = new(notes.Language);
        (string, string)[] facts =
        [
            (wording.RecipientLabel, notes.Issuer),
            (wording.ReferenceLabel, notes.Reference),
            (
                wording.HearingTimeLabel,
                heldAt is { } time ? wording.FormatDateAndTime(Oslo.DayOf(time), Oslo.TimeOf(time)) : ""
            ),
            (wording.SignedByLabel, DescribeSigners(notes, wording)),
            (wording.SpeakersLabel, wording.JoinNames(speakers)),
            (wording.ContactPersonLabel, notes.Sender.Contact),
            (wording.TelephoneLabel, notes.Sender.Telephone),
            (wording.EmailLabel, notes.Sender.Email),
        ];
        var blocks = TextAndVerdictBlocks(notes, JointTextKind.OralHearing, wording);
        return DocumentModel.Of(wording, notes.Title, notes.LeadCentreName, notes.DocumentDate.At, facts, blocks) with
        {
            ContentsHeadings = [],
        };
    }

    /// <summary>The title and the sections as the letter has them, for a page that shows the verdicts itself.</summary>
    public static DocumentModel OfTitleAndSectionsOnly(ExportedResponse response, JointTextKind kind)
    {
        var blocks =
            kind == JointTextKind.OpEd ? OpEdDocumentModel.TextBlocks(response) : JointTextBlocks(response, kind);
        var document = DocumentModel.Of(
            new DocumentPhrases(response.Language),
            response.Title,
            response.LeadCentreName,
            response.DocumentDate.At,
            [],
            [.. blocks.SkipWhile(it => it is HorizontalRule)]
        );
        return document with { ContentsHeadings = [] };
    }

    private static IEnumerable<(string Name, string Value)> HeaderFacts(
        ExportedResponse response,
        DocumentPhrases wording
    ) =>
        [
            (
                wording.SenderLabel,
                response.NamesSignersAsSenders ? DescribeSigners(response, wording) : response.LeadCentreName
            ),
            (wording.AddressLabel, response.Sender.Address),
            (wording.ContactPersonLabel, response.Sender.Contact),
            (wording.TelephoneLabel, response.Sender.Telephone),
            (wording.EmailLabel, response.Sender.Email),
            (wording.RecipientLabel, response.Issuer),
            (wording.ReferenceLabel, response.Reference),
            response.DocumentDate.IsSubmitted
                ? (wording.DateLabel, wording.FormatDate(Oslo.DayOf(response.DocumentDate.At)))
                : (wording.DeadlineLabel, FormatDeadline(response.DocumentDate.At, wording)),
            (wording.SignedByLabel, response.NamesSignersAsSenders ? "" : DescribeSigners(response, wording)),
        ];

    private static string FormatDeadline(DateTimeOffset at, DocumentPhrases wording)
    {
        var (day, hour) = WrittenDeadline.Of(Oslo.ToLocalTime(at).DateTime);
        return hour is { } time ? wording.FormatDateAndTime(day, time) : wording.FormatDate(day);
    }

    /// <summary>
    /// The signers' names or their number. Neither hides that some signed only with a reservation or an exception.
    /// </summary>
    private static string DescribeSigners(ExportedResponse response, DocumentPhrases wording)
    {
        var signatures = response
            .Verdicts.Where(it => it.Verdict is ResponseVerdict.Sign or ResponseVerdict.SignExcept)
            .ToArray();
        if (signatures.Length > MostNamedSigners)
        {
            return wording.DescribeSignerCount(
                signatures.Length,
                signatures.Count(it => it.Verdict == ResponseVerdict.SignExcept)
            );
        }

        return wording.JoinNames([.. signatures.Select(new VerdictSections(wording).FormatSigner)]);
    }

    private static ImmutableArray<Block> TextAndVerdictBlocks(
        ExportedResponse response,
        JointTextKind kind,
        DocumentPhrases wording
    ) => [.. JointTextBlocks(response, kind), .. new VerdictSections(wording).Render(response.Verdicts)];

    private static IEnumerable<Block> JointTextBlocks(ExportedResponse response, JointTextKind kind)
    {
        if (HasOnlyUntitledSection(response, kind))
        {
            return [new HorizontalRule(), .. PassageParser.Parse(response.Sections[0].Text, above: 1, "section-1")];
        }

        var isNumbered = HasNumberedSections(response);
        return response.Sections.SelectMany((section, index) => SectionBlocks(section, index, isNumbered));
    }

    /// <summary>An exception names its section by number, even a sole one.</summary>
    private static bool HasNumberedSections(ExportedResponse response) =>
        response.Sections.Length != 1 || response.Verdicts.Any(it => !it.ExceptedSections.IsDefaultOrEmpty);

    private static bool HasOnlyUntitledSection(ExportedResponse response, JointTextKind kind) =>
        !HasNumberedSections(response) && response.Sections[0].Title == DraftTitle.Of(kind, response.Language);

    private static IEnumerable<Block> SectionBlocks(ResponseSection section, int index, bool isNumbered)
    {
        var anchor = FormattableString.Invariant($"section-{index + 1}");
        var title = isNumbered ? FormattableString.Invariant($"{section.Number}. {section.Title}") : section.Title;
        return
        [
            new Heading(2, anchor, [new TextInline(PlainText.ToCleanSingleLine(title))]),
            .. PassageParser.Parse(section.Text, 2, anchor),
        ];
    }
}
