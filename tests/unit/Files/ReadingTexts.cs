using System.Text;
using NetworkBackend.Api.Files.Reading;
using NetworkBackend.Files;

namespace NetworkBackend.Tests.Files;

public class ReadingTexts
{
    private const string Pdf = "application/pdf";
    private const string Word = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

    [Fact]
    public void joins_words_that_a_line_divides() =>
        Assert.Contains("erfaringskompetanse", Text(Pdf, Papers.Pdf("Vi trenger erfarings-\nkompetanse.")), StringComparison.Ordinal);

    [Fact]
    public void reads_every_page_and_paragraph()
    {
        Assert.Equal(["Én", "To"], Text(Pdf, Papers.Pdf("Én", "To")).Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries));
        Assert.Equal("Én & to\nTre\n", Text(Word, Papers.Word("Én & to", "Tre")));
    }

    [Fact]
    public void keeps_what_comes_before_the_damage()
    {
        var damaged = Papers.Zip("word/document.xml", "<w:p xmlns:w='w'><w:t>Hele</w:t><w:t>setni");
        using StringWriter text = new();
        Assert.False(FileTextProgram.Write(Word, damaged, text));
        Assert.StartsWith("Hele", text.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void stops_after_the_longest_text()
    {
        using StringWriter text = new();
        Assert.False(FileTextProgram.Write(Word, Papers.Word(new string('a', FileText.Longest), "slutt"), text));
        Assert.Equal(FileText.Longest, text.ToString().Length);
    }

    [Theory]
    [InlineData("rapport.pdf", "%PDF-1.7", true)]
    [InlineData("rapport.PDF", "\uFEFF\r\n%PDF-1.4", true)]
    [InlineData("rapport.pdf", "<!doctype html>%PDF-", false)]
    [InlineData("rapport.docx", "%PDF-1.7", false)]
    [InlineData("rapport.docx", "PK\u0003\u0004", true)]
    public void knows_a_file_by_its_beginning(string name, string beginning, bool fits) =>
        Assert.Equal(fits, FileKind.Of(name)!.Fits(Encoding.UTF8.GetBytes(beginning)));

    private static string Text(string mediaType, byte[] file)
    {
        using StringWriter text = new() { NewLine = "\n" };
        Assert.True(FileTextProgram.Write(mediaType, file, text));
        return text.ToString();
    }
}
