using System.Globalization;
using NetworkBackend.Audit;

namespace NetworkBackend.Shared.Audit;

/// <summary>
/// Builds the query for the audit log. It uses the index that is likely to be the most selective, and scans a limited
/// number of events, newest first. The other filters apply to those.
/// </summary>
internal sealed class AuditListQuery
{
    /// <summary>The maximum number of events to scan for one request.</summary>
    public const int Window = 1000;

    /// <summary>
    /// Leaves out feeds, whose events follow from those of updates. They are shown only if the feed itself is
    /// requested.
    /// </summary>
    private const string NoFeeds = "type NOT LIKE 'feed.%'";

    /// <summary>
    /// Includes pinned entries, which are set by users. Both conditions must match those of the partial indexes
    /// exactly.
    /// </summary>
    private const string Pins = "type IN ('feed.entry_pinned', 'feed.entry_unpinned')";

    private readonly Conditions _where = new();

    /// <param name="filter">The filter, with the stream's name in the journal.</param>
    /// <param name="after">A lower bound for the position, exclusive. Used where it narrows the scan.</param>
    /// <param name="until">An upper bound for the position, exclusive. Used where it narrows the scan.</param>
    /// <param name="page">
    /// The position before which the page begins: that of the last event returned or scanned, or the largest number.
    /// </param>
    /// <param name="limit">The maximum number of events to return.</param>
    public AuditListQuery(AuditFilter filter, long after, long until, long page, int limit)
    {
        var before = Math.Min(until, page);
        var (source, order) = filter switch
        {
            { Stream: { } stream } => (
                $"journal s WHERE s.stream = {_where.AddParameter(stream)}{EarlierVersionsCondition(page, stream)}",
                "version"
            ),
            { Organisation: { } id } => (
                $"audit_row s WHERE s.organisation = {_where.AddParameter(id.Value)} AND {PositionRangeCondition(after, before)}",
                "position"
            ),
            { Person: { } id } => (
                $"journal s WHERE s.person = {_where.AddParameter(id.Value)} AND {PositionRangeCondition(after, before)}",
                "position"
            ),
            { Type: { } type } => (
                $"journal s WHERE s.type = {_where.AddParameter(type)} AND s.{(type is "feed.entry_pinned" or "feed.entry_unpinned" ? Pins : NoFeeds)} AND {PositionRangeCondition(after, before)}",
                "position"
            ),
            _ => ($"journal s WHERE {PositionRangeCondition(after, before)}", "position"),
        };
        var isByRow = filter is { Stream: null, Organisation: not null };
        var window = string.Create(
            CultureInfo.InvariantCulture,
            $"SELECT {(isByRow ? "s.position AS position" : "s.*")} FROM {source} ORDER BY s.{order} DESC LIMIT {Window}"
        );
        var known = filter is { Stream: not null, Organisation: { } organisation }
            ? $"EXISTS (SELECT 1 FROM audit_row k WHERE k.organisation = {_where.AddParameter(organisation.Value)} AND k.position = w.position)"
            : null;
        ScannedCountAndOldestQuery = _where.ToStatement(
            $"SELECT COUNT(*) AS number, MIN({(known is null ? "w.position" : $"CASE WHEN {known} THEN w.position END")}) AS oldest FROM ({window}) w"
        );

        _where.Add(known);
        _where.Add(filter is { Stream: null } ? $"(w.{NoFeeds} OR w.{Pins})" : null);
        _where.AddIfGiven("w.person =", filter.Person?.Value);
        _where.AddIfGiven("w.type =", filter.Type);
        _where.AddIfGiven("w.at >=", filter.From);
        _where.AddIfGiven("w.at <", filter.To);
        _where.Add(isByRow ? "w.position = a.position" : null);
        FilterMatchesAllScannedEvents =
            filter is { From: null, To: null }
            && filter
                is { Person: null, Type: null, Stream: null, Organisation: not null }
                    or { Person: null, Type: null, Organisation: null, Stream: not null }
                    or { Person: not null, Type: null, Stream: null, Organisation: null }
                    or { Type: not null, Person: null, Stream: null, Organisation: null };
        EventPageQuery = _where.ToStatement(
            $"""
            SELECT w.position AS position, w.version AS version, w.stream AS stream, w.type AS type, w.payload AS payload,
              {EventTexts.StoredTextsSql("w")} AS texts, w.person AS person,
              w.organisation AS organisation, w.role AS role, w.at AS at
            FROM {(isByRow ? $"({window}) a CROSS JOIN journal w" : $"({window}) w")}
            WHERE {_where}
            ORDER BY {(isByRow ? "a" : "w")}.{order} DESC LIMIT {_where.AddParameter((long)limit)}
            """
        );
    }

    /// <summary>Selects the page of events.</summary>
    public Statement EventPageQuery { get; }

    /// <summary>
    /// Selects the number of scanned events, and the position of the oldest one that the caller may see.
    /// </summary>
    public Statement ScannedCountAndOldestQuery { get; }

    /// <summary>True if the filter matches all scanned events, so that an incomplete page is the last one.</summary>
    public bool FilterMatchesAllScannedEvents { get; }

    /// <summary>Without statistics, PostgreSQL takes any range with two ends for narrow, and sorts all of it.</summary>
    private string PositionRangeCondition(long after, long before) =>
        after > 0
            ? $"s.position > {_where.AddParameter(after)} AND s.position < {_where.AddParameter(before)}"
            : $"s.position < {_where.AddParameter(before)}";

    /// <summary>
    /// The condition on a stream, which is ordered by version: only versions before the last event returned. A position
    /// in another stream matches nothing.
    /// </summary>
    private string EarlierVersionsCondition(long before, string stream) =>
        before == long.MaxValue
            ? ""
            : $" AND s.version < (SELECT b.version FROM journal b WHERE b.position = {_where.AddParameter(before)} AND b.stream = {_where.AddParameter(stream)})";
}
