using NetworkBackend.Updates;

namespace NetworkBackend.Selections.News;

/// <summary>A label of updates. Equal ones are shared, to save memory.</summary>
internal sealed record NewsLabel(string Kind, string Value)
{
    public bool IsFreeTag => Kind == LabelCriterion.Tag && SuggestedTag.IsFree(Value);

    public bool Matches(LabelCriterion criterion) =>
        Kind == criterion.LabelKind && criterion.LabelValues.Contains(Value);

    /// <summary>The label of every update that a centre publishes or co-publishes.</summary>
    public static NewsLabel PublishedByAnyCentre { get; } = new("any-centre", "");

    /// <summary>The label of every update that does not announce an activity.</summary>
    public static NewsLabel NotActivityAnnouncement { get; } = new("no-activity", "");
}

/// <summary>A label that an update has.</summary>
/// <param name="SinceTicks">Since when it is in the feed with it, in ticks.</param>
internal readonly record struct LabelWithStartTime(NewsLabel Label, long SinceTicks);

/// <summary>What selections need to know of an update that is or was in a feed. It has no texts.</summary>
/// <param name="FeedVersionAtJoining">The feed's version when it joined.</param>
/// <param name="JoinedTicks">
/// When it joined the feed, in ticks. Never before its publication, which it is for old imported news.
/// </param>
internal sealed record IndexedUpdate(
    UpdateId Id,
    long FeedVersionAtJoining,
    DateTimeOffset FirstPublishedAt,
    long JoinedTicks
)
{
    public ImmutableArray<LabelWithStartTime> Labels { get; init; } = [];

    /// <summary>The labels that it has lost since its publication.</summary>
    public ImmutableArray<NewsLabel> FormerLabels { get; init; } = [];

    /// <summary>When it last changed or left; null if it is as it joined.</summary>
    public DateTimeOffset? LastChangedOrLeftAt { get; init; }

    public bool HasLeftFeed { get; init; }

    /// <summary>True for a public update that a member owns. The selected feed may have no entry for it.</summary>
    public bool IsOwnedByMember { get; init; }

    /// <summary>True if it has had other texts.</summary>
    public bool HasHadOtherTexts { get; init; }

    /// <summary>True if it had a free tag that the public can no longer read.</summary>
    public bool HadFreeTagNoLongerPublic =>
        FormerLabels.Any(it => it.IsFreeTag) || (HasLeftFeed && Labels.Any(it => it.Label.IsFreeTag));

    /// <summary>
    /// The moments at which it can have entered a selection: when it joined, and whenever it got more labels.
    /// </summary>
    public IEnumerable<SelectionArrival> PossibleSelectionArrivals =>
        HasLeftFeed
            ? []
            : Labels
                .Select(it => it.SinceTicks)
                .Append(JoinedTicks)
                .Distinct()
                .Select(it => new SelectionArrival(it, this));

    /// <summary>The moment since which it has met all criteria; null if it does not meet them.</summary>
    public SelectionArrival? ArrivalSinceMeetingCriteria(ImmutableArray<LabelCriterion> criteria)
    {
        var entered = JoinedTicks;
        foreach (var criterion in criteria)
        {
            var met = long.MaxValue;
            foreach (var (label, since) in Labels)
            {
                met = label.Matches(criterion) ? Math.Min(met, since) : met;
            }

            entered = Math.Max(entered, met);
        }

        return HasLeftFeed || entered == long.MaxValue ? null : new(entered, this);
    }

    /// <summary>True if it has met each of the criteria at some time.</summary>
    public bool HasEverMatched(ImmutableArray<LabelCriterion> criteria) =>
        criteria.All(criterion =>
            Labels.Any(it => it.Label.Matches(criterion)) || FormerLabels.Any(it => it.Matches(criterion))
        );

    /// <summary>Adds <see cref="NewsLabel.PublishedByAnyCentre"/>, which follows from the labels of centres.</summary>
    public IndexedUpdate WithPublishedByAnyCentreLabel()
    {
        var since = Labels.Where(it => it.Label.Kind == LabelCriterion.Centre).Min(it => (long?)it.SinceTicks);
        if (since is not null)
        {
            return this with { Labels = Labels.Add(new(NewsLabel.PublishedByAnyCentre, since.Value)) };
        }

        var hadCentre = FormerLabels.Any(it => it.Kind == LabelCriterion.Centre);
        return hadCentre ? this with { FormerLabels = FormerLabels.Add(NewsLabel.PublishedByAnyCentre) } : this;
    }
}

/// <summary>A moment at which an update entered some selections.</summary>
/// <param name="Ticks">The moment.</param>
/// <param name="Item">The update.</param>
internal readonly record struct SelectionArrival(long Ticks, IndexedUpdate Item)
{
    public DateTimeOffset At => new(Ticks, TimeSpan.Zero);

    public (long Ticks, long Place) SortKey => (Ticks, Item.FeedVersionAtJoining);
}
