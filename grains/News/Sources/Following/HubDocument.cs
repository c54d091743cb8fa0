using NetworkBackend.Sources.Fetching;

namespace NetworkBackend.Sources.Following;

/// <summary>Verifies and decompresses a hub's delivery.</summary>
internal static class HubDocument
{
    /// <summary>
    /// The document; null if its signature is invalid or it cannot be read. Hubs sign either the compressed or the
    /// original document.
    /// </summary>
    public static async Task<ReadOnlyMemory<byte>?> VerifyAndDecompress(
        HubDelivery delivery,
        string secret,
        long maxBytes,
        CancellationToken cancellation
    )
    {
        var isSigned = WebSubSignature.IsValid(delivery.Signature, secret, delivery.Body.AsSpan());
        if (string.IsNullOrEmpty(delivery.Coding))
        {
            return isSigned ? delivery.Body.AsMemory() : null;
        }

        try
        {
            using MemoryStream sent = new([.. delivery.Body]);
            await using var decoded = ContentDecoder.Decompress(sent, delivery.Coding);
            return
                await ContentDecoder.ReadUpToLimit(decoded, maxBytes, cancellation) is { } document
                && (isSigned || WebSubSignature.IsValid(delivery.Signature, secret, document))
                ? document
                : null;
        }
        catch (InvalidDataException)
        {
            return null; // the body does not match its Content-Encoding
        }
    }
}
