using NetworkBackend.Activities;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Tests.Start;
using static NetworkBackend.Tests.Activities.Example;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Centres;

/// <summary>The upgrade leaves the same message in the outbox as a crash just after closing down.</summary>
[Trait("Size", "long")]
public class UpgradingWithAClosedCentre
{
    private const string Migration = "silo/Storage/Scripts/0551-closed-organisers.sql";

    private static readonly OrganisationId closed = new("nedlagt");

    [Theory, OnDatabases]
    public async Task the_centre_leaves_a_shared_activity_and_its_own_takes_nobody_until_reopening(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        var centre = silo.Grains.Centre(closed);
        var profile = (await silo.Grains.Centre(Kbt).Get(default)).Value!.Profile;
        await centre
            .SaveProfile(By(Caller.System), profile with { Name = "Nedlagt", Picture = null, Logo = null }, default)
            .Succeeds();
        await centre.Close(By(Caller.System), successor: null, default).Succeeds();
        await Waiting.Until(() => centre.DispatchOutbox(default));

        // Only the system itself can still give a closed centre these activities.
        var shared = silo.Grains.Activity(new("act-sssssssssss2"));
        var own = silo.Grains.Activity(new("act-ooooooooooo2"));
        await shared.Propose(By(Caller.System), Tomorrow(Sagatun) with { Organisers = [closed] }, default).Succeeds();
        await shared.AnswerInvitation(By(Caller.System), closed, accepts: true, default).Succeeds();
        await own.Propose(By(Caller.System), Tomorrow(closed), default).Succeeds();
        Assert.Null((await shared.GetAccess(Editor(closed), default)).Value!.NotArranging);

        await RunMigration(silo);
        await Waiting.Until(() => centre.DispatchOutbox(default));

        Assert.NotNull((await shared.GetAccess(Editor(closed), default)).Value!.NotArranging);
        Assert.Equal("registration.not_open", (await own.SignUp(By(Caller.Public), Liv(), default)).Refusal?.Code);
        Assert.Equal("registration.not_open", (await AddAtDesk()).Refusal?.Code);
        await centre.Reopen(By(Caller.System), default).Succeeds();
        await AddAtDesk().Succeeds();

        Task<Outcome<RegistrationView>> AddAtDesk() => own.RegisterByName(By(Editor(closed)), Liv(), default);
    }

    private static Command By(Caller caller) => new(caller, Guid.NewGuid().ToString(), "");

    private static NewRegistration Liv() =>
        SeatRequest() with
        {
            Details = new RegistrantDetails("Liv Prøve", Email: null, Phone: "00000044", Note: null, ExternalId: null),
        };

    private static NewActivity Tomorrow(OrganisationId owner) =>
        Conference with
        {
            Owner = owner,
            Organisers = [],
            Time = new(new(TestClock.Now.AddHours(24), null), new(TestClock.Now.AddHours(26), null), null),
            Then = ActivityStep.Open,
        };

    private static Task<bool> RunMigration(SiloHost silo) =>
        silo.Get<IDatabase>()
            .RunInTransaction(async session =>
            {
                await session.RunScript(File.ReadAllText(Path.Combine(Repository.Root, Migration)));
                await session.Commit();
                return true;
            });
}
