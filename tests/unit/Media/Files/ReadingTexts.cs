using System.Text;
using NetworkBackend.Api.Files.Reading;
using NetworkBackend.Files;

namespace NetworkBackend.Tests.Files;

[Trait("Size", "rest")]
public class ReadingTexts
{
    private const string Pdf = "application/pdf";
    private const string Word = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

    [Fact]
    public void a_word_hyphenated_at_a_line_end_is_joined() =>
        Assert.Contains(
            "erfaringskompetanse",
            Text(Pdf, Papers.Pdf("Vi trenger erfarings-\nkompetanse.")),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("rus-\nog psykiatri", "rus- og psykiatri")]
    [InlineData("dag-\neller kveldstid", "dag- eller kveldstid")]
    [InlineData("på NAV-\nkontoret", "på NAV-kontoret")]
    [InlineData("i Nord-\nNorge", "i Nord-Norge")]
    [InlineData("på e-\npost", "på e-post")]
    [InlineData("en 18-\nåring", "en 18-åring")]
    [InlineData("drop-\nin", "drop-in")]
    [InlineData("anne-\nmarie@senteret.example", "anne-marie@senteret.example")]
    [InlineData("kari@rom-\nagder.example", "kari@rom-agder.example")]
    [InlineData("peer-support er peer-\nsupport", "peer-support er peer-support")]
    [InlineData("BRUKER-\nSTYRT", "BRUKERSTYRT")]
    [InlineData("bru-\nker-\nstyrt", "brukerstyrt")]
    public void a_real_hyphen_at_a_line_end_is_kept(string printed, string read) =>
        Assert.Equal(read, Text(Pdf, Papers.Pdf(printed)).Trim());

    [Theory]
    [InlineData("content.xml", "<p>bruker\u00ADstyrt senter</p>", "brukerstyrt senter")]
    [InlineData("content.xml", "<p>håp<note><note-citation>1</note-citation></note></p>", "håp 1")]
    [InlineData(
        "word/document.xml",
        "<p><t>NAV</t><noBreakHyphen/><t>kontor</t><cr/><t>Oslo</t></p>",
        "NAV-kontor Oslo"
    )]
    [InlineData("1.xhtml", "<p>bruker&shy;styrt&nbsp;senter</p>", "brukerstyrt senter")]
    [InlineData("1.xhtml", "<dl><dt>Håp</dt><dd>Tro<ul><li>Mot</li></ul></dd></dl>", "Håp Tro Mot")]
    public void words_are_split_only_at_visible_boundaries(string part, string xml, string words) =>
        Assert.Equal(
            words.Split(' '),
            Text(Word, Papers.Zip(part, xml)).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
        );

    [Fact]
    public void every_pdf_page_and_word_paragraph_is_read()
    {
        Assert.Equal(
            ["Én", "To"],
            Text(Pdf, Papers.Pdf("Én", "To"))
                .Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
        );
        Assert.Equal("Én & to\nTre\n", Text(Word, Papers.Word("Én & to", "Tre")));
    }

    [Fact]
    public void a_damaged_document_gives_the_text_before_the_damage()
    {
        var damaged = Papers.Zip("word/document.xml", "<w:p xmlns:w='w'><w:t>Hele</w:t><w:t>setni");
        using StringWriter text = new();
        Assert.False(FileTextChildProcess.WriteTextAndReportComplete(Word, damaged, text));
        Assert.StartsWith("Hele", text.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void reading_stops_at_the_maximum_text_length()
    {
        using StringWriter text = new();
        Assert.False(
            FileTextChildProcess.WriteTextAndReportComplete(
                Word,
                Papers.Word(new string('a', FileText.Longest), "slutt"),
                text
            )
        );
        Assert.Equal(FileText.Longest, text.ToString().Length);
    }

    [Theory]
    [InlineData("rapport.pdf", "%PDF-1.7", true)]
    [InlineData("rapport.PDF", "\uFEFF\r\n%PDF-1.4", true)]
    [InlineData("rapport.pdf", "<!doctype html>%PDF-", false)]
    [InlineData("rapport.docx", "%PDF-1.7", false)]
    [InlineData("rapport.docx", "PK\u0003\u0004", true)]
    public void a_files_first_bytes_must_match_its_extension(string name, string beginning, bool fits) =>
        Assert.Equal(fits, FileKind.Of(name)!.Fits(Encoding.UTF8.GetBytes(beginning)));

    private static string Text(string mediaType, byte[] file)
    {
        using StringWriter text = new() { NewLine = "\n" };
        Assert.True(FileTextChildProcess.WriteTextAndReportComplete(mediaType, file, text));
        return text.ToString();
    }
}
