using System.Buffers;

namespace NetworkBackend.Html;

/// <summary>
/// Finds the web addresses that Markdown leaves alone, because a quotation mark, a colon or a picture stands before
/// them. In linear time.
/// </summary>
internal static class WebAddressFinder
{
    private const int MaxLength = 2000;
    private static readonly SearchValues<string> beginnings = SearchValues.Create(
        ["https://", "http://", "www."],
        StringComparison.OrdinalIgnoreCase
    );
    private static readonly SearchValues<char> ends = SearchValues.Create("<>\"«»“”„‹›\u00A0 \t\r\n");
    private const string Punctuation = ".,;:!?…'’‘*_~";

    /// <summary>Returns the position and length of each address, in order.</summary>
    public static IEnumerable<(int Start, int Length)> FindIn(string text)
    {
        for (var from = 0; IndexOfNextAddress(text, from) is >= 0 and var start; )
        {
            var length = AddressLengthAt(text, start);
            if (length > 0 && (start == 0 || !char.IsLetterOrDigit(text[start - 1])))
            {
                yield return (start, length);
            }

            from = start + Math.Max(length, 1);
        }
    }

    /// <summary>The next beginning of an address; -1 if there is none.</summary>
    private static int IndexOfNextAddress(string text, int from) =>
        text.AsSpan(from).IndexOfAny(beginnings) is >= 0 and var at ? from + at : -1;

    /// <summary>
    /// The length of an address without the punctuation of its sentence. A bracket belongs to it if it also opens
    /// there.
    /// </summary>
    private static int AddressLengthAt(string text, int start)
    {
        var address = text.AsSpan(start, Math.Min(MaxLength, text.Length - start));
        address = address.IndexOfAny(ends) is >= 0 and var end ? address[..end] : address;
        while (
            address.Length > 0
            && (Punctuation.Contains(address[^1]) || (address[^1] == ')' && address.Count(')') > address.Count('(')))
        )
        {
            address = address[..^1];
        }

        return address.Length;
    }
}
