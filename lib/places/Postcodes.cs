using System.Globalization;

namespace NetworkBackend.Places;

/// <summary>Postcodes in a row that belong to one place.</summary>
internal sealed record PostcodeSeries(int First, int Last, Place Place)
{
    /// <summary>Reads <c>2415</c> or <c>2401-2410</c>.</summary>
    public static PostcodeSeries Parse(string text, Place place) =>
        new(
            int.Parse(text.AsSpan(..4), CultureInfo.InvariantCulture),
            int.Parse(text.AsSpan(^4..), CultureInfo.InvariantCulture),
            place
        );
}

/// <summary>Where a postcode is.</summary>
/// <param name="IsKnown">False if the list lacks the code, so that the place is that of a code near it.</param>
internal sealed record Postcode(Place Place, bool IsKnown);

/// <summary>The places of postcodes.</summary>
internal sealed class Postcodes
{
    private readonly PostcodeSeries[] series;
    private readonly int[] firsts;

    public Postcodes(IEnumerable<PostcodeSeries> all)
    {
        series = [.. all.OrderBy(it => it.First)];
        firsts = [.. series.Select(it => it.First)];
    }

    /// <summary>Looks up four digits; null for <c>0000</c>.</summary>
    public Postcode? At(int code)
    {
        var found = Array.BinarySearch(firsts, code);
        var index = found >= 0 ? found : ~found - 1;
        if (index < 0)
        {
            return null;
        }

        var before = series[index];
        var after = series.ElementAtOrDefault(index + 1);
        if (code <= before.Last)
        {
            return new(before.Place, IsKnown: true);
        }

        // A new hundred often begins far away, and people still write the round codes that towns once had: 3000 Drammen.
        var hundred = code / 100;
        var isAfterNearer =
            after is not null
            && after.First / 100 == hundred
            && (before.Last / 100 != hundred || after.First - code < code - before.Last);
        return new((isAfterNearer ? after! : before).Place, IsKnown: false);
    }
}
