using System.IO.Compression;
using System.Text.RegularExpressions;
using System.Xml;

namespace NetworkBackend.Formats.PdfAndOfficeText;

/// <summary>Removes the names that Word, PowerPoint, Excel and OpenDocument programs store by themselves.</summary>
internal static partial class OfficeAuthors
{
    /// <summary>Returns an archive without the names; the same stream if it has none.</summary>
    /// <param name="file">The archive.</param>
    /// <param name="isEmbedded">True for a document in another one, such as the workbook behind a chart.</param>
    /// <exception cref="InvalidDataException">The archive is damaged.</exception>
    /// <exception cref="XmlException">A part is damaged, and may have names after the damage.</exception>
    public static MemoryStream Remove(MemoryStream file, bool isEmbedded = false)
    {
        using ZipArchive source = new(file, ZipArchiveMode.Read, leaveOpen: true);
        var partsWithNames = source.Entries.Where(it => TryWriteWithoutNames(it, Stream.Null, isEmbedded)).ToHashSet();
        if (partsWithNames.Count == 0)
        {
            return file;
        }

        // The stream must be seekable, or OpenDocument's first entry would get a header that readers refuse.
        MemoryStream cleaned = new(capacity: (int)(file.Length * 1.1));
        using ZipArchive target = new(cleaned, ZipArchiveMode.Create, leaveOpen: true);
        foreach (var part in source.Entries)
        {
            using var output = CreateEntryLike(part, target).Open();
            if (partsWithNames.Contains(part))
            {
                TryWriteWithoutNames(part, output, isEmbedded);
            }
            else
            {
                using var content = part.Open();
                content.CopyTo(output);
            }
        }

        return cleaned;
    }

    /// <summary>An uncompressed entry stays so, as OpenDocument requires of <c>mimetype</c>.</summary>
    private static ZipArchiveEntry CreateEntryLike(ZipArchiveEntry part, ZipArchive target)
    {
        var level = part.CompressedLength < part.Length ? CompressionLevel.Optimal : CompressionLevel.NoCompression;
        var entry = target.CreateEntry(part.FullName, level);
        entry.LastWriteTime = part.LastWriteTime;
        return entry;
    }

    /// <summary>Returns false if the part has no names. The output is then of no use.</summary>
    private static bool TryWriteWithoutNames(ZipArchiveEntry part, Stream output, bool isEmbedded)
    {
        using var content = part.Open();
        if (XmlPartPattern().IsMatch(part.FullName))
        {
            return XmlAuthorFilter.TryWriteWithoutNames(content, output);
        }

        if (isEmbedded || !EmbeddedDocumentPattern().IsMatch(part.FullName))
        {
            return false;
        }

        using MemoryStream document = new();
        content.CopyTo(document);
        if (!document.GetBuffer().AsSpan().StartsWith("PK"u8))
        {
            return false; // it is protected by a password
        }

        var cleaned = Remove(document, isEmbedded: true);
        cleaned.WriteTo(output);
        return cleaned != document;
    }

    /// <summary>Some libraries call the properties <c>.psmdcp</c>. Excel's many cells have no authors.</summary>
    [GeneratedRegex(@"\A(?!xl/worksheets/|xl/sharedStrings).+\.(xml|rels|psmdcp)\z")]
    private static partial Regex XmlPartPattern();

    [GeneratedRegex(@"/embeddings/.+\.(doc|ppt|sld|xls)[xm]\z")]
    private static partial Regex EmbeddedDocumentPattern();
}
