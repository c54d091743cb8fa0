using System.Globalization;
using System.Text;

namespace NetworkBackend.Lists.Matching;

/// <summary>Compares the names of groups and places as people do.</summary>
public static class Names
{
    /// <summary>
    /// Only the letters and digits, in lower case and with a plain e: "Åpen kafé!" and "åpen kafe" are one name.
    /// </summary>
    public static string Normalise(string name)
    {
        var letters = name.EnumerateRunes().Where(it => Rune.IsLetterOrDigit(it) || it.Value == '+');
        return string.Concat(letters).ToLower(CultureInfo.InvariantCulture).Replace('é', 'e').Replace('è', 'e');
    }

    public static bool AreSame(string? one, string? other) => Normalise(one ?? "") == Normalise(other ?? "");
}
