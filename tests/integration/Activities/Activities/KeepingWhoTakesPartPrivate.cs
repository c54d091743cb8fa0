using NetworkBackend.Activities;
using NetworkBackend.Persons;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;
using static NetworkBackend.Tests.Activities.Example;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Activities;

/// <summary>Being at a recovery event hints at somebody's health.</summary>
public class KeepingWhoTakesPartPrivate
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly ActivityId id = new("act-aaaaaaaaaaaa");
    private static readonly Caller kari = new(
        new PersonId("per-kkkkkkkkkkkk"),
        Bikuben,
        Role.Reader,
        [],
        new("key-kkkkkkkkkkkk")
    );
    private static readonly Caller per = kari with
    {
        Person = new PersonId("per-pppppppppppp"),
        Key = new("key-pppppppppppp"),
    };

    [Theory, OnDatabases, Trait("Size", "rest")]
    public async Task a_participants_person_id_and_key_are_stored_only_in_the_registrant_table(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await Begin(database);
        var activity = silo.Grains.Activity(id);
        var hers = (await activity.RegisterParticipant(new(kari, "register", "r"), SeatRequest(), none)).Value!.Id;
        await activity.ChooseAttendanceMode(new(kari, "choose", "c"), hers, AttendanceMode.Digital, none).Succeeds();
        await activity
            .CancelRegistration(new(kari, "cancel", "c"), new RegistrationCancellation(hers), none)
            .Succeeds();

        Assert.Equal(["registrant"], await EveryTable.FindContaining(silo.Get<IDatabase>(), kari.Person!.Value.Value));
        Assert.Equal(["registrant"], await EveryTable.FindContaining(silo.Get<IDatabase>(), kari.Key!.Value.Value));
    }

    [Theory, OnDatabases]
    public async Task another_persons_registration_is_refused_like_a_missing_one(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await Begin(database);
        var activity = silo.Grains.Activity(id);
        var hers = (await activity.RegisterParticipant(new(kari, "register", "r"), SeatRequest(), none)).Value!.Id;
        RegistrationId nobodys = new("reg-nnnnnnnnnnnn");
        foreach (var by in new[] { per, Caller.Public, Editor(Bikuben), Reader(Sagatun) })
        {
            Assert.Equal(
                (await activity.GetRegistration(by, nobodys, none)).Refusal,
                (await activity.GetRegistration(by, hers, none)).Refusal
            );
            Assert.Equal(
                (await activity.ListRegistrationNotices(by, nobodys, 0, 10, none)).Refusal,
                (await activity.ListRegistrationNotices(by, hers, 0, 10, none)).Refusal
            );
            Assert.Equal(
                (
                    await activity.CancelRegistration(
                        new(by, $"{by}-1", ""),
                        new RegistrationCancellation(nobodys),
                        none
                    )
                ).Refusal,
                (
                    await activity.CancelRegistration(new(by, $"{by}-2", ""), new RegistrationCancellation(hers), none)
                ).Refusal
            );
            var reason = by == Reader(Sagatun) ? "role.editor_required" : "registration.not_organiser";
            Assert.Equal(reason, (await activity.ListRegistrations(by, null, null, 10, none)).Refusal?.Code);
        }

        Assert.Equal(
            kari.Person,
            Assert.Single((await activity.ListRegistrations(Editor(Sagatun), null, null, 10, none)).Value).Person
        );
        Assert.Null((await activity.GetRegistration(kari, hers, none)).Value!.Person);
    }

    [Theory, OnDatabases, Trait("Size", "rest")]
    public async Task participants_are_erased_after_the_retention_period_and_the_counts_remain(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon.AddSeconds(30));
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        await Begin(silo);
        var activity = silo.Grains.Activity(id);
        await activity.RegisterParticipant(new(kari, "register", "r"), SeatRequest(), none).Succeeds();

        clock.Now = Ends.AddDays(SeatRules.Usual.RetentionDays).AddSeconds(-30);
        await activity.RunDueWork(none);
        Assert.Equal(["registrant"], await EveryTable.FindContaining(silo.Get<IDatabase>(), kari.Person!.Value.Value));

        clock.Now = Ends.AddDays(SeatRules.Usual.RetentionDays).AddSeconds(30);
        await activity.RunDueWork(none);
        Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), kari.Person!.Value.Value));
        Assert.Equal(1, (await activity.Get(Caller.Public, none)).Value!.Pools[0].Taken);
        Assert.Null((await silo.Get<JournalVerifier>().Verify(none)).Break);
    }

    [Theory, OnDatabases, Trait("Size", "rest")]
    public async Task details_are_erased_a_week_after_a_cancellation_also_across_downtime(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon.AddSeconds(30));
        await using (var silo = await SiloHost.Start(database, with: clock.Set))
        {
            await Begin(silo);
            var activity = silo.Grains.Activity(id);
            NewRegistration eva = SeatRequest() with
            {
                Details = new("Eva Sykmeldt", "eva@example.org", null, "Bruker rullestol", null),
            };
            var signedUp = (await activity.SignUp(new(Caller.Public, "sign-up", "s"), eva, none)).Value!;
            var link = PrivateLink.Of(signedUp.PrivateCode!);
            Assert.Equal(
                "Bruker rullestol",
                Assert.Single((await activity.ListOwnRegistrations(link, none)).Value).Details?.Note
            );

            await activity
                .CancelRegistration(new(link, "cancel", "c"), new RegistrationCancellation(signedUp.Id), none)
                .Succeeds();
            Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), "rullestol"));
            Assert.Equal(
                "Eva Sykmeldt",
                Assert
                    .Single((await activity.ListRegistrations(Editor(Sagatun), null, null, 10, none)).Value)
                    .Details?.Name
            );
        }

        clock.Now = Noon.AddDays(7).AddMinutes(1);
        await using var later = await SiloHost.Start(database, with: clock.Set);
        await later.Grains.Activity(id).RunDueWork(none);
        Assert.Empty(await EveryTable.FindContaining(later.Get<IDatabase>(), "Sykmeldt"));
        Assert.Null(
            Assert
                .Single(
                    (await later.Grains.Activity(id).ListRegistrations(Editor(Sagatun), null, null, 10, none)).Value
                )
                .Details
        );
    }

    [Theory, OnDatabases, Trait("Size", "rest")]
    public async Task an_organiser_that_joined_later_sees_earlier_names_only_on_the_day_and_never_notes(
        DatabaseKind kind
    )
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon.AddSeconds(30));
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        await Begin(silo);
        var activity = silo.Grains.Activity(id);
        NewRegistration Somebody(string name) =>
            SeatRequest() with
            {
                Details = new(name, $"{name}@example.org", null, "Allergi", null),
            };
        await activity.SignUp(new(Caller.Public, "before", "s"), Somebody("eva"), none).Succeeds();
        ActivityChange invite = new(null, null, null, [Kbt], null, null);
        await activity.Edit(new(Editor(Sagatun), "invite", "i"), null, invite, none).Succeeds();
        await activity.AnswerInvitation(new(Editor(Kbt), "accept", "a"), Kbt, accepts: true, none).Succeeds();
        await activity.SignUp(new(Caller.Public, "after", "s"), Somebody("ola"), none).Succeeds();

        async Task<RegistrantDetails?[]> Seen(OrganisationId by) =>
            [.. (await activity.ListRegistrations(Editor(by), null, null, 10, none)).Value.Select(it => it.Details)];
        Assert.Equal(["eva", "ola"], (await Seen(Sagatun)).Select(it => it?.Name));
        Assert.Equal([null, "Allergi"], (await Seen(Kbt)).Select(it => it?.Note));
        var eva = (await activity.ListRegistrations(Editor(Kbt), null, null, 1, none)).Value[0];
        Assert.Equal(
            (true, null, null),
            (eva.IsFromBefore, eva.Details, (await activity.GetRegistration(Editor(Kbt), eva.Id, none)).Value!.Details)
        );
        RegistrantDetails other = new("x", null, null, null, null);
        Assert.Equal(
            "registration.from_before",
            (
                await activity.CorrectRegistration(
                    new(Editor(Kbt), "c", ""),
                    new RegistrationCorrection(eva.Id, other),
                    none
                )
            )
                .Refusal
                ?.Code
        );

        clock.Now = Starts.AddHours(-3);
        Assert.Equal(new RegistrantDetails("eva", null, null, null, null), (await Seen(Kbt))[0]);
    }

    [Theory, OnDatabases, Trait("Size", "rest")]
    public async Task an_erased_persons_seat_goes_to_the_first_on_the_waiting_list(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await Begin(database);
        var (activity, person) = (silo.Grains.Activity(id), silo.Grains.Person(kari.Person!.Value));
        await person.Register(new(Caller.System, "person", "p"), new("Kari Nordmann", null), none).Succeeds();
        var hers = (await activity.RegisterParticipant(new(kari, "register", "r"), SeatRequest(), none)).Value!.Id;
        var his = (await activity.RegisterParticipant(new(per, "register-2", "r"), SeatRequest(), none)).Value!.Id;
        await person.Erase(new(kari, "erase", "e"), none).Succeeds();

        await activity.RunDueWork(none);
        await activity.RunDueWork(none);

        var seats = (await activity.ListRegistrations(Editor(Sagatun), null, null, 10, none)).Value.ToDictionary(
            it => it.Id,
            it => it.State
        );
        Assert.Equal((RegistrationState.Cancelled, RegistrationState.Registered), (seats[hers], seats[his]));
        Assert.Null((await silo.Get<JournalVerifier>().Verify(none)).Break);
    }

    [Theory, OnDatabases, Trait("Size", "rest")]
    public async Task a_persons_export_lists_the_registration_and_erasure_unlinks_the_person(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await Begin(database);
        var person = silo.Grains.Person(kari.Person!.Value);
        await person.Register(new(Caller.System, "person", "p"), new("Kari Nordmann", null), none).Succeeds();
        var hers = (await silo.Grains.Activity(id).RegisterParticipant(new(kari, "register", "r"), SeatRequest(), none))
            .Value!
            .Id;
        Assert.Equal(
            new PersonRegistration(id, hers, Bikuben),
            Assert.Single((await person.GetDataExport(kari, long.MaxValue, 10, none)).Value!.Registrations)
        );

        await person.Erase(new(kari, "erase", "e"), none).Succeeds();
        Assert.Null(
            Assert
                .Single((await silo.Grains.Activity(id).ListRegistrations(Editor(Sagatun), null, null, 10, none)).Value)
                .Person
        );
        Assert.DoesNotContain(
            "registrant",
            await EveryTable.FindContaining(silo.Get<IDatabase>(), kari.Person!.Value.Value)
        );
    }

    private static async Task<SiloHost> Begin(FreshDatabase database)
    {
        var silo = await SiloHost.Start(database);
        await Begin(silo);
        return silo;
    }

    /// <summary>Far ahead, for clocks that are not set.</summary>
    private static async Task Begin(SiloHost silo)
    {
        var activityGrain = silo.Grains.Activity(id);
        var isSet = silo.Get<TimeProvider>() is SetClock;
        var (starts, ends) = isSet ? (Starts, Ends) : (Starts.AddYears(50), Ends.AddYears(50));
        NewActivity activity = Conference with
        {
            Organisers = [],
            Format = ActivityFormat.Hybrid,
            Pools = new(new(10, []), new(10, []), null),
            Time = new(new(starts, null), new(ends, null), null),
        };
        await activityGrain.Propose(new(Editor(Sagatun), "propose", ""), activity, none).Succeeds();
        await activityGrain
            .ConfirmAndPublish(new(Editor(Sagatun), "confirm", ""), new ActivityConfirmation(BasedOn: null), none)
            .Succeeds();
        await activityGrain.OpenRegistration(new(Editor(Sagatun), "open", ""), null, none).Succeeds();
    }
}
