using System.Globalization;
using NetworkBackend.Formats.DocumentWriters.Passages;
using NetworkBackend.Html.Footnotes;
using NetworkBackend.Html.Reading;

namespace NetworkBackend.Formats.DocumentWriters;

/// <summary>
/// Creates the manuscript of an op-ed: headline, byline and text. The first section follows the headline, and the
/// titles of the others are subheadings.
/// </summary>
internal static class OpEdDocumentModel
{
    /// <param name="text">The op-ed, with the verdicts of those who signed.</param>
    public static DocumentModel Of(ExportedResponse text)
    {
        DocumentPhrases phrases = new(text.Language);
        var isPrinted = text.DocumentDate.IsSubmitted;
        (string, string)[] facts =
        [
            (isPrinted ? phrases.PublishedOpEdLabel : phrases.UnpublishedOpEdLabel, text.Issuer),
            (
                phrases.BylineLabel,
                phrases.JoinSigners(
                    text.Verdicts.Select(it => (it.OrganisationName, DescribeLimit(it, text.Sections, phrases)))
                )
            ),
            (phrases.ContactPersonLabel, text.Sender.Contact),
            (phrases.TelephoneLabel, text.Sender.Telephone),
            (phrases.EmailLabel, text.Sender.Email),
            (
                phrases.CharacterCountLabel,
                isPrinted ? "" : CountCharacters(text.Sections).ToString(CultureInfo.InvariantCulture)
            ),
        ];
        var blocks = TextBlocks(text).Concat(new VerdictSections(phrases).ReservationsSection(text.Verdicts));
        var document = DocumentModel.Of(
            phrases,
            text.Title,
            text.LeadCentreName,
            text.DocumentDate.At,
            facts,
            [.. blocks]
        );
        return document with { ContentsHeadings = [] };
    }

    public static IEnumerable<Block> TextBlocks(ExportedResponse text) =>
        text.Sections.SelectMany(SectionHeadingAndBlocks);

    /// <summary>
    /// Counts as newspapers do: with spaces and subheadings, and without headline, byline and line breaks.
    /// </summary>
    public static int CountCharacters(ImmutableArray<ResponseSection> sections) =>
        sections
            .Select(it => FootnoteHtml.RenderMarkdown(it.Text, it.AllowsFootnotes))
            .SelectMany(html => PlainTextRenderer.Render(html).Split('\n', StringSplitOptions.TrimEntries))
            .Concat(sections.Skip(1).Select(it => it.Title))
            .Sum(it => new StringInfo(it).LengthInTextElements);

    private static string? DescribeLimit(
        OrganisationVerdict signature,
        ImmutableArray<ResponseSection> sections,
        DocumentPhrases phrases
    )
    {
        if (signature.IsReservation)
        {
            return phrases.WithReservation;
        }

        string[] excepted =
        [
            .. signature
                .ExceptedSections.Order()
                .Select(it => it == 1 ? phrases.OpeningSectionName : phrases.InQuotationMarks(sections[it - 1].Title)),
        ];
        return excepted is [] ? null : phrases.WithExceptions(phrases.JoinNames(excepted));
    }

    private static IEnumerable<Block> SectionHeadingAndBlocks(ResponseSection section, int index)
    {
        var anchor = FormattableString.Invariant($"section-{index + 1}");
        if (index == 0)
        {
            return [new HorizontalRule(), .. PassageParser.Parse(section, 1, anchor)];
        }

        return
        [
            new Heading(2, anchor, [new TextInline(PlainText.ToCleanSingleLine(section.Title))]),
            .. PassageParser.Parse(section, 2, anchor),
        ];
    }
}
