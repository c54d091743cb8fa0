using System.Globalization;

namespace NetworkBackend.Places;

/// <summary>Sorts names with Æ, Ø and Å last, whatever the language of the machine.</summary>
internal static class NorwegianAlphabet
{
    /// <summary>The order, without regard to capitals.</summary>
    public static StringComparer Comparer { get; } =
        StringComparer.Create(CultureInfo.GetCultureInfo("nb-NO"), ignoreCase: true);
}
