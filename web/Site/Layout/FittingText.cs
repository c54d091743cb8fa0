namespace NetworkBackend.Web.Layout;

/// <summary>Fits texts to small screens.</summary>
internal static class FittingText
{
    /// <summary>The longest word that a phone shows on one line in the usual size.</summary>
    private const int MaxWordLength = 15;

    /// <summary>
    /// The longest word that a phone shows on one line in letters that are still larger than other headings.
    /// </summary>
    private const int MaxCompoundLength = 18;

    /// <summary>
    /// Returns the CSS class of a title: smaller letters if it has a word that would break, as Norwegian compounds do.
    /// </summary>
    public static string? TitleCssClass(string title) =>
        title.Split(' ', '-').Max(it => it.Length) switch
        {
            > MaxCompoundLength => "longest",
            > MaxWordLength => "long",
            _ => null,
        };

    /// <summary>Shortens a summary after a word, so that a long one does not push the others off the screen.</summary>
    public static string Shorten(string text, int letters = 160) =>
        text.Length <= letters
            ? text
            : $"{text[..(text.LastIndexOf(' ', letters) is > 0 and var end ? end : letters)]}\u00a0…";
}
