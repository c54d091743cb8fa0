using System.IO.Compression;

namespace NetworkBackend.Shared.Exports.Office;

/// <summary>
/// Rewrites a package so that its bytes depend on its content only: entries are sorted by name after the list of
/// content types, have a fixed date, and are not compressed, because compression differs between processors and
/// versions of the library.
/// </summary>
internal static class DeterministicPackage
{
    private const string Types = "[Content_Types].xml";

    public static byte[] Rewrite(Stream package)
    {
        package.Position = 0;
        using ZipArchive archive = new(package, ZipArchiveMode.Read);
        return UncompressedZip.Create(
            archive
                .Entries.OrderBy(it => it.FullName != Types)
                .ThenBy(it => it.FullName, StringComparer.Ordinal)
                .Select(it => (it.FullName, ReadEntryBytes(it)))
        );
    }

    private static byte[] ReadEntryBytes(ZipArchiveEntry entry)
    {
        using var content = entry.Open();
        using MemoryStream bytes = new();
        content.CopyTo(bytes);
        return bytes.ToArray();
    }
}
