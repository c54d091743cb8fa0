using NetworkBackend.Consultations;
using NetworkBackend.Tests.Silo;
using static NetworkBackend.Tests.Consultations.Example;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Consultations;

/// <summary>How many have signed of how many, and how many days there are left, on both databases.</summary>
[Trait("Size", "rest")]
public class TellingHowFarItIs
{
    private static readonly OrganisationId agder = new("rom-agder");
    private static readonly OrganisationId[] centres = [Kbt, Varres, Bikuben, Sagatun, agder];
    private static readonly DateTimeOffset deadline = new(2025, 6, 1, 10, 0, 0, TimeSpan.Zero);
    private static readonly CancellationToken none = CancellationToken.None;

    [Theory, OnDatabases]
    public async Task the_signing_forecast_is_shown_only_to_parties(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        SetClock clock = new(new(2025, 3, 1, 12, 0, 0, TimeSpan.Zero));
        await using var silo = await SiloHost.Start(database, null, clock.Set);
        var consultation = await Signing(silo);

        clock.Now = new(2025, 5, 30, 12, 0, 0, TimeSpan.Zero);
        Assert.Equal(new Forecast(3, 3, 4, 5, 2), await Of(consultation, Reader(Varres)));
        Assert.Null(await Of(consultation, Caller.Public));
        Assert.Null(await Of(consultation, Leader(new("midtpunktet"))));

        // What lapsed is asked for again.
        InASilo.AssertSucceeded(await consultation.ReturnToDrafting(InASilo.CommandBy(Kbt), "Feil tall", none));
        InASilo.AssertSucceeded(
            await consultation.WriteSection(
                InASilo.CommandBy(Kbt),
                1,
                1,
                new("En", "Vi støtter det meste.", null),
                none
            )
        );
        Assert.Equal(new Forecast(0, 3, 0, 5, 2), await Of(consultation, Reader(Varres)));
    }

    [Theory]
    [InlineData("2025-05-29T21:59:59Z", 3)]
    [InlineData("2025-05-29T22:00:00Z", 2)]
    [InlineData("2025-05-31T22:00:00Z", 0)]
    [InlineData("2025-06-02T12:00:00Z", 0)]
    public void the_days_until_the_deadline_are_counted_in_norwegian_time(string now, int days)
    {
        ResponseViews views = new(texts: null!, readModel: null!, new SetClock(DateTimeOffset.Parse(now, null)));
        var asked = Example.Signing with { Deadline = deadline };
        Assert.Equal(
            new Forecast(0, 2, 0, 3, days),
            views.BuildView(new("con-aaaaaaaaaaaa"), new(asked, 1), Reader(Varres)).Forecast
        );
    }

    /// <summary>Three sign and one does not; one has said nothing.</summary>
    private static async Task<IConsultationGrain> Signing(SiloHost silo)
    {
        NewResponse response = new(
            Kbt,
            [.. centres],
            "nb",
            new(3, [], IfMissed.DoNotSubmit),
            HidesVerdicts: false,
            [new("En", "Vi støtter forslaget.", null)]
        );
        var consultation = await InASilo.Begin(silo.Grains, new("con-aaaaaaaaaaaa"), deadline, response);
        await consultation.BeginSigning(Kbt);
        foreach (var centre in new[] { Kbt, Varres, Bikuben })
        {
            await consultation.GiveVerdict(centre);
        }

        await consultation.GiveVerdict(Sagatun, Verdict.Dissent, "Vi er uenige.");
        return consultation;
    }

    private static async Task<Forecast?> Of(IConsultationGrain consultation, Caller by) =>
        InASilo.AssertSucceeded(await consultation.Get(by, none)).Forecast;
}
