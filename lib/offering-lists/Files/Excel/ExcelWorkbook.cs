namespace NetworkBackend.Lists.Files.Excel;

/// <summary>Reads the visible sheets of an Excel file.</summary>
internal static class ExcelWorkbook
{
    /// <summary>Reads one sheet at a time, so that the caller need not keep them all.</summary>
    public static IEnumerable<VisibleTable> ReadTables(OfficePackage package, string main)
    {
        var relations = package.RelationsOf(main);
        var (sheets, open, isFrom1904) = ReadSheetList(package, main);
        var styles = ExcelStyles.Read(package.OpenRelatedPart(relations, "styles"));
        ExcelCells cells = new(
            ExcelCells.ReadSharedTexts(package.OpenRelatedPart(relations, "sharedStrings")),
            styles,
            isFrom1904
        );
        HashSet<string> read = new(StringComparer.OrdinalIgnoreCase);
        foreach (var (index, sheet) in sheets.Index().Where(it => it.Item.IsVisible))
        {
            if (
                relations.FirstOrDefault(it => it.Id == sheet.Id && it.RelationType == "worksheet") is { } part
                && read.Add(part.TargetPath)
            )
            {
                var layout = SheetLayout.Read(package.OpenPart(part.TargetPath));
                VisibleTable table = new(sheet.Name)
                {
                    IsActiveSheet = index == open,
                    HasStrikethroughRules = layout.ConditionalFormatIds.Overlaps(
                        styles.StrikethroughConditionalFormatIds
                    ),
                };
                new ExcelSheet(table, layout, cells).ReadRowsIntoTable(package.OpenPart(part.TargetPath));
                yield return table;
            }
        }
    }

    private static (List<(string Name, string? Id, bool IsVisible)> Sheets, int Open, bool IsFrom1904) ReadSheetList(
        OfficePackage package,
        string main
    )
    {
        List<(string, string?, bool)> sheets = [];
        var open = 0;
        var isFrom1904 = false;
        using var xml = package.OpenPart(main);
        foreach (var element in xml.StepThroughChildren())
        {
            switch (element)
            {
                case "workbookPr":
                    isFrom1904 = xml.IsAttributeTrue("date1904");
                    break;
                case "bookViews":
                    open = xml.StepThroughChildren().Select(_ => xml.NumberAttribute("activeTab")).FirstOrDefault()
                        ?? 0;
                    break;
                case "sheets":
                    sheets.AddRange(
                        xml.StepThroughChildren("sheet")
                            .Take(ListFiles.MaxTables + 1)
                            .Select(_ =>
                                (
                                    xml.AttributeValue("name") ?? "",
                                    xml.AttributeValue("id"),
                                    xml.AttributeValue("state") is null or "visible"
                                )
                            )
                    );
                    break;
            }
        }

        return sheets.Count > ListFiles.MaxTables
            ? throw new ListFileException(ListFileError.TooManyTables)
            : (sheets, open, isFrom1904);
    }
}
