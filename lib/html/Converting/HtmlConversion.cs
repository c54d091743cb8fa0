namespace NetworkBackend.Html.Converting;

/// <summary>What the converters of one document, of its cells and of its footnotes have in common.</summary>
/// <param name="baseUrl">The base URL. Without it, relative links are removed.</param>
internal sealed class HtmlConversion(Uri? baseUrl)
{
    /// <summary>Stands for the next of the <see cref="Footnotes"/>. It is punctuation, as a note's brackets are.</summary>
    public const char FootnoteMark = '\u2E3F';

    /// <summary>In characters, for all tables together: the limit of any text.</summary>
    private const int MaxTablesLength = 200_000;

    private long _tablesLength;

    public Uri? BaseUrl => baseUrl;

    public HtmlPictures Pictures { get; } = new(baseUrl);

    public bool AllowsFootnotes { get; init; }

    public List<TextBlock> Footnotes { get; } = [];

    public SortedSet<ConversionLoss> Losses { get; } = [];

    public bool HasRefusedTable => Losses.Contains(ConversionLoss.RefusedTable);

    /// <summary>False if the text has no room for another table of this length.</summary>
    public bool TryReserveTable(long length)
    {
        _tablesLength += length;
        return _tablesLength <= MaxTablesLength;
    }
}
