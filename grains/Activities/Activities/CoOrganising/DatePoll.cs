using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Activities;

/// <summary>The dates among which the organisers choose, and which centres each of them suits. Pure.</summary>
/// <param name="Dates">In chronological order.</param>
internal sealed record DatePoll(ImmutableArray<DateOption> Dates)
{
    private const int MaxDates = 20;

    public static DatePoll None { get; } = new(Dates: []);

    public static ActivityTime TimeOf(DateOption date) =>
        new(new Moment(date.Starts, null), new Moment(date.Ends, null), Period: null);

    public DateOption? Find(DateTimeOffset starts) => Dates.FirstOrDefault(it => it.Starts == starts);

    /// <summary>Replaces the dates. Answers about dates that remain are kept.</summary>
    public Decision<ActivityEvent> Replace(ImmutableArray<ActivityTime> dates)
    {
        var parsed = dates.Select(ActivityInputValidation.ParseTimes).ToArray();
        if (parsed.FirstOrDefault(it => it.Refusal is not null).Refusal is { } invalid)
        {
            return invalid;
        }

        var offered = parsed
            .Select(it => it.Times!)
            .DistinctBy(it => it.Starts)
            .OrderBy(it => it.Starts)
            .ToImmutableArray();
        if (offered.Length > MaxDates || offered.Any(it => it.Starts is null))
        {
            return ActivityRefusals.NoTime;
        }

        var isUnchanged = offered.Select(it => it.Starts!.Value).SequenceEqual(Dates.Select(it => it.Starts));
        return isUnchanged ? Decision.AlreadySo : new DatesOffered(offered);
    }

    /// <summary>Adds one date. With the first, the activity's own time becomes a proposal too.</summary>
    public Decision<ActivityEvent> Add(ActivityTime date, PlannedTime ownTime, Schedule schedule)
    {
        // Without an end it keeps its length, as a course has to.
        if (date is { Starts: { Local.Year: > 1 and < 9000 } start, Ends: null })
        {
            var end = schedule.EndWhenMovedTo(Oslo.InstantOfLocalTime(start.Local.Value));
            date = date with { Ends = end is null ? null : new(end, null) };
        }

        var earlier =
            Dates.IsEmpty && ownTime is { Starts: { } starts, Ends: { } ends } ? [new(starts, ends, [])] : Dates;
        return Replace([.. earlier.Select(TimeOf), date]);
    }

    /// <summary>Records which dates suit a centre, by their starts. Others than the proposed ones are ignored.</summary>
    public Decision<ActivityEvent> Answer(OrganisationId centre, ImmutableArray<DateTimeOffset> suiting)
    {
        var suitedBefore = Dates.Where(it => it.Suits.Contains(centre)).Select(it => it.Starts).ToHashSet();
        var proposed = suiting.Where(it => Find(it) is not null).Distinct().Order();
        return suitedBefore.SetEquals(suiting) ? Decision.AlreadySo : new DatesAnswered(centre, [.. proposed]);
    }

    public DatePoll With(DatesOffered offered)
    {
        var dates = offered.Dates.Select(date => new DateOption(
            date.Starts!.Value,
            date.Ends!.Value,
            Find(date.Starts.Value)?.Suits ?? []
        ));
        return new([.. dates]);
    }

    public DatePoll With(DatesAnswered answered)
    {
        var dates = WithoutAnswerOf(answered.Centre)
            .Dates.Select(date =>
                answered.Suiting.Contains(date.Starts) ? date with { Suits = date.Suits.Add(answered.Centre) } : date
            );
        return new([.. dates]);
    }

    public DatePoll WithoutAnswerOf(OrganisationId centre) =>
        new([.. Dates.Select(it => it with { Suits = it.Suits.Remove(centre) })]);
}
