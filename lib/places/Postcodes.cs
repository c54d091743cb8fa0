using System.Globalization;

namespace NetworkBackend.Places;

/// <summary>Postcodes in a row that belong to one place.</summary>
internal sealed record PostcodeSeries(int FirstCode, int LastCode, Place Place)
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
/// <param name="IsExactMatch">False if the list lacks the code, so that the place is that of a code near it.</param>
internal sealed record Postcode(Place Place, bool IsExactMatch);

/// <summary>The places of postcodes.</summary>
internal sealed class Postcodes
{
    private readonly PostcodeSeries[] _series;
    private readonly int[] _firsts;

    public Postcodes(IEnumerable<PostcodeSeries> allSeries)
    {
        _series = [.. allSeries.OrderBy(it => it.FirstCode)];
        _firsts = [.. _series.Select(it => it.FirstCode)];
    }

    /// <summary>Looks up four digits; null for <c>0000</c>.</summary>
    public Postcode? Find(int code)
    {
        var found = Array.BinarySearch(_firsts, code);
        var index = found >= 0 ? found : ~found - 1;
        if (index < 0)
        {
            return null;
        }

        var before = _series[index];
        var after = _series.ElementAtOrDefault(index + 1);
        if (code <= before.LastCode)
        {
            return new(before.Place, IsExactMatch: true);
        }

        // A new hundred often begins far away, and people still write the round codes that towns once had: 3000
        // Drammen.
        var hundred = code / 100;
        var isAfterNearer =
            after is not null
            && after.FirstCode / 100 == hundred
            && (before.LastCode / 100 != hundred || after.FirstCode - code < code - before.LastCode);
        return new((isAfterNearer ? after! : before).Place, IsExactMatch: false);
    }
}
