using System.Text.Json;

namespace NetworkBackend.Notifications;

/// <summary>Remembers that the mail server refuses messages, also across restarts, until it accepts one.</summary>
/// <remarks>
/// A relay can accept every connection and refuse every recipient, so only an accepted message proves that it works.
/// Only the <see cref="Mailer"/> and its deliveries call this, so it needs no lock.
/// </remarks>
internal sealed class MailRefusalRecord(IReadModel readModel, IEventStore store, TimeProvider clock) : ISingleton
{
    /// <summary>The row of <c>installation</c>.</summary>
    private const string Row = "mail-refused";

    private MailServerTrouble? _trouble;
    private bool _isLoaded;

    /// <summary>Belongs in the transaction that records an accepted message.</summary>
    public static Statement ClearStatement { get; } = Statement.Of($"DELETE FROM installation WHERE name = {Row}");

    /// <summary>Why the mail server refuses messages; null if it accepted the last one.</summary>
    public async Task<MailServerTrouble?> Read(CancellationToken cancellation)
    {
        if (_isLoaded)
        {
            return _trouble;
        }

        var storedTroubles = await readModel.Query(
            $"SELECT value FROM installation WHERE name = {Row}",
            row => JsonSerializer.Deserialize<MailServerTrouble>(row.Text("value")),
            cancellation
        );

        // A delivery that ended meanwhile knows better.
        if (!_isLoaded)
        {
            SetCachedTrouble(storedTroubles.SingleOrDefault());
        }

        return _trouble;
    }

    public async Task RecordRefusal(string reason, CancellationToken cancellation)
    {
        var now = clock.Now();
        var earlier = await Read(cancellation);
        SetCachedTrouble(new(earlier?.Since ?? now, reason));
        var statement = Statement.Of(
            $"""
            INSERT INTO installation (name, value) VALUES ({Row}, {JsonSerializer.Serialize(_trouble)})
            ON CONFLICT (name) DO UPDATE SET value = excluded.value
            """
        );
        await store.Write([statement], now, cancellation);
    }

    /// <summary>Ends the trouble in memory. <see cref="ClearStatement"/> ends it in the database.</summary>
    public void NoteAcceptance() => SetCachedTrouble(null);

    /// <summary>Makes the next read ask the database, which the mailer on another silo may have changed.</summary>
    public void InvalidateCache() => _isLoaded = false;

    private void SetCachedTrouble(MailServerTrouble? trouble)
    {
        _trouble = trouble;
        _isLoaded = true;
    }
}
