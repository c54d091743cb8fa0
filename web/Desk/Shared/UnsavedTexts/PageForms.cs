using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Web.Desk.UnsavedTexts;

/// <summary>What the forms of one page need to show unsaved input.</summary>
internal sealed class PageForms
{
    public string RequestPath { get; init; } = "";

    /// <summary>The path that opens the page; null if that is unknown.</summary>
    public string? ReopenPagePath { get; init; }

    /// <summary>The origin of the form that the page answers, if any.</summary>
    public FormOrigin? SubmittedOrigin { get; init; }

    /// <summary>The caller's texts at this organisation, newest first and without their fields.</summary>
    public ImmutableArray<UnsavedText> UnsavedTextSummaries { get; init; } = [];

    /// <summary>Reads the unsaved text to show in the form with a key; null if there is none.</summary>
    public Func<string?, Task<UnsavedText?>> ReadUnsavedText { get; init; } = _ => Task.FromResult<UnsavedText?>(null);

    /// <summary>The keys of the forms that the page has shown inputs of.</summary>
    public HashSet<string?> RenderedFormKeys { get; } = [];

    public IEnumerable<UnsavedText> TextsNotInBin => UnsavedTextSummaries.Where(it => !it.IsInBin);
}
