using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;
using NetworkBackend.UnsavedTexts;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Requests;

[Trait("Size", "rest")]
public class ForgettingUnsavedTexts
{
    private static readonly Caller kari = TestCaller.Editor(Sagatun, new("per-typist0000"));

    [Theory, OnDatabases]
    public async Task an_unsaved_text_is_deleted_within_a_month(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon);
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        Assert.True(await Keep(silo, "1", 1, "Fjellvettreglene"));
        var words = (await silo.Grains.HelpWords.Get(default)).Value!.Entries;
        await silo.Grains.HelpWords.ReplaceEntries(new(Caller.System, "all", ""), words, default);
        await silo.Grains.HelpWords.ReplaceEntries(
            new(Caller.System, "fewer", ""),
            words.RemoveAt(words.Length - 1),
            default
        );
        await silo.Get<AbandonedContentCleanup>().DeleteExpiredContent(default);
        Assert.Contains("recent_erasure", await EveryTable.FindContaining(silo.Get<IDatabase>(), "hjelpeord"));
        clock.Now = Noon.AddDays(8);
        await silo.Get<AbandonedContentCleanup>().DeleteExpiredContent(default);
        Assert.DoesNotContain("recent_erasure", await EveryTable.FindContaining(silo.Get<IDatabase>(), "hjelpeord"));

        clock.Now = Noon.AddDays(28);
        Assert.True(await Keep(silo, "2", 1, "Sjøvettreglene"));

        await silo.Get<AbandonedContentCleanup>().DeleteExpiredContent(default);
        Assert.Equal(["unsaved_text"], await EveryTable.FindContaining(silo.Get<IDatabase>(), "Fjellvettreglene"));

        clock.Now = Noon.AddDays(30);
        await silo.Get<AbandonedContentCleanup>().DeleteExpiredContent(default);

        Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), "Fjellvettreglene"));
        Assert.Equal(
            ["Sjøvettreglene"],
            (await silo.Grains.UnsavedTexts.List(kari, Sagatun, default)).Select(it => it.Title)
        );
    }

    /// <summary>
    /// Requests of one page can overtake each other, and another window can have gone on with the text.
    /// </summary>
    [Theory, OnDatabases]
    public async Task the_newest_unsaved_text_is_kept_when_requests_arrive_out_of_order(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        Assert.True(await Keep(silo, "1", 2, "Ny"));
        Assert.False(await Keep(silo, "1", 1, "Gammel"));
        Assert.True(await Keep(silo, "1", 2, "Ny"));
        Assert.Equal(["Ny"], await Titles());

        // Another page showed version 2, and the first one went on: both texts stay. Then one has seen the other.
        Assert.True(await Keep(silo, "1", 3, "Videre i det første"));
        Assert.True(await Keep(silo, "2", 1, "Videre i det andre", new("1", 2)));
        Assert.Equal(2, (await Titles()).Length);
        Assert.True(await Keep(silo, "3", 1, "Begge", new("1", 3)));
        Assert.Equal(["Begge", "Videre i det andre"], (await Titles()).Order());

        await silo.Grains.UnsavedTexts.DeleteText(kari, Sagatun, new("/form", "3"), null, EndOfText.Saved, default);
        Assert.False(await Keep(silo, "3", 9, "For sent"));
        Assert.Equal(["Videre i det andre"], await Titles());

        async Task<string[]> Titles() =>
            [.. (await silo.Grains.UnsavedTexts.List(kari, Sagatun, default)).Select(it => it.Title)];
    }

    private static Task<bool> Keep(
        SiloHost silo,
        string number,
        long version,
        string text,
        ContinuedText? continued = null
    ) =>
        silo.Grains.UnsavedTexts.StoreText(
            kari,
            Sagatun,
            new(new("/form", number), "/desk/sagatun", text, version, default, [new("tekst", [text], null)]),
            continued,
            default
        );
}
