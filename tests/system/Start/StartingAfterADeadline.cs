using System.Net;
using System.Net.Http.Json;
using System.Text.Json;

namespace NetworkBackend.Tests.Start;

/// <summary>A process that is killed has nothing in its memory that somebody would have to remember.</summary>
[Trait("Size", "long")]
public class StartingAfterADeadline
{
    [Theory, OnDatabases]
    public async Task consultation_deadlines_moved_just_before_a_kill_apply_after_the_restart(DatabaseKind kind)
    {
        await using var database = await Databases.CreateEmpty(kind);
        var due = TestClock.Now.AddHours(1);
        Uri later,
            sooner;
        await using (var first = await Server.StartOn(database))
        {
            Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(first.Operator, "kbt")).StatusCode);
            sooner = await Opened(first.Operator, TestClock.Now.AddDays(1));
            later = await Opened(first.Operator, due);
            await Move(first.Operator, later, due.AddDays(1));
            await Move(first.Operator, sooner, due);
            await first.Kill();
        }

        for (var start = 0; start < 2; start++)
        {
            await using var next = await Server.StartOn(database, Server.StartingAt(due.AddMinutes(start)));
            Assert.Equal(("open", "closed"), (await State(next.Client, later), await State(next.Client, sooner)));
            using var changes = JsonDocument.Parse(
                await next.Client.GetStringAsync("/v1/changes?types=consultation.closed")
            );
            Assert.Equal(1, changes.RootElement.GetProperty("items").GetArrayLength());
            await next.Kill();
        }
    }

    private static async Task<Uri> Opened(HttpClient by, DateTimeOffset deadline)
    {
        using var written = await by.PostAsJsonAsync(
            "/v1/consultations",
            new
            {
                owner = "kbt",
                title = "Ny lov",
                issuer = "Departementet",
                deadline,
            }
        );
        Assert.Equal(HttpStatusCode.Created, written.StatusCode);
        using var opened = await by.PostAsync($"{written.Headers.Location}/open", null);
        Assert.Equal(HttpStatusCode.OK, opened.StatusCode);
        return written.Headers.Location!;
    }

    private static async Task Move(HttpClient by, Uri hearing, DateTimeOffset deadline)
    {
        using var before = await by.GetAsync(hearing);
        using HttpRequestMessage change = new(HttpMethod.Patch, hearing)
        {
            Content = JsonContent.Create(new { deadline }),
        };
        change.Headers.TryAddWithoutValidation("If-Match", $"{before.Headers.ETag}");
        using var moved = await by.SendAsync(change);
        Assert.Equal(HttpStatusCode.OK, moved.StatusCode);
    }

    private static async Task<string?> State(HttpClient by, Uri hearing)
    {
        using var document = JsonDocument.Parse(await by.GetStringAsync(hearing));
        return document.RootElement.GetProperty("state").GetString();
    }
}
