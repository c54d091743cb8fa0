using System.Globalization;
using System.Xml;

namespace NetworkBackend.Lists.Files.Excel;

/// <summary>Cells that are shown as one. Rows count from 1, columns from 0.</summary>
internal readonly record struct MergedArea(int Top, int Left, int Bottom, int Right);

/// <summary>
/// What a sheet says about its cells, most of it after them. So it is read first, in a pass of its own.
/// </summary>
internal sealed class SheetLayout
{
    /// <summary>Excel has no more.</summary>
    public const int Columns = 16_384;

    private readonly bool[] _hidden = new bool[Columns];

    /// <summary>The merged cells, from the top.</summary>
    public List<MergedArea> MergedAreas { get; } = [];

    /// <summary>The numbers of the formats that conditional formatting can give to cells.</summary>
    public HashSet<int> ConditionalFormatIds { get; } = [];

    /// <summary>True if cells can have a background that their own format does not say.</summary>
    public bool MayOverrideCellBackgrounds { get; private set; }

    public static SheetLayout Read(XmlReader part)
    {
        SheetLayout layout = new();
        using var xml = part;
        foreach (var element in xml.StepThroughChildren())
        {
            layout.MayOverrideCellBackgrounds |=
                element is "conditionalFormatting" or "picture" || (element == "tableParts" && !xml.IsEmptyElement);
            switch (element)
            {
                case "cols":
                    layout.ReadHiddenColumns(xml);
                    break;
                case "mergeCells":
                    layout.MergedAreas.AddRange(
                        xml.StepThroughChildren()
                            .Select(_ => ParseMergedArea(xml.AttributeValue("ref") ?? ""))
                            .OfType<MergedArea>()
                    );
                    break;
                case "conditionalFormatting":
                    layout.ConditionalFormatIds.UnionWith(
                        xml.StepThroughChildren().Select(_ => xml.NumberAttribute("dxfId")).OfType<int>()
                    );
                    break;
            }
        }

        layout.MergedAreas.Sort((one, other) => one.Top.CompareTo(other.Top));
        return layout;
    }

    public bool IsColumnHidden(int column) => column < Columns && _hidden[column];

    /// <summary>The column of a reference such as <c>C7</c>, from 0; null if it has none.</summary>
    public static int? ColumnIndexOf(string? reference)
    {
        if (reference is not [var first, ..] || !char.IsAsciiLetter(first))
        {
            return null;
        }

        var letters = reference.TakeWhile(char.IsAsciiLetter).Take(3);
        return letters.Aggregate(0, (sum, it) => (sum * 26) + char.ToUpperInvariant(it) - 'A' + 1) - 1;
    }

    private void ReadHiddenColumns(XmlReader xml)
    {
        foreach (
            var _ in xml.StepThroughChildren()
                .Take(Columns)
                .Where(_ => xml.IsAttributeTrue("hidden") || xml.IsAttributeZero("width"))
        )
        {
            var first = Math.Clamp(xml.NumberAttribute("min") ?? 1, 1, Columns);
            _hidden
                .AsSpan(first - 1, Math.Clamp(xml.NumberAttribute("max") ?? first, first, Columns) - first + 1)
                .Fill(true);
        }
    }

    private static MergedArea? ParseMergedArea(string area) =>
        area.Split(':') is [var from, var to]
        && (RowNumberOf(from), ColumnIndexOf(from), RowNumberOf(to), ColumnIndexOf(to))
            is ({ } top, { } left, { } bottom, { } right)
            ? new(top, left, bottom, right)
            : null;

    private static int? RowNumberOf(string reference) =>
        int.TryParse(string.Concat(reference.SkipWhile(char.IsAsciiLetter)), CultureInfo.InvariantCulture, out var row)
            ? row
            : null;
}
