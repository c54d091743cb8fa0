using System.Buffers.Binary;

namespace NetworkBackend.Api.Pictures;

/// <summary>Reads the markers of a JPEG file (ITU-T T.81, annex B) up to its first scan.</summary>
internal static class JpegScans
{
    private const byte StartOfScan = 0xDA;

    /// <summary>
    /// True if the picture comes in several scans, such as every progressive one. A decoder then keeps all of it in
    /// memory, up to 6 bytes for each pixel, also if it returns a smaller picture.
    /// </summary>
    public static bool HasMultipleScans(ReadOnlySpan<byte> file)
    {
        var components = 0;
        for (var at = 2; at + 10 <= file.Length; )
        {
            var marker = file[at + 1];
            if (file[at] != 0xFF || marker == 0xFF)
            {
                at++; // padding
                continue;
            }

            if (marker is 0x00 or 0x01 or (>= 0xD0 and <= 0xD7))
            {
                at += 2; // without a length
                continue;
            }

            if (marker == StartOfScan)
            {
                return file[at + 4] < components;
            }

            if (IsStartOfFrame(marker))
            {
                components = file[at + 9];
                if ((marker & 3) == 2)
                {
                    return true; // progressive
                }
            }

            at += 2 + BinaryPrimitives.ReadUInt16BigEndian(file[(at + 2)..]);
        }

        return true; // unknown, so the lower limit applies
    }

    /// <summary>True for SOF0 to SOF15. Three numbers between them are other markers.</summary>
    private static bool IsStartOfFrame(byte marker) => marker is >= 0xC0 and <= 0xCF and not (0xC4 or 0xC8 or 0xCC);
}
