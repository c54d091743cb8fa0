using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>The fields of an event that its hash covers, besides the previous hash.</summary>
internal sealed record HashedEvent(
    string Stream,
    long Version,
    string Type,
    string Payload,
    string? PersonId,
    string? OrganisationId,
    string Role,
    string? CommandId,
    DateTimeOffset At
)
{
    /// <summary>The previous hash of the first event in a stream.</summary>
    public static readonly byte[] Beginning = new byte[HMACSHA256.HashSizeInBytes];

    /// <summary>
    /// HMAC-SHA256 over the previous hash and every field with its length, so that different events never give the same
    /// input.
    /// </summary>
    public byte[] ComputeHash(byte[] key, byte[] previous)
    {
        var bytes = new ArrayBufferWriter<byte>(512 + Payload.Length);
        bytes.Write(previous);
        AppendHashInput(bytes, Stream);
        AppendHashInput(bytes, Version);
        AppendHashInput(bytes, Type);
        AppendHashInput(bytes, Payload);
        AppendHashInput(bytes, PersonId);
        AppendHashInput(bytes, OrganisationId);
        AppendHashInput(bytes, Role);
        AppendHashInput(bytes, CommandId);
        AppendHashInput(bytes, At.UtcTicks / TimeSpan.TicksPerMicrosecond);
        return HMACSHA256.HashData(key, bytes.WrittenSpan);
    }

    private static void AppendHashInput(ArrayBufferWriter<byte> bytes, string? text)
    {
        if (text is null)
        {
            AppendHashInput(bytes, -1L);
            return;
        }

        AppendHashInput(bytes, Encoding.UTF8.GetByteCount(text));
        Encoding.UTF8.GetBytes(text, bytes);
    }

    private static void AppendHashInput(ArrayBufferWriter<byte> bytes, long number)
    {
        BinaryPrimitives.WriteInt64BigEndian(bytes.GetSpan(sizeof(long)), number);
        bytes.Advance(sizeof(long));
    }
}
