using System.IO.Compression;

namespace NetworkBackend.Formats.DocumentWriters.Office;

/// <summary>
/// Rewrites a package so that its bytes depend on its content only: entries are sorted by name after the list of
/// content types, have a fixed date, and are not compressed, because compression differs between processors and
/// versions of the library.
/// </summary>
internal static class DeterministicPackage
{
    private const string Types = "[Content_Types].xml";

    private static readonly DateTimeOffset earliestZipDate = new(1980, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public static byte[] Rewrite(Stream package)
    {
        package.Position = 0;
        using ZipArchive source = new(package, ZipArchiveMode.Read);
        var entries = source
            .Entries.OrderBy(it => it.FullName != Types)
            .ThenBy(it => it.FullName, StringComparer.Ordinal);
        using MemoryStream bytes = new();
        using (ZipArchive target = new(bytes, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var entry in entries)
            {
                CopyEntry(entry, target);
            }
        }

        return bytes.ToArray();
    }

    private static void CopyEntry(ZipArchiveEntry entry, ZipArchive target)
    {
        var copy = target.CreateEntry(entry.FullName, CompressionLevel.NoCompression);
        copy.LastWriteTime = earliestZipDate;
        using var content = entry.Open();
        using var output = copy.Open();
        content.CopyTo(output);
    }
}
