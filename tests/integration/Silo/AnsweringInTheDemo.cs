using System.Security.Cryptography;
using NetworkBackend.Consultations;
using NetworkBackend.Feeds;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Silo;

/// <summary>What a fresh start with the demo network shows of consultations.</summary>
[Trait("Size", "long")]
public sealed class AnsweringInTheDemo
{
    private static readonly string[] five = ["bikuben", "kbt", "rom-agder", "sagatun", "varres"];
    private static readonly CancellationToken none = CancellationToken.None;

    [Theory, OnDatabases]
    public async Task the_demo_has_one_submitted_response_and_one_in_progress_also_after_a_restart(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        FileHash hash;
        await using (var first = await SiloHost.Start(database, SiloHost.DemoFile))
        {
            hash = await IsSent(first);
            await AssertWritten(first);
        }

        await using var second = await SiloHost.Start(database, SiloHost.DemoFile);
        Assert.Equal(hash, await IsSent(second));
        await AssertWritten(second);
    }

    private static async Task<FileHash> IsSent(SiloHost silo)
    {
        var id = await Only(silo, ConsultationState.Closed);
        var consultation = silo.Grains.Consultation(id);
        Assert.Equal(ResponseState.Submitted, (await consultation.Get(Caller.Public, none)).Value!.Response);
        var submission = (await consultation.GetSubmission(Caller.Public, none)).Value!;
        Assert.Equal(five, submission.Signatories.Select(it => it.Centre.Value).Order(StringComparer.Ordinal));
        Assert.All(submission.Signatories, it => Assert.Equal((Verdict.Sign, submission.At), (it.Verdict, it.At)));

        var file = (await consultation.GetSubmittedFile(Caller.Public, none)).Value!;
        Assert.Equal(submission.Hash.Value, Convert.ToHexStringLower(SHA256.HashData(file.Content.AsSpan())));
        Assert.Equal(id, (await silo.Grains.ConsultationQueries.GetIdBySubmittedFile(submission.Hash, none)).Value);

        Assert.Equal(
            UpdateState.Published,
            (await silo.Grains.Update(submission.Update).Get(Caller.Public, none)).Value!.State
        );
        foreach (var feed in five.Select(it => FeedId.OfCentre(new(it))).Append(FeedId.Joint))
        {
            Assert.Single(await silo.Grains.FeedQueries.ListEntries(feed, long.MaxValue, 100, none), it =>
                it.Update == submission.Update
            );
        }

        return submission.Hash;
    }

    private static async Task AssertWritten(SiloHost silo)
    {
        var consultation = silo.Grains.Consultation(await Only(silo, ConsultationState.Open));
        var editor = TestCaller.Editor(new OrganisationId("eksempel-mjosa"));
        var response = (await consultation.GetResponse(editor, none)).Value!;
        Assert.Equal((ResponseState.Drafting, 2), (response.State, response.Sections.Length));
        Assert.Equal("response.not_found", (await consultation.GetResponse(Caller.Public, none)).Refusal?.Code);
        Assert.Equal("submission.not_found", (await consultation.GetSubmission(Caller.Public, none)).Refusal?.Code);
    }

    private static async Task<ConsultationId> Only(SiloHost silo, ConsultationState state) =>
        Assert.Single(await silo.Grains.ConsultationQueries.List(Caller.Public, state, null, null, 100, none)).Id;
}
