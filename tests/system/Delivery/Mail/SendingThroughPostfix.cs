using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Mail;

/// <summary>
/// The server is killed after people have signed up, some of them with a wrong address, and again when Postfix has
/// taken a message and before that is recorded.
/// </summary>
[Trait("Size", "long")]
public class SendingThroughPostfix
{
    private const int Guests = 12;

    [PostfixTheory, OnDatabases]
    public async Task killing_the_server_loses_no_email_and_repeats_only_messages_in_flight(DatabaseKind kind)
    {
        var guests = Enumerable.Range(0, Guests).Select(i => $"guest{i}").ToArray();
        await using var postfix = await PostfixOfItsOwn.Start(guests);
        await using var database = await Databases.CreateWithSchema(kind);
        string[] switches = ["--smtp", postfix.Address, "--public-address", "https://network.example.org"];
        await using (var first = await Server.StartOn(database))
        {
            var there = await Open(first.Operator);
            foreach (
                var address in guests
                    .Select(it => $"{it}@example.org")
                    .Prepend("nobody@example.org")
                    .Prepend("kari@gmial.example")
            )
            {
                await Enter(first.Operator, there, address);
            }

            await first.Kill();
        }

        await using (
            var dying = Server.Begin(
                [.. Server.Places(database), "--port", "0", "--empty", .. switches],
                new Dictionary<string, string> { ["NETWORK_FAILURE_POINT"] = "before-mail-recorded:kill:4" }
            )
        )
        {
            Assert.NotEqual(0, await dying.WaitForExit());
        }

        await EndWaits(database);
        await using var next = await Server.StartOn(database, switches);
        await Waiting.Until(() => guests.All(it => postfix.MessagesTo(it).Length > 0));
        await Waiting.Until(() => next.Errors.Contains("(450 4.1.2)", StringComparison.Ordinal));

        // The repeated message can arrive last, when its guest already has the first copy.
        await Waiting.Until(() => Delivered() > Guests);

        // Up to three messages are on their way at once.
        Assert.InRange(Delivered(), Guests + 1, Guests + 3);
        foreach (var guest in guests)
        {
            Assert.Single(postfix.MessagesTo(guest).Select(IdOf).Distinct());
            Assert.All(postfix.MessagesTo(guest), it =>
                Assert.Contains("https://network.example.org/pamelding/", it, StringComparison.Ordinal)
            );
        }

        int Delivered() => guests.Sum(it => postfix.MessagesTo(it).Length);
    }

    private static string IdOf(string message) =>
        message.Split('\n').Single(it => it.StartsWith("Message-Id:", StringComparison.OrdinalIgnoreCase));

    /// <summary>Five minutes pass for the messages that are tried again.</summary>
    private static async Task EndWaits(FreshDatabase database)
    {
        await using var storage = OpenStorage.Connect(database.Options);
        await storage.RunInTransaction(async session =>
        {
            await session.Execute([Statement.Of($"UPDATE mail SET next = at WHERE next IS NOT NULL")]);
            await session.Commit();
            return true;
        });
    }

    private static async Task<string> Open(HttpClient by)
    {
        Assert.Equal(HttpStatusCode.Created, (await Story.PutCentre(by, "kbt")).StatusCode);
        var starts = TestClock.Now.AddDays(30);
        using var made = await by.PostAsJsonAsync(
            "/v1/activities",
            ExampleItems.Activity("kbt", starts, starts.AddHours(3), seats: 50)
        );
        var path =
            $"/v1/activities/{(await made.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("id").GetString()}";
        foreach (var step in new[] { "confirm", "open" })
        {
            using HttpRequestMessage request = new(HttpMethod.Post, $"{path}/{step}")
            {
                Content = JsonContent.Create(new { }),
            };
            request.Headers.TryAddWithoutValidation("If-Match", "*");
            using var answer = await by.SendAsync(request);
            Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        }

        return path;
    }

    private static async Task Enter(HttpClient by, string path, string email)
    {
        using var answer = await by.PostAsJsonAsync(
            $"{path}/registrations",
            new
            {
                mode = "physical",
                name = email.Split('@')[0],
                email,
            }
        );
        Assert.Equal(HttpStatusCode.Created, answer.StatusCode);
    }
}

/// <summary>A test that needs Postfix.</summary>
public sealed class PostfixTheoryAttribute : TheoryAttribute
{
    public PostfixTheoryAttribute() => Skip = PostfixOfItsOwn.Missing;
}
