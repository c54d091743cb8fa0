namespace NetworkBackend.Html;

/// <summary>Finds e-mail addresses in a text, in linear time.</summary>
internal static class EmailAddressFinder
{
    private const int MaxNameLength = 64;
    private const int MaxHostLength = 253;

    /// <summary>The maximum between two dots (RFC 1035, section 2.3.4). Markdown links no longer ones either.</summary>
    private const int MaxHostLabelLength = 63;

    /// <summary>Returns the position and length of each address, in order.</summary>
    public static IEnumerable<(int Start, int Length)> FindIn(string text)
    {
        var free = 0;
        for (var at = text.IndexOf('@', StringComparison.Ordinal); at >= 0; at = text.IndexOf('@', at + 1))
        {
            var start = at;
            while (
                start > free
                && at - start <= MaxNameLength
                && (char.IsLetterOrDigit(text[start - 1]) || text[start - 1] is '.' or '_' or '-' or '+')
            )
            {
                start--;
            }

            var end = at + 1;
            while (
                end < text.Length
                && end - at <= MaxHostLength
                && (char.IsLetterOrDigit(text[end]) || text[end] is '.' or '-')
            )
            {
                end++;
            }

            start += text.AsSpan(start, at - start).IndexOfAnyExcept(".-+") is > 0 and var signs ? signs : 0;
            end = at + text.AsSpan(at, end - at).TrimEnd(".-").Length;
            var hasValidLengths = at > start && at - start <= MaxNameLength && end - at <= MaxHostLength;
            if (hasValidLengths && IsValidHost(text.AsSpan(at + 1, Math.Max(0, end - at - 1))))
            {
                yield return (start, end - start);
                free = end;
            }
        }
    }

    /// <summary>True for letters alone, and for their encoded form.</summary>
    private static bool IsTopLevelDomain(ReadOnlySpan<char> name)
    {
        foreach (var letter in name)
        {
            if (!char.IsLetter(letter))
            {
                return name.StartsWith("xn--", StringComparison.OrdinalIgnoreCase);
            }
        }

        return true;
    }

    private static bool IsValidHost(ReadOnlySpan<char> host)
    {
        foreach (var part in host.Split('.'))
        {
            if (host[part] is not { Length: > 0 and <= MaxHostLabelLength } name || name[0] == '-' || name[^1] == '-')
            {
                return false;
            }
        }

        return host.LastIndexOf('.') is > 0 and var dot && host.Length - dot > 2 && IsTopLevelDomain(host[(dot + 1)..]);
    }
}
