using NetworkBackend.Agendas;
using NetworkBackend.Audit;
using NetworkBackend.Changes;
using NetworkBackend.CrisisHelp;
using NetworkBackend.Feeds;
using NetworkBackend.Monitoring;
using NetworkBackend.Networks;
using NetworkBackend.Notifications;
using NetworkBackend.Search;
using NetworkBackend.Selections;
using NetworkBackend.Shared.Audit;
using NetworkBackend.Shared.Search;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.StaffTasks;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Silo.ListRequests;

namespace NetworkBackend.Tests.Silo;

/// <summary>
/// No list reads more than it shows: each goes along an index, whatever it is asked for and however much there is.
/// </summary>
[Trait("Size", "rest")]
public sealed class WhatListsRead
{
    private static readonly CancellationToken none = CancellationToken.None;

    /// <summary>Doors and the agenda come from a copy in memory, which is read whole once.</summary>
    [Theory, OnDatabases, Trait("Size", "long")]
    public async Task opening_status_and_agenda_lists_need_one_query_once_cached(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        AskedOfReadModel notes = new();
        await using var silo = await SiloHost.StartQuietly(database, services => notes.WrapReadModel(services));
        await silo.Grains.OpeningHoursQueries.ListStatuses(Noon, none);

        Assert.Single(await notes.RecordStatements(() => silo.Grains.OpeningHoursQueries.ListStatuses(Noon, none)));
        Assert.Single(
            await notes.RecordStatements(() => silo.Grains.OpeningHoursQueries.ListNearPlace("Elverum", Noon, none))
        );
        Assert.Single(
            await notes.RecordStatements(() =>
                silo.Grains.AgendaQueries.ListOccurrences(new(new(2026, 3, 1), new(2026, 3, 7)), null, PageSize, none)
            )
        );
    }

    [Theory, OnDatabases, Trait("Size", "long")]
    public async Task no_list_query_reads_many_more_rows_than_the_page_shows(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        AskedOfReadModel notes = new();
        await using var silo = await SiloHost.StartQuietly(database, services => notes.WrapReadModel(services));
        await ListRows.Fill(silo.Get<IDatabase>());

        // Tasks use the agenda's copy in memory, which is read whole once.
        await silo.Grains.OpeningHoursQueries.ListStatuses(Noon, none);

        List<string> wrong = [];
        foreach (var (by, what, ask) in Asked.Concat(Whole))
        {
            foreach (var query in await notes.RecordStatements(() => ask(silo.Grains)))
            {
                var found =
                    kind == DatabaseKind.Sqlite
                        ? await SqlitePlan.FindCostlySteps(
                            silo.Get<IDatabase>(),
                            query,
                            Whole.Any(it => it.What == what)
                        )
                        : await PostgresPlan.FindCostlySteps(
                            silo.Get<IDatabase>(),
                            query,
                            by == typeof(IAuditQueries) ? AuditListQuery.Window : PostgresPlan.Enough
                        );
                // An organisation has tens of tasks, which have no order in common: all are read, and sorted.
                wrong.AddRange(
                    found
                        .Where(it =>
                            by != typeof(IStaffTaskQueries) || !it.Contains("TEMP B-TREE", StringComparison.Ordinal)
                        )
                        .Select(it => $"{by.Name}, {what}: {it}")
                );
            }
        }

        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
    }

    /// <summary>
    /// What is rare among what is looked through ends the search, at the latest, after as much as a request looks
    /// through.
    /// </summary>
    [Theory, OnDatabases]
    public async Task an_audit_query_with_a_rarely_matching_filter_reads_a_bounded_number_of_rows(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await OpenStorage.Open(database);
        await ListRows.Fill(storage.Database);
        foreach (
            var filter in (AuditFilter[])
                [
                    Everything with
                    {
                        Organisation = Owner,
                        Type = "nothing.ever",
                    },
                    Everything with
                    {
                        Person = new("per-00000001"),
                        Type = "nothing.ever",
                    },
                    Everything with
                    {
                        Stream = "feed/f:all",
                        Type = "nothing.ever",
                    },
                    Everything with
                    {
                        Type = "update.published",
                        To = Noon.AddYears(-1),
                    },
                    Everything with
                    {
                        Stream = "feed/f:all",
                        Organisation = Owner,
                    },
                ]
        )
        {
            AuditListQuery query = new(filter, 0, long.MaxValue, long.MaxValue, PageSize);
            foreach (var statement in (Statement[])[query.EventPageQuery, query.ScannedCountAndOldestQuery])
            {
                var found =
                    kind == DatabaseKind.Sqlite
                        ? await SqlitePlan.FindCostlySteps(storage.Database, statement, false)
                        : await PostgresPlan.FindCostlySteps(storage.Database, statement, AuditListQuery.Window);
                Assert.Empty(found.Select(it => $"{filter}: {it}"));
            }
        }
    }

    /// <summary>What a feed reads to bring its newest entries up to date.</summary>
    [Theory, OnDatabases]
    public async Task queries_for_the_changes_of_a_feed_read_a_bounded_number_of_rows(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await OpenStorage.Open(database);
        await ListRows.Fill(storage.Database);
        AskedOfReadModel notes = new();
        FeedEntries entries = new(notes);
        var queries = await notes.RecordStatements(() =>
            Task.WhenAll(
                entries.ChangedSince(FeedId.All, 1000, PageSize, none),
                entries.ReadVersionAndCount(FeedId.All, none),
                entries.FindEntryPresence(FeedId.All, new("upd-00000001"), none),
                entries.NewestEntryPlaces(FeedId.All, PageSize, none)
            )
        );

        foreach (var query in queries)
        {
            Assert.Empty(
                kind == DatabaseKind.Sqlite
                    ? await SqlitePlan.FindCostlySteps(storage.Database, query, false)
                    : await PostgresPlan.FindCostlySteps(storage.Database, query)
            );
        }
    }

