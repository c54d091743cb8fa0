using System.Text;
using NetworkBackend.Activities;
using NetworkBackend.Tests.Silo;
using static NetworkBackend.Tests.Activities.Example;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Activities.Certificates;

[Trait("Size", "long")]
public class BeingCertified
{
    private static readonly CancellationToken none = CancellationToken.None;

    [Theory, OnDatabases]
    public async Task only_the_attendee_and_organisers_get_a_certificate_until_the_retention_period_ends(
        DatabaseKind kind
    )
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon);
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        var activity = await Open(silo);
        var person = silo.Grains.Person(Person(1).Person!.Value);
        await person.Register(new(Caller.System, "person", "p"), new("Kari Nordmann", null), none).Succeeds();
        var (hers, his) = (await Come(activity, 1), await Come(activity, 2));
        clock.Now = Starts.AddHours(1);
        Assert.Equal("certificate.not_attended", await Code(activity, Person(1), hers));
        await activity.RecordAttendance(new(Editor(Sagatun), "attend", ""), new AttendanceMark(hers), none).Succeeds();

        var file = (
            await activity.GetCertificate(Person(1), new CertificateQuery(hers, ActivityFileFormat.Markdown), none)
        ).Value!;
        var text = Encoding.UTF8.GetString([.. file.Content]);
        Assert.Contains("**Deltaker:** Kari Nordmann\n", text, StringComparison.Ordinal);
        Assert.Contains("**Arrangører:** Sagatun", text, StringComparison.Ordinal);
        Assert.Equal(
            text,
            Encoding.UTF8.GetString([
                .. (
                    await activity.GetCertificate(
                        Editor(Kbt),
                        new CertificateQuery(hers, ActivityFileFormat.Markdown),
                        none
                    )
                )
                    .Value!
                    .Content,
            ])
        );
        foreach (var by in new[] { Person(2), Editor(Bikuben), Reader(Sagatun), Caller.Public })
        {
            Assert.Equal(
                (
                    await activity.GetCertificate(
                        by,
                        new CertificateQuery(new("reg-nnnnnnnnnnnn"), ActivityFileFormat.Html),
                        none
                    )
                ).Refusal,
                (await activity.GetCertificate(by, new CertificateQuery(hers, ActivityFileFormat.Html), none)).Refusal
            );
            Assert.Equal("registration.not_found", await Code(activity, by, hers));
        }

        Assert.Equal("certificate.not_attended", await Code(activity, Editor(Sagatun), his));
        clock.Now = Ends.AddDays(SeatRules.Usual.RetentionDays).AddSeconds(30);
        await activity.RunDueWork(none);
        Assert.Equal("certificate.erased", await Code(activity, Editor(Sagatun), hers));
        Assert.Equal("registration.not_found", await Code(activity, Person(1), hers));
    }

    [Theory, OnDatabases]
    public async Task a_certificate_needs_the_minimum_attendance_and_states_the_days_attended(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon);
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        var activity = await Open(
            silo,
            Conference with
            {
                Time = new(new(Starts, null), new(Ends.AddDays(3), null), null),
                CertificateAfter = 3,
            }
        );
        var person = silo.Grains.Person(Person(1).Person!.Value);
        await person.Register(new(Caller.System, "person", "p"), new("Kari Nordmann", null), none).Succeeds();
        var hers = await Come(activity, 1);
        foreach (var day in new[] { 0, 1 })
        {
            clock.Now = Starts.AddDays(day);
            await activity
                .RecordAttendance(new(Editor(Sagatun), $"attend-{day}", ""), new AttendanceMark(hers), none)
                .Succeeds();
        }

        Assert.Equal("certificate.too_few_days", await Code(activity, Person(1), hers));
        await activity
            .RecordAttendance(new(Editor(Sagatun), "attend-late", ""), new AttendanceMark(hers, new(2026, 9, 15)), none)
            .Succeeds();
        clock.Now = Starts.AddDays(5);
        await activity
            .RecordAttendance(new(Editor(Sagatun), "attend-last", ""), new AttendanceMark(hers), none)
            .Succeeds();
        var file = (
            await activity.GetCertificate(Person(1), new CertificateQuery(hers, ActivityFileFormat.Markdown), none)
        ).Value!;
        Assert.Contains(
            "**Til stede:** 3 av 4 dager\n",
            Encoding.UTF8.GetString([.. file.Content]),
            StringComparison.Ordinal
        );
    }

    [Theory, OnDatabases]
    public async Task erasing_the_person_makes_the_certificate_unavailable(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon);
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        var activity = await Open(silo);
        var person = silo.Grains.Person(Person(1).Person!.Value);
        await person.Register(new(Caller.System, "person", "p"), new("Kari Nordmann", null), none).Succeeds();
        var hers = await Come(activity, 1);
        clock.Now = Starts.AddHours(1);
        await activity.RecordAttendance(new(Editor(Sagatun), "attend", ""), new AttendanceMark(hers), none).Succeeds();
        Assert.Null(await Code(activity, Editor(Sagatun), hers));

        await person.Erase(new(Person(1), "erase", "e"), none).Succeeds();
        Assert.Equal("certificate.erased", await Code(activity, Editor(Sagatun), hers));
        Assert.Equal("registration.not_found", await Code(activity, Person(1), hers));
    }

    private static async Task<string?> Code(IActivityGrain activity, Caller by, RegistrationId id) =>
        (await activity.GetCertificate(by, new CertificateQuery(id, ActivityFileFormat.Html), none)).Refusal?.Code;

    private static async Task<IActivityGrain> Open(SiloHost silo, NewActivity? plan = null)
    {
        var activity = silo.Grains.Activity(new("act-aaaaaaaaaaaa"));
        await activity.Propose(Does("propose"), plan ?? Conference, none).Succeeds();
        await activity.AnswerInvitation(new(Editor(Kbt), "accept", ""), Kbt, accepts: true, none).Succeeds();
        await activity.ConfirmAndPublish(Does("confirm"), new ActivityConfirmation(BasedOn: null), none).Succeeds();
        await activity.OpenRegistration(Does("open"), null, none).Succeeds();
        return activity;
    }

    private static async Task<RegistrationId> Come(IActivityGrain activity, int person) =>
        (await activity.RegisterParticipant(new(Person(person), $"come-{person}", ""), Example.SeatRequest(), none))
            .Value!
            .Id;

    private static Command Does(string what) => new(Editor(Sagatun), what, "");
}
