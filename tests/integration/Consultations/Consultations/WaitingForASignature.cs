using NetworkBackend.Consultations;
using NetworkBackend.Tests.Silo;
using static NetworkBackend.Tests.Consultations.Example;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Consultations;

/// <summary>A joint response waits for each centre that has not signed it as it is, on both databases.</summary>
[Trait("Size", "long")]
public class WaitingForASignature
{
    private static readonly CancellationToken none = CancellationToken.None;

    [Theory, OnDatabases]
    public async Task the_signature_task_ends_with_the_signature_and_returns_when_the_text_changes(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        SetClock clock = new(new(2025, 5, 1, 12, 0, 0, TimeSpan.Zero));
        await using var silo = await SiloHost.Start(database, null, clock.Set);
        async Task<string[]> Waiting() =>
            [
                .. InASilo
                    .AssertSucceeded(await silo.Grains.StaffTaskQueries.List(Reader(Varres), Varres, null, 10, none))
                    .Select(it => $"{it.Type} {it.Consultation} {it.Deadline:O}"),
            ];
        NewResponse response = new(
            Kbt,
            [Kbt, Varres],
            "nb",
            new(2, [], IfMissed.DoNotSubmit),
            false,
            [new("En", "Vi støtter forslaget.", null)]
        );
        var consultation = await InASilo.Begin(
            silo.Grains,
            new("con-aaaaaaaaaaaa"),
            new(2025, 6, 1, 10, 0, 0, TimeSpan.Zero),
            response
        );
        Assert.StartsWith("response.reading ", Assert.Single(await Waiting()), StringComparison.Ordinal);

        await consultation.BeginSigning(Kbt);
        var stop = InASilo.AssertSucceeded(await consultation.Get(Reader(Varres), none)).Deadline;
        string[] one = [$"response.signature con-aaaaaaaaaaaa {stop:O}"];
        Assert.Equal(one, await Waiting());

        Assert.Equal(Varres, Assert.Single(await consultation.ListRemovableParties(Editor(Kbt), none)));
        await consultation.GiveVerdict(Varres);
        Assert.Empty(await Waiting());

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
        Assert.StartsWith("response.reading ", Assert.Single(await Waiting()), StringComparison.Ordinal);
        await consultation.BeginSigning(Kbt);
        Assert.Equal(one, await Waiting());

        InASilo.AssertSucceeded(await consultation.AbandonResponse(InASilo.CommandBy(Kbt), "For sent", none));
        Assert.Equal("response.given_up con-aaaaaaaaaaaa ", Assert.Single(await Waiting()));
    }
}
