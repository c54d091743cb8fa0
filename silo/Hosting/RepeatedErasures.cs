using System.Globalization;
using Microsoft.Extensions.Logging;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Callers;
using NetworkBackend.Journals;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Hosting;

/// <summary>
/// Records what a restore has erased again in the event log: roles end, seats become free, and texts count as redacted.
/// The names and texts are already gone.
/// </summary>
internal sealed partial class RepeatedErasures(
    IGrainFactory grains,
    IDatabase database,
    SqliteErasurePurger erasedBytes,
    ILogger<RepeatedErasures> log
)
{
    private const int Page = 100;
    private const string Reason = "Slettet på nytt etter at en sikkerhetskopi ble tatt i bruk.";

    /// <summary>Does nothing except after a restore. Continues where an earlier process was interrupted.</summary>
    public async Task RecordInJournal(CancellationToken cancellation)
    {
        while (await ReadDueErasures(cancellation) is { IsEmpty: false } some)
        {
            foreach (var erasure in some.Where(it => it.Kind is not (Erasure.Text or Erasure.Replaced)))
            {
                await RecordInJournal(erasure, cancellation);
                await MarkRecorded([erasure]);
            }

            foreach (var texts in some.Where(it => it.Kind == Erasure.Text).GroupBy(it => it.ActivityOrStream))
            {
                await RecordInJournal(texts.Key, [.. texts], cancellation);
                await MarkRecorded([.. texts]);
            }

            foreach (var texts in some.Where(it => it.Kind == Erasure.Replaced).GroupBy(it => it.ActivityOrStream))
            {
                ImmutableArray<Erasure> replaced = [.. texts];
                await GrainOf(texts.Key).ReplaceMissingTexts(CommandFor(replaced[0]), cancellation);
                Recorded(replaced.Length, texts.Key);
                await MarkRecorded(replaced);
            }

            // These events delete the texts' search terms, after the purge at the start has run.
            erasedBytes.RequestPurge();
        }
    }

    private async Task<ImmutableArray<Erasure>> ReadDueErasures(CancellationToken cancellation) =>
        await database.Read(
            Statement.Of($"SELECT number, kind, owner, id FROM erasure WHERE due ORDER BY number LIMIT {(long)Page}"),
            Erasure.Of,
            cancellation
        );

    private async Task MarkRecorded(ImmutableArray<Erasure> recorded) =>
        await database.RunInTransaction(async session =>
        {
            await session.Execute([
                .. recorded.Select(it =>
                    Statement.Of($"UPDATE erasure SET due = FALSE WHERE number = {it.SequenceNumber}")
                ),
            ]);
            var ofItems = recorded.Where(it => it.Kind != Erasure.Unsaved);
            await session.Execute([.. ofItems.Select(AddToErasureListStatement)]);
            await session.Commit();
            return true;
        });

    private Statement AddToErasureListStatement(Erasure erasure)
    {
        var stream = erasure.Kind switch
        {
            Erasure.Text or Erasure.Replaced => erasure.ActivityOrStream,
            Erasure.Person => $"{grains.Person(new(erasure.ErasedId)).GetGrainId()}",
            Erasure.Picture => $"{grains.Picture(new(erasure.ErasedId)).GetGrainId()}",
            Erasure.File => $"{grains.File(new(erasure.ErasedId)).GetGrainId()}",
            Erasure.ExternalId when ExternalItems.KindOf(erasure.ErasedId) == "off" =>
                $"{grains.Offering(new(erasure.ErasedId)).GetGrainId()}",
            Erasure.ExternalId => $"{grains.Activity(new(erasure.ErasedId)).GetGrainId()}",
            _ => $"{grains.Activity(new(erasure.ActivityOrStream)).GetGrainId()}",
        };
        Removal step = erasure.Kind switch
        {
            Erasure.Text or Erasure.Replaced or Erasure.ExternalId => new("text-erased"),
            _ when Erasure.NoteKinds.Contains(erasure.Kind) => new("note-erased", erasure.ErasedId),
            _ => new($"{erasure.Kind}-erased", erasure.ErasedId),
        };
        return RemovalRows.ListRepeatedErasureStatement(stream, step);
    }

    private Task RecordInJournal(Erasure erasure, CancellationToken cancellation) =>
        erasure.Kind switch
        {
            Erasure.Person => grains.Person(new(erasure.ErasedId)).Erase(CommandFor(erasure), cancellation),
            Erasure.Registration => grains
                .Activity(new(erasure.ActivityOrStream))
                .EraseParticipantDetails(CommandFor(erasure), new RegistrationId(erasure.ErasedId), cancellation),
            Erasure.Picture => grains
                .Picture(new(erasure.ErasedId))
                .Remove(CommandFor(erasure), everywhere: false, cancellation),
            Erasure.File => grains.File(new(erasure.ErasedId)).Remove(CommandFor(erasure), cancellation),
            _ => Task.CompletedTask,
        };

    /// <summary>One event can list all texts of a stream, whatever the stream is about.</summary>
    private async Task RecordInJournal(string stream, ImmutableArray<Erasure> texts, CancellationToken cancellation)
    {
        ImmutableArray<string> hashes = [.. texts.Select(it => it.ErasedId)];
        await GrainOf(stream).ReplayErasure(CommandFor(texts[0]), hashes, Reason, cancellation);
        if ((await new TextVerifier(database).Verify(stream, hashes, cancellation)).Break is { } journalBreak)
        {
            NotRecorded(stream, journalBreak.Problem);
        }
        else
        {
            Recorded(hashes.Length, stream);
        }
    }

    private IReplaysErasures GrainOf(string stream) =>
        grains.GetGrain<IReplaysErasures>(GrainId.Parse(stream, CultureInfo.InvariantCulture));

    private static Command CommandFor(Erasure erasure) => RestoreCommands.ForErasure(erasure.SequenceNumber);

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
