using Microsoft.Extensions.Logging;
using NetworkBackend.Restores;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Hosting;

/// <summary>Finds the lines of <c>erased.log</c> that an older release skipped when it was rolled back to.</summary>
/// <remarks>
/// An older release leaves one of two traces. A line that it cannot read is missing from the table <c>removal</c>. A
/// step that it does not know is there, lies in the period that its restore lost, and was not repeated. A step that it
/// did know looks the same if there was nothing to take, but then there is still nothing.
/// </remarks>
internal sealed partial class SkippedRemovals(
    StorageOptions options,
    IReadModel readModel,
    IEventStore store,
    TimeProvider clock,
    ILogger<SkippedRemovals> log
)
{
    /// <summary>The row of <c>installation</c> with the last release that has looked for skipped lines.</summary>
    public const string CheckedBy = "skipped-removals-checked-by";

    private const int Page = 200;

    /// <summary>Every release knows these. They can lack an event, so the backup's own would look skipped.</summary>
    private static readonly ImmutableArray<string> stepsWithoutEvent = ["words-removed", "versions-erased"];

    /// <summary>The events that write a public text. Only these stop the repetition of an edit.</summary>
    private static readonly ImmutableArray<string> editEvents =
    [
        "update.edited",
        "update.revised",
        "page.written",
        "centre.changed",
        "activity.changed",
        "activity.reshaped",
        "activity.reason_corrected",
        "proceedings.written",
        "recommendations.changed",
        "recommendations.answered",
        "consultation.outcome_recorded",
    ];

    /// <summary>The events that do not stop the repetition of other steps, because they take no step back.</summary>
    private static readonly ImmutableArray<string> routineEvents =
    [
        "activity.registered",
        "activity.seats_changed",
        "activity.shares_released",
        "activity.registration_closed",
        "activity.registrants_forgotten",
        "activity.private_link_shown",
        "activity.participants_notified",
        "activity.message_sent",
        "activity.schedule_changed",
        "activity.counted",
        "offering.counted",
        "offering.checked",
        "offering.tidied",
        "hours.checked",
        "hours.tidied",
    ];

    private static string Release => typeof(SkippedRemovals).Assembly.GetName().Version!.ToString();

    /// <summary>Makes them due, unless their item has changed since. Acts only at a release's first start.</summary>
    public async Task MarkDue(LostPeriod? lastRestore, CancellationToken cancellation)
    {
        var checkedBy = await readModel.Query(
            $"SELECT value FROM installation WHERE name = {CheckedBy}",
            row => row.Text("value"),
            cancellation
        );
        if (checkedBy.Contains(Release))
        {
            return;
        }

        foreach (var line in await ReadUnrepeatedSteps(lastRestore, cancellation))
        {
            await RegisterAndMarkIfDue(line, cancellation);
        }

        foreach (var line in await ReadUnregisteredLines(cancellation))
        {
            if (!await RegisterAndMarkIfDue(line, cancellation) && !line.IsReversed)
            {
                NotRepeated(line.RemovalStep, line.Stream);
            }
        }

        var done = Statement.Of(
            $"""
            INSERT INTO installation (name, value) VALUES ({CheckedBy}, {Release})
            ON CONFLICT (name) DO UPDATE SET value = excluded.value
            """
        );
        await store.Write([done], clock.Now(), cancellation);
    }

    private async Task<bool> RegisterAndMarkIfDue(LoggedRemoval line, CancellationToken cancellation)
    {
        var isDue = !line.IsReversed && await IsItemUnchangedSince(line, cancellation);
        await store.Write([RegisterStatement(line, isDue)], clock.Now(), cancellation);
        return isDue;
    }

    /// <summary>The newest line of each step, if the table does not know it.</summary>
    private async Task<List<LoggedRemoval>> ReadUnregisteredLines(CancellationToken cancellation)
    {
        const string Select = "SELECT number, stream, step, reversed FROM removal WHERE stream IN";
        var newest = new ErasureFile(Path.Combine(options.DataFolder, DataFiles.Erased))
            .ReadRemovals()
            .OrderByDescending(it => it.SequenceNumber)
            .DistinctBy(it => (it.Stream, it.RemovalStep));
        List<LoggedRemoval> lines = [];
        foreach (var page in newest.Chunk(Page))
        {
            var query = Statements.WithInList(Select, page.Select(it => it.Stream));
            var rows = await readModel.Query(query, LoggedRemoval.Of, cancellation);
            var numbers = rows.ToDictionary(it => (it.Stream, it.RemovalStep), it => it.SequenceNumber);
            lines.AddRange(
                page.Where(it => numbers.GetValueOrDefault((it.Stream, it.RemovalStep)) < it.SequenceNumber)
            );
        }

        return lines;
    }

    private async Task<IEnumerable<LoggedRemoval>> ReadUnrepeatedSteps(LostPeriod? lost, CancellationToken cancellation)
    {
        if (lost is null)
        {
            return [];
        }

        var first = lost.From.ToUnixTimeMilliseconds() * TimeSpan.MicrosecondsPerMillisecond;
        var last = lost.Until.ToUnixTimeMilliseconds() * TimeSpan.MicrosecondsPerMillisecond;
        var rows = await readModel.Query(
            $"""
            SELECT number, stream, step, reversed FROM removal
            WHERE NOT reversed AND NOT repeated AND number BETWEEN {first} AND {last}
            """,
            LoggedRemoval.Of,
            cancellation
        );
        return rows.Where(it => !stepsWithoutEvent.Contains(Removal.Parse(it.RemovalStep).ActionCode));
    }

    /// <summary>False also for a step that was never lost, because its own event counts as a change.</summary>
    private async Task<bool> IsItemUnchangedSince(LoggedRemoval line, CancellationToken cancellation)
    {
        var loggedAt = DateTimeOffset.FromUnixTimeMilliseconds(
            line.SequenceNumber / TimeSpan.MicrosecondsPerMillisecond
        );
        var events = await readModel.Query(
            $"SELECT type, command FROM journal WHERE stream = {line.Stream} AND at >= {loggedAt}",
            row => (Type: row.Text("type"), Command: row.TextOrNull("command")),
            cancellation
        );
        var types = events.Where(it => !RestoreCommands.IsRepetition(it.Command)).Select(it => it.Type);
        var isEdit = EditedOut.From(Removal.Parse(line.RemovalStep)) is not null;
        return isEdit ? !types.Any(editEvents.Contains) : types.All(routineEvents.Contains);
    }

    private static Statement RegisterStatement(LoggedRemoval line, bool isDue) =>
        Statement.Of(
            $"""
            INSERT INTO removal (stream, step, number, reversed, due)
            VALUES ({line.Stream}, {line.RemovalStep}, {line.SequenceNumber}, {line.IsReversed},
              {isDue} AND EXISTS (SELECT 1 FROM journal WHERE stream = {line.Stream}))
            ON CONFLICT (stream, step) DO UPDATE
              SET number = excluded.number, reversed = excluded.reversed, due = excluded.due
            """
        );

    [LoggerMessage(
        LogLevel.Warning,
        "A rollback has undone the step {Step} of {Stream}. It is not repeated, because the item has changed since. Ask its staff to read the item"
    )]
    private partial void NotRepeated(string step, string stream);
}
