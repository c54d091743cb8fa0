using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Tests.Restores;

public class EndingWhatNobodyNeeds
{
    [Theory, OnDatabases]
    public async Task unused_pictures_and_roles_at_closed_centres_are_deleted_after_a_year(DatabaseKind kind)
    {
        await using var server = await RestartedServer.Start(kind);
        var owner = await server.Gateway.CreateCentre();
        var closed = await server.Gateway.CreateCentre();
        var unused = await server.UploadPicture(owner);
        var picture = await server.UploadPicture(owner);
        var person = (await server.Do("POST", "/v1/persons", new { name = "Kari" })).Text("id");
        await server.Make(
            "/v1/updates",
            new
            {
                owner,
                picture,
                texts = ExampleItems.InBokmal("Tur", "Et utkast."),
            }
        );
        await server.Do("PUT", $"/v1/centres/{owner}/staff/{person}", new { role = "leader" });
        await server.Do("PUT", $"/v1/centres/{closed}/staff/{person}", new { role = "leader" });
        await server.Do("POST", $"/v1/centres/{closed}/close", new { });

        Assert.Equal([owner, closed, unused, picture], await LeftAfter(days: 364));
        Assert.Equal([owner, picture], await LeftAfter(days: 2));
        Assert.NotNull(await server.Service<IGrainFactory>().PictureQueries.GetFile(new(picture), width: 1, default));
        await server.Service<ErasureLog>().WriteMissingEntries(default);
        Assert.DoesNotMatch($"{unused}|{person}", server.Log);

        async Task<IEnumerable<string>> LeftAfter(int days)
        {
            server.Clock.Jump(TimeSpan.FromDays(days));
            await server.Service<ClockWatch>().AcceptOperatorConfirmedTime(server.Clock.GetUtcNow(), default);
            await server.Service<FormerStaffErasure>().EraseDueFormerStaff(default);
            await server.Service<AbandonedContentCleanup>().DeleteExpiredContent(default);
            var left = await server
                .Service<IReadModel>()
                .Query(
                    $"""
                    SELECT organisation AS id FROM authority_row UNION SELECT id FROM picture
                    UNION SELECT replace(upload, 'picture/', '') FROM file_part
                    """,
                    row => row.Text("id"),
                    default
                );
            return new[] { owner, closed, unused, picture }.Intersect(left);
        }
    }
}
