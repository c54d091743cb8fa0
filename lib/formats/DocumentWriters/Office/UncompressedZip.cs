using System.Text;

namespace NetworkBackend.Shared.Exports.Office;

/// <summary>
/// Writes a ZIP file with uncompressed entries (APPNOTE.TXT 6.3, sections 4.3.7, 4.3.12 and 4.3.16). The library's own
/// writer records the operating system.
/// </summary>
internal static class UncompressedZip
{
    private const ushort Version = 20;
    private const ushort NamesAreUtf8 = 0x0800;

    /// <summary>1 January 1980, the earliest date in a ZIP file.</summary>
    private const ushort FirstDay = 0x0021;

    private static readonly uint[] table =
    [
        .. Enumerable
            .Range(0, 256)
            .Select(start =>
            {
                var value = (uint)start;
                for (var bit = 0; bit < 8; bit++)
                {
                    value = (value & 1) == 1 ? 0xEDB88320u ^ (value >> 1) : value >> 1;
                }

                return value;
            }),
    ];

    public static byte[] Create(IEnumerable<(string Name, byte[] Content)> entries)
    {
        using MemoryStream zip = new();
        using MemoryStream directory = new();
        using BinaryWriter file = new(zip);
        using BinaryWriter list = new(directory);
        ushort count = 0;
        foreach (var (name, content) in entries)
        {
            WriteDirectoryEntry(list, name, content, (uint)zip.Length);
            WriteLocalEntry(file, name, content);
            count++;
        }

        var start = (uint)zip.Length;
        file.Write(directory.ToArray());
        WriteEndOfDirectory(file, count, start, (uint)directory.Length);
        return zip.ToArray();
    }

    private static void WriteLocalEntry(BinaryWriter file, string name, byte[] content)
    {
        file.Write(0x04034b50u);
        WriteCommonHeaderFields(file, name, content);
        file.Write(Encoding.UTF8.GetBytes(name));
        file.Write(content);
        file.Flush();
    }

    private static void WriteDirectoryEntry(BinaryWriter list, string name, byte[] content, uint at)
    {
        list.Write(0x02014b50u);
        list.Write(Version);
        WriteCommonHeaderFields(list, name, content);
        list.Write((ushort)0); // comment
        list.Write((ushort)0); // disk
        list.Write((ushort)0); // internal attributes
        list.Write(0u); // external attributes
        list.Write(at);
        list.Write(Encoding.UTF8.GetBytes(name));
        list.Flush();
    }

    private static void WriteEndOfDirectory(BinaryWriter file, ushort count, uint start, uint length)
    {
        file.Write(0x06054b50u);
        file.Write(0u); // this disk, and the directory's
        file.Write(count);
        file.Write(count);
        file.Write(length);
        file.Write(start);
        file.Write((ushort)0); // comment
        file.Flush();
    }

    private static void WriteCommonHeaderFields(BinaryWriter writer, string name, byte[] content)
    {
        writer.Write(Version);
        writer.Write(NamesAreUtf8);
        writer.Write((ushort)0); // stored
        writer.Write((ushort)0); // midnight
        writer.Write(FirstDay);
        writer.Write(Crc32Of(content));
        writer.Write((uint)content.Length);
        writer.Write((uint)content.Length);
        writer.Write((ushort)Encoding.UTF8.GetByteCount(name));
        writer.Write((ushort)0); // extra field
    }

    /// <summary>The CRC-32 checksum, as defined for ZIP files.</summary>
    private static uint Crc32Of(byte[] content)
    {
        var sum = uint.MaxValue;
        foreach (var one in content)
        {
            sum = table[(byte)(sum ^ one)] ^ (sum >> 8);
        }

        return ~sum;
    }
}
