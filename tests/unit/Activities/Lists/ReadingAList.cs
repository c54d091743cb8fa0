using System.Text;
using NetworkBackend.Lists.Files;
using NetworkBackend.Lists.Tables;

namespace NetworkBackend.Tests.Lists;

/// <summary>A centre has its week in a file, as its programs save it.</summary>
public class ReadingAList
{
    private const string Plain =
        "Navn;Dag;Tid;Sted\nÅpen kafé;mandag;10-14;Storgata 5\nSelvhjelp på kvelden;tirsdag;18-20;Møterom 2\n";

    [Theory]
    [InlineData("utf-8", false), InlineData("utf-8", true), InlineData("utf-16", true), InlineData("utf-16BE", true)]
    [InlineData("windows-1252", false)]
    public void every_text_encoding_that_excel_exports_is_read(string name, bool hasMark)
    {
        var encoding = CodePagesEncodingProvider.Instance.GetEncoding(name) ?? Encoding.GetEncoding(name);

        Assert.Equal(
            Plain,
            ListFiles.Read([.. hasMark ? encoding.GetPreamble() : [], .. encoding.GetBytes(Plain)]).File?.TableText
        );
    }

    [Theory]
    [InlineData(Plain)]
    [InlineData(
        "sep=;\r\nNAVN;DAG;TID;STED\r\nÅpen kafé;mandag;10-14;Storgata 5\r\nSelvhjelp på kvelden;tirsdag;18-20;Møterom 2"
    )]
    [InlineData(
        "Navn,Dag,Tid,Sted\n\"Åpen kafé\",mandag,10-14,Storgata 5\n\"Selvhjelp på kvelden\",tirsdag,18-20,Møterom 2"
    )]
    [InlineData(
        "Ukeplan, våren 2027\t\t\t\n\t\t\t\n"
            + "Namn på tilbodet:\tVekedag\tKl.\tStad\nÅpen kafé\tmandag\t10-14\tStorgata 5\n\t\t\t\nSelvhjelp på kvelden\ttirsdag\t18-20\tMøterom 2\n\t\t\t"
    )]
    [InlineData(
        ";;;;\n;What;Day;Time;Where\n;Åpen kafé;mandag;10-14;Storgata 5\n;Selvhjelp på kvelden;tirsdag;18-20;Møterom 2;"
    )]
    [InlineData(
        "| Navn | Dag | Tid | Sted |\n| Åpen kafé | mandag | 10-14 | Storgata 5 |\n| Selvhjelp på kvelden | tirsdag | 18-20 | Møterom 2 |"
    )]
    public void different_separators_and_headings_give_the_same_rows(string text) =>
        Assert.Equal(
            ["Åpen kafé/mandag 10-14/Storgata 5", "Selvhjelp på kvelden/tirsdag 18-20/Møterom 2"],
            Rows(ListedTable.FindIn(text))
        );

    [Fact]
    public void decomposed_unicode_letters_from_a_mac_are_normalised() =>
        Assert.Equal("Åpen kafé", ListedTable.FindIn(Plain.Normalize(NormalizationForm.FormD))!.Rows[0].Cells[0]);

    [Theory]
    [InlineData("macintosh", "Åpen dør"), InlineData("macintosh", "Kafé"), InlineData("macintosh", "Tur 10–14")]
    [InlineData("ibm850", "Gåtur"), InlineData("ibm850", "Kafé"), InlineData("ibm850", "Ærlig talt")]
    [InlineData("macintosh", "Kafe «Huset»"), InlineData("macintosh", "Kari’s tur"), InlineData("macintosh", "Sápmi")]
    [InlineData("utf-16", "Tur")]
    public void a_file_whose_letters_would_be_garbled_is_refused(string name, string title)
    {
        var encoding = CodePagesEncodingProvider.Instance.GetEncoding(name) ?? Encoding.GetEncoding(name);

        var (_, error) = ListFiles.Read(encoding.GetBytes($"Navn;Dag\n{title};mandag\n"));

        Assert.Equal(ListFileError.GarbledLetters, error);
    }

    [Theory]
    [InlineData("windows-1252", "Kafé"), InlineData("windows-1252", "«Kari’s» – ½ dag…")]
    [InlineData("utf-8", "¿Hablas español?"), InlineData("utf-8", "Ola† › 1¾t"), InlineData("utf-8", "Čoahkkin 🙂")]
    public void a_last_line_without_a_line_end_keeps_all_its_letters(string name, string title)
    {
        var encoding = CodePagesEncodingProvider.Instance.GetEncoding(name) ?? Encoding.GetEncoding(name);

        var (file, _) = ListFiles.Read(encoding.GetBytes($"Dag;Navn\r\nmandag;{title}"));

        Assert.Equal($"Dag;Navn\nmandag;{title}\n", file?.TableText);
    }

