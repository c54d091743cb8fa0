using NetworkBackend.Activities;
using NetworkBackend.Lists.Rows;
using NetworkBackend.Offerings;

namespace NetworkBackend.Lists.Matching;

/// <summary>What a centre has, by name.</summary>
/// <param name="offerings">All its offerings.</param>
/// <param name="activities">The activities that it organises.</param>
internal sealed class StoredProgramme(
    ImmutableArray<OfferingView> offerings,
    ImmutableArray<ActivityView> activities,
    DateTimeOffset now
)
{
    private readonly ILookup<string, OfferingView> _groups = (
        from offering in offerings
        where offering.State != OfferingState.Ended
        from name in offering.Facts.Texts.SelectMany(it => NamesOf(it.Title)).Distinct()
        select (name, offering)
    ).ToLookup(it => it.name, it => it.offering);

    private readonly ILookup<string, ActivityView> _activities = activities
        .SelectMany(it => NamesOf(it.Profile.Title), (activity, name) => (name, activity))
        .ToLookup(it => it.name, it => it.activity);

    public DateTimeOffset Now => now;

    public DateOnly Today { get; } = DateOnly.FromDateTime(ActivityDates.ToLocal(now));

    /// <summary>The groups that people find on the site.</summary>
    public IEnumerable<OfferingView> RunningGroups =>
        offerings.Where(it => it.State == OfferingState.Published && !HasRunOut(it));

    /// <summary>Last term's group counts only if none of that name is running.</summary>
    public OfferingView[] GroupsNamed(string title)
    {
        OfferingView[] namesakes = [.. _groups[Names.Normalise(title)]];
        return namesakes.All(HasRunOut) ? namesakes : [.. namesakes.Where(it => !HasRunOut(it))];
    }

    public bool HasEndedGroupNamed(string title) =>
        offerings.Any(it =>
            it.State == OfferingState.Ended
            && it.Facts.Texts.Any(text => NamesOf(text.Title).Contains(Names.Normalise(title)))
        );

    public ActivityView[] ActivitiesNamed(string title) => [.. _activities[Names.Normalise(title)]];

    /// <summary>True if it is not over, and is not called off.</summary>
    public bool IsComing(ActivityView activity) => activity.State != ActivityState.Cancelled && !activity.IsOver(now);

    /// <summary>A row loses the conditions after its name, so a stored title is also found without them.</summary>
    private static IEnumerable<string> NamesOf(string title) =>
        new[] { title, ListedName.Parse(title).Name }.Select(Names.Normalise).Distinct();

    private bool HasRunOut(OfferingView offering) => WeeklySlots.LastDayOf(offering.Facts.Times) < Today;
}
