using System.Collections.Immutable;
using System.Globalization;
using Microsoft.Extensions.Logging;
using NetworkBackend.Callers;
using NetworkBackend.Journals;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Hosting;

/// <summary>
/// Records what a restore has erased again in the event log: roles end, seats become free, and texts count as redacted. The names and texts are already gone.
/// </summary>
internal sealed partial class RepeatedErasures(
    IGrainFactory grains,
    IDatabase database,
    ErasedBytes erasedBytes,
    ILogger<RepeatedErasures> log
)
{
    private const int Page = 100;
    private const string Reason = "Slettet på nytt etter at en sikkerhetskopi ble tatt i bruk.";

    /// <summary>Does nothing except after a restore. Continues where an earlier process was interrupted.</summary>
    public async Task Record(CancellationToken cancellation)
    {
        while (await Due(cancellation) is { IsEmpty: false } some)
        {
            foreach (var erasure in some.Where(it => it.Kind is not (Erasure.Text or Erasure.Replaced)))
            {
                await Record(erasure, cancellation);
                await Done([erasure]);
            }

            foreach (var texts in some.Where(it => it.Kind == Erasure.Text).GroupBy(it => it.Owner))
            {
                await Record(texts.Key, [.. texts], cancellation);
                await Done([.. texts]);
            }

            foreach (var texts in some.Where(it => it.Kind == Erasure.Replaced).GroupBy(it => it.Owner))
            {
                ImmutableArray<Erasure> replaced = [.. texts];
                await GrainOf(texts.Key).ReplaceMissingTexts(CommandFor(replaced[0]), cancellation);
                Recorded(replaced.Length, texts.Key);
                await Done(replaced);
            }

            // These events delete the texts' search terms, after the purge at the start has run.
            erasedBytes.RequestPurge();
        }
    }

    private async Task<ImmutableArray<Erasure>> Due(CancellationToken cancellation) =>
        await database.Read(
            Statement.Of($"SELECT number, kind, owner, id FROM erasure WHERE due ORDER BY number LIMIT {(long)Page}"),
            Erasure.Of,
            cancellation
        );

    private async Task Done(ImmutableArray<Erasure> recorded) =>
        await database.Write(async session =>
        {
            await session.Execute([
                .. recorded.Select(it => Statement.Of($"UPDATE erasure SET due = FALSE WHERE number = {it.Number}")),
            ]);
            await session.Execute([.. recorded.Select(Listed)]);
            await session.Commit();
            return true;
        });

    private Statement Listed(Erasure erasure)
    {
        var stream = erasure.Kind switch
        {
            Erasure.Text or Erasure.Replaced => erasure.Owner,
            Erasure.Person => $"{grains.Person(new(erasure.Id)).GetGrainId()}",
            Erasure.Picture => $"{grains.Picture(new(erasure.Id)).GetGrainId()}",
            Erasure.File => $"{grains.File(new(erasure.Id)).GetGrainId()}",
            _ => $"{grains.Activity(new(erasure.Owner)).GetGrainId()}",
        };
        Removal step = erasure.Kind switch
        {
            Erasure.Text or Erasure.Replaced => new("text-erased"),
            _ when Erasure.Notes.Contains(erasure.Kind) => new("note-erased", erasure.Id),
            _ => new($"{erasure.Kind}-erased", erasure.Id),
        };
        return RemovalRows.AddToErasureList(stream, step);
    }

    private Task Record(Erasure erasure, CancellationToken cancellation) =>
        erasure.Kind switch
        {
            Erasure.Person => grains.Person(new(erasure.Id)).Erase(CommandFor(erasure), cancellation),
            Erasure.Registration => grains
                .Activity(new(erasure.Owner))
                .EraseEntry(CommandFor(erasure), new(erasure.Id), cancellation),
            Erasure.Picture => grains.Picture(new(erasure.Id)).Remove(CommandFor(erasure), cancellation),
            Erasure.File => grains.File(new(erasure.Id)).Remove(CommandFor(erasure), cancellation),
            _ => Task.CompletedTask,
        };

    /// <summary>One event can list all texts of a stream, whatever the stream is about.</summary>
    private async Task Record(string stream, ImmutableArray<Erasure> texts, CancellationToken cancellation)
    {
        ImmutableArray<string> hashes = [.. texts.Select(it => it.Id)];
        await GrainOf(stream).EraseAgain(CommandFor(texts[0]), hashes, Reason, cancellation);
        if ((await new TextVerifier(database).Verify(stream, hashes, cancellation)).Break is { } wrong)
        {
            NotRecorded(stream, wrong.What);
        }
        else
        {
            Recorded(hashes.Length, stream);
        }
    }

    private IErasesAgain GrainOf(string stream) =>
        grains.GetGrain<IErasesAgain>(GrainId.Parse(stream, CultureInfo.InvariantCulture));

    private static Command CommandFor(Erasure erasure) =>
        new(Caller.System, string.Create(CultureInfo.InvariantCulture, $"erased-again/{erasure.Number}"), "");

    [LoggerMessage(
        LogLevel.Warning,
        "After the restore, {Texts} texts of {Stream} were erased again. Look whether it needs a new title or text"
    )]
    private partial void Recorded(int texts, string stream);

    [LoggerMessage(
        LogLevel.Error,
        "After the restore, texts of {Stream} were erased again, but the event log does not say so, and --verify will fail: {What}"
    )]
    private partial void NotRecorded(string stream, string what);
}
