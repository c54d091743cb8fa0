using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Lists.Times;
using NetworkBackend.Offerings;
using NetworkBackend.Weekly;

namespace NetworkBackend.Lists.Rows;

/// <summary>Finds the rows that the centre has already, or that the list has twice.</summary>
internal static class RepeatedRows
{
    /// <summary>Marks them. The same name and time in another town, in the other weeks or in another term is another offering.</summary>
    public static ImmutableArray<ImportedRow> Marked(IEnumerable<ImportedRow> rows, IEnumerable<OfferingFacts> stored, DateOnly today)
    {
        var known = stored.Where(it => !(it.Times.Until < today)).SelectMany(facts => facts.Texts.Select(text => (Name: Folded(text.Title), Facts: facts)))
            .ToLookup(it => it.Name, it => it.Facts);
        List<OfferingFacts> listed = [];
        return [.. rows.Select(Mark)];

        ImportedRow Mark(ImportedRow row)
        {
            if (row is not { State: ImportedState.Ready, Facts: { } facts })
            {
                return row;
            }

            // Staff may have corrected the address of a stored one. In one list, another address is another offering.
            var name = Folded(row.Fields.Title);
            if (known[name].Any(it => AreSame(it, facts))
                || listed.Exists(it => Folded(it.Texts[0].Title) == name && it.Place.Address == facts.Place.Address && AreSame(it, facts)))
            {
                return row with { State = ImportedState.Stored };
            }

            listed.Add(facts);
            return known[name].Any() ? row with { Remarks = row.Remarks.Add(new(RemarkKind.HasOtherTimes)) } : row;
        }
    }

    private static bool AreSame(OfferingFacts one, OfferingFacts other) =>
        string.Equals(one.Place.Town, other.Place.Town, StringComparison.OrdinalIgnoreCase)
        && !(one.Times.Until < other.Times.From) && !(other.Times.Until < one.Times.From) && TimesOf(one.Times) == TimesOf(other.Times);

    private static string Folded(string title) => string.Join(' ', title.ToLowerInvariant().Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    /// <summary>Days and times in one form, because the same week can be written in several. Day number 0 is a Monday.</summary>
    private static string TimesOf(WeeklyTimes times) => string.Join(';', (
        from time in times.Times
        from day in time.Days
        let week = (times.From?.DayNumber ?? 0) / DayWords.Week % time.Every
        select string.Create(CultureInfo.InvariantCulture, $"{(int)day} {time.Starts:HHmm}-{time.Ends:HHmm} {week}/{time.Every} {time.OfMonth}"))
        .Distinct().Order(StringComparer.Ordinal));
}
