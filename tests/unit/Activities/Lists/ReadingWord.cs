using NetworkBackend.Lists.Files;
using static NetworkBackend.Tests.Lists.OfficeFiles;

namespace NetworkBackend.Tests.Lists;

/// <summary>A table in Word gives what its author sees.</summary>
[Trait("Size", "rest")]
public class ReadingWord
{
    private const string Cafe = "Kafé 1 10:00-12:00";

    private static readonly string head = TableRow("Navn;Dag;Tid");
    private static readonly string cafe = TableRow("Kafé;mandag;10-12", "<w:strike w:val='false'/>");

    [Theory]
    [
        InlineData("<w:strike/>", ""),
        InlineData("<w:dstrike/>", ""),
        InlineData("<w:rStyle w:val='Ute'/>", ""),
        InlineData("<w:rStyle w:val='Skjult'/>", ""),
        InlineData("<w:vanish/>", "")
    ]
    [InlineData("", "<w:del w:id='1'/>"), InlineData("", "<w:hidden/>")]
    public void a_struck_out_hidden_or_deleted_row_is_skipped(string look, string properties) =>
        Assert.Equal(Cafe, Previews.Times(Word(Table(head, TableRow("Kor;tirsdag;18-20", look, properties), cafe))));

    [Theory]
    [
        InlineData("<w:del><w:r><w:delText>8-9</w:delText></w:r></w:del>"),
        InlineData("<w:moveFrom><w:r><w:t>8-9</w:t></w:r></w:moveFrom>")
    ]
    [InlineData(
        "<w:sdt><w:sdtPr><w:showingPlcHdr/></w:sdtPr><w:sdtContent><w:r><w:t>Klikk her</w:t></w:r></w:sdtContent></w:sdt>"
    )]
    [InlineData("<w:r><w:instrText>PAGE</w:instrText></w:r>"), InlineData("<w:pPr><w:rPr><w:strike/></w:rPr></w:pPr>")]
    public void deleted_text_placeholders_and_field_codes_are_skipped(string other) =>
        Assert.Equal(
            Cafe,
            Previews.Times(
                Word(Table(head, TableRow($"Kafé;mandag;<w:p>{other}<w:ins>{Run("10-")}</w:ins>{Run("12")}</w:p>")))
            )
        );

    [Fact]
    public void a_vertically_merged_cell_applies_to_each_row() =>
        Assert.Equal(
            $"{Cafe}; Tur 1 12:00-14:00",
            Previews.Times(Word(Table(head, cafe, TableRow("Tur;<w:tcPr><w:vMerge/></w:tcPr><w:p/>;12-14"))))
        );

    [Fact]
    public void a_merged_timetable_cell_covers_all_its_days() =>
        Assert.Equal(
            "Kafé 12 10:00-12:00; Tur 3 10:00-12:00",
            Previews.Times(Word(Table(TableRow(";Mandag;Tirsdag;Onsdag"), TableRow($"10-12;{Wide("Kafé", 2)};Tur"))))
        );

    [Fact]
    public void cells_keep_their_columns_after_a_border_was_dragged() =>
        Assert.Equal(
            Cafe,
            Previews.Times(
                Word(Table(TableRow($"{Wide("Navn", 2)};Dag;Tid"), TableRow($"Kafé;{Wide("mandag", 2)};10-12")))
            )
        );

    [Fact]
    public void an_indented_timetable_row_keeps_its_weekdays() =>
        Assert.Equal(
            "Kafé 2 10:00-12:00",
            Previews.Times(
                Word(
                    Table(
                        TableRow("Mandag;Tirsdag;Onsdag"),
                        TableRow("Kafé 10-12;", properties: "<w:gridBefore w:val='1'/>")
                    )
                )
            )
        );

    [Fact]
    public void separate_tables_under_weekday_headings_are_all_read()
    {
        string Day(string day, string row) =>
            $"<w:p>{Run(day)}</w:p><w:p/>{Table(TableRow("Navn;Tid"), TableRow(row))}";

        Assert.Equal(
            $"{Cafe}; Kor 2 18:00-20:00",
            Previews.Times(Word(Day("Mandag", "Kafé;10-12") + Day("Tirsdag", "Kor;18-20")))
        );
    }

    [Fact]
    public void paragraphs_around_the_table_are_kept_and_checked_for_a_rhythm()
    {
        static string Paragraph(string text) => $"<w:p>{Run(text)}</w:p>";
        const string Footnote = "* Bare første lørdag i måneden. Alle tilbud koster 30 kr.";

        var file = ListFiles
            .Read(
                Word(
                    Paragraph("Annenhver uke, fra 11. januar")
                        + Paragraph("Velkommen!")
                        + Table(head, cafe)
                        + Paragraph(Footnote)
                )
            )
            .File!;

        Assert.Equal(["Velkommen!", Footnote], file.SurroundingParagraphs.ToArray());
        Assert.Equal("Kafé RhythmElsewhere", Previews.Times(file.TableText));
    }

    [Fact]
    public void a_list_nested_in_a_layout_table_is_found() =>
        Assert.Equal(
            Cafe,
            Previews.Times(
                Word(Table(TableRow($"Velkommen;{Table(head, $"<w:sdt><w:sdtContent>{cafe}</w:sdtContent></w:sdt>")}")))
            )
        );

    [Fact]
    public void empty_rows_are_skipped_until_the_unpacked_size_limit_gives_an_error()
    {
        static byte[] With(int empty) =>
            Word(Table(head, cafe, string.Concat(Enumerable.Repeat("<w:tr><w:tc><w:p/></w:tc></w:tr>", empty))));

        Assert.Equal(Cafe, Previews.Times(With(20_000)));
        Assert.Equal(ListFileError.TooLargeUnpacked, ListFiles.Read(With(630_000)).Error);
    }

    [Fact]
    public void ten_thousand_nested_tables_are_refused() =>
        Assert.Equal(
            ListFileError.NoTable,
            ListFiles.Read(Word(string.Concat(Enumerable.Repeat("<w:tbl><w:tr><w:tc>", 10_000)))).Error
        );
}
