using System.Globalization;
using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Agendas;

/// <summary>An accepted closing or reopening, of which it has one.</summary>
internal sealed record AcceptedClosing(Command Command, DayClosing? Closing, DayReopening? Reopening);

/// <summary>Keeps accepted closings and reopenings in the outbox until they are finished.</summary>
/// <remarks>
/// <para>Unlike other messages, these have a text: the public reason. It is deleted with the message.</para>
/// <para>Rejected alternative: Events of their own. The hours, groups and activities record all that happens, and a
/// second history would have to be erased and restored along with theirs.</para>
/// </remarks>
internal sealed class ClosingOutbox(IEventStore store, TimeProvider clock) : ISingleton
{
    /// <summary>So many hexadecimal digits fit into a version.</summary>
    private const int VersionDigits = 15;

    /// <summary>Returns false if the command is new, and true if it was accepted before.</summary>
    public async Task<Outcome<bool>> WasAccepted(string stream, Command command, CancellationToken cancellation)
    {
        if (await store.FindCommand(command.Id, cancellation) is not { } first)
        {
            return false;
        }

        return (first.Stream, first.Fingerprint) == (stream, command.Fingerprint) ? true : CommonRefusals.Mismatch;
    }

    /// <summary>Stores the message with the id of its command. A repeated id stores nothing.</summary>
    public Task Add(string stream, AcceptedClosing accepted)
    {
        var command = accepted.Command;
        var now = clock.Now();
        var insert = Statement.Of(
            $"""
            INSERT INTO untold (stream, version, message, at)
            VALUES ({stream}, {VersionOf(command)}, {JournalJson.Write(accepted)}, {now}) ON CONFLICT DO NOTHING
            """
        );
        AppendRequest request = new(
            stream,
            ExpectedVersion: 0,
            Events: [],
            Texts: [],
            ExtraStatements: [insert],
            OutboxJson: null,
            CommandToRemember: new(command.Id, command.Fingerprint),
            command.By,
            now
        );
        return store.Append(request, CancellationToken.None);
    }

    public async Task<ImmutableArray<AcceptedClosing>> ReadUnfinished(string stream)
    {
        var messages = await store.ReadOutbox(stream, CancellationToken.None);
        return [.. messages.Select(it => JournalJson.Read<AcceptedClosing>(it.Json))];
    }

    public Task MarkFinished(string stream, AcceptedClosing accepted) =>
        store.MarkDelivered(stream, VersionOf(accepted.Command), CancellationToken.None);

    /// <summary>The message belongs to no event, so its command identifies it.</summary>
    private static long VersionOf(Command command) =>
        long.Parse(Digest.Of(command.Id, VersionDigits), NumberStyles.HexNumber, CultureInfo.InvariantCulture);
}
