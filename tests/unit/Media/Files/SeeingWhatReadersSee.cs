using NetworkBackend.Api.Files.Reading;
using NetworkBackend.Files;
using NetworkBackend.Formats.PdfAndOfficeText;
using NetworkBackend.Formats.PersonalDataDetector;
using NetworkBackend.PersonalData;

namespace NetworkBackend.Tests.Files;

/// <summary>The places in a file where personal data can stand. The identity number is made up.</summary>
[Trait("Size", "rest")]
public class SeeingWhatReadersSee
{
    private const string Number = "01019012480";
    private const string Pdf = "application/pdf";
    private const string Office = "application/zip";

    public static TheoryData<string, string, bool> Places =>
        new()
        {
            { "xl/worksheets/sheet1.xml", "<row><c><v>1019012480</v></c><c><v>7</v></c></row>", false },
            { "xl/worksheets/sheet1.xml", "<row><c t='n'><v>1.01901248E9</v></c></row>", false },
            { "xl/worksheets/sheet1.xml", $"<row><c t='inlineStr'><is><t>{Number}</t></is></c></row>", true },
            { "xl/worksheets/sheet1.xml", $"<row><c t='str'><f>A1</f><v>{Number}</v></c></row>", true },
            { "xl/worksheets/sheet1.xml", $"<oddFooter>&amp;C{Number}</oddFooter>", true },
            { "xl/comments1.xml", $"<comment><text><r><t>{Number}</t></r></text></comment>", false },
            {
                "xl/threadedComments/threadedComment1.xml",
                $"<threadedComment><text>{Number}</text></threadedComment>",
                false
            },
            { "word/header1.xml", $"<p><r><t>{Number}</t></r></p>", true },
            { "word/comments.xml", $"<p><r><t>{Number}</t></r></p>", false },
            {
                "word/document.xml",
                $"<p><r><t>Nr </t></r><del><r><delText>{Number}</delText></r></del><ins><r><t>0</t></r></ins></p>",
                false
            },
            { "word/document.xml", $"<p><r><rPr><vanish/></rPr><t>{Number}</t></r></p>", false },
            { "word/document.xml", $"<p><docPr descr='Kort med {Number}'/></p>", false },
            { "ppt/comments/comment1.xml", $"<cm><text>{Number}</text></cm>", false },
            { "ppt/slideMasters/slideMaster1.xml", $"<p><t>{Number}</t></p>", false },
            { "xl/workbook.xml", $"<sheet name='{Number}'/>", false },
            { "xl/pivotCache/pivotCacheRecords1.xml", "<r><n v='1019012480'/></r>", false },
            { "docProps/core.xml", $"<title>Søknad {Number}</title>", false },
            { "styles.xml", $"<header><p>{Number}</p></header>", true },
            { "content.xml", $"<p>Hei<annotation><p>{Number}</p></annotation></p>", false },
            {
                "content.xml",
                $"<p>Hei<annotation><date>2026-01-01T10:00:00</date><p>{Number}</p></annotation></p>",
                false
            },
            {
                "content.xml",
                $"<p>Hei<note><note-citation>1</note-citation><note-body><p>{Number}</p></note-body></note></p>",
                true
            },
            { "content.xml", $"<tracked-changes><deletion><p>{Number}</p></deletion></tracked-changes>", false },
            { "content.xml", "<table-cell value='1019012480'><p>1,02E+09</p></table-cell>", false },
            { "OEBPS/1.xhtml", $"<p>Før&nbsp;og etter {Number}</p>", true },
        };

    [Theory, MemberData(nameof(Places))]
    public void every_part_of_an_office_document_is_checked_for_personal_data_but_only_the_text_is_indexed(
        string part,
        string xml,
        bool isSearched
    ) => AssertChecked(Read(Office, Papers.Zip(part, $"<root>{xml}</root>")), isSearched);

    [Theory]
    [InlineData("", "<rStyle val='Skjult'/>", false)]
    [InlineData("<pStyle val='Notat'/>", "", false)]
    [InlineData("<pStyle val='Notat'/>", "<vanish val='off'/>", true)]
    [InlineData("<pStyle val='Synlig'/>", "", true)]
    [InlineData("<pPrChange><pPr><pStyle val='Notat'/></pPr></pPrChange>", "", true)]
    [InlineData("<rPr><rStyle val='Skjult'/></rPr>", "", true)]
    public void text_that_a_word_style_hides_is_checked_but_not_indexed(string paragraph, string run, bool isSearched)
    {
        const string Styles = """
            <styles>
              <style styleId='Skjult'><rPr><vanish/></rPr></style>
              <style styleId='Notat'><basedOn val='Skjult'/></style>
              <style styleId='Synlig'><basedOn val='Skjult'/><rPr><vanish val='0'/></rPr></style>
            </styles>
            """;
        var document = $"<body><p><pPr>{paragraph}</pPr><r><rPr>{run}</rPr><t>{Number}</t></r></p></body>";

        var file = Papers.Zip(("word/document.xml", document), ("word/styles.xml", Styles));

        AssertChecked(Read(Office, file), isSearched);
    }

    [Theory]
    [InlineData("", $"/Subtype /Widget /FT /Tx /T (svar) /V ({Number})", true)]
    [InlineData("", $"/Subtype /Widget /V ({Number})", true)]
    [InlineData("", $"/Subtype /FreeText /Contents ({Number})", false)]
    [InlineData($"/Title (Min historie {Number})", "", false)]
    public void pdf_fields_comments_and_properties_are_checked_for_personal_data(
        string information,
        string annotation,
        bool isSearched
    ) => AssertChecked(Read(Pdf, Papers.PdfWith(information, annotation, "Søknad")), isSearched);

