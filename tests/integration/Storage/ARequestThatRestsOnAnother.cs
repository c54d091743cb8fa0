using static NetworkBackend.Tests.Storage.OpenStorage;

namespace NetworkBackend.Tests.Storage;

/// <summary>
/// A grain decides on what it has sent but not yet seen recorded. Should another process come in between, nothing of it
/// may stand.
/// </summary>
[Trait("Size", "rest")]
public class ARequestThatRestsOnAnother
{
    private static readonly DateTimeOffset at = Request("x", 0).At;

    private static AppendRequest First => Request("update/u:1", 0, "a") with { CommandToRemember = new("first", "") };

    private static AppendRequest Second =>
        Request("update/u:1", 1, "b") with
        {
            CommandToRemember = new("second", ""),
            PrecedingAppend = new("first", at),
        };

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_dependent_append_is_recorded_after_its_predecessor(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);

        var results = await Task.WhenAll(storage.Append(First), storage.Append(Second));

        Assert.All(results, it => Assert.IsType<AppendResult.Appended>(it));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_dependent_append_succeeds_when_another_process_recorded_its_predecessor(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        await using var other = await Open(database);
        await storage.Append(First);

        Assert.IsType<AppendResult.Appended>(await other.Append(Second));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_dependent_append_is_stale_when_another_command_took_the_predecessors_version(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        await using var other = await Open(database);
        await other.Append(Request("update/u:1", 0, "x") with { CommandToRemember = new("other", "") });

        var results = await Task.WhenAll(storage.Append(First), storage.Append(Second));

        Assert.All(results, it => Assert.IsType<AppendResult.VersionConflict>(it));
        Assert.Equal(["x"], (await storage.Read("update/u:1")).Select(it => it.Type));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_dependent_append_is_stale_when_its_predecessor_turns_out_to_be_a_repeat(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        await using var other = await Open(database);
        await other.Append(First with { At = at.AddMicroseconds(-1) });

        var results = await Task.WhenAll(storage.Append(First), storage.Append(Second));

        Assert.IsType<AppendResult.DuplicateCommand>(results[0]);
        Assert.IsType<AppendResult.VersionConflict>(results[1]);
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_dependent_append_without_events_also_needs_the_right_predecessor(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        var nothing = Second with { Events = [] };

        var results = await Task.WhenAll(storage.Append(First), storage.Append(nothing));
        var stale = await storage.Append(
            nothing with
            {
                CommandToRemember = new("third", ""),
                PrecedingAppend = new("other", at),
            }
        );

        Assert.All(results, it => Assert.Equal(new AppendResult.Appended(1), it));
        Assert.IsType<AppendResult.VersionConflict>(stale);
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task an_append_without_events_is_stale_at_an_outdated_version(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        await storage.Append(First);
        await storage.Append(Second);

        Assert.IsType<AppendResult.VersionConflict>(
            await storage.Append(Request("update/u:1", 1) with { CommandToRemember = new("late", "") })
        );
        Assert.Null(await storage.Events.FindCommand("late", CancellationToken.None));
    }
}
