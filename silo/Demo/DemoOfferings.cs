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

    private async Task Load(DemoFile demo, DemoFile.Offering offering, CancellationToken cancellation)
    {
        var location = offering is { Town: not null, Venue: not null, Address: null }
            ? Location.At(new(offering.Centre))
            : null;
        OfferingFacts facts = new(
            offering.Kind,
            demo.TextsOf(offering.Centre, new("nb", offering.Title, offering.Text), offering.English),
            [.. offering.Topics ?? []],
            [.. offering.ForWhom ?? []],
            Languages: [],
            Price: null,
            WeeklyTimes.None with
            {
                Times =
                [
                    .. (offering.Times ?? []).Select(time => new WeeklyTime([.. time.Days], time.Starts, time.Ends)),
                ],
            },
            offering.Access,
            new(offering.Town, offering.Venue, offering.Address, [.. offering.Facilities ?? []], location),
            offering.FirstTime
        );
        facts = offering.Tags is null ? facts : facts with { Tags = [.. offering.Tags] };
        DemoSteps.Check(
            await grains
                .Offering(new($"off-{Digest.Of(offering.Id, 20)}"))
                .Create(
                    DemoSteps.CommandFor("offering", offering.Id),
                    new(offering.Centre),
                    facts,
                    publish: true,
                    cancellation
                )
        );
    }
}
