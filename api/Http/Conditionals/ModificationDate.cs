using System.Globalization;
using Microsoft.Extensions.Primitives;
using Microsoft.Net.Http.Headers;

namespace NetworkBackend.Api.Http.Conditionals;

/// <summary>
/// The <c>Last-Modified</c> of a document. It has whole seconds, so it identifies the content only if no further change
/// can get the same second. Until then, readers get an earlier date, which never matches (RFC 9110, 8.8.2.2).
/// </summary>
internal sealed class ModificationDate
{
    /// <summary>The second itself, and one more for a change that was decided in it to be committed.</summary>
    private static readonly TimeSpan settling = TimeSpan.FromSeconds(2);

    private readonly DateTimeOffset _second;
    private readonly bool _isSettled;

    /// <param name="changed">The last change of anything that the document shows.</param>
    /// <param name="now">A time before the document's content was read.</param>
    public ModificationDate(DateTimeOffset changed, DateTimeOffset now)
    {
        _second = DateTimeOffset.FromUnixTimeSeconds(changed.ToUnixTimeSeconds());
        _isSettled = now >= _second + settling;
        Header = (_isSettled ? _second : _second.AddSeconds(-1)).ToString("R", CultureInfo.InvariantCulture);
    }

    public StringValues Header { get; }

    /// <summary>When the document should be made again, to get its final date.</summary>
    public DateTimeOffset Expires => _isSettled ? DateTimeOffset.MaxValue : _second + settling;

    public static ModificationDate? Of(DateTimeOffset? changed, DateTimeOffset now) =>
        changed is { } time ? new(time, now) : null;

    /// <summary>True only for this very date. A later one can be of another clock, or from before a restore.</summary>
    public bool MatchesIfModifiedSince(StringValues ifModifiedSince) =>
        _isSettled
        && ifModifiedSince.Count == 1
        && HeaderUtilities.TryParseDate(ifModifiedSince[0], out var since)
        && since == _second;
}
