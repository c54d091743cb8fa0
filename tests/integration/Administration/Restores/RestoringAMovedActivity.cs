using NetworkBackend.Tests.Desk;
using Visitor = NetworkBackend.Tests.Desk.Visitor;

namespace NetworkBackend.Tests.Restores;

[Trait("Size", "long")]
public class RestoringAMovedActivity
{
    [Fact]
    public async Task after_a_restore_a_moved_course_says_ring_first_until_staff_enter_its_next_start()
    {
        await using var server = await RestartedServer.Start(DatabaseKind.Sqlite);
        var owner = await server.Gateway.CreateCentre();
        var activity = await server.CreateActivity(owner, days: 10);
        string[] days = [RestartedServer.Day(10), RestartedServer.Day(17)];
        var programme = days.Select(day => new
            {
                starts = $"{day}T14:00",
                ends = $"{day}T16:00",
                title = "Økt",
            })
            .ToList();
        await server.Do(
            "POST",
            $"{activity}/shape",
            new
            {
                to = "physical",
                programme[^1].ends,
                reason = "Mer tid",
            }
        );
        await server.Do("PATCH", activity, new { programme });
        await server.Enter(activity, "kari");
        await server.BackUp();
        await server.Do("PATCH", activity, new { place = "Elverum" });
        await server.Restore();
        Assert.Contains("schedule-lost", await server.ReadText(activity), StringComparison.Ordinal);
        using var staff = await Visitor.SignInAt(server.Gateway, owner);
        await staff.Follow("Fagdag");
        await staff.Follow("Legg inn tid og sted på nytt");

        await staff.ChangeActivity("Flom", ($"start-{days[0]}", "14:00"), ("sted", "Elverum"));

        Assert.DoesNotContain("schedule-lost", await server.ReadText(activity), StringComparison.Ordinal);
    }

    [Theory, OnDatabases]
    public async Task after_a_restore_a_moved_activity_says_ring_first_until_staff_enter_time_and_place(
        DatabaseKind kind
    )
    {
        await using var server = await RestartedServer.Start(kind);
        var owner = await server.Gateway.CreateCentre();
        var activity = await server.CreateActivity(owner, days: 10);
        var id = activity.Split('/')[^1];
        await server.Enter(activity, "kari");
        await server.SendMailAndReadSubjects("kari");
        await server.BackUp();
        await server.Do("PATCH", activity, new { place = "Elverum" });

        await server.Restore();

        Assert.Empty(await server.SendMailAndReadSubjects("kari"));
        await AssertDoubt(true);
        using var staff = await Visitor.SignInAt(server.Gateway, owner);
        staff.Shows("Med en gang");
        await staff.Follow("Fagdag");
        foreach (var (place, aspects) in new[] { ("", "(tid"), ("Elverum", "(sted, om det blir noe av)") })
        {
            await staff.Follow("Legg inn tid og sted på nytt");
            var starts = $"{RestartedServer.Day(10)}T15:00";
            await staff.ChangeActivity("Flom", ("fra", starts), ("sted", place));

            await AssertDoubt(place.Length == 0);
            Assert.Contains(aspects, (await server.SendMailAndReadSubjects("kari"))[^1], StringComparison.Ordinal);
        }

        async Task AssertDoubt(bool isInDoubt)
        {
            (string Path, string Sign)[] outputs =
            [
                ($"/aktiviteter/{id}", "teknisk feil"),
                ($"/calendars/appointments/{id}.ics", "TENTATIVE"),
                ($"/calendars/centres/{owner}.ics", "TENTATIVE"),
                ($"/feeds/activities.rss?centre={owner}", "Ring først"),
                ($"/v1/agenda?from={RestartedServer.Day(10)}", "schedule-lost"),
                (activity, "schedule-lost"),
                ($"/v1/search?q=fagdag&centre={owner}", "schedule-lost"),
                ($"/v1/centres/{owner}/waiting", "agenda.ring_first"),
            ];
            foreach (var (path, sign) in outputs)
            {
                Assert.True(isInDoubt == (await server.ReadText(path)).Contains(sign, StringComparison.Ordinal), path);
            }
        }
    }
}
