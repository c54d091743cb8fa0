using NetworkBackend.Activities;
using NetworkBackend.Deadlines;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Activities.Editing;

/// <summary>Reads the seats of an activity from the forms of the desk.</summary>
internal static class ActivitySeats
{
    /// <summary>The seats of a new activity.</summary>
    public static SeatPlan ReadNewSeatPlan(DeskRequest request, ActivityFormat format) =>
        SeatPlanForFormat(
            format,
            new(ReadSeatLimit(request, "plasser"), []),
            new(ReadSeatLimit(request, "nettplasser"), [])
        );

    /// <summary>The seats after a change; null if they stay. Reserved seats follow into another format.</summary>
    public static SeatPlan? ReadChangedSeatPlan(DeskRequest request, ActivityView activity, ActivityFormat format)
    {
        var storedPlans = activity.Pools.Select(it => new PoolPlan(it.Capacity, it.Shares)).ToArray();
        var centres = CentresWithShareField(activity);
        var shares =
            from centre in centres
            let kept = request.ReadNumber($"holdt-{centre}")
            where kept > 0
            select new SeatShare(centre, kept.Value);
        var keepsShares = centres.IsEmpty || shares.ToHashSet().SetEquals(storedPlans[0].Shares);
        var wasHybrid = activity.Format == ActivityFormat.Hybrid;
        PoolPlan first = new(ReadSeatLimit(request, "plasser"), keepsShares ? storedPlans[0].Shares : [.. shares]);
        PoolPlan online = new(ReadSeatLimit(request, "nettplasser"), wasHybrid ? storedPlans[^1].Shares : []);
        var plan = SeatPlanForFormat(format, wasHybrid && format == ActivityFormat.Digital ? online : first, online);
        if (plan.Equals(SeatPlanForFormat(activity.Format, storedPlans[0], storedPlans[^1])))
        {
            return null;
        }

        var hasShares = !first.Shares.IsEmpty || !online.Shares.IsEmpty;
        return hasShares ? plan with { SharesUntil = ReservedSeatsDeadline(activity, request.Context.Site.Now) } : plan;
    }

    /// <summary>Empty for an owner alone. A centre keeps its share when its invitation is taken back.</summary>
    public static ImmutableArray<OrganisationId> CentresWithShareField(ActivityView activity)
    {
        var withShares = activity.Pools[0].Shares.Select(it => it.Centre);
        ImmutableArray<OrganisationId> centres = [.. activity.Organisers.Select(it => it.Id).Union(withShares)];
        return centres.Length > 1 ? centres : [];
    }

    /// <summary>The number in a field; null for no limit.</summary>
    private static int? ReadSeatLimit(DeskRequest request, string field) =>
        request.ReadNumber(field) is > 0 and var seats ? seats : null;

    private static SeatPlan SeatPlanForFormat(ActivityFormat format, PoolPlan first, PoolPlan online) =>
        format switch
        {
            ActivityFormat.Physical => new(first, Digital: null, SharesUntil: null),
            ActivityFormat.Digital => new(Physical: null, first, SharesUntil: null),
            _ => new(first, online, SharesUntil: null),
        };

    /// <summary>A week before the activity, or halfway to it if it starts within two weeks.</summary>
    private static Moment? ReservedSeatsDeadline(ActivityView activity, DateTimeOffset now) =>
        activity.Starts is { } starts
            ? new(starts - new[] { TimeSpan.FromDays(7), (starts - now) / 2 }.Min(), null)
            : null;
}
