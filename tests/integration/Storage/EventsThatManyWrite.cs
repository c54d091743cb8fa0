using static NetworkBackend.Tests.Storage.OpenStorage;

namespace NetworkBackend.Tests.Storage;

/// <summary>Events of one stream that come with appends to many others: see <see cref="SharedEvent"/>.</summary>
[Trait("Size", "rest")]
public class EventsThatManyWrite
{
    private const string Feed = "feed/f:all";

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task shared_events_from_concurrent_appends_get_consecutive_versions(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        var results = await Task.WhenAll(
            Enumerable
                .Range(0, 300)
                .Select(i => storage.Append(With(Request($"update/u:{i}", 0, "a"), $"of {i}", $"again of {i}")))
        );

        Assert.All(results, it => Assert.IsType<AppendResult.Appended>(it));
        var events = await storage.Events.Read(Feed, 0, 1000, CancellationToken.None);
        Assert.Equal(Enumerable.Range(1, 600).Select(it => (long)it), events.Select(it => it.Version));
        Assert.Equal(600, events.Select(it => it.Type).Distinct().Count());
        Assert.Null((await storage.Verify()).Break);
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_shared_event_is_recorded_only_if_its_append_succeeds(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        await storage.Append(With(Request("update/u:1", 0, "a"), "first"));

        Assert.IsType<AppendResult.VersionConflict>(
            await storage.Append(With(Request("update/u:1", 0, "a"), "second"))
        );
        Assert.IsType<AppendResult.Appended>(await storage.Append(With(Request("update/u:1", 1, "b"), "third")));

        Assert.Equal(["first", "third"], (await storage.Read(Feed)).Select(it => it.Type));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task an_append_of_only_shared_events_is_idempotent_per_command(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        var request = With(
            Request(Feed, AppendRequest.AnyVersion) with
            {
                CommandToRemember = new("pin-1", ""),
            },
            "pinned"
        );

        Assert.IsType<AppendResult.Appended>(await storage.Append(request));
        Assert.Equal(
            new RecordedCommand("pin-1", Feed, "", 1, 1),
            Assert.IsType<AppendResult.DuplicateCommand>(await storage.Append(request)).OriginalCommand
        );
        Assert.Single(await storage.Read(Feed));
    }

    private static AppendRequest With(AppendRequest request, params string[] types) =>
        request with
        {
            SharedEvents = [.. types.Select(type => new SharedEvent(Feed, type, "{}", Caller.System, _ => []))],
        };
}
