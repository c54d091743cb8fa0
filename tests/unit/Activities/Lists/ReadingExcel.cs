using NetworkBackend.Lists.Files;
using static NetworkBackend.Tests.Lists.OfficeFiles;

namespace NetworkBackend.Tests.Lists;

/// <summary>A sheet gives what its author sees.</summary>
public class ReadingExcel
{
    private static readonly string head = Row("Navn;Dag;Tid;Info");

    [Theory]
    [InlineData("hidden='1'"), InlineData("hidden='true'"), InlineData("ht='0'")]
    public void a_hidden_row_is_skipped_and_reported(string hidden)
    {
        var file = Excel(Data(head, Row("Kor;tirsdag;18-20", hidden), Row("Kafé;mandag;10-12", "hidden='false'")));

        Assert.Equal("Kafé 1 10:00-12:00", Previews.Times(file));
        Assert.Equal(2, Assert.Single(ListFiles.Read(file).File!.HiddenParts.HiddenRowNumbers));
    }

    [Theory]
    [
        InlineData("<cols><col min='4' max='16384' hidden='1'/></cols>", 0),
        InlineData("<cols><col min='4' max='4' width='0'/></cols>", 0)
    ]
    [InlineData("", 2), InlineData("", 4)]
    public void an_invisible_cell_is_skipped_and_reported(string columns, int style)
    {
        var note = $"<c t='inlineStr' s='{style}'><is><t>Hemmelig</t></is></c>";

        var file = ListFiles
            .Read(Excel(columns + Data(Row("Navn;Dag;Tid;Info", style: 3), Row($"Kafé;mandag;10-12;{note}")), ";;;"))
            .File!;

        Assert.Equal("Kafé 1 10:00-12:00", Previews.Times(file.TableText));
        Assert.DoesNotContain("Hemmelig", file.TableText, StringComparison.Ordinal);
        Assert.Single(file.HiddenParts.HiddenColumnIndexes.Concat(file.HiddenParts.RowsWithHiddenText));
    }

    [Fact]
    public void struck_out_rows_and_text_are_skipped()
    {
        const string Changed =
            "<c t='inlineStr' s='1'><is><r><t>10-12</t></r><r><rPr><b/></rPr><t> 12-14</t></r></is></c>";

        Assert.Equal(
            "Kafé 1 12:00-14:00",
            Previews.Times(Excel(Data(head, Row("Kor;tirsdag;18-20", style: 1), Row($"Kafé;mandag;{Changed}"))))
        );
    }

    [Fact]
    public void conditional_formatting_that_may_strike_out_rows_is_reported() =>
        Assert.True(
            ListFiles
                .Read(
                    Excel(
                        Data(head, Row("Kor;tirsdag;18-20"))
                            + "<conditionalFormatting sqref='A2:D9'><cfRule dxfId='0'/></conditionalFormatting>"
                    )
                )
                .File!.HiddenParts.HasStrikethroughRules
        );

    [Fact]
    public void a_row_under_a_hidden_weekday_heading_does_not_get_the_previous_weekday() =>
        Assert.Equal(
            "Kafé 1 10:00-12:00; Kor NoDay",
            Previews.Times(
                Excel(
                    Data(
                        Row("Navn;Tid"),
                        Row("Mandag"),
                        Row("Kafé;10-12"),
                        Row("Tirsdag", "hidden='1'"),
                        Row("Kor;18-20")
                    )
                )
            )
        );

    [Fact]
    public void a_merged_cell_applies_to_each_row_even_if_its_first_row_is_hidden() =>
        Assert.Equal(
            "Kafé 1 10:00-12:00; Tur 1 12:00-14:00; Bading 2 18:00-20:00",
            Previews.Times(
                Excel(
                    Data(
                        head,
                        Row("Kor;mandag;8-9", "hidden='1'"),
                        Row("Kafé;;10-12"),
                        Row("Tur;fredag;12-14"),
                        Row("Bading;tirsdag 18-20")
                    ) + Merged("B5:C5", "B2:B4")
                )
            )
        );

