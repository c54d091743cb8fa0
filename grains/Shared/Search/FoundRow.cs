using NetworkBackend.Search;

namespace NetworkBackend.Shared.Search;

/// <summary>A matching row of the index. Its JSON is parsed only if it is shown.</summary>
internal sealed class FoundRow(IRow row, int tier)
{
    private readonly string _texts = row.Text("texts");
    private readonly string _labels = row.Text("labels");

    public ThingKind Kind { get; } = row.ReadEnum<ThingKind>("kind");

    public string Id { get; } = row.Text("id");

    public DateTimeOffset? Dated { get; } = row.TimeOrNull("dated");

    public SearchCursor Cursor { get; } = new(tier, row.Long("number"));

    public IReadOnlyList<SearchDocumentText> Texts =>
        field ??= JournalJson.Read<ImmutableArray<SearchDocumentText>>(_texts);

    public SearchDocumentLabels Labels => field ??= JournalJson.Read<SearchDocumentLabels>(_labels);
}
