using NetworkBackend.Agendas;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Members;
using NetworkBackend.Offerings;
using NetworkBackend.Weekly;

namespace NetworkBackend.Silo.Demo;

/// <summary>
/// Creates the offerings of the example centres. Real centres write their own: people would come in vain to an invented
/// group.
/// </summary>
internal sealed class DemoOfferings(IGrainFactory grains, TimeProvider clock)
{
    /// <summary>Each figure is an event, so a longer history would slow the first start.</summary>
    private const int DaysWithFigures = 21;

    private DateOnly Today => Oslo.DayOf(clock.GetUtcNow());

    public Task CreateOfferings(DemoFile demo, CancellationToken cancellation) =>
        Task.WhenAll((demo.Offerings ?? []).Select(it => CreateWithFiguresAndNote(demo, it, cancellation)));

    /// <summary>A group with figures begins with the first of them, so that the year lacks none.</summary>
    public static WeeklyTimes TimesOf(DemoFile demo, DemoFile.Offering offering, DateOnly today)
    {
        var times = offering.Times ?? [];
        var hasFigures = demo.Attendance?.ContainsKey(offering.Id) == true;
        var first = hasFigures ? today.AddDays(-DaysWithFigures) : today;
        var holidays = offering.AlsoOnHolidays ? DemoDates.HolidaysInYearFrom(first) : [];
        ImmutableArray<TimeOfDay> timesOfDay = [.. times.Select(it => new TimeOfDay(it.Starts, it.Ends))];
        return new(
            Times: [.. times.Select(it => new WeeklyTime([.. it.Days], it.Starts, it.Ends))],
            Exceptions: [.. holidays.Select(it => new WeeklyException(it, Until: null, timesOfDay))],
            From: hasFigures ? first : null
        );
    }

    private async Task CreateWithFiguresAndNote(
        DemoFile demo,
        DemoFile.Offering offering,
        CancellationToken cancellation
    )
    {
        var today = Today;
        var times = TimesOf(demo, offering, today);
        var grain = grains.Offering(new($"off-{Digest.Of(offering.Id, 20)}"));
        DemoSteps.ThrowIfRefused(
            await grain.Create(
                DemoSteps.CommandFor("offering", offering.Id),
                new OrganisationId(offering.Centre),
                FactsOf(demo, offering, times),
                publish: true,
                cancellation
            )
        );
        if (demo.Attendance?.TryGetValue(offering.Id, out var usualPeople) == true)
        {
            var counts = DemoDates.CountsSinceStart(times, usualPeople, today);
            var command = DemoSteps.CommandFor("count", offering.Id);
            DemoSteps.ThrowIfRefused(await grain.RecordHeadCounts(command, counts, cancellation));
        }

        if (demo.DateNotes?.GetValueOrDefault(offering.Id) is { } text && DemoDates.NextDate(times, Today) is { } day)
        {
            await WriteNote(grain, offering, new DateNote(day, text), cancellation);
        }
    }

    private async Task WriteNote(
        IOfferingGrain grain,
        DemoFile.Offering offering,
        DateNote note,
        CancellationToken cancellation
    )
    {
        var outcome = await grain.SetDateNote(DemoSteps.CommandFor("note", offering.Id), note, cancellation);

        // A note for a day that has just ended is refused, which must not stop a start at midnight.
        if (note.Day >= Today)
        {
            DemoSteps.ThrowIfRefused(outcome);
        }
    }

    private static OfferingFacts FactsOf(DemoFile demo, DemoFile.Offering offering, WeeklyTimes times)
    {
        var location = offering is { Town: not null, Venue: not null, Address: null }
            ? Location.At(new OrganisationId(offering.Centre))
            : null;
        OfferingFacts facts = new(
            offering.Kind,
            demo.TextsWithExampleNotice(offering.Centre, new("nb", offering.Title, offering.Text), offering.English),
            [.. offering.Topics ?? []],
            [.. offering.ForWhom ?? []],
            Languages: [],
            Price: null,
            times,
            offering.Access,
            new OfferingPlace(
                offering.Town,
                offering.Venue,
                offering.Address,
                [.. offering.Facilities ?? []],
                location
            ),
            offering.FirstTime
        );
        return offering.Tags is null ? facts : facts with { Tags = [.. offering.Tags] };
    }
}