    [Fact]
    public void a_merged_timetable_cell_covers_all_its_days_and_hours() =>
        Assert.Equal(
            "Kafé 123 10:00-12:00; Tur 4 11:00-12:00",
            Previews.Times(
                Excel(
                    Data(Row("Tid;Mandag;Tirsdag;Onsdag;Torsdag"), Row("10-11;Kafé"), Row("11-12;;;;Tur"))
                        + Merged("B2:D3")
                )
            )
        );

    [Theory]
    [
        InlineData("Kafé;mandag;10:00;12:00", "", "C1:D1"),
        InlineData(";;Fra;Til", "Kafé;mandag;10:00;12:00", "C1:D1 A1:A2 B1:B2")
    ]
    public void a_time_heading_merged_over_two_columns_gives_start_and_end(
        string second,
        string third,
        string merged
    ) =>
        Assert.Equal(
            "Kafé 1 10:00-12:00",
            Previews.Times(Excel(Data(Row("Navn;Dag;Tid"), Row(second), Row(third)) + Merged(merged.Split(' '))))
        );

    /// <summary>Day 46034 is Monday 12 January 2026.</summary>
    [Theory]
    [
        InlineData("20", "0.60416666666666663", "14:30"),
        InlineData("[h]:mm", "1", "00:00"),
        InlineData("14", "46034", "12.01.2026")
    ]
    [
        InlineData("16", "46034", "12. jan"),
        InlineData("d/m/;@", "46034", "12. jan"),
        InlineData("dddd", "46034", "mandag")
    ]
    [
        InlineData("[$-F800]dddd\\,\\ mmmm\\ dd\\,\\ yyyy", "46034", "mandag 12.01.2026"),
        InlineData("17", "41913", "okt.14")
    ]
    [
        InlineData("2", "18.3", "18,30"),
        InlineData("00\\:00", "930", "09:30"),
        InlineData("0000", "150", "0150"),
        InlineData("General", "25.5", "25,5")
    ]
    [InlineData("\"kr\"\\ #,##0.00", "1200", "kr 1 200,00"), InlineData("000\\ 00\\ 000", "91234567", "912 34 567")]
    [InlineData("", "4.791234567E9", "4791234567")]
    public void a_number_is_read_as_its_cell_format_displays_it(string format, string value, string shown) =>
        Assert.Equal(
            $"{shown}\n",
            ListFiles.Read(Excel(Data(Row($"<c s='4'><v>{value}</v></c>")), format)).File!.TableText
        );

    [Fact]
    public void a_workbook_with_the_1904_date_system_gives_the_right_date() =>
        Assert.Equal(
            "12.01.2026\n",
            ListFiles
                .Read(Excel(Data(Row("<c s='4'><v>44572</v></c>")), "14", properties: "date1904='1'"))
                .File!.TableText
        );

    [Theory]
    [
        InlineData("<c t='e'><f>X1</f><v>#REF!</v></c>"),
        InlineData("<c><f>X1</f></c>"),
        InlineData("<c><f>X1</f><v/></c>")
    ]
    public void a_broken_price_formula_gives_a_question_instead_of_a_free_offering(string cell) =>
        Assert.Equal(
            "Kafé DamagedCell",
            Previews.Times(Excel(Data(Row("Navn;Når;Pris"), Row($"Kafé;mandag 10-12;{cell}"))))
        );

    [Fact]
    public void the_active_sheet_is_read_and_the_other_sheet_is_reported()
    {
        var file = ListFiles
            .Read(
                Excel(
                    Data(head, Row("Kor;tirsdag;18-20")),
                    other: Data(Row("Navn;Når"), Row("Kafé;mandag 10-12")),
                    open: 1
                )
            )
            .File!;

        Assert.Equal(("Vår", "Høst"), (file.TableName, Assert.Single(file.OtherTableNames)));
    }

    [Fact]
    public void too_many_rows_and_too_many_columns_each_give_their_own_error()
    {
        Assert.Equal(
            ListFileError.TooManyRows,
            ListFiles.Read(Excel(Data([head, .. Enumerable.Repeat(Row("Kor;tirsdag;18-20"), 1000)]))).Error
        );
        Assert.Equal(
            ListFileError.TooManyColumns,
            ListFiles.Read(Excel(Data(head, Row("Kor;tirsdag;18-20;<c r='ZZ2'><v>1</v></c>")))).Error
        );
    }
}
