using NetworkBackend.Consultations;
using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Responses.Sections;

/// <summary>The Word file of a draft. It has only what the editor has, so that all of it can be pasted back.</summary>
internal static class WorkingCopy
{
    private const string SectionParameter = "del";

    public static string WordFileOfSection(this ResponseLinks links, int number) =>
        $"{links.WordFile}?{SectionParameter}={number}";

    /// <summary>The file with its head and signers, also before it is finished.</summary>
    public static string WordFileToSend(this ResponseLinks links) => $"{links.WordFile}?{SectionParameter}=alle";

    /// <summary>The file of the requested section, or of a draft's only one; null if the whole letter is meant.</summary>
    public static async Task<DeskResponse?> Download(
        DeskRequest request,
        IConsultationGrain grain,
        CancellationToken cancellation
    )
    {
        var response = await grain.GetResponse(request.By, cancellation);
        if (!response.Succeeded || ChooseSection(request, response.Value) is not { } number)
        {
            return null;
        }

        var consultation = await grain.Get(request.By, cancellation);
        var section = await grain.GetSection(request.By, number, cancellation);
        if (!consultation.Succeeded || !section.Succeeded)
        {
            return null;
        }

        var language = response.Value.Language;
        var title = new DocumentPhrases(language).TitleOf(consultation.Value.Profile);
        ResponseSection text = new(number, title, section.Value.Text)
        {
            AllowsFootnotes = section.Value.Section.AllowsFootnotes,
        };
        var file = OfficeExport.Render(ResponseDocumentModel.OfWorkingCopy(text, language, request.Context.Site.Now));
        var draft = request.Context.Words["utkast", "utkast", "draft"];
        return DeskResponse.WordDocument([.. file]) with { FileName = $"{draft}-{SiteLinks.Slugify(title)}.docx" };
    }

    private static int? ChooseSection(DeskRequest request, ResponseView response)
    {
        if (request.Query.TryGetValue(SectionParameter, out var requested))
        {
            return int.TryParse(requested, out var number) ? number : null;
        }

        var isDraft = response is { FixedFile: null, State: not (ResponseState.Ready or ResponseState.Submitted) };
        return isDraft && response.Sections is [var only] ? only.Number : null;
    }
}
