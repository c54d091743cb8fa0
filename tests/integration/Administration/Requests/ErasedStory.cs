using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Persons;
using NetworkBackend.Silo.Storage;
using NetworkBackend.UnsavedTexts;
using NetworkBackend.Updates;
using Npgsql;
using static NetworkBackend.Tests.Activities.Example;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Requests;

/// <summary>
/// A participant with a note, a colleague and a text that names somebody: written, and then erased as people do it.
/// </summary>
internal static class ErasedStory
{
    /// <summary>Words that stand nowhere else.</summary>
    public static string[] Names { get; } = ["Tordenskjold", "Gyldenlove", "Wessel"];

    public static ActivityId Course { get; } = new("act-eeeeeeeeeeee");

    public static PersonId Colleague { get; } = new("per-eeeeeeeeeeee");

    public static UpdateId Update { get; } = new("upd-eeeeeeeeeeee");

    /// <summary>Returns the id of the registration.</summary>
    public static async Task<RegistrationId> Write(IGrainFactory grains)
    {
        var activity = grains.Activity(Course);
        NewActivity plan = Conference with
        {
            Organisers = [],
            Format = ActivityFormat.Physical,
            Pools = new(new(1, []), null, null),
            Time = new(new(Starts.AddYears(50), null), new(Ends.AddYears(50), null), null),
        };
        Done(await activity.Propose(By("propose"), plan, default));
        Done(await activity.ConfirmAndPublish(By("confirm"), new ActivityConfirmation(BasedOn: null), default));
        Done(await activity.OpenRegistration(By("open"), null, default));
        RegistrantDetails details = new($"Peter {Names[0]}", "peter@example.org", null, $"Bor hos {Names[0]}", null);
        var registration = Done(
            await activity.RegisterByName(By("enter"), SeatRequest() with { Details = details }, default)
        ).Id;

        PersonDetails colleague = new($"Ulrik {Names[1]}", $"{Names[1]}@example.org");
        Done(await grains.Person(Colleague).Register(new(Caller.System, "person", "p"), colleague, default));
        Done(await grains.Person(Colleague).GrantRole(new(Caller.System, "grant", ""), Sagatun, Role.Editor, default));

        var writer = TestCaller.Editor(Sagatun, Colleague);
        UnsavedText typed = new(
            new("/form", "1"),
            "/desk/sagatun",
            $"Hilsen {Names[1]}",
            1,
            default,
            [new("tekst", [$"Hilsen {Names[1]}"], null)]
        );
        Assert.True(await grains.UnsavedTexts.StoreText(writer, Sagatun, typed, null, default));

        UpdateText text = new("nb", $"{Names[2]} fortalte", $"Det var {Names[2]}.");
        Done(await grains.Update(Update).CreateDraft(By("draft"), new(Sagatun, new([text], [], [], []), []), default));
        Done(await grains.Update(Update).Publish(By("publish"), default));
        return registration;
    }

    public static async Task Erase(IGrainFactory grains, RegistrationId registration)
    {
        Done(await grains.Activity(Course).EraseParticipantDetails(By("erase"), registration, default));
        Done(await grains.Person(Colleague).Erase(new(Caller.System, "erase-person", ""), default));
        Done(await grains.Update(Update).RedactRevision(By("redact"), new(1, [], "Et navn"), default));
    }

    /// <summary>Copies a database that nobody uses, and returns what puts the copy in its place.</summary>
    public static async Task<Func<Task>> Copy(FreshDatabase database)
    {
        if (database.Kind == DatabaseKind.Sqlite)
        {
            var file = Path.Combine(database.Folder, DataFiles.Sqlite);
            File.Copy(file, $"{file}.older");
            return () =>
            {
                File.Move($"{file}.older", file, overwrite: true);
                return Task.CompletedTask;
            };
        }

        var (server, name) = (
            await Databases.SuperuserConnection(),
            new NpgsqlConnectionStringBuilder(database.Options.PostgresConnectionString).Database
        );
        await Databases.Administer(
            server,
            $"CREATE DATABASE {name}_older OWNER {Databases.RoleOf(database.Options.PostgresConnectionString!)} TEMPLATE {name}"
        );
        return async () =>
        {
            await Databases.Administer(server, $"DROP DATABASE {name} WITH (FORCE)");
            await Databases.Administer(server, $"ALTER DATABASE {name}_older RENAME TO {name}");
        };
    }

    /// <summary>The first start after an older copy was put in place.</summary>
    public static Task<SiloHost> StartRestored(FreshDatabase database, TimeProvider? clock = null) =>
        SiloHost.Start(database, with: collection =>
            collection
                .AddSingleton(database.Options with { WasRestored = true, IsSingleProcess = true })
                .AddSingleton(clock ?? TestClock.Provider)
        );

    private static Command By(string what) => new(Editor(Sagatun), $"story-{what}", what);

    private static T Done<T>(Outcome<T> outcome) =>
        outcome.Succeeded ? outcome.Value : throw new InvalidOperationException(outcome.Refusal.Code);
}
