using Microsoft.Extensions.Primitives;

namespace NetworkBackend.Api.Http.Idempotency;

/// <summary>
/// Reads <c>Idempotency-Key</c>: a structured-field string (RFC 9651), or the same characters without quotes.
/// </summary>
internal static class IdempotencyKey
{
    public const string Header = "Idempotency-Key";
    private const int MaxLength = 255;

    /// <summary>False if the header is invalid. <paramref name="key"/> is null if there is no header.</summary>
    public static bool TryRead(StringValues field, out string? key)
    {
        key = null;
        if (field.Count == 0)
        {
            return true;
        }

        if (field.Count > 1 || field[0]?.Trim() is not { } text)
        {
            return false;
        }

        key = text.StartsWith('"') ? Unquote(text) : text;
        return key is { Length: >= 1 and <= MaxLength } && key.All(c => c is > ' ' and < '\x7f');
    }

    private static string? Unquote(string text)
    {
        if (text.Length < 2 || text[^1] != '"')
        {
            return null;
        }

        var inner = text.AsSpan(1, text.Length - 2);
        var plain = new System.Text.StringBuilder(inner.Length);
        for (var i = 0; i < inner.Length; i++)
        {
            if (inner[i] == '"')
            {
                return null;
            }

            if (inner[i] == '\\' && (++i == inner.Length || inner[i] is not ('"' or '\\')))
            {
                return null;
            }

            plain.Append(inner[i]);
        }

        return plain.ToString();
    }
}
