using NetworkBackend.Agendas;
using NetworkBackend.Members;
using NetworkBackend.Offerings;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Weekly;

namespace NetworkBackend.Silo.Demo;

/// <summary>
/// Creates the offerings of the example centres. Real centres write their own: people would come in vain to an invented
/// group.
/// </summary>
internal sealed class DemoOfferings(IGrainFactory grains)
{
    public Task CreateOfferings(DemoFile demo, CancellationToken cancellation) =>
        Task.WhenAll((demo.Offerings ?? []).Select(it => CreateOfferings(demo, it, cancellation)));

    private async Task CreateOfferings(DemoFile demo, DemoFile.Offering offering, CancellationToken cancellation)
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
            WeeklyTimes.None with
            {
                Times =
                [
                    .. (offering.Times ?? []).Select(time => new WeeklyTime([.. time.Days], time.Starts, time.Ends)),
                ],
            },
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
        facts = offering.Tags is null ? facts : facts with { Tags = [.. offering.Tags] };
        DemoSteps.ThrowIfRefused(
            await grains
                .Offering(new($"off-{Digest.Of(offering.Id, 20)}"))
                .Create(
                    DemoSteps.CommandFor("offering", offering.Id),
                    new OrganisationId(offering.Centre),
                    facts,
                    publish: true,
                    cancellation
                )
        );
    }
}
