namespace NetworkBackend.Places;

/// <summary>Compares names with what people type when they write by ear, or on a small keyboard.</summary>
internal static class NearSpellings
{
    /// <summary>In shorter names, one other letter is often another place.</summary>
    private const int MinNameLength = 4;

    /// <summary>From this length on, two letters may be wrong: <c>trondhjem</c>.</summary>
    private const int Long = 8;

    /// <summary>
    /// Up to this length, another first letter makes another name (<c>lade</c>, <c>rade</c>). It may be missing,
    /// though: <c>jovik</c>.
    /// </summary>
    private const int Short = 6;

    /// <summary>Returns how many letters differ; null if it is too many to be the same name.</summary>
    /// <param name="typed">What somebody typed, in lower case and without Norwegian letters.</param>
    /// <param name="name">The name, written in the same way.</param>
    public static int? EditDistanceIfClose(string typed, string name)
    {
        var maxDistance = typed.Length switch
        {
            < MinNameLength => 0,
            < Long => 1,
            _ => 2,
        };
        if (
            Math.Abs(typed.Length - name.Length) > maxDistance
            || CountMissingLetters(typed, name, maxDistance + 1) > maxDistance
        )
        {
            return null;
        }

        if (
            typed.Length is > 0 and <= Short
            && !name.StartsWith(typed[0])
            && !name.EndsWith(typed, StringComparison.Ordinal)
        )
        {
            return null;
        }

        var distance = EditDistance.Count(typed, name);
        return distance <= maxDistance ? distance : null;
    }

    /// <summary>
    /// Counts the typed letters that the name lacks, up to a limit. It rules out most names quickly, in every search.
    /// </summary>
    private static int CountMissingLetters(string typed, string name, int limit)
    {
        var missing = 0;
        for (var at = 0; at < typed.Length && missing < limit; at++)
        {
            missing += name.Contains(typed[at], StringComparison.Ordinal) ? 0 : 1;
        }

        return missing;
    }
}
