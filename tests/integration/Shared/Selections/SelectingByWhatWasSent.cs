using NetworkBackend.Tests.Gateway.Conventions;
using NetworkBackend.Tests.Webhooks;

namespace NetworkBackend.Tests.Selections;

[Collection("walking")]
[Trait("Size", "rest")]
public sealed class SelectingByWhatWasSent(RunningGateway gateway)
{
    [Fact]
    public async Task selections_match_signers_audience_tags_and_the_networks_of_a_new_offering()
    {
        await using var receiver = await Receiver.Start();
        var samples = await SampleResources.Create(gateway.Operator, $"{receiver.Address()}");
        Assert.Equal(1, await Count("/v1/responses?member=$member"));
        Assert.Equal(0, await Count($"/v1/responses?member={await gateway.CreateMember()}"));

        await Send("""PATCH /v1/updates/$update {"tags":["Pårørande"]}""");
        await Send("POST /v1/updates/$update/publish");
        await Send("""PATCH /v1/offerings/$offering {"tags":["pårørende"]}""");
        await Send("""PATCH /v1/activities/$activity {"tags":["pårørende","unge"]}""");
        const string weekPath = "/v1/agenda?centre=$centre&from=2099-05-04&to=2099-05-10";
        Assert.Equal(2, await Count($"{weekPath}&forWhom=relatives"));
        Assert.Equal(1, await Count($"{weekPath}&forWhom=young-people"));
        Assert.Equal(0, await Count($"{weekPath}&forWhom=staff"));

        // The report names nobody, so it is for all.
        Assert.Equal(2, await Count("/v1/feeds/all?centre=$centre&forWhom=relatives"));
        Assert.Equal(1, await Count("/v1/feeds/all?centre=$centre&forWhom=staff"));

        var create = SampleResources.Script.Single(it => it.StartsWith("offering =", StringComparison.Ordinal))[..^1];
        await Send(create + ""","networks":["$network"],"shownIn":[]}""");
        Assert.Equal(0, await Count("/v1/offerings?network=$network"));
        await Send(create + ""","networks":["$circle","$network","unknown"]}""");
        Assert.Equal(1, await Count("/v1/offerings?network=$network"));
        Assert.Equal(0, await Count("/v1/offerings?network=$circle"));

        async Task<int> Count(string path) =>
            (await gateway.Public.Get(samples.Fill(path))).IsStatus(200).Items.Count();

        Task Send(string line) => samples.Run(gateway.Operator, line);
    }
}
