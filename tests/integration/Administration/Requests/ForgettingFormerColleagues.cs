using NetworkBackend.Notifications;
using NetworkBackend.Persons;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Requests;

[Trait("Size", "rest")]
public class ForgettingFormerColleagues
{
    [Theory, OnDatabases]
    public async Task a_former_colleague_is_erased_a_month_after_the_last_role_ended(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon);
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        await Register(silo, "per-gone0000", "Tidligere", isColleague: true);
        await Register(silo, "per-stay0000", "Trofast", isColleague: true);
        await Register(silo, "per-guest000", "Ventende", isColleague: false);
        var colleague = TestCaller.Editor(Sagatun, new PersonId("per-gone0000"));
        await silo
            .Grains.NotificationSettings.SetMailPreferences(
                colleague,
                Sagatun,
                new(MailPace.Daily, "Tidligere@example.org", "nb"),
                default
            )
            .Succeeds();
        Assert.Equal(["attention", "person"], await EveryTable.FindContaining(silo.Get<IDatabase>(), "Tidligere"));

        await silo.Grains.Person(new("per-gone0000")).RevokeRole(new(Caller.System, "revoke", ""), Sagatun, default);

        Assert.Equal(["person"], await EveryTable.FindContaining(silo.Get<IDatabase>(), "Tidligere"));
        clock.Now = Noon.AddDays(29);
        await silo.Get<FormerStaffErasure>().EraseDueFormerStaff(default);
        Assert.Equal(["person"], await EveryTable.FindContaining(silo.Get<IDatabase>(), "Tidligere"));

        clock.Now = Noon.AddDays(31);
        await silo.Get<FormerStaffErasure>().EraseDueFormerStaff(default);
        Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), "Tidligere"));
        Assert.Equal(["person"], await EveryTable.FindContaining(silo.Get<IDatabase>(), "Trofast"));
        Assert.Equal(["person"], await EveryTable.FindContaining(silo.Get<IDatabase>(), "Ventende"));
    }

    private static async Task Register(SiloHost silo, string id, string name, bool isColleague)
    {
        var person = silo.Grains.Person(new PersonId(id));
        await person.Register(new(Caller.System, $"register-{id}", ""), new(name, null), default).Succeeds();
        if (isColleague)
        {
            await person.GrantRole(new(Caller.System, $"grant-{id}", ""), Sagatun, Role.Editor, default).Succeeds();
        }
    }
}
