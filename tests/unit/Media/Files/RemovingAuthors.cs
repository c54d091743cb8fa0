using System.IO.Compression;
using System.Text;
using System.Xml;
using System.Xml.Linq;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Validation;
using NetworkBackend.Files;
using NetworkBackend.Formats.PdfAndOfficeText;

namespace NetworkBackend.Tests.Files;

public class RemovingAuthors
{
    private const string Word = "http://schemas.openxmlformats.org/wordprocessingml/2006/main";
    private const string Properties = "<root><creator>Torunn</creator></root>";

    [Theory]
    [InlineData(
        "docProps/core.xml",
        "<creator>Torunn</creator><title>Min vei</title>",
        "<creator></creator><title>Min vei</title>"
    )]
    [InlineData(
        "docProps/core.xml",
        "<lastModifiedBy><![CDATA[Torunn]]></lastModifiedBy>",
        "<lastModifiedBy></lastModifiedBy>"
    )]
    [InlineData(
        "package/services/metadata/core-properties/1.psmdcp",
        "<creator>Torunn</creator>",
        "<creator></creator>"
    )]
    [InlineData(
        "docProps/app.xml",
        "<Manager>Torunn</Manager> <Pages>2</Pages>",
        "<Manager></Manager> <Pages>2</Pages>"
    )]
    [InlineData(
        "docProps/custom.xml",
        "<Properties><property><lpwstr>Torunn</lpwstr></property></Properties>",
        "<Properties></Properties>"
    )]
    [InlineData(
        "customXml/item1.xml",
        "<UserInfo><DisplayName>Torunn</DisplayName></UserInfo>",
        "<UserInfo><DisplayName></DisplayName></UserInfo>"
    )]
    [InlineData(
        "word/comments.xml",
        "<comment id='1' author='Torunn' initials='TV'/>",
        "<comment id='1' author='' initials=''/>"
    )]
    [InlineData(
        "word/footnotes.xml",
        "<ins author='Torunn'><t>Torunn: Hei</t></ins>",
        "<ins author=''><t>Torunn: Hei</t></ins>"
    )]
    [InlineData(
        "word/people.xml",
        "<people><person author='Torunn'/><person author='Ola'/></people>",
        "<people></people>"
    )]
    [InlineData(
        "word/_rels/settings.xml.rels",
        @"<Relationship Target='file:///C:\Users\torunn\Brev.dotx' Type='a/attachedTemplate'/><Relationship Target='a/b'/>",
        "<Relationship Target='Brev.dotx' Type='a/attachedTemplate'/><Relationship Target='a/b'/>"
    )]
    [InlineData(
        "ppt/commentAuthors.xml",
        "<cmAuthor id='0' name='Torunn' initials='TV'/>",
        "<cmAuthor id='0' name='' initials=''/>"
    )]
    [InlineData(
        "ppt/authors.xml",
        "<author name='Torunn' userId='torunn@senteret.example'/>",
        "<author name='' userId=''/>"
    )]
    [InlineData(
        "ppt/changesInfos/changesInfo1.xml",
        "<chgData name='Torunn' userId='tv'/>",
        "<chgData name='' userId=''/>"
    )]
    [InlineData(
        "xl/comments1.xml",
        "<author>Torunn</author><author>tc={1}</author><t>Torunn:</t><t>Spør Torunn</t>",
        "<author></author><author>tc={1}</author><t></t><t>Spør Torunn</t>"
    )]
    [InlineData("xl/persons/person.xml", "<person id='1' displayName='Torunn'/>", "<person id='1' displayName=''/>")]
    [InlineData(
        "xl/workbook.xml",
        "<absPath url='/home/torunn'/><fileSharing userName='Torunn'/>",
        "<fileSharing userName=''/>"
    )]
    [InlineData("xl/pivotCache/pivotCacheDefinition1.xml", "<cache refreshedBy='Torunn'/>", "<cache refreshedBy=''/>")]
    [InlineData(
        "meta.xml",
        "<meta><initial-creator>Torunn</initial-creator><printed-by>Ola</printed-by><user-defined>Torunn</user-defined></meta>",
        "<meta><initial-creator></initial-creator><printed-by></printed-by></meta>"
    )]
    [InlineData(
        "content.xml",
        "<annotation><creator>Torunn</creator><p>Bra</p></annotation><bibliography-mark author='Borg'/>",
        "<annotation><creator></creator><p>Bra</p></annotation><bibliography-mark author='Borg'/>"
    )]
    public void a_part_loses_its_authors_and_nothing_else(string part, string sent, string expected)
    {
        var cleaned = Clean(Papers.Zip(part, $"<root>{sent}</root>"));

        Assert.Equal(Normalise($"<root>{expected}</root>"), Normalise(Papers.Unzip(cleaned)));
    }

