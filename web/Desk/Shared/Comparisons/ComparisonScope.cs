namespace NetworkBackend.Web.Desk.Comparisons;

/// <summary>How much of the unchanged text a comparison shows.</summary>
public enum ComparisonScope
{
    /// <summary>The changed sentences, for a page that has their paragraphs.</summary>
    Sentences,

    Paragraphs,

    WholeText,
}
