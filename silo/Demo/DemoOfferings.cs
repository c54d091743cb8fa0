using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Weekly;

namespace NetworkBackend.Silo.Demo;

/// <summary>Creates what the example centres have every week. Real centres write their own: an invented group would send people to a closed door.</summary>
internal sealed class DemoOfferings(IGrainFactory grains)
{
    public Task Load(DemoFile demo, CancellationToken cancellation) =>
        Task.WhenAll((demo.Offerings ?? []).Select(it => Load(demo, it, cancellation)));

    private async Task Load(DemoFile demo, DemoFile.Offering it, CancellationToken cancellation)
    {
        var location = it is { Town: not null, Venue: not null, Address: null } ? Location.At(new(it.Centre)) : null;
        OfferingFacts facts = new(
            it.Kind,
            demo.TextsOf(it.Centre, new("nb", it.Title, it.Text), it.English),
            [.. it.Topics ?? []],
            [.. it.ForWhom ?? []],
            [],
            null,
            WeeklyTimes.None with
            {
                Times = [.. (it.Times ?? []).Select(time => new WeeklyTime([.. time.Days], time.Starts, time.Ends))],
            },
            it.Access,
            new(it.Town, it.Venue, it.Address, [.. it.Facilities ?? []], location),
            it.FirstTime
        );
        facts = it.Tags is null ? facts : facts with { Tags = [.. it.Tags] };
        DemoSteps.Check(
            await grains
                .Offering(new($"off-{Digest.Of(it.Id, 20)}"))
                .Create(DemoSteps.CommandFor("offering", it.Id), new(it.Centre), facts, publish: true, cancellation)
        );
    }
}
