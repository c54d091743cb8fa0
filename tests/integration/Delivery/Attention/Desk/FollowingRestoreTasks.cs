using NetworkBackend.Restores;
using NetworkBackend.Tests.Restores;

namespace NetworkBackend.Tests.Attention.Desk;

/// <summary>A restore takes three starts of a server.</summary>
[Trait("Size", "long")]
public class FollowingRestoreTasks
{
    [Fact]
    public async Task each_task_opens_at_its_own_part_of_the_page()
    {
        await using var server = await RestartedServer.Start(DatabaseKind.Sqlite);
        var centre = await server.Gateway.CreateCentre();
        var registration = await server.Enter(await server.CreateActivity(centre, days: 10), "kari");
        await server.Do("PATCH", $"/v1/centres/{centre}", new { summary = "Spør etter Navngitt." });
        await server.BackUp();
        await server.Do("PATCH", registration, new { email = "riktig@example.org" });
        await server.Do("PATCH", $"/v1/centres/{centre}", new { summary = "Bare kom." });
        await server.Do("POST", $"/v1/centres/{centre}/redactions", new { reason = "Et navn" });
        await server.Restore();

        TaskFollower follower = new(server.Gateway);
        await follower.Follow(centre, RestoreTaskTypes.Check, "sikkerhetskopi");
        await follower.Follow(centre, RestoreTaskTypes.Contacts, "kari");
        await follower.Follow(centre, RestoreTaskTypes.Texts, centre);
        follower.AssertAllFollowed("restore");
    }
}
