namespace NetworkBackend.Formats.Prose;

/// <summary>Checks the UTF-16 code units of texts.</summary>
internal static class Characters
{
    /// <summary>
    /// The offset of the first invalid code unit: an unpaired surrogate, U+0000, which PostgreSQL cannot store, or
    /// U+FFFE, which is never a character.
    /// </summary>
    public static int? IndexOfFirstInvalid(string text)
    {
        for (var i = 0; i < text.Length; i++)
        {
            if (i + 1 < text.Length && char.IsSurrogatePair(text[i], text[i + 1]))
            {
                i++;
            }
            else if (char.IsSurrogate(text[i]) || text[i] is '\0' or '\uFFFE')
            {
                return i;
            }
        }

        return null;
    }

    /// <summary>True if the offset lies between the two halves of a surrogate pair.</summary>
    public static bool IsInsideSurrogatePair(string text, int offset) =>
        offset > 0 && offset < text.Length && char.IsSurrogatePair(text[offset - 1], text[offset]);
}
