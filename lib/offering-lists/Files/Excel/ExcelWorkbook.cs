namespace NetworkBackend.Lists.Files.Excel;

/// <summary>Reads the visible sheets of an Excel file.</summary>
internal static class ExcelWorkbook
{
    /// <summary>Reads one sheet at a time, so that the caller need not keep them all.</summary>
    public static IEnumerable<SeenTable> Tables(OfficePackage package, string main)
    {
        var relations = package.RelationsOf(main);
        var (sheets, open, isFrom1904) = Contents(package, main);
        var styles = ExcelStyles.Read(package.OpenRelated(relations, "styles"));
        ExcelCells cells = new(
            ExcelCells.SharedTexts(package.OpenRelated(relations, "sharedStrings")),
            styles,
            isFrom1904
        );
        HashSet<string> read = new(StringComparer.OrdinalIgnoreCase);
        foreach (var (index, sheet) in sheets.Index().Where(it => it.Item.IsVisible))
        {
            if (
                relations.FirstOrDefault(it => it.Id == sheet.Id && it.Kind == "worksheet") is { } part
                && read.Add(part.Path)
            )
            {
                var layout = SheetLayout.Read(package.Open(part.Path));
                SeenTable table = new(sheet.Name)
                {
                    IsOpen = index == open,
                    HasRules = layout.Rules.Overlaps(styles.StrikingRules),
                };
                new ExcelSheet(table, layout, cells).Read(package.Open(part.Path));
                yield return table;
            }
        }
    }

    private static (List<(string Name, string? Id, bool IsVisible)> Sheets, int Open, bool IsFrom1904) Contents(
        OfficePackage package,
        string main
    )
    {
        List<(string, string?, bool)> sheets = [];
        var open = 0;
        var isFrom1904 = false;
        using var xml = package.Open(main);
        foreach (var element in xml.Children())
        {
            switch (element)
            {
                case "workbookPr":
                    isFrom1904 = xml.Flag("date1904");
                    break;
                case "bookViews":
                    open = xml.Children().Select(_ => xml.Number("activeTab")).FirstOrDefault() ?? 0;
                    break;
                case "sheets":
                    sheets.AddRange(
                        xml.Children("sheet")
                            .Take(ListFiles.MostTables + 1)
                            .Select(_ =>
                                (
                                    xml.Attribute("name") ?? "",
                                    xml.Attribute("id"),
                                    xml.Attribute("state") is null or "visible"
                                )
                            )
                    );
                    break;
            }
        }

        return sheets.Count > ListFiles.MostTables
            ? throw new ListFileException(ListFileError.TooManyTables)
            : (sheets, open, isFrom1904);
    }
}
