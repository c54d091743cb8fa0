using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Activities;

/// <summary>
/// Choice of a date by the organisers. The chosen date is set with an ordinary change of the activity's time.
/// </summary>
internal sealed partial record Activity
{
    private const int MaxDates = 20;

    /// <summary>Replaces the proposed dates. Answers about dates that remain are kept.</summary>
    public Decision<ActivityEvent> ReplaceProposedDates(Caller by, ImmutableArray<ActivityTime> dates)
    {
        var planned = dates.Select(ActivityInputValidation.ParseTimes).ToArray();
        if (CheckIsOrganiser(by) is { } refusal)
        {
            return refusal;
        }

        if (IsPublic)
        {
            return ActivityRefusals.TimeIsAShape;
        }

        if (planned.FirstOrDefault(it => it.Refusal is not null).Refusal is { } invalid)
        {
            return invalid;
        }

        var offered = planned
            .Select(it => it.Times!)
            .DistinctBy(it => it.Starts)
            .OrderBy(it => it.Starts)
            .ToImmutableArray();
        if (offered.Length > MaxDates || offered.Any(it => it.Starts is null))
        {
            return ActivityRefusals.NoTime;
        }

        var isUnchanged = offered
            .Select(it => it.Starts)
            .SequenceEqual(ProposedDates.Select(it => (DateTimeOffset?)it.Starts));
        return isUnchanged ? Decision.AlreadySo : new DatesOffered(offered);
    }

    /// <summary>Proposes one more date. With the first, the activity's own time becomes a proposal too.</summary>
    public Decision<ActivityEvent> AddProposedDate(Caller by, ActivityTime date)
    {
        // Without an end it keeps its length, as a course has to.
        if (Facts is not null && date is { Starts: { Local.Year: > 1 and < 9000 } start, Ends: null })
        {
            var end = Schedule.EndWhenMovedTo(Oslo.InstantOfLocalTime(start.Local.Value));
            date = date with { Ends = end is null ? null : new(end, null) };
        }

        var earlier =
            ProposedDates.IsEmpty && Facts?.Times is { Starts: { } starts, Ends: { } ends }
                ? [new(starts, ends, [])]
                : ProposedDates;
        return ReplaceProposedDates(by, [.. earlier.Select(TimeOf), date]);
    }

    /// <summary>Gives the activity one of the proposed dates. Its programme moves with it, by local time.</summary>
    public Decision<ActivityEvent> ChooseProposedDate(Caller by, DateTimeOffset starts, DateTimeOffset now)
    {
        if (ProposedDates.FirstOrDefault(it => it.Starts == starts) is not { } date)
        {
            return CheckIsOrganiser(by) ?? ActivityRefusals.NoTime;
        }

        var change = ActivityChange.None with { Time = TimeOf(date), Programme = ProgrammeMovedTo(date.Starts) };
        return ChangeFactsSeatsAndRules(by, basedOn: null, change, ActivityContext.Empty, now);
    }

    /// <summary>Records which of the proposed dates suit a centre.</summary>
    public Decision<ActivityEvent> RecordSuitableDates(
        Caller by,
        OrganisationId centre,
        ImmutableArray<DateTimeOffset> suiting
    ) =>
        CheckCanAnswer(by, centre) switch
        {
            { } refusal => refusal,
            _ when IsPublic => ActivityRefusals.TimeIsAShape,
            _ when ProposedDates
                    .Where(it => it.Suits.Contains(centre))
                    .Select(it => it.Starts)
                    .ToHashSet()
                    .SetEquals(suiting) => Decision.AlreadySo,
            _ => new DatesAnswered(
                centre,
                [.. suiting.Where(start => ProposedDates.Any(it => it.Starts == start)).Distinct().Order()]
            ),
        };

    private static ActivityTime TimeOf(DateOption date) =>
        new(new Moment(date.Starts, null), new Moment(date.Ends, null), Period: null);

    private ImmutableArray<ProgrammeSession> ProgrammeMovedTo(DateTimeOffset starts) =>
        [
            .. Schedule
                .ProgrammeWhenMovedTo(starts)
                .Select(session => new ProgrammeSession(
                    new Moment(session.Starts, null),
                    new Moment(session.Ends, null),
                    session.Title,
                    session.Track,
                    session.Room,
                    session.Speakers
                )),
        ];

    private ImmutableArray<DateOption> ApplyEvent(DatesOffered offered) =>
        [
            .. offered.Dates.Select(date => new DateOption(
                date.Starts!.Value,
                date.Ends!.Value,
                ProposedDates.FirstOrDefault(before => before.Starts == date.Starts)?.Suits ?? []
            )),
        ];

    private ImmutableArray<DateOption> ApplyEvent(DatesAnswered answered) =>
        [
            .. ProposedDates.Select(date =>
                date with
                {
                    Suits =
                    [
                        .. date.Suits.Remove(answered.Centre),
                        .. answered.Suiting.Contains(date.Starts) ? new[] { answered.Centre } : [],
                    ],
                }
            ),
        ];
}
