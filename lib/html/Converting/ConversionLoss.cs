namespace NetworkBackend.Html.Converting;

/// <summary>What a conversion to Markdown could not keep as it was.</summary>
internal enum ConversionLoss
{
    /// <summary>A table is too long or too wide. Nothing after it is converted.</summary>
    RefusedTable,
    ReviewMarks,
    RepeatedCell,
    SplitCell,
    NestedTable,
    LayoutTable,

    /// <summary>Footnotes became ordinary text, because this kind of text has none.</summary>
    FootnoteAsText,

    /// <summary>A footnote's mark was copied without its words.</summary>
    MissingFootnote,
    Formula,

    /// <summary>A film, a sound, a drawing or a form.</summary>
    EmbeddedContent,
}
