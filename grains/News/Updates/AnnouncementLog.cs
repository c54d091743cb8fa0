using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Callers;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Updates;

/// <summary>
/// Tells a source's changes of its announcement from those of staff. The event log has the command of each event, and
/// every release has begun the id of a source's command with the source's own id.
/// </summary>
internal sealed class AnnouncementLog(IReadModel readModel) : ISingleton
{
    /// <summary>The condition that the update <c>u</c> announces an activity.</summary>
    public const string IsOfActivity = """
        (SELECT 1 FROM journal a WHERE a.stream = 'update/u:' || u.id AND a.version = 1
          AND a.organisation IS NULL AND a.command LIKE 'act-%:announce%') IS NOT NULL
        """;

    /// <summary>The condition that the update <c>u</c> announces an activity or a joint text.</summary>
    public const string IsAnnouncement = """
        (SELECT 1 FROM journal a WHERE a.stream = 'update/u:' || u.id AND a.version = 1
          AND a.organisation IS NULL AND a.command LIKE '%:announce%') IS NOT NULL
        """;

    private const string Marker = ":announce";

    /// <summary>A source's command. The same occasion gives the same command.</summary>
    public static Command CommandOf(string source, string occasion) =>
        new(Caller.System, $"{source}{Marker}@{occasion}", Fingerprint: "");

    /// <summary>The activity that an update announces, also an unlisted one; null for other updates.</summary>
    public async Task<ActivityId?> ActivityOf(UpdateId update, CancellationToken cancellation)
    {
        var events = await Events(update, cancellation);
        return events is [{ Source: { } source }, ..] && ActivityId.TryFrom(source, out var id) ? id : null;
    }

    public async Task<bool> IsWithdrawnByStaff(UpdateId update, CancellationToken cancellation) =>
        (await Events(update, cancellation)).Any(it => it is { Type: "update.withdrawn", Source: null });

    public async Task<HashSet<long>> VersionsBySource(UpdateId update, CancellationToken cancellation) =>
        [.. (await Events(update, cancellation)).Where(it => it.Source is not null).Select(it => it.Version)];

    private static string? SourceOf(IRow row)
    {
        var parts = row.TextOrNull("command")?.Split(Marker);
        return row.TextOrNull("organisation") is null && parts is [var source, _] ? source : null;
    }

    private Task<ImmutableArray<Entry>> Events(UpdateId update, CancellationToken cancellation)
    {
        var stream = $"update/u:{update}";
        return readModel.Query(
            $"SELECT version, type, organisation, command FROM journal WHERE stream = {stream} ORDER BY version",
            row => new Entry(row.Long("version"), row.Text("type"), SourceOf(row)), cancellation);
    }

    private sealed record Entry(long Version, string Type, string? Source);
}
