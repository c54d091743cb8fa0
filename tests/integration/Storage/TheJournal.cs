using NetworkBackend.Journals;
using NetworkBackend.Persons;
using static NetworkBackend.Tests.Storage.OpenStorage;

namespace NetworkBackend.Tests.Storage;

public class TheJournal
{
    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task appended_events_are_read_back_with_all_their_fields(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        var at = new DateTimeOffset(2026, 5, 17, 10, 11, 12, TimeSpan.Zero).AddMicroseconds(345678);
        var by = TestCaller.Editor(new OrganisationId("org-1"), new PersonId("per-1"));
        var request = Request("update/u:1", 0, "update.drafted", "update.published") with { At = at, By = by };

        var result = await storage.Append(request);

        var events = await storage.Read("update/u:1");
        Assert.Equal(new AppendResult.Appended(2), result);
        Assert.Equal(
            new RecordedEvent(1, 1, "update.drafted", """{"a":1}""", "per-1", "org-1", "editor", at),
            events[0]
        );
        Assert.Equal(
            new RecordedEvent(2, 2, "update.published", """{"a":1}""", "per-1", "org-1", "editor", at),
            events[1]
        );
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_range_of_a_stream_is_read_in_order(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        await storage.Append(Request("update/u:1", 0, "a", "b", "c", "d"));
        await storage.Append(Request("update/u:2", 0, "x"));

        Assert.Equal(["b", "c"], (await storage.Read("update/u:1", after: 1, limit: 2)).Select(it => it.Type));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task an_append_at_an_outdated_version_is_stale(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        await storage.Append(Request("update/u:1", 0, "a", "b"));

        Assert.IsType<AppendResult.VersionConflict>(await storage.Append(Request("update/u:1", 0, "c")));
        Assert.IsType<AppendResult.VersionConflict>(await storage.Append(Request("update/u:1", 1, "c")));
        Assert.IsType<AppendResult.VersionConflict>(await storage.Append(Request("update/u:1", 1, "c", "d", "e")));
        Assert.Equal(2, (await storage.Read("update/u:1")).Length);
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task an_append_beyond_the_current_version_is_stale(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        await storage.Append(Request("update/u:1", 0, "a"));

        Assert.IsType<AppendResult.VersionConflict>(await storage.Append(Request("update/u:1", 2, "c")));
        Assert.IsType<AppendResult.VersionConflict>(await storage.Append(Request("update/u:9", 1, "c")));
        Assert.Single(await storage.Read("update/u:1"));
        Assert.Empty(await storage.Read("update/u:9"));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_repeated_command_is_recorded_only_once(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        var request = Request("update/u:1", 0, "a", "b") with { CommandToRemember = new("cmd-1", "print-1") };
        await storage.Append(request);

        var again = await storage.Append(request with { ExpectedVersion = 2 });

        var first = new RecordedCommand("cmd-1", "update/u:1", "print-1", 2, 2);
        Assert.Equal(new AppendResult.DuplicateCommand(first), again);
        Assert.Equal(first, await storage.Events.FindCommand("cmd-1", CancellationToken.None));
        Assert.Equal(2, (await storage.Read("update/u:1")).Length);
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task one_command_id_sent_to_several_streams_is_recorded_on_only_one(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        var appends = await Task.WhenAll(
            Enumerable
                .Range(0, 16)
                .Select(it =>
                    storage.Append(
                        Request($"update/u:{it}", 0, "a") with
                        {
                            CommandToRemember = new("cmd-1", $"print-{it}"),
                        }
                    )
                )
        );

        var appended = Assert.Single(appends.Index(), it => it.Item is AppendResult.Appended);
        RecordedCommand first = new("cmd-1", $"update/u:{appended.Index}", $"print-{appended.Index}", 1, 1);
        Assert.All(appends.OfType<AppendResult.DuplicateCommand>(), it => Assert.Equal(first, it.OriginalCommand));
        Assert.Equal(15, appends.OfType<AppendResult.DuplicateCommand>().Count());
    }

    /// <summary>As after a commit whose answer was lost: its rows cannot be written a second time either.</summary>
    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_repeated_command_is_recognised_although_its_rows_would_violate_a_unique_key(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        var once = Statement.Of($"INSERT INTO installation (name, value) VALUES ({"once"}, {"1"})");
        var request = Request("update/u:1", 0, "a") with
        {
            CommandToRemember = new("c", "print"),
            Events = [new("a", """{"a":1}""", [once])],
        };
        Assert.IsType<AppendResult.Appended>(await storage.Append(request));

        Assert.Equal(
            1,
            Assert.IsType<AppendResult.DuplicateCommand>(await storage.Append(request)).OriginalCommand.Version
        );
        Assert.IsType<AppendResult.VersionConflict>(
            await storage.Append(request with { CommandToRemember = new("d", "another") })
        );
        Assert.IsType<AppendResult.VersionConflict>(await storage.Append(request with { CommandToRemember = null }));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_repeated_command_with_an_outdated_version_is_reported_as_repeated(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        var request = Request("update/u:1", 0, "a") with { CommandToRemember = new("cmd-1", "print-1") };
        await storage.Append(request);

        Assert.IsType<AppendResult.DuplicateCommand>(await storage.Append(request));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_command_without_events_is_still_recorded(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        await storage.Append(Request("update/u:0", 0, "x"));
        await storage.Append(Request("update/u:1", 0, "a", "b"));

        var result = await storage.Append(
            Request("update/u:1", 2) with
            {
                CommandToRemember = new("cmd-2", "print-2"),
            }
        );

        Assert.Equal(new AppendResult.Appended(3), result);
        Assert.Equal(
            new RecordedCommand("cmd-2", "update/u:1", "print-2", 2, 3),
            await storage.Events.FindCommand("cmd-2", CancellationToken.None)
        );
        await storage.Append(Request("update/u:2", 0) with { CommandToRemember = new("cmd-3", "print-3") });
        Assert.Equal(
            new RecordedCommand("cmd-3", "update/u:2", "print-3", 0, 0),
            await storage.Events.FindCommand("cmd-3", CancellationToken.None)
        );
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task read_model_rows_get_the_position_of_their_event(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        await storage.Append(Request("update/u:0", 0, "x", "y", "z"));
        var at = new DateTimeOffset(2026, 5, 17, 10, 11, 12, TimeSpan.Zero);
        var row = Statement.Of(
            $"INSERT INTO change (seq, type, resource, id, revision, at, deleted) VALUES ({EventPosition.OfThisEvent}, {"update.published"}, {"update"}, {"u:1"}, {7}, {at}, {true})"
        );
        var request = Request("update/u:1", 0, "a") with { Events = [new("a", "{}", []), new("b", "{}", [row])] };

        await storage.Append(request);

        var rows = await storage.Rows.Query(
            $"SELECT seq, id, revision, at, deleted FROM change WHERE deleted = {true}",
            it => (it.Long("seq"), it.Text("id"), it.Long("revision"), it.Time("at"), it.Bool("deleted")),
            CancellationToken.None
        );
        Assert.Equal([(5, "u:1", 7, at, true)], rows.ToArray());
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task an_append_violating_a_guarded_statement_is_refused_and_not_recorded(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        await storage.Run(
            "CREATE TABLE seats (activity {text} PRIMARY KEY, taken {int} NOT NULL, capacity {int} NOT NULL); INSERT INTO seats VALUES ('a:1', 0, 2)"
        );
        var take = Statement.Of(
            $"UPDATE seats SET taken = taken + 1 WHERE activity = {"a:1"} AND taken < capacity",
            "activity.full"
        );

        var results = await Task.WhenAll(
            Enumerable
                .Range(0, 10)
                .Select(i =>
                    storage.Append(
                        Request($"registration/r:{i}", 0) with
                        {
                            Events = [new("registered", "{}", [take])],
                        }
                    )
                )
        );

        Assert.Equal(2, results.OfType<AppendResult.Appended>().Count());
        Assert.Equal(8, results.Count(result => result == new AppendResult.ConstraintViolated("activity.full")));
        Assert.Equal([2], await storage.ReadNumbers("SELECT taken AS number FROM seats"));
        Assert.Equal([2], await storage.ReadNumbers("SELECT COUNT(*) AS number FROM journal"));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task stored_texts_are_read_back_except_redacted_ones(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        StoredText one = new("aa", "One", "First", "First text"),
            two = new("bb", "Two", "Second", "Second text");
        await storage.Append(Request("update/u:1", 0, "a") with { Texts = [one, two, one with { Body = "another" }] });

        var before = await storage.Events.ReadTexts("update/u:1", ["aa", "bb", "cc"], CancellationToken.None);
        await storage.Append(
            Request("update/u:1", 1, "redacted") with
            {
                ExtraStatements =
                [
                    Statement.Of(
                        $"UPDATE content SET title = {""}, summary = {""}, body = {""}, redacted = {true} WHERE hash = {"aa"}"
                    ),
                ],
            }
        );
        var after = await storage.Events.ReadTexts("update/u:1", ["aa", "bb", "cc"], CancellationToken.None);

        Assert.Equal([one, two], before.Values.OrderBy(text => text.Hash));
        Assert.Equal([two], after.Values);
        Assert.Empty(await storage.Events.ReadTexts("update/u:2", ["bb"], CancellationToken.None));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task the_outbox_lists_messages_until_they_are_marked_delivered(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        await storage.Append(Request("update/u:1", 0, "a") with { OutboxJson = "1" });
        await storage.Append(Request("update/u:1", 1, "b", "c") with { OutboxJson = "3" });
        await storage.Append(Request("update/u:2", 0, "a") with { OutboxJson = "1" });
        await storage.Append(Request("update/u:3", 0, "a") with { OutboxJson = "1" });

        Assert.Equal(
            [new OutboxMessage(1, "1"), new OutboxMessage(3, "3")],
            (await storage.Events.ReadOutbox("update/u:1", CancellationToken.None)).ToArray()
        );
        Assert.Equal(
            ["update/u:1", "update/u:2"],
            (await storage.Events.StreamsWithOutbox(null, 2, CancellationToken.None)).ToArray()
        );
        Assert.Equal(
            ["update/u:2", "update/u:3"],
            (await storage.Events.StreamsWithOutbox("update/u:1", 10, CancellationToken.None)).ToArray()
        );
        await storage.Events.MarkDelivered("update/u:1", 1, CancellationToken.None);
        await storage.Events.MarkDelivered("update/u:1", 1, CancellationToken.None);
        Assert.Equal(
            [new OutboxMessage(3, "3")],
            (await storage.Events.ReadOutbox("update/u:1", CancellationToken.None)).ToArray()
        );
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_faulty_append_fails_alone_and_concurrent_appends_are_recorded(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);
        var wrong = new Statement("INSERT INTO no_such_table VALUES (1)", []);

        var results = Enumerable
            .Range(0, 20)
            .Select(i =>
                storage.Append(
                    i == 7
                        ? Request($"update/u:{i}", 0) with
                        {
                            Events = [new("a", "{}", [wrong])],
                        }
                        : Request($"update/u:{i}", 0, "a")
                )
            )
            .ToArray();

        await Assert.ThrowsAnyAsync<Exception>(() => Task.WhenAll(results));
        Assert.Equal([7], Enumerable.Range(0, 20).Where(i => results[i].IsFaulted));
        Assert.IsNotType<StorageException>(results[7].Exception!.InnerException);
        Assert.Equal(
            Enumerable.Range(1, 19).Select(i => (long)i),
            await storage.ReadNumbers("SELECT position AS number FROM journal ORDER BY position")
        );
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task appends_to_one_stream_are_recorded_in_call_order(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await Open(database);

        var results = await Task.WhenAll(
            Enumerable.Range(0, 700).Select(i => storage.Append(Request("update/u:1", i, $"e{i}")))
        );

        Assert.All(results, result => Assert.IsType<AppendResult.Appended>(result));
        Assert.Equal(
            Enumerable.Range(0, 700).Select(i => $"e{i}"),
            (await storage.Read("update/u:1")).Select(it => it.Type)
        );
    }
}
