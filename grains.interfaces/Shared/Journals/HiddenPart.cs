using NetworkBackend.Files;
using NetworkBackend.Pictures;

namespace NetworkBackend.Journals;

/// <summary>A text or an attachment that a restore has hidden, because a lost edit removed something.</summary>
/// <param name="Text">What it says; empty for an attachment, and if it has been erased since.</param>
/// <param name="CanBeShownAgain">False if staff have to enter it again on the item's own page.</param>
[GenerateSerializer, Immutable, Alias("hidden-part")]
public sealed partial record HiddenPart(string Text, bool CanBeShownAgain)
{
    /// <summary>The limit of a text that staff can correct before they show it again; null for other parts.</summary>
    [Id(0)]
    public int? MaxLength { get; init; }

    /// <summary>True if such a text can have several lines.</summary>
    [Id(1)]
    public bool HasParagraphs { get; init; }

    /// <summary>The hidden picture; null for other parts.</summary>
    [Id(2)]
    public PictureId? Picture { get; init; }

    /// <summary>The hidden file; null for other parts.</summary>
    [Id(3)]
    public FileId? File { get; init; }
}
