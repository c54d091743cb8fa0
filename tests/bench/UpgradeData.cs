using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Callers;
using NetworkBackend.Feeds;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Silo.Storage.Schema;
using NetworkBackend.Updates;

namespace NetworkBackend.Bench;

/// <summary>
/// Writes years of news for <c>bench.sh --upgrade</c>. It adds only events and texts, and applies no migration, so the
/// database can be that of an earlier release. That release's first rebuild writes the rows.
/// </summary>
internal static class UpgradeData
{
    private const int AtOnce = 250;
    private const int Centres = 65;
    private const int WordsInText = 150;

    /// <summary>Texts repeat after so many, because analysing them would take most of the time.</summary>
    private const int DifferentTexts = 2000;

    private static readonly DateTimeOffset start = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public static async Task<int> Fill(string folder, string database, string updates)
    {
        var count = int.Parse(updates, CultureInfo.InvariantCulture);
        await using var services = await OpenWithoutMigrating(folder, database);
        var store = services.GetRequiredService<IEventStore>();
        ZipfWords words = new();
        var texts = Enumerable
            .Range(0, Math.Min(count, DifferentTexts))
            .Select(number => UpdateTexts.ToHashesAndTexts(Content(words, number)))
            .ToArray();
        foreach (var numbers in Enumerable.Range(0, count).Chunk(AtOnce))
        {
            Array.ForEach(await Task.WhenAll(numbers.Select(Append)), Store.EnsureAppended);
        }

        return 0;

        Task<AppendResult> Append(int number)
        {
            var (hashes, storedTexts) = texts[number % texts.Length];
            var at = start.AddMinutes(15 * number);
            UpdateDrafted drafted = new(new($"senter-{number % Centres}"), hashes, null, at);
            UpdateId id = new($"upd-{Digest.Of($"update {number}", 20)}");
            return store.Append(Publication(id, drafted, at) with { Texts = storedTexts }, CancellationToken.None);
        }
    }

    /// <summary>Makes the next start rebuild the read model, as a migration with <c>-- rebuild</c> does.</summary>
    public static async Task<int> RequestRebuild(string folder, string database)
    {
        await using var services = Store.Services(folder, database).BuildServiceProvider();
        await services
            .GetRequiredService<IDatabase>()
            .RunScript($"INSERT INTO installation (name, value) VALUES ('{ReadModelRebuild.Due}', '1')");
        return 0;
    }

    private static async Task<ServiceProvider> OpenWithoutMigrating(string folder, string database)
    {
        // A server without migrations takes all that the database has for newer ones of its own level.
        var services = Store
            .Services(folder, database)
            .AddSingleton(it =>
                ActivatorUtilities.CreateInstance<Migrations>(it, ImmutableArray<MigrationScript>.Empty)
            )
            .BuildServiceProvider();
        await services.GetRequiredService<StorageStart>().Prepare(CancellationToken.None);
        return services;
    }

    private static UpdateContent Content(ZipfWords words, int number)
    {
        Random random = new(number);
        UpdateText text = new("nb", words.Some(random, 6), words.Some(random, WordsInText));
        return new([text], Topics: ["hope"], Tags: [], Networks: [new("nettverket")]);
    }

    private static AppendRequest Publication(UpdateId id, UpdateDrafted drafted, DateTimeOffset at)
    {
        UpdatePublished published = new(at);
        var entries = FeedChanges
            .DeriveEvents(id, Update.None, Update.None.With(drafted).With(published), version: 2, at)
            .Select(it =>
                FeedChanges.ToSharedEvent(it.Feed, it.Change, Caller.System, at) with
                {
                    RowsForVersion = _ => [],
                }
            );
        return new(
            Stream: $"update/u:{id}",
            ExpectedVersion: 0,
            Events: [WithoutRows(drafted), WithoutRows(published)],
            Texts: [],
            ExtraStatements: [],
            OutboxJson: null,
            CommandToRemember: null,
            By: Caller.System,
            At: at
        )
        {
            SharedEvents = [.. entries],
        };
    }

    private static NewEvent WithoutRows(UpdateEvent change) =>
        new(EventJson<UpdateEvent>.NameOf(change), EventJson<UpdateEvent>.Write(change), ReadModelRows: []);
}
