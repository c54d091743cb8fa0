using System.Globalization;
using System.Text.Json;
using NetworkBackend.Api.Http.Bodies;

namespace NetworkBackend.Api.Streams;

/// <summary>A server-sent event (WHATWG HTML, section 9.2), without its id.</summary>
/// <param name="Seq">The sequence number within the stream.</param>
/// <param name="Type">The type of event.</param>
/// <param name="Bytes">The fields <c>event</c> and <c>data</c>.</param>
/// <param name="Key">
/// The key of the resource, if a later event about it replaces this one. Replaced events are dropped, so that withdrawn
/// content is not sent.
/// </param>
internal sealed record Frame(long Seq, string Type, byte[] Bytes, string? Key)
{
    public static Frame From<T>(long seq, string type, T data, string? key = null) =>
        new(
            seq,
            type,
            [
                .. "event: "u8,
                .. System.Text.Encoding.UTF8.GetBytes(type),
                .. "\ndata: "u8,
                .. JsonSerializer.SerializeToUtf8Bytes(data, Json.Options),
                (byte)'\n',
            ],
            key
        );
}

/// <summary>A position in a stream, used as the id of events.</summary>
/// <param name="Epoch">The installation's epoch, which changes when a backup is restored.</param>
/// <param name="Seq">The sequence number.</param>
internal readonly record struct StreamPosition(long Epoch, long Seq)
{
    /// <summary>Parses the id of an event; null if it is invalid.</summary>
    public static StreamPosition? Parse(string? id) =>
        id?.Split('.') is [var epoch, var seq]
        && long.TryParse(epoch, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var since)
        && long.TryParse(seq, NumberStyles.None, CultureInfo.InvariantCulture, out var at)
            ? new(since, at)
            : null;

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Epoch}.{Seq}");
}

/// <summary>The removal of an entry from a feed.</summary>
/// <param name="Seq">The feed's version after the removal.</param>
/// <param name="Update">The update's id.</param>
internal sealed record RemovedEntry(long Seq, NetworkBackend.Updates.UpdateId Update);
