using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Webhooks;

namespace NetworkBackend.Tests.Restores;

[Trait("Size", "rest")]
public class RestoringWhatWasTakenAway
{
    [Theory, OnDatabases]
    public async Task a_restore_repeats_removals_made_after_the_backup_and_brings_back_everything_else(
        DatabaseKind kind
    )
    {
        Random random = new(Trials.Seed + (int)kind);
        await using var receiver = await Receiver.Start();
        await using var server = await RestartedServer.Start(kind);
        List<Removable> things = [];
        List<EditedItem> items = [];
        for (var i = 0; i < Trials.Size(1, 3, 30); i++)
        {
            var owner = await server.Gateway.CreateCentre();
            things.AddRange(
                await new RemovableThings(server, receiver, owner, await server.Gateway.CreateCentre()).Make()
            );
            await server.Do(
                "PUT",
                $"/v1/pages/{owner}",
                new { texts = ExampleItems.InBokmal("Vaffeltreff", "Vi har kaffe.") }
            );
            items.AddRange(
                new EditedItem(server, $"/v1/pages/{owner}"),
                new(server, await server.CreateOffering(owner))
            );
        }

        LostPosts posts = new(server, await server.Gateway.CreateCentre());
        LostTakeovers takeovers = new(server, await server.Gateway.CreateCentre());
        await takeovers.Import();
        var merged = $"/v1/centres/{await server.Gateway.CreateCentre()}";
        Assert.Empty((await Missing(things)).Select(it => it.Name));
        await server.SendMailAndReadSubjects("kari");
        await server.BackUp();

        var taken = await TakeSome(things, random);
        foreach (var item in items.SelectMany(it => Enumerable.Repeat(it, 3)))
        {
            await item.Edit(random);
        }

        await posts.SendAndRemove();
        await takeovers.TakeOverAndRemove();
        const string LostCentre = "nytt-senter";
        await server.Do("PUT", $"/v1/centres/{LostCentre}", new { kind = "local", name = "Nytt senter" });
        await server.Do("POST", $"{merged}/close", new { successor = LostCentre });

        await server.Restore();

        taken.SymmetricExceptWith(await Missing(things));
        Assert.True(taken.Count == 0, $"Seed {Trials.Seed}: {string.Join(", ", taken.Select(it => it.Name))}");
        await Task.WhenAll(items.Select(it => it.AssertRestored()));
        await posts.AssertNotReimported();
        await takeovers.AssertNotReimported();
        Assert.DoesNotContain(LostCentre, await server.ReadText(merged), StringComparison.Ordinal);
        var listed = await server.Service<IGrainFactory>().Restores.ListReplayedSteps(Caller.System, "en", default);
        Assert.NotEmpty(listed);
        Assert.All(listed, it => Assert.Matches("^[A-Z]", it.What));
        Assert.Empty(await server.SendMailAndReadSubjects("kari"));
        Assert.DoesNotMatch("Kari |example|Vaffel", server.Log);
        Assert.Null((await server.Service<JournalVerifier>().Verify(default)).Break);
        Trials.Note($"Restore on {kind}: {things.Count} things and {items.Count} edited items, seed {Trials.Seed}");
    }

    private static async Task<HashSet<Removable>> TakeSome(List<Removable> things, Random random)
    {
        HashSet<Removable> taken = [];
        foreach (var thing in random.GetItems([.. things], 2 * things.Count))
        {
            if (taken.Add(thing))
            {
                await thing.Take();
            }
            else if (thing.GiveBack is { } giveBack)
            {
                await giveBack();
                taken.Remove(thing);
            }
        }

        return taken;
    }

    private static async Task<IEnumerable<Removable>> Missing(List<Removable> things) =>
        await things.ToAsyncEnumerable().Where(async (it, _) => !await it.IsThere()).ToListAsync();
}
