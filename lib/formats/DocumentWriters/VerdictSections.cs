using System.Globalization;
using NetworkBackend.Formats.DocumentWriters.Passages;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Formats.DocumentWriters;

/// <summary>
/// The organisations' verdicts: a table of signatories, then exceptions and dissents in full, then those without a
/// position.
/// </summary>
internal sealed class VerdictSections(DocumentPhrases phrases)
{
    public IEnumerable<Block> Render(ImmutableArray<OrganisationVerdict> verdicts) =>
        [
            .. SignatoriesSection([
                .. verdicts.Where(it => it.Verdict is ResponseVerdict.Sign or ResponseVerdict.SignExcept),
            ]),
            .. ReservationsSection(verdicts),
            .. StatementsSection(
                "exceptions",
                phrases.ExceptionsHeading,
                phrases.ExceptionsHeadingFor,
                [.. verdicts.Where(it => it is { Verdict: ResponseVerdict.SignExcept, IsReservation: false })]
            ),
            .. StatementsSection(
                "dissent",
                phrases.DissentHeading,
                phrases.DissentHeadingFor,
                [.. verdicts.Where(it => it.Verdict is ResponseVerdict.Dissent)]
            ),
            .. DeclinesSection([.. verdicts.Where(it => it.Verdict is ResponseVerdict.Decline)]),
            .. WithoutPositionSection([
                .. verdicts.Where(it => it.Verdict is ResponseVerdict.Abstain or ResponseVerdict.NoComment),
            ]),
        ];

    public IEnumerable<Block> ReservationsSection(ImmutableArray<OrganisationVerdict> verdicts) =>
        StatementsSection(
            "reservations",
            phrases.ReservationsHeading,
            phrases.ReservationHeadingFor,
            [.. verdicts.Where(it => it.IsReservation)]
        );

    /// <summary>The limit to a signature; null if it has none.</summary>
    public string? DescribeLimit(OrganisationVerdict signature) =>
        signature switch
        {
            { IsReservation: true } => phrases.WithReservation,
            { Verdict: ResponseVerdict.SignExcept } => phrases.WithExceptions(
                DescribeSections(signature.ExceptedSections)
            ),
            _ => null,
        };

    private IEnumerable<Block> SignatoriesSection(ImmutableArray<OrganisationVerdict> verdicts) =>
        [
            SectionHeading("signatories", phrases.SignatoriesHeading),
            verdicts.IsEmpty
                ? new Paragraph([new TextInline(phrases.NobodySigned)])
                : VerdictTable(phrases.SignatoriesHeading, verdicts),
        ];

    private IEnumerable<Block> DeclinesSection(ImmutableArray<OrganisationVerdict> verdicts) =>
        verdicts.IsEmpty
            ? []
            : [SectionHeading("declining", phrases.DeclinesHeading), VerdictTable(phrases.DeclinesHeading, verdicts)];

    private IEnumerable<Block> WithoutPositionSection(ImmutableArray<OrganisationVerdict> verdicts)
    {
        if (verdicts.IsEmpty)
        {
            return [];
        }

        return
        [
            SectionHeading("others", phrases.WithoutPositionHeading),
            VerdictTable(phrases.WithoutPositionHeading, verdicts),
            .. verdicts
                .Where(HasStatement)
                .SelectMany((it, index) => QuotedStatement(it, $"others-{FormatNumber(index)}", 2)),
        ];
    }

    private IEnumerable<Block> StatementsSection(
        string anchor,
        string title,
        Func<string, string> headingFor,
        ImmutableArray<OrganisationVerdict> verdicts
    ) =>
        verdicts.IsEmpty
            ? []
            :
            [
                SectionHeading(anchor, title),
                .. verdicts.SelectMany(
                    (it, index) => StatementUnderHeading(it, $"{anchor}-{FormatNumber(index)}", headingFor)
                ),
            ];

    private IEnumerable<Block> StatementUnderHeading(
        OrganisationVerdict verdict,
        string anchor,
        Func<string, string> headingFor
    ) =>
        [
            new Heading(3, anchor, [new TextInline(headingFor(PlainText.ToCleanSingleLine(verdict.OrganisationName)))]),
            .. QuotedStatement(verdict, anchor, 3),
        ];

    /// <summary>
    /// An organisation's statement, as a quotation under its name, so that it cannot be mistaken for somebody else's.
    /// </summary>
    private IEnumerable<Block> QuotedStatement(OrganisationVerdict verdict, string anchor, int level)
    {
        var name = new EmphasisedInline(
            EmphasisKind.Strong,
            [new TextInline(PlainText.ToCleanSingleLine(verdict.OrganisationName))]
        );
        var attribution = $" ({phrases.FormatDate(Oslo.DayOf(verdict.At))}): {DescribePosition(verdict)}. ";
        var quoted = PassageParser.Parse(verdict.WrittenStatement, level, anchor);
        return quoted.IsEmpty
            ? [new Paragraph([name, new TextInline(attribution + phrases.NoReasonsGiven)])]
            : [new Paragraph([name, new TextInline(attribution + phrases.StatementIntroduction)]), new Quote(quoted)];
    }

    private static bool HasStatement(OrganisationVerdict verdict) =>
        !string.IsNullOrWhiteSpace(verdict.WrittenStatement);

    private TableBlock VerdictTable(string caption, ImmutableArray<OrganisationVerdict> verdicts) =>
        new(
            caption,
            [
                TableRowOf(phrases.OrganisationColumnHeading, phrases.PositionColumnHeading, phrases.DateLabel),
                .. verdicts.Select(it =>
                    TableRowOf(
                        PlainText.ToCleanSingleLine(it.OrganisationName),
                        DescribePosition(it),
                        phrases.FormatDate(Oslo.DayOf(it.At))
                    )
                ),
            ]
        );

    private static ImmutableArray<ImmutableArray<Inline>> TableRowOf(params ReadOnlySpan<string> cells)
    {
        var row = ImmutableArray.CreateBuilder<ImmutableArray<Inline>>(cells.Length);
        foreach (var cell in cells)
        {
            row.Add([new TextInline(cell)]);
        }

        return row.MoveToImmutable();
    }

    private string DescribePosition(OrganisationVerdict verdict) =>
        verdict.Verdict switch
        {
            _ when verdict.IsForEarlierDraft =>
                $"{DescribePosition(verdict with { IsForEarlierDraft = false })} ({phrases.EarlierDraftNote})",
            _ when verdict.IsReservation => phrases.SignsWithReservation,
            ResponseVerdict.Sign => phrases.SignsPosition,
            ResponseVerdict.SignExcept => phrases.SignsExceptPosition(DescribeSections(verdict.ExceptedSections)),
            ResponseVerdict.Dissent => phrases.DissentsPosition,
            ResponseVerdict.Decline => phrases.DeclinesPosition,
            ResponseVerdict.Abstain => phrases.AbstainsPosition,
            _ => phrases.NoCommentPosition,
        };

    private string DescribeSections(ImmutableArray<int> numbers)
    {
        if (numbers.IsDefault)
        {
            return phrases.PartsOfTheText;
        }

        return numbers.Distinct().Order().Select(FormatNumber).ToArray() switch
        {
            [] => phrases.PartsOfTheText,
            [var one] => phrases.ReferenceToSection(one),
            var several => phrases.ReferenceToSections(phrases.JoinNames(several)),
        };
    }

    private static Heading SectionHeading(string anchor, string title) => new(2, anchor, [new TextInline(title)]);

    private static string FormatNumber(int number) => number.ToString(CultureInfo.InvariantCulture);
}
