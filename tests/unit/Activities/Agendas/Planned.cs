using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Centres;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Updates;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Agendas;

/// <summary>
/// A centre in Hamar that is open on weekdays from 9 to 15, its café on Tuesdays and Thursdays, and its course. It is
/// Monday 7 December 2026.
/// </summary>
internal static class Planned
{
    public static DateOnly Monday { get; } = new(2026, 12, 7);

    public static DateOnly Tuesday { get; } = Monday.AddDays(1);

    public static DateTimeOffset Now { get; } = At(Monday, 8);

    public static CentreWithHours Centre { get; } =
        new(
            new("sagatun"),
            new(
                CentreKind.Local,
                "Sagatun",
                null,
                "Hamar",
                "Innlandet",
                null,
                [],
                [],
                null,
                CentreContact.None with
                {
                    Address = "Storgata 12B, 2317 Hamar",
                }
            ),
            new(
                new(
                    [
                        new(
                            [
                                DayOfWeek.Monday,
                                DayOfWeek.Tuesday,
                                DayOfWeek.Wednesday,
                                DayOfWeek.Thursday,
                                DayOfWeek.Friday,
                            ],
                            new(9, 0),
                            new(15, 0)
                        ),
                    ],
                    []
                ),
                Visits.WalkIn
            )
        );

    public static OfferingView Cafe { get; } =
        new(
            new("off-aaaaaaaa"),
            Version: 1,
            Centre.Id,
            OfferingState.Published,
            new(
                OfferingKind.DropIn,
                [new("nb", "Kafé", "")],
                [],
                [],
                [],
                null,
                new([new([DayOfWeek.Tuesday, DayOfWeek.Thursday], new(11, 0), new(13, 0))], []),
                OfferingAccess.WalkIn,
                new("Hamar", null, null, []),
                null,
                Monday
            ),
            Now,
            Years: [],
            Counts: []
        );

    public static ActivityView Course { get; } =
        new(
            new("act-aaaaaaaa"),
            Revision: 1,
            ActivityState.Confirmed,
            Centre.Id,
            new(ActivityKind.Course, "Kurs", "nb", null, null, null, null, null, FundingStatus.NotNeeded, [], []),
            ActivityFormat.Physical,
            At(Tuesday, 17),
            At(Tuesday, 19),
            Period: null,
            Programme: [],
            [new(Centre.Id, ConsentState.Owner)],
            Pools: [],
            Rules: null!,
            Reason: null,
            Now,
            Now,
            Sequence: 0,
            At(Tuesday, 17),
            IsFull: false
        );

    public static DateTimeOffset At(DateOnly day, int hour) => Oslo.InstantOfLocalTime(day.ToDateTime(new(hour, 0)));

    public static CentreWithHours With(this CentreWithHours centre, WeeklyException days) =>
        centre with
        {
            Hours = centre.Hours! with { Week = centre.Hours.Week.With(days) },
        };

    public static OfferingView With(this OfferingView offering, Func<WeeklyTimes, WeeklyTimes> change) =>
        offering with
        {
            Facts = offering.Facts with { Times = change(offering.Facts.Times) },
        };

    public static ImmutableArray<Occurrence> Listed(
        AgendaSelection selection,
        CentreWithHours centre,
        OfferingView[] offerings,
        params ActivityView[] activities
    ) => new SelectedAgenda(new([centre], offerings, activities), selection, Now).UpcomingPage(null, 1000).Items;
}
