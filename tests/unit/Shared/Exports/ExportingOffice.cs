using System.IO.Compression;
using System.Security.Cryptography;
using System.Xml.Linq;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Validation;
using DocumentFormat.OpenXml.Wordprocessing;
using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Exports;

[Trait("Size", "rest")]
public class ExportingOffice
{
    [
        Theory,
        InlineData("word/document.xml"),
        InlineData("word/styles.xml"),
        InlineData("word/numbering.xml"),
        InlineData("docProps/core.xml"),
        InlineData("[Content_Types].xml")
    ]
    public void each_docx_part_matches_its_golden_file(string part)
    {
        using ZipArchive zip = new(new MemoryStream(OfficeExport.Render(AResponse.Rich)));
        using var content = zip.GetEntry(part)!.Open();
        Golden.Check(Path.GetFileName(part), XDocument.Load(content).ToString() + "\n");
    }

    [Fact]
    public void the_docx_matches_the_golden_sha256() =>
        Golden.Check(
            "response.docx.sha256",
            Convert.ToHexStringLower(SHA256.HashData(OfficeExport.Render(AResponse.Rich))) + "\n"
        );

    [Fact]
    public void the_docx_is_identical_on_every_machine() =>
        Elsewhere.AssertSame(() => Convert.ToHexString(OfficeExport.Render(AResponse.Rich)));

    [Fact]
    public void the_docx_has_fixed_entries_and_timestamps_and_no_compression()
    {
        using ZipArchive zip = new(new MemoryStream(OfficeExport.Render(AResponse.Rich)));

        Assert.Equal(
            [
                "[Content_Types].xml",
                "_rels/.rels",
                "docProps/core.xml",
                "word/_rels/document.xml.rels",
                "word/document.xml",
                "word/footer1.xml",
                "word/numbering.xml",
                "word/settings.xml",
                "word/styles.xml",
            ],
            zip.Entries.Select(it => it.FullName)
        );
        Assert.All(zip.Entries, it => Assert.Equal(new DateTime(1980, 1, 1), it.LastWriteTime.DateTime));
        Assert.All(zip.Entries, it => Assert.Equal(it.Length, it.CompressedLength));
    }

    [Theory, InlineData("nb", "nb-NO"), InlineData("nn", "nn-NO"), InlineData("en", "en-GB")]
    public void the_docx_is_valid_and_declares_the_responses_language(string language, string tag)
    {
        using var document = Open(OfficeExport.Render(AResponse.Rich with { Language = language }));

        Assert.Empty(Errors(document));
        Assert.Equal(
            tag,
            document.MainDocumentPart!.StyleDefinitionsPart!.Styles!.DocDefaults!.Descendants<Languages>().Single().Val
        );
    }

    [Fact]
    public void the_document_properties_give_title_creator_date_and_language()
    {
        using var document = Open(OfficeExport.Render(AResponse.Rich));

        Assert.Equal(
            (
                "Felles høringssvar: Ny lov om psykisk helse",
                "KBT",
                new DateTime(2027, 1, 14, 23, 30, 0, DateTimeKind.Utc),
                "nb-NO"
            ),
            (
                document.PackageProperties.Title,
                document.PackageProperties.Creator,
                document.PackageProperties.Created!.Value.ToUniversalTime(),
                document.PackageProperties.Language
            )
        );
    }

    [Fact]
    public void the_table_of_contents_links_to_every_heading()
    {
        using var document = Open(OfficeExport.Render(AResponse.Rich));
        var body = document.MainDocumentPart!.Document!.Body!;
        var headings = body.Elements<Paragraph>().Where(it => StyleOf(it) is "Heading1" or "Heading2").ToList();

        Assert.Equal(headings.Select(it => it.InnerText), Contents(body).Select(it => it.InnerText));
        Assert.Equal(
            headings.Select(it => it.Descendants<BookmarkStart>().Single().Name!.Value),
            Contents(body).Select(it => it.Anchor!.Value)
        );
        Assert.Equal(
            "begin separate end",
            string.Join(
                ' ',
                body.Descendants<SdtBlock>().Single().Descendants<FieldChar>().Select(it => it.FieldCharType!.InnerText)
            )
        );
    }

    [Fact]
    public void every_kind_of_block_uses_a_defined_style()
    {
        using var document = Open(OfficeExport.Render(AResponse.Rich));
        var styles = document
            .MainDocumentPart!.StyleDefinitionsPart!.Styles!.Elements<Style>()
            .Select(it => it.StyleId!.Value)
            .ToHashSet();
        var used = document.MainDocumentPart.Document!.Body!.Descendants().Select(Style).OfType<string>().ToHashSet();

        Assert.Empty(used.Except(styles!));
        Assert.Empty(
            new[]
            {
                "Title",
                "Fact",
                "TOCHeading",
                "TOC1",
                "TOC2",
                "Heading1",
                "Heading2",
                "Heading3",
                "BodyText",
                "ListBullet",
                "ListNumber",
                "ListContinue",
                "Quote",
                "CodeBlock",
                "Rule",
                "Hyperlink",
                "ResponseTable",
                "TableHeading",
                "TableText",
            }.Except(used!)
        );
    }

