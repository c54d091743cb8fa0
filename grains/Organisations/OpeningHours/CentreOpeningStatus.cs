using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Offerings;

namespace NetworkBackend.OpeningHours;

/// <summary>
/// The opening status of one centre at a moment, from its opening hours and the walk-in items on its premises. Pure.
/// </summary>
internal static class CentreOpeningStatus
{
    /// <param name="items">
    /// The centre's walk-in items for the rest of the day: public offerings and activities that need no sign-up or
    /// call, have the state <c>on</c> in the agenda, and have not ended.
    /// </param>
    /// <param name="now">The moment.</param>
    public static OpeningStatus ComputeAt(CentreWithHours centre, IEnumerable<WalkInItem> items, DateTimeOffset now)
    {
        var door = StatusFromHours(centre, now);
        if (door.State == DoorState.Open || WalkInItemToShow(items, now) is not { } item)
        {
            return door;
        }

        // An item that is not named now can take over when it begins.
        var moments = items.Select(it => it.Starts).Append(item.Ends);
        return door with
        {
            WalkIn = item,
            IsOpenForItem = MakesCentreCountAsOpen(item, now),
            ChangesAt = NextChangeTime(door, moments, now),
        };
    }

    private static OpeningStatus StatusFromHours(CentreWithHours centre, DateTimeOffset now)
    {
        var (state, opening, next, changesAt) = OpeningDays.StateAt(centre.Hours, now);
        OpeningStatus door = new(
            centre.Id,
            state,
            opening,
            next,
            changesAt,
            centre.Town,
            centre.Address,
            centre.Telephone,
            Distance: null
        )
        {
            StepFree = centre.Hours?.StepFree ?? StepFreeEntrance.NotStated,
        };
        if (state != DoorState.RingFirst || OpeningDays.CurrentOrNextOpening(centre.Hours, now) is not { } staffed)
        {
            return door;
        }

        return door with
        {
            Staffed = staffed,
            ChangesAt = NextChangeTime(door, [staffed.Opens, staffed.Closes], now),
        };
    }

    /// <summary>
    /// The first that people can come to. Among simultaneous items, the audience decides, and then the later end.
    /// </summary>
    private static WalkInItem? WalkInItemToShow(IEnumerable<WalkInItem> items, DateTimeOffset now) =>
        items
            .OrderBy(IsMultiDayActivity)
            .ThenBy(it => it.Starts > now ? it.Starts : now)
            .ThenByDescending(IsForPeopleWithLivedExperience)
            .ThenByDescending(it => it.Ends)
            .FirstOrDefault();

    private static bool MakesCentreCountAsOpen(WalkInItem item, DateTimeOffset now) =>
        item.Starts <= now && IsForPeopleWithLivedExperience(item) && !IsMultiDayActivity(item);

    private static bool IsForPeopleWithLivedExperience(WalkInItem item) =>
        item.ForWhom.IsEmpty || item.ForWhom.Contains(ForWhom.Users);

    /// <summary>
    /// An exhibition from Monday to Friday does not say when the centre is unlocked, and would show it as open all
    /// night.
    /// </summary>
    private static bool IsMultiDayActivity(WalkInItem item) =>
        item.Activity is not null && item.Ends - item.Starts > TimeSpan.FromDays(1);

    private static DateTimeOffset NextChangeTime(
        OpeningStatus door,
        IEnumerable<DateTimeOffset> moments,
        DateTimeOffset now
    ) => Oslo.ToLocalTime(moments.Where(it => it > now).Append(door.ChangesAt).Min());
}
