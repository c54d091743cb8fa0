namespace NetworkBackend.Formats.PersonalDataDetector;

/// <summary>Consecutive digits.</summary>
internal readonly record struct DigitGroup(int From, int To)
{
    public int Length => To - From;
}

/// <summary>
/// Finds groups of digits that may form one number: separated by white space, a dot, a hyphen or a slash, with optional
/// white space around it.
/// </summary>
internal static class Digits
{
    private const string Blanks = " \u00a0\u2009\u202f\t\n\r";
    private const string Marks = ".-/\u2010\u2011\u2013\u2212";
    private const int MaxGapLength = 3;

    public static IEnumerable<ImmutableArray<DigitGroup>> FindGroupSequences(string text)
    {
        List<DigitGroup> run = [];
        foreach (var group in FindGroups(text))
        {
            if (run.Count > 0 && !IsGroupSeparator(text.AsSpan(run[^1].To..group.From)))
            {
                yield return [.. run];
                run.Clear();
            }

            run.Add(group);
        }

        if (run.Count > 0)
        {
            yield return [.. run];
        }
    }

    public static string Concatenate(string text, ReadOnlySpan<DigitGroup> groups)
    {
        var digits = "";
        foreach (var digitGroup in groups)
        {
            digits += text[digitGroup.From..digitGroup.To];
        }

        return digits;
    }

    /// <summary>The lengths of the groups, for example 2-2-2-2.</summary>
    public static string FormatGroupLengths(ReadOnlySpan<DigitGroup> groups)
    {
        List<int> lengths = [];
        foreach (var digitGroup in groups)
        {
            lengths.Add(digitGroup.Length);
        }

        return string.Join('-', lengths);
    }

    /// <summary>True if a single space, dot or hyphen separates the groups, as in a telephone number.</summary>
    public static bool HaveSingleSeparators(string text, ReadOnlySpan<DigitGroup> groups)
    {
        for (var i = 1; i < groups.Length; i++)
        {
            if (groups[i].From - groups[i - 1].To != 1 || text[groups[i].From - 1] is '/' or '\n' or '\r')
            {
                return false;
            }
        }

        return true;
    }

    private static IEnumerable<DigitGroup> FindGroups(string text)
    {
        for (var i = 0; i < text.Length; i++)
        {
            if (char.IsAsciiDigit(text[i]))
            {
                var from = i;
                while (i < text.Length && char.IsAsciiDigit(text[i]))
                {
                    i++;
                }

                yield return new(from, i);
            }
        }
    }

    private static bool IsGroupSeparator(ReadOnlySpan<char> between)
    {
        var marks = 0;
        foreach (var character in between)
        {
            marks += Marks.Contains(character) ? 1 : 0;
            if (!Blanks.Contains(character) && !Marks.Contains(character))
            {
                return false;
            }
        }

        return between.Length <= MaxGapLength && marks <= 1;
    }
}
