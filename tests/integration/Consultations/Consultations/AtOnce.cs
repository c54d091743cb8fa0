using NetworkBackend.Consultations;
using static NetworkBackend.Tests.TestCaller;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Consultations;

/// <summary>Through the whole silo, on both databases.</summary>
[Trait("Size", "rest")]
public class AtOnce
{
    private const int Writers = 6;
    private const int Edits = 8;
    private static readonly ConsultationId id = new("con-aaaaaaaaaaaa");
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly OrganisationId[] centres = [new("kbt"), new("varres"), new("bikuben")];

    [Theory, OnDatabases]
    public async Task concurrent_edits_of_one_section_lose_no_edit(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        string text;
        await using (var silo = await SiloHost.Start(database))
        {
            await Begin(silo.Grains);
            var edited = await Task.WhenAll(Enumerable.Range(0, Writers).Select(writer => Edit(silo.Grains, writer)));
            text = (await silo.Grains.Consultation(id).GetSection(Editor(centres[0]), 1, none)).Value!.Text;
            Assert.All(Enumerable.Range(0, Writers), writer =>
                Assert.All(Enumerable.Range(0, Edits), i =>
                    Assert.Contains($"Setning {writer}-{i}.\n", text, StringComparison.Ordinal)
                )
            );
            Assert.Contains(edited, refused => refused > 0);
        }

        await using var again = await SiloHost.Start(database);
        var grain = again.Grains.Consultation(id);
        Assert.Equal(text, (await grain.GetSection(Editor(centres[1]), 1, none)).Value!.Text);
        var versions = (await grain.ListSectionVersions(Editor(centres[1]), 1, 0, 1000, none)).Value!;
        Assert.Equal(Enumerable.Range(1, 1 + (Writers * Edits)), versions.Select(it => it.Number));
        Assert.All(versions.Skip(1), it => Assert.Contains(it.Organisation!.Value, centres));
        var first = (await grain.GetSectionAtVersion(Editor(centres[1]), 1, 1, none)).Value!;
        Assert.Equal(("Begynnelsen.\n", versions[0].Hash), (first.Text, first.Section.Hash));
    }

    [Theory, OnDatabases]
    public async Task an_outdated_section_edit_is_refused_with_the_difference(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        await Begin(silo.Grains);
        var grain = silo.Grains.Consultation(id);
        await grain.WriteSection(Does(centres[1]), 1, 1, new("En", "Begynnelsen. Deres.", null), none).Succeeds();

        var refused = (
            await grain.WriteSection(Does(centres[2]), 1, 1, new("En", "Min. Begynnelsen.", null), none)
        ).Refusal!;

        Assert.Equal((RefusalKind.Stale, 2L), (refused.Kind, refused.CurrentVersion));
        Assert.Equal("En\n\nBegynnelsen.\n", string.Concat(refused.Difference.Select(it => it.Before)));
        Assert.Equal("En\n\nMin. Begynnelsen.\n", string.Concat(refused.Difference.Select(it => it.Yours)));
        Assert.Equal("En\n\nBegynnelsen. Deres.\n", string.Concat(refused.Difference.Select(it => it.Theirs)));
        Assert.DoesNotContain(refused.Difference, it => it.Kind == DifferenceKind.Conflict);
        Assert.Equal("Begynnelsen. Deres.\n", (await grain.GetSection(Editor(centres[2]), 1, none)).Value!.Text);
    }

    [Theory, OnDatabases]
    public async Task only_the_centres_whose_verdict_lapsed_are_notified(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        await Begin(silo.Grains);
        var grain = silo.Grains.Consultation(id);
        var signing = (await grain.RequestSignatures(Does(centres[0]), new SigningRequest(Confirmed: []), none)).Value!;
        GivenVerdict sign = new(Verdict.Sign, [], null, [new(1, signing.Sections[0].Hash)]);
        await grain.GiveVerdict(Does(centres[1]), centres[1], sign, none).Succeeds();
        await grain
            .GiveVerdict(Does(centres[2]), centres[2], new(Verdict.Dissent, [], "Vi er uenige.", []), none)
            .Succeeds();
        await grain.ReturnToDrafting(Does(centres[0]), "Feil tall", none).Succeeds();
        await grain.WriteSection(Does(centres[0]), 1, 1, new("En", "Slutten.", null), none).Succeeds();

        var seen = (await grain.GetResponse(Editor(centres[0]), none)).Value!;
        Assert.Equal([1], seen.Verdicts.Single(it => it.Centre == centres[1]).LapsedSections.AsEnumerable());
        Assert.Equal(
            ("Vi er uenige.\n", false),
            (
                seen.Verdicts.Single(it => it.Centre == centres[2]).Text,
                seen.Verdicts.Single(it => it.Centre == centres[2]).LapsedSections.IsEmpty
            )
        );
        var told = await silo.Get<NetworkBackend.Shared.Journals.IReadModel>()
            .Query(
                $"SELECT centre FROM notice WHERE type = {"response.signature_lapsed"}",
                row => row.Text("centre"),
                none
            );
        Assert.Equal(centres[1..3].Select(it => it.Value).Order(), told.Order());
    }

    private static async Task Begin(IGrainFactory grains)
    {
        foreach (var centre in centres)
        {
            await grains
                .Centre(centre)
                .SaveProfile(
                    ByOperator(),
                    new(NetworkBackend.Centres.CentreKind.Regional, centre.Value, null, null, null, null, [], [], null),
                    none
                )
                .Succeeds();
        }

        var grain = grains.Consultation(id);
        ConsultationProfile profile = new("NOU 2026: 1", "Departementet", null, [], []);
        await grain
            .Create(
                Does(centres[0]),
                new(centres[0], profile, new(TestClock.Now.AddDays(200), null), PlanRule.Usual),
                none
            )
            .Succeeds();
        await grain.Open(Does(centres[0]), none).Succeeds();
        NewResponse response = new(
            centres[0],
            [.. centres],
            "nb",
            new(2, [], IfMissed.DoNotSubmit),
            false,
            [new("En", "Begynnelsen.", null)]
        );
        await grain.BeginResponse(Does(centres[0]), response, none).Succeeds();
    }

    /// <summary>Edits until each sentence is in; gives how often somebody else had been faster.</summary>
    private static async Task<int> Edit(IGrainFactory grains, int writer)
    {
        var (refused, by) = (0, centres[writer % centres.Length]);
        for (var i = 0; i < Edits; )
        {
            var now = (await grains.Consultation(id).GetSection(Editor(by), 1, none)).Value!;
            var outcome = await grains
                .Consultation(id)
                .WriteSection(
                    Does(by),
                    1,
                    now.Section.Version,
                    new("En", $"{now.Text}\nSetning {writer}-{i}.", null),
                    none
                );
            i += outcome.Succeeded ? 1 : 0;
            refused += outcome.Succeeded ? 0 : 1;
            Assert.True(outcome.Succeeded || outcome.Refusal is { Kind: RefusalKind.Stale }, outcome.Refusal?.Code);
        }

        return refused;
    }

    private static Command Does(OrganisationId organisation) =>
        new(Leader(organisation), Guid.NewGuid().ToString(), "");

    private static Command ByOperator() => new(Caller.System, Guid.NewGuid().ToString(), "");
}
