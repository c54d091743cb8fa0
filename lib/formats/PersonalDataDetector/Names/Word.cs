namespace NetworkBackend.Formats.PersonalDataDetector.Names;

/// <summary>A word and its position in the text.</summary>
internal readonly record struct Word(int From, int To, string Text)
{
    public bool IsCapitalised => char.IsUpper(Text[0]);

    /// <summary>True for an acronym, such as NAV or DPS.</summary>
    public bool IsAcronym => Text.Length > 1 && Text.All(it => char.IsUpper(it) || it == '-');

    public bool IsInitial => Text.Length == 1 && IsCapitalised;
}

/// <summary>The words of one sentence.</summary>
internal sealed record Sentence(IReadOnlyList<Word> Words);
