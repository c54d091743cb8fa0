using NetworkBackend.Activities;
using NetworkBackend.Pictures;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Files;
using NetworkBackend.Tests.Silo;
using static NetworkBackend.Tests.Activities.Example;
using static NetworkBackend.Tests.Requests.ErasedStory;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Requests;

[Trait("Size", "rest")]
public class RestoringWhatWasErased
{
    [Theory, OnDatabases]
    public async Task a_restore_does_not_bring_back_people_erased_after_the_backup(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        RegistrationId registration;
        await using (var silo = await SiloHost.Start(database))
        {
            registration = await Write(silo.Grains);
            await ErasedFiles.Write(silo);
        }

        var restore = await Copy(database);
        await using (var silo = await SiloHost.Start(database))
        {
            await Erase(silo.Grains, registration);
            await ErasedFiles.Erase(silo);
            await ErasedFiles.AssertGone(silo);
            await Waiting.Until(() =>
                Task.FromResult(Lines(database).Count(it => LoggedRemoval.Parse(it) is null) == 6)
            );
        }

        await restore();
        await using (var silo = await StartRestored(database))
        {
            Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), Names));
            await ErasedFiles.AssertGone(silo);
            Assert.Equal(0, (await silo.Grains.Activity(Course).Get(Caller.Public, default)).Value!.Pools[0].Taken);
            Assert.Empty((await silo.Grains.Person(Colleague).Get(Caller.System, default)).Value!.Authorities);
            Assert.Single((await silo.Grains.Update(Update).Get(Caller.System, default)).Value!.Redactions);
            Assert.Null((await silo.Get<JournalVerifier>().Verify(default)).Break);
        }

        // A later start has nothing to repeat, and adds nothing to the file.
        var lines = Lines(database);
        await using (var silo = await SiloHost.Start(database))
        {
            await silo.Get<ErasureLog>().WriteMissingEntries(default);
            Assert.Equal(lines, Lines(database));
        }
    }

    [Theory, OnDatabases]
    public async Task the_erasure_log_contains_ids_but_no_names(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        await Erase(silo.Grains, await Write(silo.Grains));
        await silo.Get<ErasureLog>().WriteMissingEntries(default);

        var text = await File.ReadAllTextAsync(Path.Combine(database.Folder, "erased.log"));
        Assert.Contains($" person - {Colleague}\n", text, StringComparison.Ordinal);
        Assert.Contains($" registration {Course} reg-", text, StringComparison.Ordinal);
        Assert.Contains($" text update/u:{Update} ", text, StringComparison.Ordinal);
        Assert.All(Names, it => Assert.DoesNotContain(it, text, StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>Somebody wrote a new note after the first one was erased, and a colleague waited for a seat.</summary>
    [Theory, OnDatabases]
    public async Task a_restore_repeats_a_second_erasure_of_a_note_and_cancels_an_erased_persons_registration(
        DatabaseKind kind
    )
    {
        await using var database = await DemoDatabase.Create(kind);
        RegistrationId registration;
        await using (var silo = await SiloHost.Start(database))
        {
            registration = await Write(silo.Grains);
            var colleague = TestCaller.Editor(Sagatun, Colleague);
            await silo
                .Grains.Activity(Course)
                .RegisterParticipant(new(colleague, "wait", ""), SeatRequest(), default)
                .Succeeds();
            await Note(silo, "");
            await silo.Get<ErasureLog>().WriteMissingEntries(default);
            await Note(silo, "Snakk med Holberg");
        }

        var restore = await Copy(database);
        await using (var silo = await SiloHost.Start(database))
        {
            await Note(silo, "");
            await silo.Grains.Person(Colleague).Erase(new(Caller.System, "erase-person", ""), default).Succeeds();
            await silo.Get<ErasureLog>().WriteMissingEntries(default);
        }

        await restore();
        await using (var silo = await StartRestored(database))
        {
            Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), Names[1], "Holberg"));
            var left = (
                await silo.Grains.Activity(Course).ListRegistrations(Editor(Sagatun), null, null, 9, default)
            ).Value;
            Assert.Equal(registration, Assert.Single(left, it => it.State != RegistrationState.Cancelled).Id);
            Assert.Null((await silo.Get<JournalVerifier>().Verify(default)).Break);
        }

        async Task Note(SiloHost silo, string note) =>
            await silo
                .Grains.Activity(Course)
                .CorrectRegistration(
                    new(Editor(Sagatun), Guid.NewGuid().ToString(), ""),
                    new RegistrationCorrection(
                        registration,
                        new(null, null, null, note, null) { Answers = new(note, null, note) }
                    ),
                    default
                )
                .Succeeds();
    }

    [Theory, OnDatabases]
    public async Task a_restore_does_not_bring_back_an_activitys_erased_photo(DatabaseKind kind)
    {
        PictureId photo = new("pic-eeeeeeeeeeee");
        await using var database = await DemoDatabase.Create(kind);
        await using (var silo = await SiloHost.Start(database))
        {
            await Write(silo.Grains);
            Command upload = new(Editor(Sagatun), "upload", "");
            await silo
                .Grains.Picture(photo)
                .Store(upload, Sagatun, new("Holberg maler"), [new(480, 360, [1, 2, 3])], default)
                .Succeeds();
            await SetPicture(silo, photo, erasesEarlier: false);
        }

        var restore = await Copy(database);
        await using (var silo = await SiloHost.Start(database))
        {
            await SetPicture(silo, new PictureId(""), erasesEarlier: true);
            await silo.Get<ErasureLog>().WriteMissingEntries(default);
        }

        await restore();
        await using (var silo = await StartRestored(database))
        {
            Assert.Null(await silo.Grains.PictureQueries.GetFile(photo, width: 480, default));
            Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), "Holberg"));
            Assert.Null((await silo.Get<JournalVerifier>().Verify(default)).Break);
        }

        static async Task SetPicture(SiloHost silo, PictureId picture, bool erasesEarlier)
        {
            var profile = Conference.Profile with { Picture = picture };
            ActivityChange change = new(
                profile,
                Time: null,
                Programme: null,
                Organisers: null,
                Pools: null,
                Rules: null
            )
            {
                ErasesEarlier = erasesEarlier,
            };
            Command command = new(Editor(Sagatun), $"picture-{picture}", "");
            await silo.Grains.Activity(Course).Edit(command, basedOn: null, change, default).Succeeds();
        }
    }

    private static string[] Lines(FreshDatabase database) =>
        Path.Combine(database.Folder, "erased.log") is var file && File.Exists(file) ? File.ReadAllLines(file) : [];
}
