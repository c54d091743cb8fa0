using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;
using NetworkBackend.Formats.DocumentWriters.Office;

namespace NetworkBackend.Formats.DocumentWriters;

/// <summary>Renders a document as Office Open XML (.docx).</summary>
internal static class OfficeExport
{
    private const string FooterName = "footer";

    public static byte[] Render(ExportedResponse response) => Render(ResponseDocumentModel.Of(response));

    public static byte[] Render(DocumentModel model)
    {
        using MemoryStream file = new();
        using (var package = WordprocessingDocument.Create(file, WordprocessingDocumentType.Document))
        {
            var main = package.AddNewPart<MainDocumentPart>(
                "application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml",
                "document"
            );
            WriteMainPart(main, model);
            CoreProperties.Write(
                package.AddNewPart<CoreFilePropertiesPart>(
                    "application/vnd.openxmlformats-package.core-properties+xml",
                    "properties"
                ),
                model
            );
        }

        return DeterministicPackage.Rewrite(file);
    }

    private static void WriteMainPart(MainDocumentPart main, DocumentModel model)
    {
        OfficeLists lists = new();
        OfficeFootnotes footnotes = new();
        Paragraph[] title = model.PrintsTitle ? [OfficeParagraphs.CreateStyled("Title", model.Title)] : [];
        main.Document = new Document(
            new Body([
                .. title,
                .. model.HeaderFacts.Select(it => OfficeParagraphs.CreateFactLine(it.Name, it.Value)),
                .. OfficeContents.Render(model),
                .. new OfficeBlocks(lists, new OfficeLinks(main), footnotes).Render(model.Blocks),
                OfficeFooter.PageLayoutWithFooter(FooterName),
            ])
        );
        main.AddNewPart<StyleDefinitionsPart>("styles").Styles = OfficeStyles.CreateForLanguage(
            model.Phrases.LanguageTag
        );
        main.AddNewPart<NumberingDefinitionsPart>("numbering").Numbering = lists.NumberingDefinitions;
        main.AddNewPart<FooterPart>(FooterName).Footer = OfficeFooter.CreateFooter(model.Phrases);
        main.AddNewPart<DocumentSettingsPart>("settings").Settings = new Settings(
            new Compatibility(OfficeStyles.CurrentWordCompatibility()),
            new ThemeFontLanguages { Val = model.Phrases.LanguageTag }
        );
        footnotes.WriteTo(main);
    }
}
