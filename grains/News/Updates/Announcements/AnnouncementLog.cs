using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Updates;

/// <summary>
/// Tells a source's changes of its announcement from those of staff. The event log has the command of each event, and
/// every release has begun the id of a source's command with the source's own id.
/// </summary>
internal sealed class AnnouncementLog(IReadModel readModel) : ISingleton
{
    private const string Marker = ":announce";

    /// <summary>A source's command. The same occasion gives the same command.</summary>
    public static Command CommandForSource(string source, string occasion) =>
        new(Caller.System, $"{source}{Marker}@{occasion}", Fingerprint: "");

    /// <summary>The id of the source that gave a command; null for other commands.</summary>
    public static string? AnnouncedItemIdOf(string? command) =>
        command?.Split(Marker) is [var source, _] ? source : null;

    /// <summary>The organisation whose erasure made a version of a source; null if a restore repeated it.</summary>
    /// <param name="responsible">The organisation for which an operator acts.</param>
    public async Task<OrganisationId?> FindEraser(string sourceStream, long version, OrganisationId responsible)
    {
        var events = await readModel.Query(
            $"SELECT organisation, command FROM journal WHERE stream = {sourceStream} AND version = {version}",
            row => (Organisation: row.IdOrNull<OrganisationId>("organisation"), Command: row.TextOrNull("command")),
            CancellationToken.None
        );
        var erasure = events.Single();
        return RestoreCommands.IsRepetition(erasure.Command) ? null : erasure.Organisation ?? responsible;
    }

    public async Task<bool> IsWithdrawnByStaff(UpdateId update, CancellationToken cancellation) =>
        (await ReadEvents(update, cancellation)).Any(it => it is { Type: "update.withdrawn", CommandSourceId: null });

    public async Task<HashSet<long>> VersionsWrittenByAnnouncedItem(UpdateId update, CancellationToken cancellation) =>
        [
            .. (await ReadEvents(update, cancellation))
                .Where(it => it.CommandSourceId is not null)
                .Select(it => it.Version),
        ];

    private static string? AnnouncedItemIdOf(IRow row) =>
        row.TextOrNull("organisation") is null ? AnnouncedItemIdOf(row.TextOrNull("command")) : null;

    private Task<ImmutableArray<LoggedEvent>> ReadEvents(UpdateId update, CancellationToken cancellation)
    {
        var stream = $"update/u:{update}";
        return readModel.Query(
            $"SELECT version, type, organisation, command FROM journal WHERE stream = {stream} ORDER BY version",
            row => new LoggedEvent(row.Long("version"), row.Text("type"), AnnouncedItemIdOf(row)),
            cancellation
        );
    }

    private sealed record LoggedEvent(long Version, string Type, string? CommandSourceId);
}
