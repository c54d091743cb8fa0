namespace NetworkBackend.Members;

/// <summary>
/// Norwegian organisation numbers: nine digits, the last one a check digit (modulus 11, weights 3 2 7 6 5 4 3 2).
/// </summary>
public static class OrganisationNumber
{
    /// <summary>The nine digits, without spaces, full stops and the prefix and suffix of <c>NO…MVA</c>.</summary>
    public static string Normalise(string text)
    {
        var bare = string.Concat(text.Where(it => !char.IsWhiteSpace(it) && it != '.')).ToUpperInvariant();
        bare = bare.StartsWith("NO", StringComparison.Ordinal) ? bare[2..] : bare;
        return bare.EndsWith("MVA", StringComparison.Ordinal) ? bare[..^3] : bare;
    }

    /// <summary>True for nine digits with the right check digit.</summary>
    public static bool IsValid(string digits)
    {
        if (digits.Length != 9 || !digits.All(char.IsAsciiDigit))
        {
            return false;
        }

        ReadOnlySpan<int> weights = [3, 2, 7, 6, 5, 4, 3, 2];
        var sum = 0;
        for (var i = 0; i < weights.Length; i++)
        {
            sum += weights[i] * (digits[i] - '0');
        }

        return (11 - (sum % 11)) % 11 == digits[8] - '0';
    }
}
