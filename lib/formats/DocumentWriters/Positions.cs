using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Exports.Passages;

namespace NetworkBackend.Shared.Exports;

/// <summary>The organisations' verdicts: a table of signatories, then exceptions and dissents in full, then those without a position.</summary>
internal sealed class Positions(Wording wording)
{
    public IEnumerable<Block> Of(ImmutableArray<OrganisationVerdict> verdicts) =>
        [
            .. Signatories([.. verdicts.Where(it => it.Verdict is ResponseVerdict.Sign or ResponseVerdict.SignExcept)]),
            .. Reservations(verdicts),
            .. InOwnWords(
                "exceptions",
                wording.Exceptions,
                wording.ExceptionsOf,
                [.. verdicts.Where(it => it is { Verdict: ResponseVerdict.SignExcept, IsReservation: false })]
            ),
            .. InOwnWords(
                "dissent",
                wording.Dissent,
                wording.DissentOf,
                [.. verdicts.Where(it => it.Verdict is ResponseVerdict.Dissent)]
            ),
            .. Declining([.. verdicts.Where(it => it.Verdict is ResponseVerdict.Decline)]),
            .. Others([.. verdicts.Where(it => it.Verdict is ResponseVerdict.Abstain or ResponseVerdict.NoComment)]),
        ];

    public IEnumerable<Block> Reservations(ImmutableArray<OrganisationVerdict> verdicts) =>
        InOwnWords(
            "reservations",
            wording.Reservations,
            wording.ReservationOf,
            [.. verdicts.Where(it => it.IsReservation)]
        );

    /// <summary>A signer's name, with any limit to its signature.</summary>
    public string Signer(OrganisationVerdict signature) =>
        signature switch
        {
            { IsReservation: true } => wording.Reserving(signature.Organisation),
            { Verdict: ResponseVerdict.SignExcept } => wording.Excepting(
                signature.Organisation,
                Sections(signature.Except)
            ),
            _ => signature.Organisation,
        };

    private IEnumerable<Block> Signatories(ImmutableArray<OrganisationVerdict> verdicts) =>
        [
            Title("signatories", wording.Signatories),
            verdicts.IsEmpty ? new Paragraph([new Words(wording.NobodySigned)]) : Table(wording.Signatories, verdicts),
        ];

    private IEnumerable<Block> Declining(ImmutableArray<OrganisationVerdict> verdicts) =>
        verdicts.IsEmpty ? [] : [Title("declining", wording.Declining), Table(wording.Declining, verdicts)];

    private IEnumerable<Block> Others(ImmutableArray<OrganisationVerdict> verdicts)
    {
        if (verdicts.IsEmpty)
        {
            return [];
        }

        return
        [
            Title("others", wording.Others),
            Table(wording.Others, verdicts),
            .. verdicts.Where(HasWords).SelectMany((it, index) => QuotedStatement(it, $"others-{Number(index)}", 2)),
        ];
    }

    private IEnumerable<Block> InOwnWords(
        string anchor,
        string title,
        Func<string, string> headingFor,
        ImmutableArray<OrganisationVerdict> verdicts
    ) =>
        verdicts.IsEmpty
            ? []
            :
            [
                Title(anchor, title),
                .. verdicts.SelectMany((it, index) => HeadedStatement(it, $"{anchor}-{Number(index)}", headingFor)),
            ];

    private IEnumerable<Block> HeadedStatement(
        OrganisationVerdict verdict,
        string anchor,
        Func<string, string> headingFor
    ) =>
        [
            new Heading(3, anchor, [new Words(headingFor(PlainText.OfName(verdict.Organisation)))]),
            .. QuotedStatement(verdict, anchor, 3),
        ];

    /// <summary>An organisation's statement, as a quotation under its name, so that it cannot be mistaken for somebody else's.</summary>
    private IEnumerable<Block> QuotedStatement(OrganisationVerdict verdict, string anchor, int level)
    {
        var name = new Marked(Mark.Strong, [new Words(PlainText.OfName(verdict.Organisation))]);
        var attribution = $" ({wording.Day(Oslo.DayOf(verdict.At))}): {Position(verdict)}. ";
        var quoted = Passage.Of(verdict.Words, level, anchor);
        return quoted.IsEmpty
            ? [new Paragraph([name, new Words(attribution + wording.NoWords)])]
            : [new Paragraph([name, new Words(attribution + wording.OwnWords)]), new Quote(quoted)];
    }

    private static bool HasWords(OrganisationVerdict verdict) => !string.IsNullOrWhiteSpace(verdict.Words);

    private Grid Table(string caption, ImmutableArray<OrganisationVerdict> verdicts) =>
        new(
            caption,
            [
                Row(wording.Organisation, wording.Position, wording.Date),
                .. verdicts.Select(it =>
                    Row(PlainText.OfName(it.Organisation), Position(it), wording.Day(Oslo.DayOf(it.At)))
                ),
            ]
        );

    private static ImmutableArray<ImmutableArray<Inline>> Row(params ReadOnlySpan<string> cells)
    {
        var row = ImmutableArray.CreateBuilder<ImmutableArray<Inline>>(cells.Length);
        foreach (var cell in cells)
        {
            row.Add([new Words(cell)]);
        }

        return row.MoveToImmutable();
    }

    private string Position(OrganisationVerdict verdict) =>
        verdict.Verdict switch
        {
            _ when verdict.IsForEarlierDraft =>
                $"{Position(verdict with { IsForEarlierDraft = false })} ({wording.OfEarlierDraft})",
            _ when verdict.IsReservation => wording.SignsWithReservation,
            ResponseVerdict.Sign => wording.Signs,
            ResponseVerdict.SignExcept => wording.SignsExcept(Sections(verdict.Except)),
            ResponseVerdict.Dissent => wording.Dissents,
            ResponseVerdict.Decline => wording.Declines,
            ResponseVerdict.Abstain => wording.Abstains,
            _ => wording.NoComment,
        };

    private string Sections(ImmutableArray<int> numbers)
    {
        if (numbers.IsDefault)
        {
            return wording.TheWholeText;
        }

        return numbers.Distinct().Order().Select(Number).ToArray() switch
        {
            [] => wording.TheWholeText,
            [var one] => wording.OneSection(one),
            var several => wording.SeveralSections(wording.Enumerate(several)),
        };
    }

    private static Heading Title(string anchor, string title) => new(2, anchor, [new Words(title)]);

    private static string Number(int number) => number.ToString(CultureInfo.InvariantCulture);
}
