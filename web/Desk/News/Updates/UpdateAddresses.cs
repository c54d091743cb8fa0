using NetworkBackend.Updates;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>
/// Finds the update of a pasted URL: of its page on this site, of an earlier release's, or of a website that was
/// imported.
/// </summary>
internal sealed class UpdateAddresses(IGrainFactory grains)
{
    private static readonly char[] separators = ['/', '?', '#', '&', '=', '.', ' '];

    /// <summary>Queries with the id of a text in WordPress.</summary>
    private static readonly string[] ids = ["?p=", "?page_id=", "?attachment_id="];

    /// <summary>The update; null if the text is no such URL.</summary>
    public async Task<UpdateId?> FindUpdateByUrl(string typed, CancellationToken cancellation) =>
        ExtractUpdateId(typed)
        ?? (
            ParseUrl(typed) is { } address
            && await grains.PageQueries.GetRedirectTarget(LegacyPathOf(address), address.IdnHost, false, cancellation)
                is { } there
                ? ExtractUpdateId(there)
                : null
        );

    /// <summary>The id at the end of a part of the URL, because links are shared with parameters behind it.</summary>
    private static UpdateId? ExtractUpdateId(string address) =>
        address
            .Split(separators)
            .Select(part => SiteLinks.ParseTrailingId<UpdateId>(part, "upd"))
            .FirstOrDefault(id => id is not null);

    /// <summary>The path on an earlier website, as <c>MovedTo</c> expects it.</summary>
    private static string LegacyPathOf(Uri address) =>
        Uri.UnescapeDataString(address.AbsolutePath).TrimEnd('/')
        + (ids.Any(it => address.Query.StartsWith(it, StringComparison.Ordinal)) ? address.Query : "");

    /// <summary>The URL, also without its beginning; null for plain words.</summary>
    private static Uri? ParseUrl(string typed)
    {
        if (!typed.Contains('/', StringComparison.Ordinal) || typed.Any(char.IsWhiteSpace))
        {
            return null;
        }

        var absolute = typed switch
        {
            ['/', ..] => $"https://site{typed}",
            _ when typed.Contains("://", StringComparison.Ordinal) => typed,
            _ => $"https://{typed}",
        };
        return Uri.TryCreate(absolute, UriKind.Absolute, out var address) ? address : null;
    }
}
