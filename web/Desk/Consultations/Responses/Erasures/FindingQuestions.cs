using Microsoft.AspNetCore.Http;
using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Responses.Erasures;

/// <summary>Asks about personal data in a form before the parties of a joint text get to read it.</summary>
internal sealed class FindingQuestions(PageRenderer renderer, PersonalDataGate gate) : ISingleton
{
    public static ImmutableArray<FindingId> ReadConfirmedIds(DeskRequest request) =>
        [
            .. from id in PersonalDataQuestion.ReadConfirmedIds(request.SubmittedFields)
            where FindingId.TryFrom(id, out _)
            select new FindingId(id),
        ];

    /// <summary>Asks about personal data that new links hide; null if there is none. No finding is stored.</summary>
    /// <param name="stored">The text that the typed one replaces.</param>
    public Task<DeskResponse?> AskAboutLinks(
        DeskRequest request,
        string? typed,
        string? stored,
        CancellationToken cancellation
    )
    {
        var texts = TextsToPublish.FromFormTexts([stored ?? ""], typed ?? "");
        return gate.AskAboutFindings(request, texts with { AsksOnlyAboutLinks = true }, cancellation);
    }

    /// <summary>Returns the page with the question; null if the form confirms all findings.</summary>
    public async Task<DeskResponse?> AskAboutUnconfirmedFindings(
        DeskRequest request,
        Outcome<ImmutableArray<FindingView>> found
    )
    {
        var open = found.OrEmpty().ExceptBy(ReadConfirmedIds(request), it => it.Id).ToArray();
        if (open is [])
        {
            return null;
        }

        var passages = open.Select(it => new MarkedPassage(it.Part!.Excerpt, [(0, it.Part.Excerpt.Length)], [it.Kind]));
        var ids = open.Select(it => it.Id.Value);
        PersonalDataQuestion question = new(request.Path, [.. request.SubmittedFields], [.. passages], [.. ids])
        {
            PrecedesNonPublishingStep = true,
            CanBeConfirmed = open.All(it => it.CanBeConfirmed),
        };
        var page = await renderer.RenderDeskPage<PersonalDataPage>(request.Context, question);
        return page with { StatusCode = StatusCodes.Status422UnprocessableEntity };
    }
}