    [Fact]
    public void each_numbered_list_starts_at_its_own_first_number()
    {
        using var document = Open(
            OfficeExport.Render(AResponse.With("1. a\n2. b\n   1. c\n   2. d\n\ntekst\n\n7. e\n8. f\n\n- g"))
        );
        var numbering = document.MainDocumentPart!.NumberingDefinitionsPart!.Numbering!;
        var items = document
            .MainDocumentPart.Document!.Body!.Descendants<NumberingProperties>()
            .Select(it => (Level: it.NumberingLevelReference!.Val!.Value, List: it.NumberingId!.Val!.Value))
            .ToList();

        Assert.Equal([0, 0, 1, 1, 0, 0, 0], items.Select(it => it.Level));
        Assert.Equal([3, 3, 4, 4, 5, 5, 6], items.Select(it => it.List));
        Assert.Equal(
            [1, 1, 7, 1],
            numbering
                .Elements<NumberingInstance>()
                .Skip(2)
                .Select(it => it.Descendants<StartOverrideNumberingValue>().Single().Val!.Value)
        );
    }

    [Fact]
    public void the_signatory_table_repeats_its_header_row_on_each_page()
    {
        using var document = Open(OfficeExport.Render(AResponse.Rich));
        var table = document.MainDocumentPart!.Document!.Body!.Elements<Table>().ElementAt(1);

        Assert.Equal("Hvem som står bak", table.GetFirstChild<TableProperties>()!.TableCaption!.Val);
        Assert.Equal(
            [true, false, false, false, false],
            table.Elements<TableRow>().Select(it => it.Descendants<TableHeader>().Any())
        );
        Assert.All(table.Elements<TableRow>(), it => Assert.Single(it.Descendants<CantSplit>()));
        Assert.Equal(
            "VÅRRES regionalt brukerstyrt senter|Signerer|12. januar 2027",
            string.Join('|', table.Elements<TableRow>().ElementAt(2).Elements<TableCell>().Select(it => it.InnerText))
        );
    }

    [Fact]
    public void the_footer_has_the_page_number_and_page_count()
    {
        using var document = Open(OfficeExport.Render(AResponse.Rich));

        Assert.Equal(
            [" PAGE ", " NUMPAGES "],
            document.MainDocumentPart!.FooterParts.Single().Footer!.Descendants<FieldCode>().Select(it => it.Text)
        );
        Assert.Equal(
            document.MainDocumentPart.GetIdOfPart(document.MainDocumentPart.FooterParts.Single()),
            document.MainDocumentPart.Document!.Descendants<FooterReference>().Single().Id!.Value
        );
    }

    [Theory]
    [InlineData("Før&#3;etter", "Før etter")]
    [InlineData("Før&#x1B;etter", "Før etter")]
    [InlineData("<p>Før&#xFFFF;etter</p>", "Føretter")]
    [InlineData("<p>Før&#3etter</p>", "Før etter")]
    [InlineData("<pre>Før&#1;etter</pre>", "Før etter")]
    [InlineData("# Før&#8;etter", "Før etter")]
    [InlineData("[Før&#3;etter](https://x.example/&#3;)", "Før etter")]
    [InlineData("![Før&#3;etter](https://x.example/i.png)", "Før etter")]
    public void a_reference_to_a_character_that_xml_forbids_is_replaced(string text, string expected)
    {
        using var document = Open(OfficeExport.Render(AResponse.With(text)));

        Assert.Empty(Errors(document));
        Assert.Contains(expected, document.MainDocumentPart!.Document!.Body!.InnerText, StringComparison.Ordinal);
    }

    [Fact]
    public void random_markdown_always_gives_a_valid_docx_with_all_its_words()
    {
        Random random = new(Trials.Seed);
        for (var i = 0; i < Trials.Size(15, 250, 5_000); i++)
        {
            var text = RandomMarkdown.Of(random);
            var words = RandomMarkdown.Of(random);
            var response = AResponse.With(text) with
            {
                Title = $"T{words}",
                LeadCentreName = words,
                Verdicts = [AResponse.Verdict($"O{text}", ResponseVerdict.Dissent, words)],
            };
            using var document = Open(OfficeExport.Render(response));
            Assert.True(
                Errors(document) is [] && Says(document, response),
                $"seed {Trials.Seed}, trial {i}:\n{text}\n-----\n{words}\n-----\n{string.Join('\n', Errors(document))}"
            );
        }
    }

    /// <summary>The same words as the page has, in the same order.</summary>
    private static bool Says(WordprocessingDocument document, ExportedResponse response)
    {
        var page = new AngleSharp.Html.Parser.HtmlParser().ParseDocument(HtmlExport.Render(response));
        return Letters(
                document
                    .MainDocumentPart!.Document!.Body!.Elements()
                    .SkipWhile(it => it is not SdtBlock)
                    .Skip(1)
                    .SelectMany(it => it.Descendants<Text>())
                    .Select(it => it.Text)
            ) == Letters([page.QuerySelector("main")!.TextContent]);
    }

    private static string Letters(IEnumerable<string> texts) =>
        string.Concat(texts.SelectMany(it => it).Where(it => !char.IsWhiteSpace(it)));

    private static WordprocessingDocument Open(byte[] file) =>
        WordprocessingDocument.Open(new MemoryStream(file), false);

    private static string[] Errors(WordprocessingDocument document) =>
        [
            .. new OpenXmlValidator(FileFormatVersions.Microsoft365)
                .Validate(document)
                .Select(it => $"{it.Part?.Uri} {it.Path?.XPath}: {it.Description}"),
        ];

    private static IEnumerable<Hyperlink> Contents(Body body) =>
        body.Descendants<SdtBlock>().Single().Descendants<Hyperlink>();

    private static string? StyleOf(Paragraph paragraph) => paragraph.ParagraphProperties?.ParagraphStyleId?.Val?.Value;

    private static string? Style(OpenXmlElement element) =>
        element switch
        {
            ParagraphStyleId id => id.Val,
            RunStyle style => style.Val,
            TableStyle style => style.Val,
            _ => null,
        };
}
