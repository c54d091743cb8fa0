using System.Collections.Concurrent;
using System.Collections.Frozen;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.OpeningHours;

/// <summary>
/// Gives the centres with every acknowledged change. The agenda implements it, so that one query renews both.
/// </summary>
internal interface ICentreDirectorySource
{
    Task<CentreDirectory> CurrentDirectory(CancellationToken cancellation);
}

/// <summary>
/// The centres that are not closed for good. Immutable, apart from the opening statuses that it caches. Thread-safe.
/// </summary>
/// <param name="walkInsAt">What the agenda has at each centre for the rest of a day.</param>
internal sealed class CentreDirectory(
    IEnumerable<CentreWithHours> centresWithHours,
    Func<DateTimeOffset, ILookup<OrganisationId, WalkInItem>> walkInsAt
)
{
    private const int DaysKept = 7;

    /// <summary>For the coming week. For a Sunday, each page asks all centres without finding one open.</summary>
    private readonly ConcurrentDictionary<(OrganisationId Centre, DateOnly Day), ImmutableArray<Opening>> _hours =
        new();

    private OpenCentres? _openCentres;

    public FrozenDictionary<OrganisationId, CentreWithHours> CentresById { get; } =
        centresWithHours.ToFrozenDictionary(it => it.Id);

    /// <summary>
    /// The opening statuses of all centres at a moment. They are computed again only when one of them changes.
    /// </summary>
    public OpenCentres OpenCentresAt(DateTimeOffset now)
    {
        if (_openCentres is { } cachedCentres && cachedCentres.IsValidAt(now))
        {
            return cachedCentres;
        }

        OpenCentres computed = new(
            CentresById.Values.OrderBy(it => it.Id.Value, StringComparer.Ordinal),
            now,
            walkInsAt(now)
        );
        _openCentres = computed;
        return computed;
    }

    /// <summary>Those of some centres that are open on a day, in the given order.</summary>
    public IEnumerable<OpenHouse> CentresOpenOn(DateOnly day, IEnumerable<OrganisationId> centres, DateTimeOffset now)
    {
        var isKept = day.DayNumber - Oslo.DayOf(now).DayNumber is >= 0 and < DaysKept;
        foreach (var centre in centres.Where(CentresById.ContainsKey))
        {
            var openings = isKept ? _hours.GetOrAdd((centre, day), WalkInHoursOf) : WalkInHoursOf((centre, day));
            var left = openings.RemoveAll(it => it.Closes <= now);
            if (!left.IsEmpty)
            {
                yield return new(centre, new OpeningDay(day, left, Reason: null));
            }
        }
    }

    private ImmutableArray<Opening> WalkInHoursOf((OrganisationId Centre, DateOnly Day) key) =>
        OpeningDays.WalkInHours(CentresById[key.Centre].Hours, key.Day);
}
