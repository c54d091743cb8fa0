using NetworkBackend.Consultations;
using NetworkBackend.Deadlines;
using NetworkBackend.Formats.DocumentWriters.Passages;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Formats.DocumentWriters;

/// <summary>Creates the document of a response: the joint text, followed by the organisations' verdicts.</summary>
internal static class ResponseDocumentModel
{
    /// <summary>More names than this would push the text off the first page.</summary>
    private const int MaxNamedSigners = 10;

    public static DocumentModel Of(ExportedResponse response)
    {
        var phrases = new DocumentPhrases(response.Language);
        var blocks = TextAndVerdictBlocks(response, JointTextKind.Response, phrases);
        var letter = DocumentModel.Of(
            phrases,
            response.Title,
            response.LeadCentreName,
            response.DocumentDate.At,
            HeaderFacts(response, phrases),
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
        DocumentPhrases phrases = new(notes.Language);
        (string, string)[] facts =
        [
            (phrases.RecipientLabel, notes.Issuer),
            (phrases.ReferenceLabel, notes.Reference),
            (
                phrases.HearingTimeLabel,
                heldAt is { } time ? phrases.FormatDateAndTime(Oslo.DayOf(time), Oslo.TimeOf(time)) : ""
            ),
            (phrases.SignedByLabel, DescribeSigners(notes, phrases)),
            (phrases.SpeakersLabel, phrases.JoinNames(speakers)),
            (phrases.ContactPersonLabel, notes.Sender.Contact),
            (phrases.TelephoneLabel, notes.Sender.Telephone),
            (phrases.EmailLabel, notes.Sender.Email),
        ];
        var blocks = TextAndVerdictBlocks(notes, JointTextKind.OralHearing, phrases);
        return DocumentModel.Of(phrases, notes.Title, notes.LeadCentreName, notes.DocumentDate.At, facts, blocks) with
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

    /// <summary>Nothing but a section's text, so that all of the file can be pasted back in its place.</summary>
    public static DocumentModel OfWorkingCopy(ResponseSection section, string language, DateTimeOffset at)
    {
        var blocks = WithWrittenHeadingOrder(PassageParser.Parse(section, above: 1, "section"));
        var document = DocumentModel.Of(
            new DocumentPhrases(language),
            section.Title,
            author: "",
            at,
            facts: [],
            blocks
        );
        return document with { ContentsHeadings = [], PrintsTitle = false };
    }

    /// <summary>A letter raises a heading that skips a level. Pasted back, that would be a change.</summary>
    private static ImmutableArray<Block> WithWrittenHeadingOrder(ImmutableArray<Block> blocks)
    {
        var levels = blocks.OfType<Heading>().Select(it => it.WrittenLevel).Distinct().Order().ToList();
        return [.. blocks.Select(it => it is Heading heading ? WithRankAsLevel(heading) : it)];

        Heading WithRankAsLevel(Heading heading) => heading with { Level = 2 + levels.IndexOf(heading.WrittenLevel) };
    }

    private static IEnumerable<(string Name, string Value)> HeaderFacts(
        ExportedResponse response,
        DocumentPhrases phrases
    ) =>
        [
            (
                phrases.SenderLabel,
                response.NamesSignersAsSenders ? DescribeSigners(response, phrases) : response.LeadCentreName
            ),
            (phrases.AddressLabel, response.Sender.Address),
            (phrases.ContactPersonLabel, response.Sender.Contact),
            (phrases.TelephoneLabel, response.Sender.Telephone),
            (phrases.EmailLabel, response.Sender.Email),
            (phrases.RecipientLabel, response.Issuer),
            (phrases.ReferenceLabel, response.Reference),
            response.DocumentDate.IsSubmitted
                ? (phrases.DateLabel, phrases.FormatDate(Oslo.DayOf(response.DocumentDate.At)))
                : (phrases.DeadlineLabel, FormatDeadline(response.DocumentDate.At, phrases)),
            (phrases.SignedByLabel, response.NamesSignersAsSenders ? "" : DescribeSigners(response, phrases)),
        ];

    private static string FormatDeadline(DateTimeOffset at, DocumentPhrases phrases)
    {
        var (day, hour) = WrittenDeadline.Of(Oslo.ToLocalTime(at).DateTime);
        return hour is { } time ? phrases.FormatDateAndTime(day, time) : phrases.FormatDate(day);
    }

    /// <summary>
    /// The signers' names or their number. Neither hides that some signed only with a reservation or an exception.
    /// </summary>
    private static string DescribeSigners(ExportedResponse response, DocumentPhrases phrases)
    {
        var signatures = response
            .Verdicts.Where(it => it.Verdict is ResponseVerdict.Sign or ResponseVerdict.SignExcept)
            .ToArray();
        if (signatures.Length > MaxNamedSigners)
        {
            return phrases.DescribeSignerCount(
                signatures.Length,
                signatures.Count(it => it.Verdict == ResponseVerdict.SignExcept)
            );
        }

        VerdictSections verdicts = new(phrases);
        return phrases.JoinSigners(signatures.Select(it => (it.OrganisationName, verdicts.DescribeLimit(it))));
    }

    private static ImmutableArray<Block> TextAndVerdictBlocks(
        ExportedResponse response,
        JointTextKind kind,
        DocumentPhrases phrases
    ) => [.. JointTextBlocks(response, kind), .. new VerdictSections(phrases).Render(response.Verdicts)];

    private static IEnumerable<Block> JointTextBlocks(ExportedResponse response, JointTextKind kind)
    {
        if (HasOnlyUntitledSection(response, kind))
        {
            return [new HorizontalRule(), .. PassageParser.Parse(response.Sections[0], above: 1, "section-1")];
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
            .. PassageParser.Parse(section, 2, anchor),
        ];
    }
}
