using System.Collections.Frozen;

namespace NetworkBackend.Formats.FeedParsing.Reading.Dates;

/// <summary>
/// The names of months in Norwegian, English and Northern Sámi, also abbreviated to three or more letters.
/// </summary>
internal static class MonthNames
{
    // csharpier-ignore
    private static readonly ImmutableArray<string[]> names =
    [
        ["januar", "january", "ođđajagemánnu"], ["februar", "february", "guovvamánnu"], ["mars", "march", "njukčamánnu"], ["april", "cuoŋománnu"],
        ["mai", "may", "miessemánnu"], ["juni", "june", "geassemánnu"], ["juli", "july", "suoidnemánnu"], ["august", "borgemánnu"],
        ["september", "sept", "čakčamánnu"], ["oktober", "october", "golggotmánnu"], ["november", "skábmamánnu"], ["desember", "december", "juovlamánnu"],
    ];

    private static readonly FrozenDictionary<string, int> numbers = (
        from month in Enumerable.Range(0, names.Length)
        from name in names[month]
        from length in Enumerable.Range(3, name.Length - 2)
        group month + 1 by name[..length] into same
        where same.Distinct().Count() == 1
        select KeyValuePair.Create(same.Key, same.First())
    ).ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    /// <summary>The number of a month from 1; null for other words. Sámi case endings are ignored.</summary>
    public static int? MonthNumberOf(string name)
    {
        if (numbers.TryGetValue(name, out var number))
        {
            return number;
        }

        var stemLength = name.IndexOf("mánu", StringComparison.OrdinalIgnoreCase);
        return stemLength > 2 && numbers.TryGetValue(name[..stemLength], out number) ? number : null;
    }
}