    [
        Theory,
        InlineData("91234567", true),
        InlineData("4791234567", true),
        InlineData("25000000", false),
        InlineData("0.91234567", false)
    ]
    public void a_phone_number_in_a_spreadsheet_cell_is_found_but_an_amount_is_not(string value, bool isFound) =>
        Assert.Equal(
            isFound,
            PersonalDataCheck
                .FindPersonalDataPassages(
                    Read(Office, Papers.Zip("xl/worksheets/sheet1.xml", $"<c><v>{value}</v></c>")).Unsearched
                )
                .Any()
        );

    [Fact]
    public void each_author_of_an_epub_is_listed_once()
    {
        const string Properties = "<root><title>Min vei</title><creator>Kari</creator><creator>Kari</creator></root>";

        var text = Read(Office, Papers.Zip(("OEBPS/content.opf", Properties), ("OEBPS/1.xhtml", "<p>Anonym</p>")));

        Assert.Equal(("Kari", "Min vei", "Anonym"), (text.Authors, text.Title, text.Text.Trim()));
    }

    [Fact]
    public void the_authors_of_a_pdf_and_of_its_comments_are_listed() =>
        Assert.Equal(
            "Kari, Ola",
            Read(Pdf, Papers.PdfWith("/Author (Kari)", "/Subtype /Text /T (Ola) /Contents (Bra)", "Tekst")).Authors
        );

    [Fact]
    public void the_space_between_two_styled_spans_is_kept() =>
        Assert.Equal(
            "Kari Lund\n",
            Read(Office, Papers.Zip("content.xml", "<p><span>Kari</span> <span>Lund</span></p>")).Text
        );

    [Theory]
    [InlineData(FileReading.Everything, "Referat", "")]
    [InlineData(FileReading.Beginning, "Referat", Papers.Scan)]
    [InlineData(FileReading.Beginning, $"{Papers.Scan}\nSkannet med en app")]
    [InlineData(FileReading.Nothing, Papers.Scan, Papers.Scan)]
    public void a_pdf_with_scanned_pages_is_marked_as_not_fully_read(FileReading reading, params string[] pages) =>
        Assert.Equal(reading, Read(Pdf, Papers.PdfWith("/Title (Referat)", "", pages)).Reading);

    [Theory]
    [InlineData(
        "word/document.xml",
        "<p><t>Logo</t><pic><ext cx='1440000' cy='720000'/></pic></p>",
        FileReading.Everything
    )]
    [InlineData(
        "word/document.xml",
        "<p><t>Vedlegg</t><pic><ext cx='5760000' cy='8140000'/></pic></p>",
        FileReading.Beginning
    )]
    [InlineData("ppt/slides/slide1.xml", "<pic><ext cx='1440000' cy='720000'/></pic>", FileReading.Nothing)]
    [InlineData(
        "content.xml",
        "<p>Vedlegg<frame svg:width='16cm' svg:height='226mm' xmlns:svg='s'><image/></frame></p>",
        FileReading.Beginning
    )]
    [InlineData(
        "word/document.xml",
        "<p><t>Vedlegg</t><shape style='width:451pt;height:638pt'><imagedata/></shape></p>",
        FileReading.Beginning
    )]
    [InlineData(
        "word/header1.xml",
        "<hdr><p><t>Senteret</t><pic><ext cx='7560000' cy='10692000'/></pic></p></hdr>",
        FileReading.Everything
    )]
    [InlineData(
        "xl/drawings/drawing1.xml",
        "<pic descr='Skjermbilde'><ext cx='1440000' cy='720000'/></pic>",
        FileReading.Nothing
    )]
    [InlineData("word/embeddings/oleObject1.bin", "", FileReading.Nothing)]
    public void a_document_with_a_page_sized_picture_is_marked_as_not_fully_read(
        string part,
        string xml,
        FileReading reading
    ) => Assert.Equal(reading, Read(Office, Papers.Zip(part, $"<root>{xml}</root>")).Reading);

    [Fact]
    public void a_document_with_too_many_comments_is_marked_as_partly_read()
    {
        var comments = string.Concat(Enumerable.Repeat("<p><t>En lang kommentar</t></p>", FileText.Longest / 10));
        var text = Read(
            Office,
            Papers.Zip(("word/document.xml", "<p><t>Tekst</t></p>"), ("word/comments.xml", $"<root>{comments}</root>"))
        );
        Assert.Equal(FileReading.Beginning, text.Reading);
        Assert.InRange(text.Unsearched.Length, FileText.Longest - 100, FileText.Longest);
    }

    private static void AssertChecked(FileText text, bool isSearched)
    {
        Assert.Contains(PersonalDataCheck.FindPersonalDataPassages($"{text.Text}\n{text.Unsearched}"), it =>
            it.What == $"{FindingKind.IdentityNumber}\n{Number}"
        );
        Assert.Equal(
            (FileReading.Everything, isSearched),
            (text.Reading, text.Text.Contains(Number, StringComparison.Ordinal))
        );
    }

    private static FileText Read(string mediaType, byte[] file)
    {
        using StringWriter written = new();
        var isWhole = FileTextChildProcess.WriteTextAndReportComplete(mediaType, file, written);
        return FileTextOutput.Parse(written.ToString(), isWhole);
    }
}
