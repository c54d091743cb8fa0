namespace NetworkBackend.ApiClient;

/// <summary>
/// A change such as <c>update.published</c>. Read <c>Url</c> and <c>Related</c> for the current state.
/// </summary>
public sealed record Change(
    long Seq,
    string Type,
    string Resource,
    string Id,
    int Revision,
    DateTimeOffset At,
    bool Deleted,
    string Url,
    IReadOnlyList<string>? Related
) : ApiObject;

/// <summary>Changes, oldest first, and the cursor after them.</summary>
public sealed record ChangePage(IReadOnlyList<Change> Items, string Next) : IPage;

internal sealed record ExportPage(IReadOnlyList<ExportPart> Items, string Changes, string? Next) : IPage;

internal sealed record ExportPart(string Address, string Url, IReadOnlyList<string>? Related);