    [Theory]
    [InlineData("docProps/core.xml", "<root><creator></creator><title>Torunn</title></root>")]
    [InlineData("word/comments.xml", "<comment author=''/>")]
    [InlineData("content.xml", "kryptert")]
    [InlineData("Configurations2/accelerator/current.xml", "")]
    [InlineData("word/embeddings/Regneark.xlsx", "kryptert")]
    public void a_file_without_readable_authors_keeps_its_bytes(string part, string content)
    {
        var file = Papers.Zip(part, content);

        Assert.Equal(file, Clean(file));
    }

    [Fact]
    public void a_damaged_part_is_not_passed_on() =>
        Assert.Throws<XmlException>(() => Clean(Papers.Zip("meta.xml", "<root>& <creator>Torunn</creator></root>")));

    [Fact]
    public void a_word_document_with_a_tracked_change_stays_valid()
    {
        const string Xml = $"""
            <w:document xmlns:w="{Word}"><w:body><w:p>
              <w:ins w:id="1" w:author="Torunn"><w:r><w:t xml:space="preserve"> Håp &amp; tro </w:t></w:r></w:ins>
            </w:p></w:body></w:document>
            """;
        using MemoryStream file = new();
        using (var created = WordprocessingDocument.Create(file, WordprocessingDocumentType.Document))
        {
            created.PackageProperties.Creator = "Torunn";
            using MemoryStream content = new(Encoding.UTF8.GetBytes(Xml));
            created.AddMainDocumentPart().FeedData(content);
        }

        var cleaned = Clean(file.ToArray());

        using var document = WordprocessingDocument.Open(new MemoryStream(cleaned), isEditable: false);
        Assert.Empty(new OpenXmlValidator(FileFormatVersions.Microsoft365).Validate(document));
        Assert.Equal(" Håp & tro ", document.MainDocumentPart?.Document?.InnerText);
        Assert.DoesNotContain("Torunn", Papers.Unzip(cleaned), StringComparison.Ordinal);
    }

    /// <summary>Readers look for the type at a fixed position (OpenDocument 1.3, part 2, section 3.3).</summary>
    [Fact]
    public void an_open_document_still_begins_with_its_uncompressed_type()
    {
        const string MediaType = "application/vnd.oasis.opendocument.text";
        var file = ZipUncompressed(
            ("mimetype", Encoding.UTF8.GetBytes(MediaType)),
            ("meta.xml", Encoding.UTF8.GetBytes(Properties))
        );

        var cleaned = Clean(file);

        Assert.StartsWith(
            $"mimetype{MediaType}PK\u0003\u0004",
            Encoding.Latin1.GetString(cleaned)[30..],
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("Torunn", Papers.Unzip(cleaned), StringComparison.Ordinal);
    }

    [Fact]
    public void the_workbook_behind_a_chart_loses_its_author()
    {
        var file = ZipUncompressed(("ppt/embeddings/Regneark.xlsx", Papers.Zip("docProps/core.xml", Properties)));

        using ZipArchive cleaned = new(new MemoryStream(Clean(file)));

        using MemoryStream workbook = new();
        cleaned.Entries[0].Open().CopyTo(workbook);
        Assert.EndsWith("<root><creator></creator></root>", Papers.Unzip(workbook.ToArray()), StringComparison.Ordinal);
    }

    [Fact]
    public void only_pdf_and_epub_keep_their_authors() =>
        Assert.Equal([".pdf", ".epub"], FileKind.All.Where(it => !it.IsOffice).Select(it => it.Ending));

    private static byte[] Clean(byte[] file) => OfficeAuthors.Remove(new MemoryStream(file)).ToArray();

    private static string Normalise(string xml) =>
        XElement.Parse(xml, LoadOptions.PreserveWhitespace).ToString(SaveOptions.DisableFormatting);

    private static byte[] ZipUncompressed(params (string Name, byte[] Content)[] parts)
    {
        using MemoryStream file = new();
        using (ZipArchive archive = new(file, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var (name, content) in parts)
            {
                using var entry = archive.CreateEntry(name, CompressionLevel.NoCompression).Open();
                entry.Write(content);
            }
        }

        return file.ToArray();
    }
}
