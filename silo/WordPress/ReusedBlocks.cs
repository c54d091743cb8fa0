using System.Collections.Concurrent;

namespace NetworkBackend.Silo.WordPress;

/// <summary>The reusable blocks of a site, such as opening hours that several pages show. Thread-safe.</summary>
internal sealed class ReusedBlocks(WordPressExport export)
{
    public const string Type = "wp_block";

    private readonly ImmutableDictionary<long, WordPressItem> _all = export
        .Items.Where(it => it is { Type: Type, IsMarkedPublic: true })
        .ToImmutableDictionary(it => it.Id);

    private readonly ConcurrentDictionary<long, bool> _used = [];

    /// <summary>The stored text of a block; null if there is none.</summary>
    public string? ReadAndMarkUsed(long id)
    {
        _used[id] = true;
        return _all.GetValueOrDefault(id)?.Content;
    }

    /// <summary>Reports the blocks that no text shows.</summary>
    public void ReportUnused(SkippedItems skipped)
    {
        foreach (var block in _all.Values.Where(it => !_used.ContainsKey(it.Id)))
        {
            skipped.Add(block, ImportedSite.ToPlainText(block.TitleHtml), "no imported text uses this reusable block");
        }
    }
}
