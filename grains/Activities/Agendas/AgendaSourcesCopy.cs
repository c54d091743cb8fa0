using NetworkBackend.Changes;
using NetworkBackend.OpeningHours;

namespace NetworkBackend.Agendas;

/// <summary>
/// Keeps the sources of the agenda in this silo's memory. Each use first asks the public change log what has changed,
/// and reads only that again, so the copy includes everything that was acknowledged (docs/design/feeds.md#the-agenda).
/// Thread-safe: of callers that meet, one renews the copy, and the others use its result. Public responses of one
/// version share that question (<see cref="VersionCheck"/>).
/// </summary>
/// <remarks>
/// <para>Rejected alternative: A table with a row for each date. It would have to be regenerated whenever a centre's
/// closed days change, and extended as time passes.</para>
/// <para>Rejected alternative: Cancelling each date when a centre closes. It takes many writes that can stop halfway,
/// and misses offerings that are added later.</para>
/// <para>Rejected alternative: One grain that holds the agenda and is notified of changes. Readers on other silos could
/// query it before it had learned of a change, and it would be a bottleneck.</para>
/// </remarks>
internal sealed class AgendaSourcesCopy(IReadModel readModel, AgendaRows rows, TimeProvider clock)
    : ICentreDirectorySource,
        ISingleton,
        IDisposable
{
    /// <summary>After more changes than these, everything is read again.</summary>
    private const int MaxChanges = 500;

    /// <summary>Erasures that are repeated after a restore are no public changes, and must still take effect.</summary>
    private static readonly TimeSpan maxAge = TimeSpan.FromMinutes(5);

    private readonly SemaphoreSlim _renewing = new(1);
    private LoadedSources? _copy;
    private volatile VersionCheck? _lastCheck;

    public async Task<AgendaSources> CurrentDirectory(CancellationToken cancellation)
    {
        var check = VersionCheck.Begin(clock.GetUtcNow());
        if (check is null)
        {
            return await GetUpToDateSources(cancellation);
        }

        if (!check.IsCoveredBy(_lastCheck))
        {
            await GetUpToDateSources(cancellation);
            _lastCheck = check;
        }

        return Volatile.Read(ref _copy)!.Sources;
    }

    async Task<CentreDirectory> ICentreDirectorySource.CurrentDirectory(CancellationToken cancellation) =>
        (await CurrentDirectory(cancellation)).Directory;

    public void Dispose() => _renewing.Dispose();

    private async Task<AgendaSources> GetUpToDateSources(CancellationToken cancellation)
    {
        // The position that the result must include: the newest one that this call saw first.
        long? needed = null;
        while (true)
        {
            var knownSources = Volatile.Read(ref _copy);
            if (knownSources?.ChangeLogPosition >= needed)
            {
                return knownSources.Sources;
            }

            var changes =
                knownSources is not null && clock.GetElapsedTime(knownSources.FullLoadTimestamp) < maxAge
                    ? await LoadChangesSince(knownSources, cancellation)
                    : null;
            if (changes is [])
            {
                return knownSources!.Sources;
            }

            needed ??= changes?[^1].Position;
            if (await RenewCopy(knownSources, changes, cancellation) is { } renewed)
            {
                return renewed.Sources;
            }
        }
    }

    /// <summary>
    /// Applies the changes, or reads everything if there is no list of them. Null if another caller has replaced the
    /// copy meanwhile.
    /// </summary>
    private async Task<LoadedSources?> RenewCopy(
        LoadedSources? knownSources,
        IReadOnlyList<ChangeLogEntry>? changes,
        CancellationToken cancellation
    )
    {
        await _renewing.WaitAsync(cancellation);
        try
        {
            if (!ReferenceEquals(knownSources, _copy))
            {
                return null;
            }

            LoadedSources renewed;
            if (knownSources is null || changes is null)
            {
                renewed = await LoadAll(cancellation);
            }
            else
            {
                var changedIds = changes.ToLookup(it => it.ResourceType, it => it.ResourceId);
                var sources = await ApplyChanges(knownSources.Sources, changedIds, cancellation);
                renewed = new(sources, changes[^1].Position, knownSources.FullLoadTimestamp);
            }

            Volatile.Write(ref _copy, renewed);
            return renewed;
        }
        finally
        {
            _renewing.Release();
        }
    }

    /// <summary>The position is read first: rows that are newer than it are merely read once more.</summary>
    private async Task<LoadedSources> LoadAll(CancellationToken cancellation)
    {
        var started = clock.GetTimestamp();
        var last = await readModel.Query(
            $"SELECT seq FROM change ORDER BY seq DESC LIMIT 1",
            row => row.Long("seq"),
            cancellation
        );
        AgendaSources sources = new(
            await rows.LoadCentres(null, cancellation),
            await rows.LoadOfferings(null, cancellation),
            await rows.LoadActivities(null, cancellation)
        );
        return new(sources, last.SingleOrDefault(), started);
    }

    /// <summary>Null if too much has changed.</summary>
    private async Task<IReadOnlyList<ChangeLogEntry>?> LoadChangesSince(
        LoadedSources knownSources,
        CancellationToken cancellation
    )
    {
        var changes = await readModel.Query(
            $"SELECT seq, resource, id FROM change WHERE seq > {knownSources.ChangeLogPosition} ORDER BY seq LIMIT {MaxChanges + 1L}",
            row => new ChangeLogEntry(row.Long("seq"), row.Text("resource"), row.Text("id")),
            cancellation
        );
        return changes.Length > MaxChanges ? null : changes;
    }

    private async Task<AgendaSources> ApplyChanges(
        AgendaSources sources,
        ILookup<string, string> changed,
        CancellationToken cancellation
    )
    {
        if (!changed.Contains("centre") && !changed.Contains("offering") && !changed.Contains("activity"))
        {
            return sources;
        }

        return new(
            await ReloadChanged(
                sources.CentresById.Values,
                it => it.Id.Value,
                [.. changed["centre"]],
                ids => rows.LoadCentres(ids, cancellation)
            ),
            await ReloadChanged(
                sources.Offerings.Select(it => it.View),
                it => it.Id.Value,
                [.. changed["offering"]],
                ids => rows.LoadOfferings(ids, cancellation)
            ),
            await ReloadChanged(
                sources.Activities.Select(it => it.View),
                it => it.Id.Value,
                [.. changed["activity"]],
                ids => rows.LoadActivities(ids, cancellation)
            ),
            sources
        );
    }

    /// <summary>What is no longer public is not read again, and so leaves.</summary>
    private static async Task<IEnumerable<T>> ReloadChanged<T>(
        IEnumerable<T> known,
        Func<T, string> idOf,
        HashSet<string> changed,
        Func<IReadOnlyCollection<string>, Task<ImmutableArray<T>>> read
    ) => changed.Count == 0 ? known : known.Where(it => !changed.Contains(idOf(it))).Concat(await read(changed));

    /// <summary>An entry of the change log.</summary>
    private sealed record ChangeLogEntry(long Position, string ResourceType, string ResourceId);

    /// <param name="ChangeLogPosition">They include all public changes up to this one.</param>
    /// <param name="FullLoadTimestamp">When they were last read whole, as a timestamp of the clock.</param>
    private sealed record LoadedSources(AgendaSources Sources, long ChangeLogPosition, long FullLoadTimestamp);
}
