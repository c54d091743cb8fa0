using NetworkBackend.Feeds;
using NetworkBackend.Silo.Storage.Appending;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Tests.Storage;

/// <summary>
/// A batch for PostgreSQL has one statement for the rows that several statements insert by the same text.
/// </summary>
public class InsertingRowsTogether
{
    private readonly PostgresInserts _inserts = new();

    [Fact]
    public void inserts_from_several_requests_become_one_statement()
    {
        var together = Together(Label(1, "a", "x"), Label(2, "b", "y"));

        var one = Assert.Single(together);
        Assert.Equal(
            "INSERT INTO label (thing, value) SELECT n.v0, n.v1\nFROM unnest(@p0, @p1) AS n (v0, v1)",
            one.Statement.Sql
        );
        Assert.Equal([new[] { "a", "b" }, new[] { "x", "y" }], one.Statement.Values.Cast<string[]>());
        Assert.Equal((null, 2), (one.ItemIndex, one.ExpectedRows));
    }

    [Fact]
    public void a_batch_from_one_request_is_attributed_to_that_request() =>
        Assert.Equal(1, Assert.Single(Together(Label(1, "a", "x"), Label(1, "a", "y"))).ItemIndex);

    [Fact]
    public void a_column_that_has_only_been_null_is_written_as_a_null_literal()
    {
        BatchStatement Row(string id, DateTimeOffset? at) =>
            Of(1, Statement.Of($"INSERT INTO thing (id, at, count) VALUES ({id}, {at}, 1)"));

        Assert.Equal(
            "INSERT INTO thing (id, at, count) SELECT n.v0, NULL, 1\nFROM unnest(@p0) AS n (v0)",
            Assert.Single(Together(Row("a", null))).Statement.Sql
        );
        Assert.Equal(
            "INSERT INTO thing (id, at, count) SELECT n.v0, n.v1, 1\nFROM unnest(@p0, @p1) AS n (v0, v1)",
            Assert.Single(Together(Row("a", DateTimeOffset.UnixEpoch))).Statement.Sql
        );
        Assert.Equal([null], (DateTime?[])Assert.Single(Together(Row("b", null))).Statement.Values[1]!);
    }

    [Fact]
    public void two_changes_of_the_same_row_use_two_statements()
    {
        var together = Together(Count(1, "a"), Count(1, "b"), Count(2, "a"));

        Assert.Equal([2, 1], together.Select(it => it.ExpectedRows));
        Assert.Equal(["a", "b"], (string[])together[0].Statement.Values[0]!);
    }

    /// <summary>Each publication adds a row to several feeds.</summary>
    [Fact]
    public void entries_of_several_feeds_are_batched_together()
    {
        var noon = new DateTimeOffset(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
        IEnumerable<BatchStatement> Joined(string feed) =>
            new FeedDefinition()
                .ReadModelRows(
                    new(feed, new EntryJoined(new("upd-aaaaaaaa"), 2, 1, noon), Feed.Empty, Feed.Empty, 7, noon)
                )
                .Select(row => Of(1, row));

        Assert.Equal([2, 2], Together([.. Joined("all"), .. Joined("centres/kbt")]).Select(it => it.ExpectedRows));
    }

    [Fact]
    public void an_insert_is_batched_ahead_of_a_change_of_other_rows()
    {
        var together = Together(
            Label(1, "a", "x"),
            Of(2, Statement.Of($"UPDATE label SET value = {"z"} WHERE thing = {"b"}")),
            Label(3, "c", "y")
        );

        Assert.Equal([2, 1], together.Select(it => it.ExpectedRows));
    }

    public static TheoryData<int, string> WhatMayConcernThem { get; } =
        new()
        {
            { 2, "DELETE FROM label WHERE thing = 'c'" },
            { 2, "DELETE FROM label WHERE value = 'y' OR thing = 'b'" },
            { 2, "UPDATE label SET value = 'z'" },
            { 2, "INSERT INTO other (id) SELECT thing FROM label" },
            { 2, "INSERT INTO label (thing, value, more) VALUES ('c', 'y', 1)" },
        };

    [Theory, MemberData(nameof(WhatMayConcernThem))]
    public void an_insert_is_never_moved_ahead_of_a_statement_that_may_affect_its_rows(int work, string statement) =>
        Assert.Equal(3, Together(Label(1, "a", "x"), Of(work, new(statement, [])), Label(3, "c", "y")).Length);

    [Fact]
    public void an_insert_is_never_moved_ahead_of_a_change_of_the_same_rows_or_request()
    {
        BatchStatement Change(int work) => Of(work, Statement.Of($"DELETE FROM label WHERE thing = {"c"}"));

        Assert.Equal(3, Together(Label(1, "a", "x"), Change(2), Label(3, "c", "y")).Length);
        Assert.Equal(3, Together(Label(1, "a", "x"), Change(2), Label(2, "d", "y")).Length);
    }

    [Fact]
    public void statements_for_other_tables_keep_their_order()
    {
        var together = Together(
            Count(1, "a"),
            Label(1, "a", "x"),
            Of(1, Statement.Of($"DELETE FROM other WHERE id = {"a"}")),
            Label(2, "b", "x")
        );

        Assert.Equal(["tally", "label", "other"], together.Select(it => it.Statement.Sql.Split(' ')[2]));
    }

    private static BatchStatement Of(int work, Statement statement) => BatchStatement.ForEventRow(work, statement, 1);

    private static BatchStatement Label(int work, string thing, string value) =>
        Of(work, Statement.Of($"INSERT INTO label (thing, value) VALUES ({thing}, {value})"));

    private static BatchStatement Count(int work, string id) =>
        Of(
            work,
            Statement.Of(
                $"INSERT INTO tally (id, number) VALUES ({id}, 1) ON CONFLICT (id) DO UPDATE SET number = tally.number + 1"
            )
        );

    private BatchStatement[] Together(params BatchStatement[] statements) =>
        [.. _inserts.StatementsForOtherRows(statements)];
}