    [Theory, InlineData("C3"), InlineData("EFBBBFC3")]
    public void damaged_utf8_is_refused(string beginning)
    {
        var (_, error) = ListFiles.Read([.. Convert.FromHexString(beginning), .. Encoding.UTF8.GetBytes(Plain)]);

        Assert.Equal(ListFileError.GarbledLetters, error);
    }

    [Fact]
    public void a_lone_quotation_mark_in_a_file_loses_no_row()
    {
        var (file, _) = ListFiles.Read(Encoding.Latin1.GetBytes("Navn;Dag\nKafé;mandag\n\";tirsdag\nTur;onsdag\n"));

        Assert.Equal(3, ListedTable.FindIn(file!.TableText)!.Rows.Length);
    }

    [Fact]
    public void rows_keep_their_line_numbers_from_the_file() =>
        Assert.Equal(
            [4, 6],
            ListedTable.FindIn("Ukeplan\n\nNavn;Dag\nKafé;mandag\n\nTur;tirsdag")!.Rows.Select(it => it.Number)
        );

    [Fact]
    public void a_stray_quotation_mark_loses_no_row() =>
        Assert.Equal(2, ListedTable.FindIn("Navn\tDag\n\"Kafé\tmandag\nTur\ttirsdag")!.Rows.Length);

    [Theory]
    [InlineData(
        "Ukeplan\n;Mandag;Tirsdag;Onsdag;Torsdag;Fredag\n10–14;Åpen kafé;Åpen kafé;Stengt;;Tur\nkl. 18–20;;Selvhjelp;;;"
    )]
    [InlineData(
        "MAN\tTIR\tONS\tTOR\tFRE\nÅpen kafé 10–14\t10–14 Åpen kafé\t-\t\tTur (10–14)\n\t18–20: Selvhjelp\t\t\t"
    )]
    public void a_timetable_with_a_column_for_each_weekday_is_read(string text) =>
        Assert.Equal(
            ["Åpen kafé/10–14", "Tur/10–14", "Selvhjelp/18–20"],
            ListedTable.FindIn(text)!.Rows.Select(it => $"{it.Cells[0]}/{it.Cells[1].Split(' ')[^1]}")
        );

    [Fact]
    public void a_timetable_joins_equal_items_across_days_and_splits_two_items_in_a_cell()
    {
        var rows = ListedTable.FindIn("Mandag;Tirsdag;Onsdag\n10–12 Kafé 12–14 Tur;10–12 Kafé;Kafé")!.Rows;
        Assert.Equal(
            ["Kafé/Mandag, Tirsdag 10–12", "Tur/Mandag 12–14", "Kafé/Onsdag"],
            rows.Select(it => string.Join('/', it.NonEmptyCellTexts))
        );
        Assert.Equal(["2, mandag", "2, mandag", "2, onsdag"], rows.Select(it => it.DisplayNumber));
        Assert.Equal(3, rows.Select(it => it.Number).Distinct().Count());
    }

    [Fact]
    public void a_text_without_column_headings_is_not_a_table() =>
        Assert.Null(ListedTable.FindIn("Kafé;mandag;10-14\nTur;tirsdag;12-14"));

    [Theory]
    [
        InlineData("D0CF11E0A1B11AE1", "OldOrLocked"),
        InlineData("255044462D312E37", "OtherFormat"),
        InlineData("89504E470D0A1A0A0000000D", "OtherFormat")
    ]
    [InlineData("504B0304140000000000", "NoTable"), InlineData("3C7461626C653E3C2F7461626C653E", "OtherFormat")]
    public void an_unreadable_file_gives_an_error_with_the_cause(string bytes, string error) =>
        Assert.Equal(error, ListFiles.Read(Convert.FromHexString(bytes)).Error?.ToString());

    private static IEnumerable<string> Rows(ListedTable? table) =>
        table!.Rows.Select(row =>
            string.Join(
                '/',
                new[] { ListColumnMeaning.Title, ListColumnMeaning.When, ListColumnMeaning.Place }.Select(meaning =>
                    string.Join(' ', table.CellTextsWithMeaning(row, meaning))
                )
            )
        );
}
