namespace NetworkBackend.Selections;

/// <summary>A public list with a selection, which is all that the address of a feed says.</summary>
public sealed record SelectedList(PublicList List, Selection Selection)
{
    /// <summary>
    /// Reads a path with its query, or a whole URL. Returns either the list, or what is wrong with the address.
    /// </summary>
    public static (SelectedList? List, string? Error) Read(string address)
    {
        var isUrl = Uri.TryCreate(address, UriKind.Absolute, out var url) && url.Scheme is "http" or "https";
        var parts = (isUrl ? url!.PathAndQuery : address).Split('?', 2);
        if (PublicList.At(parts[0]) is not { } list)
        {
            return (null, "The path is not that of a public feed, the agenda or the responses.");
        }

        var query = SelectionReader.Split(parts.ElementAtOrDefault(1) ?? "");
        if (query.Any(it => it.Key != "limit" && !list.Rules.Parameters.Contains(it.Key)))
        {
            return (null, $"This list takes only {string.Join(", ", list.Rules.Parameters)}.");
        }

        SelectionReader reader = new(list.Rules, name => query[name]);
        if (reader.Selection.HasEmptyPeriod)
        {
            return (null, "The period ends before it begins.");
        }

        return reader.Errors.Count == 0
            ? (new(list, reader.Selection), null)
            : (null, string.Join(' ', reader.Errors.Select(it => $"`{it.Key}` {it.Value}.")));
    }
}