    /// <summary>
    /// The wall shows every centre, so it reads a row for each; but of their feeds only what it shows.
    /// </summary>
    [Theory, OnDatabases]
    public async Task the_query_for_each_centres_newest_update_reads_only_a_few_rows_per_centre(DatabaseKind kind)
    {
        const int Centres = 200;
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await OpenStorage.Open(database);
        await ListRows.Fill(storage.Database, ListRows.FeedsOf(Centres, 120));
        AskedOfReadModel notes = new();
        var query = Assert.Single(
            await notes.RecordStatements(() => new FeedEntries(notes).CentresWithNewestEntry(none))
        );

        var found =
            kind == DatabaseKind.Sqlite
                ? (await SqlitePlan.FindCostlySteps(storage.Database, query, false)).Where(it =>
                    it is not ("SCAN o" or "SCAN c")
                )
                : await PostgresPlan.FindCostlySteps(storage.Database, query, 8 * Centres); // the top and the last, in two languages, with their places

        Assert.Empty(found);
        var shown = await new FeedEntries(storage.Rows).CentresWithNewestEntry(none);
        Assert.Equal(Centres, shown.Length);
        Assert.All(shown, it => Assert.Equal((118, 2), (it.Newest!.Place, it.Newest.Texts.Length)));
    }

    /// <summary>
    /// Most hashes are unique, so PostgreSQL's planner expects one row for the hash of a weekly notice too.
    /// </summary>
    [Theory, OnDatabases]
    public async Task feed_queries_stay_bounded_when_many_updates_have_the_same_text(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await OpenStorage.Open(database);
        await ListRows.Fill(storage.Database, ListRows.FeedWithRepeatedText(entries: 3000, repeats: 300));
        AskedOfReadModel notes = new();
        FeedEntries entries = new(notes);
        FeedId feed = new("centres/c0000");
        var ofFeed = await notes.RecordStatements(() =>
            Task.WhenAll(
                entries.ListOlderEntries(feed, long.MaxValue, PageSize, none),
                entries.ListByUpdates(
                    feed,
                    [.. Enumerable.Range(1, PageSize).Select(it => new UpdateId($"upd-{it:d8}"))],
                    true,
                    none
                )
            )
        );
        UpdateListQuery list = new(Caller.Public, Anything with { Centre = new("c0000") }, before: null, PageSize);

        await Assert.AllAsync([.. ofFeed, list.Statement], async query =>
        {
            var found =
                kind == DatabaseKind.Sqlite
                    ? await SqlitePlan.FindCostlySteps(storage.Database, query, false)
                    : await PostgresPlan.FindCostlyStepsForReaders(storage.Database, query, PostgresPlan.Enough);
            Assert.Empty(found);
        });
        if (kind == DatabaseKind.Postgres)
        {
            var window = Assert.Single(
                await notes.RecordStatements(() => entries.ReadNewestAndPinnedEntries(feed, PageSize, none))
            );
            Assert.Empty(await PostgresPlan.FindCostlyStepsForReaders(storage.Database, window, PostgresPlan.Enough));
        }
    }

    [PostgresFact]
    public async Task a_selection_by_word_reads_only_the_candidate_search_documents()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await OpenStorage.Open(database);
        await storage.Database.RunScript(
            """
            INSERT INTO search_document (number, kind, id, texts, labels, terms)
            SELECT i, 'update', 'upd-' || i, '[]', '{}', 'kaffe' FROM generate_series(1, 2000) i
            """
        );
        string[] ids = [.. Enumerable.Range(1, 100).Select(it => $"upd-{it}")];

        var query = new SearchIndex(storage.Database).FilterIdsByMatchQuery(
            new Clause.Term("kaffe"),
            ThingKind.Update,
            ids
        );

        Assert.Empty(await PostgresPlan.FindCostlyStepsForReaders(storage.Database, query, ids.Length));
    }

    /// <summary>The look-out itself: it sees a query whose index is missing.</summary>
    [Theory, OnDatabases]
    public async Task the_query_plan_check_detects_a_full_scan_and_an_unindexed_sort(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await OpenStorage.Open(database);
        await ListRows.Fill(storage.Database);
        var (reader, sorter) = (
            Statement.Of($"SELECT seq FROM change WHERE revision = {-1L} ORDER BY seq LIMIT {1L}"),
            Statement.Of($"SELECT seq FROM change ORDER BY at DESC LIMIT {1L}")
        );

        Assert.NotEmpty(
            kind == DatabaseKind.Sqlite
                ? await SqlitePlan.FindCostlySteps(storage.Database, reader, false)
                : await PostgresPlan.FindCostlySteps(storage.Database, reader)
        );
        Assert.NotEmpty(
            kind == DatabaseKind.Sqlite
                ? await SqlitePlan.FindCostlySteps(storage.Database, sorter, false)
                : await PostgresPlan.FindCostlySteps(storage.Database, sorter)
        );
    }

    [Fact]
    public void every_list_query_interface_is_covered_by_the_query_plan_check() =>
        Assert.Empty(
            from type in typeof(IChangeQueries).Assembly.GetTypes()
            where
                type.Name.EndsWith("Queries", StringComparison.Ordinal)
                && type.IsInterface
                && Asked.All(it => it.By != type)
                && type != typeof(IAgendaQueries)
                && type != typeof(IHelpWordQueries) // from memory, and one list
                && type != typeof(ITagQueries) // from memory
                && type != typeof(IStatusQueries) // no list
                && type != typeof(ISmsQueries) // no list
                && type != typeof(ISignsOfLifeQueries) // a row for every centre, by design
            select type.Name
        );
}
