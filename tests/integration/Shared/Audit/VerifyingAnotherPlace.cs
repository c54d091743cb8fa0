using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Audit;

/// <summary>
/// Places in a verification are no secret, so anybody can make one: it must lead nowhere else than the stream that was
/// asked for.
/// </summary>
[Trait("Size", "long")]
public class VerifyingAnotherPlace
{
    [Fact]
    public async Task a_cursor_from_another_stream_restarts_verification_of_the_requested_stream()
    {
        await using var database = await DemoDatabase.Create(DatabaseKind.Sqlite);
        await using var silo = await SiloHost.Start(database);
        foreach (var id in new[] { "upd-mine00000001", "upd-others000001" })
        {
            var draft = new UpdateDraft(new OrganisationId("kbt"), new([new("nb", id, "")], [], [], []), []);
            await silo
                .Grains.Update(new(id))
                .CreateDraft(new(Caller.System, id, id), draft, CancellationToken.None)
                .Succeeds();
        }

        var verifier = silo.Get<JournalVerifier>();
        var whole = await verifier.Verify("update/u:upd-mine00000001", null, CancellationToken.None);
        foreach (
            var place in ImmutableArray.Create(
                "0 1 update/u:upd-others000001",
                "0 900 feed/f:all",
                "1 0 ",
                "2 0 ",
                "3 0 ",
                "4 0 "
            )
        )
        {
            Assert.Equal(whole, await verifier.Verify("update/u:upd-mine00000001", place, CancellationToken.None));
        }

        Assert.Equal(
            "Version 900 is missing.",
            (await verifier.Verify(null, "0 900 feed/f:all", CancellationToken.None)).Broken?.Problem
        );
    }
}
