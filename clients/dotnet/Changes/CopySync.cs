using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace NetworkBackend.ApiClient;

/// <summary>One run that brings a store up to date.</summary>
internal sealed partial class CopySync(
    Transport transport,
    ChangesClient log,
    ICopyStore store,
    CancellationToken cancellationToken
)
{
    public async Task RunAsync()
    {
        try
        {
            await FollowAsync(await store.ReadCursorAsync(cancellationToken).ConfigureAwait(false))
                .ConfigureAwait(false);
        }
        catch (ApiException refusal) when (refusal.Code == "changes.resync")
        {
            await FollowAsync(cursor: null).ConfigureAwait(false);
        }
    }

    private async Task FollowAsync(string? cursor)
    {
        var start = string.IsNullOrEmpty(cursor) ? await LoadExportAsync().ConfigureAwait(false) : cursor;
        await foreach (
            var page in log.PagesAsync(start, cancellationToken)
                .TakeWhile(it => it.Items.Count > 0)
                .ConfigureAwait(false)
        )
        {
            var latest = page.Items.Reverse().DistinctBy(it => it.Url).Reverse();
            foreach (var change in latest)
            {
                await ApplyAsync(change).ConfigureAwait(false);
            }

            await store.WriteCursorAsync(page.Next, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Deletes what the export lacks only at the end, so that the copy is never empty. Returns the cursor.
    /// </summary>
    private async Task<string> LoadExportAsync()
    {
        HashSet<string> stale = [.. await store.PathsAsync(cancellationToken).ConfigureAwait(false)];
        var pages = await transport
            .PagesAsync<ExportPage>("/v1/export", cancellationToken)
            .ToListAsync(cancellationToken)
            .ConfigureAwait(false);
        foreach (var part in pages.SelectMany(it => it.Items))
        {
            await LoadPartAsync(part, stale).ConfigureAwait(false);
        }

        foreach (var path in stale)
        {
            await store.DeleteAsync(path, cancellationToken).ConfigureAwait(false);
        }

        await store.WriteCursorAsync(pages[0].Changes, cancellationToken).ConfigureAwait(false);
        return pages[0].Changes;
    }

    private async Task LoadPartAsync(ExportPart part, HashSet<string> stale)
    {
        var response = await transport
            .SendAsync(new(HttpMethod.Get, part.Address), cancellationToken)
            .ConfigureAwait(false);
        foreach (
            var line in Encoding.UTF8.GetString(response.Body.Span).Split('\n', StringSplitOptions.RemoveEmptyEntries)
        )
        {
            var resource = JsonElement.Parse(line);
            string Fill(string template) =>
                Placeholder().Replace(template, it => resource.GetProperty(it.Groups[1].Value).ToString());
            await store.PutAsync(Fill(part.Url), resource, cancellationToken).ConfigureAwait(false);
            stale.Remove(Fill(part.Url));
            foreach (var path in (part.Related ?? []).Select(Fill))
            {
                await RefreshAsync(path).ConfigureAwait(false);
                stale.Remove(path);
            }
        }
    }

    private async Task ApplyAsync(Change change)
    {
        // A redaction deletes one revision, and the update stays.
        var isDeleted = change.Deleted && change.Type != "update.redacted";

        // The log does not say when these stop being public, so a copy only hears of their removal.
        if (!isDeleted && change.Resource is "picture" or "file")
        {
            return;
        }

        foreach (var path in (change.Related ?? []).Prepend(change.Url))
        {
            await (isDeleted ? store.DeleteAsync(path, cancellationToken) : RefreshAsync(path)).ConfigureAwait(false);
        }
    }

    private async Task RefreshAsync(string path)
    {
        var stored = await ReadAsync(path).ConfigureAwait(false) is { } resource
            ? store.PutAsync(path, resource, cancellationToken)
            : store.DeleteAsync(path, cancellationToken);
        await stored.ConfigureAwait(false);
    }

    /// <summary>Null for what is gone or unlisted. The 404 of a proxy says nothing about the resource.</summary>
    private async Task<JsonElement?> ReadAsync(string path)
    {
        try
        {
            var resource = await transport.GetAsync<JsonElement>(path, cancellationToken).ConfigureAwait(false);
            return resource.TryGetProperty("listed", out var listed) && listed.ValueKind == JsonValueKind.False
                ? null
                : resource;
        }
        catch (ApiException refusal)
            when ((int)refusal.Status is 404 or 410 && !refusal.Code.StartsWith("http.", StringComparison.Ordinal))
        {
            return null;
        }
    }

    [GeneratedRegex(@"\{(\w+)\}")]
    private static partial Regex Placeholder();
}
