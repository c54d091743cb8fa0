namespace NetworkBackend.Html;

/// <summary>Writes superscripts and subscripts without markup, so that 363¹ does not become 3631.</summary>
internal static class ShiftedDigits
{
    private const string Plain = "0123456789+-−–()";
    private const string Raised = "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁻⁽⁾";
    private const string Lowered = "₀₁₂₃₄₅₆₇₈₉₊₋₋₋₍₎";

    /// <summary>In characters. A longer text with letters is small print, whose URLs must stay as they are.</summary>
    private const int MaxIndexLength = 12;

    /// <param name="shift">The element around it: <c>sup</c>, <c>sub</c>, or null for neither.</param>
    public static string ToSuperscriptOrSubscript(string text, string? shift)
    {
        if (shift is null || !text.Any(char.IsAsciiDigit))
        {
            return text;
        }

        var shifted = shift == "sup" ? Raised : Lowered;
        var isSmallPrint = text.Length > MaxIndexLength && text.Any(char.IsLetter);
        var characters = text.ToCharArray();
        for (var i = 0; i < characters.Length; i++)
        {
            var place = Plain.IndexOf(characters[i], StringComparison.Ordinal);
            if (place >= 0)
            {
                characters[i] = shifted[place];
            }
            else if (isSmallPrint)
            {
                break;
            }
        }

        return new(characters);
    }
}
