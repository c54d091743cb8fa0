using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Members;

namespace NetworkBackend.Silo.Demo;

/// <summary>Enters how many have visited the example centres' houses, with one command for each centre.</summary>
internal sealed class DemoVisits(IGrainFactory grains, TimeProvider clock)
{
    public Task CountVisits(DemoFile demo, CancellationToken cancellation) =>
        Task.WhenAll(demo.Centres.Select(it => CountVisits(demo, it, cancellation)));

    private async Task CountVisits(DemoFile demo, DemoFile.Centre centre, CancellationToken cancellation)
    {
        var usualVisits = demo.HouseVisits?.GetValueOrDefault(centre.Id) ?? 0;
        if (usualVisits == 0 || centre.Hours is not { } hours)
        {
            return;
        }

        var counts = DemoDates.VisitsInYear(hours.ToWeeklyTimes(), usualVisits, Oslo.DayOf(clock.GetUtcNow()));
        var grain = grains.VisitCounts(new OrganisationId(centre.Id));
        DemoSteps.ThrowIfRefused(
            await grain.RecordCounts(DemoSteps.CommandFor("visits", centre.Id), counts, cancellation)
        );
    }
}
