using System.IO.Compression;
using System.Xml;

namespace NetworkBackend.Lists.Files;

/// <summary>What a part of a package refers to.</summary>
/// <param name="Id">What the part calls it.</param>
/// <param name="RelationType">
/// The last word of its type, e.g. <c>styles</c>. The rest differs between the strict and the usual form of the format.
/// </param>
/// <param name="TargetPath">The other part.</param>
internal sealed record PartRelation(string Id, string RelationType, string TargetPath);

/// <summary>The parts of an Excel or Word file (ECMA-376, part 2), each as a stream.</summary>
internal sealed class OfficePackage(byte[] file) : IDisposable
{
    /// <summary>In bytes, for all parts that are read. A small file may contain very large ones.</summary>
    public const int MaxUnpackedBytes = 20_000_000;

    private static readonly XmlReaderSettings settings = new()
    {
        CloseInput = true,
        IgnoreComments = true,
        MaxCharactersInDocument = MaxUnpackedBytes,
    };

    private readonly ZipArchive _zip = new(new MemoryStream(file), ZipArchiveMode.Read);
    private readonly HashSet<ZipArchiveEntry> _counted = [];
    private long _unpacked;

    /// <summary>The path of the workbook or document; null for other archives.</summary>
    public string? MainPartPath() =>
        RelationsOf("")
            .FirstOrDefault(it =>
                it.RelationType == "officeDocument"
                && it.TargetPath.EndsWith(".xml", StringComparison.OrdinalIgnoreCase)
            )
            ?.TargetPath;

    /// <summary>The name of a part's outermost element.</summary>
    public string RootElementName(string path)
    {
        using var xml = OpenPart(path);
        return xml.LocalName;
    }

    public ImmutableArray<PartRelation> RelationsOf(string part)
    {
        var folder = part[..(part.LastIndexOf('/') + 1)];
        var path = $"{folder}_rels/{part[folder.Length..]}.rels";
        if (!HasPart(path))
        {
            return [];
        }

        using var xml = OpenPart(path);
        return
        [
            .. xml.StepThroughChildren()
                .Select(_ => new PartRelation(
                    xml.AttributeValue("Id") ?? "",
                    (xml.AttributeValue("Type") ?? "").Split('/')[^1],
                    ResolvePath(folder, xml.AttributeValue("Target") ?? "")
                )),
        ];
    }

    /// <summary>
    /// Opens a part that the file need not have, such as its styles. Some programs refer to one without writing it.
    /// </summary>
    public XmlReader? OpenRelatedPart(IEnumerable<PartRelation> relations, string kind) =>
        relations.FirstOrDefault(it => it.RelationType == kind) is { } relation && HasPart(relation.TargetPath)
            ? OpenPart(relation.TargetPath)
            : null;

    /// <summary>Opens a part at its outermost element.</summary>
    public XmlReader OpenPart(string path)
    {
        var entry = EntryAt(path) ?? throw new ListFileException(ListFileError.NoTable);
        _unpacked += _counted.Add(entry) ? entry.Length : 0;
        if (_unpacked > MaxUnpackedBytes)
        {
            throw new ListFileException(ListFileError.TooLargeUnpacked);
        }

        var xml = XmlReader.Create(entry.Open(), settings);
        xml.MoveToContent();
        return xml;
    }

    public void Dispose() => _zip.Dispose();

    private bool HasPart(string path) => EntryAt(path) is not null;

    private ZipArchiveEntry? EntryAt(string path) =>
        _zip.Entries.FirstOrDefault(it =>
            it.FullName.Replace('\\', '/').TrimStart('/').Equals(path, StringComparison.OrdinalIgnoreCase)
        );

    private static string ResolvePath(string folder, string target)
    {
        Stack<string> steps = [];
        foreach (var step in Uri.UnescapeDataString(target.StartsWith('/') ? target : folder + target).Split('/', '\\'))
        {
            if (step == "..")
            {
                steps.TryPop(out _);
            }
            else if (step is not ("" or "."))
            {
                steps.Push(step);
            }
        }

        return string.Join('/', steps.Reverse());
    }
}
