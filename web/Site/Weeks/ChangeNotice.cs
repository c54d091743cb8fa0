using NetworkBackend.Agendas;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Web.OpeningHours;

namespace NetworkBackend.Web.Weeks;

/// <summary>What is cancelled or closed at a centre on some days. Every line names its date.</summary>
/// <param name="Title">For example "Avlyst onsdag 13. januar hos Solsiden".</param>
/// <param name="Path">The address of these days. It differs with the lines, because previews are cached by address.</param>
public sealed record ChangeNotice(string Title, ImmutableArray<string> Lines, string Path)
{
    /// <summary>Null without a scope, and if nothing public has changed in it.</summary>
    internal static async Task<ChangeNotice?> Load(
        IGrainFactory grains,
        SiteContext at,
        OrganisationId centre,
        ChangeScope? scope,
        CancellationToken cancellation
    ) =>
        scope is null ? null : Describe(await PublicDays.Load(grains, at, centre, scope.Days, cancellation), scope, at);

    internal string ToPlainText(SiteContext at) =>
        string.Join('\n', [Title, .. Lines, $"{at.Words.SeeChanges}: {at.PublicOrigin}{Path}"]);

    private static ChangeNotice? Describe(PublicDays days, ChangeScope scope, SiteContext at)
    {
        var words = at.Words;
        var special = days.Hours.Where(it => it.IsSpecial && scope.Item is null).ToArray();
        var closed = special.Where(it => it.IsClosed).Select(it => it.Hours.Date).ToHashSet();
        var rows = days.Rows.Where(it => scope.Includes(it.Occurrence));
        ImmutableArray<string> lines =
        [
            .. words.DescribeExceptionDays([.. special.Select(it => it.Hours)], at.Today),
            .. rows.Select(it => DescribeRow(it, closed.Contains(it.Day), days.Range, at)).OfType<string>(),
        ];
        if (lines.IsEmpty)
        {
            return null;
        }

        var (first, last) = days.Range;
        var label = days.Rows switch
        {
            _ when days.Range.EachDay().All(closed.Contains) => words.Closed,

            // With other rows, this word would read as if the whole day were cancelled.
            [{ Cancellation: { } cancellation }] when special.Length == 0 => cancellation,
            _ => words.ChangesLabel,
        };
        var dates = first == last ? NameDay(first, at) : NorwegianDates.FormatDateRange(first, last, words, at.Today);
        var version = Digests.ShortHash(string.Join('\n', lines), length: 6);
        return new(
            $"{label} {dates} {words.AtCentre} {at.NameOf(days.Centre)}",
            lines,
            $"{at.Links.ChangesOf(days.Centre, scope)}&v={version}"
        );
    }

    /// <summary>Null for a date as usual, and for one of the many that a long closing affects.</summary>
    private static string? DescribeRow(WeekRow row, bool isHouseClosed, DayRange range, SiteContext at)
    {
        var occurrence = row.Occurrence;
        var isDueToClosing = occurrence.Cause == OccurrenceCause.CentreClosed;
        if (isDueToClosing && occurrence.State != OccurrenceState.On && range.First != range.Last)
        {
            return null;
        }

        var day = NorwegianDates.Capitalise(NameDay(row.Day, at));
        var text = (isDueToClosing && occurrence.IsCancelled ? row with { Remark = null } : row).ToPlainText(at);
        if (occurrence.State != OccurrenceState.On)
        {
            return $"{day}, {text}";
        }

        var goesAhead = isHouseClosed && occurrence.Ends > at.Now;
        return goesAhead ? $"{day}, {at.Words.GoesAheadLabel.ToLowerInvariant()}: {text}" : null;
    }

    private static string NameDay(DateOnly day, SiteContext at) =>
        $"{at.Words.NameOfWeekday(day.DayOfWeek)} {NorwegianDates.FormatDateRange(day, day, at.Words, at.Today)}";
}
