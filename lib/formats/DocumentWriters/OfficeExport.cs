using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;
using NetworkBackend.Shared.Exports.Office;

namespace NetworkBackend.Shared.Exports;

/// <summary>Renders a document as Office Open XML (.docx).</summary>
internal static class OfficeExport
{
    private const string FooterName = "footer";

    public static byte[] Of(ExportedResponse response) => Of(ResponseDocumentModel.Of(response));

    public static byte[] Of(DocumentModel model)
    {
        using MemoryStream file = new();
        using (var package = WordprocessingDocument.Create(file, WordprocessingDocumentType.Document))
        {
            var main = package.AddNewPart<MainDocumentPart>(
                "application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml",
                "document"
            );
            Write(main, model);
            CoreProperties.Write(
                package.AddNewPart<CoreFilePropertiesPart>(
                    "application/vnd.openxmlformats-package.core-properties+xml",
                    "properties"
                ),
                model
            );
        }

        return DeterministicPackage.Of(file);
    }

    private static void Write(MainDocumentPart main, DocumentModel model)
    {
        OfficeLists lists = new();
        main.Document = new Document(
            new Body([
                OfficeParagraphs.Of("Title", model.Title),
                .. model.Facts.Select(it => OfficeParagraphs.Fact(it.Name, it.Value)),
                .. OfficeContents.Of(model),
                .. new OfficeBlocks(lists, new OfficeLinks(main)).Of(model.Blocks),
                OfficeFooter.PageWith(FooterName),
            ])
        );
        main.AddNewPart<StyleDefinitionsPart>("styles").Styles = OfficeStyles.In(model.Wording.Region);
        main.AddNewPart<NumberingDefinitionsPart>("numbering").Numbering = lists.Definitions;
        main.AddNewPart<FooterPart>(FooterName).Footer = OfficeFooter.In(model.Wording);
        main.AddNewPart<DocumentSettingsPart>("settings").Settings = new Settings(
            new Compatibility(OfficeStyles.AsWordHasItToday()),
            new ThemeFontLanguages { Val = model.Wording.Region }
        );
    }
}
