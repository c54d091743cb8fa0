using Microsoft.AspNetCore.Http;
using NetworkBackend.PersonalData;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Materials;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.PersonalData;

/// <summary>Asks about personal data before a text becomes public. People answer once for each passage.</summary>
internal sealed class PersonalDataGate(IGrainFactory grains, PageRenderer renderer) : ISingleton
{
    /// <summary>Returns the page with the question; null if there is nothing to ask about.</summary>
    public async Task<DeskResponse?> AskAboutFindings(
        DeskRequest request,
        TextsToPublish form,
        CancellationToken cancellation
    )
    {
        ImmutableArray<string> confirmed = [.. PersonalDataQuestion.ReadConfirmedIds(request.SubmittedFields)];
        var participants = form.ReportedActivity is { } activity
            ? await grains.Activity(activity).ListParticipantNames(request.By, cancellation)
            : [];
        var findings = await grains.PublicationCheck.ListFindings(
            new PublicationTexts(
                request.Organisation,
                [.. form.Texts.Select(it => it.Text)],
                form.AlreadyPublicTexts,
                confirmed
            )
            {
                FindsNames = form.AsksAboutPersonNames,
                FindsOnlyInLinks = form.AsksOnlyAboutLinks,
                ParticipantNames = participants,
            },
            cancellation
        );
        var files = form.FilesNeedingReview.RemoveAll(it =>
            request.SubmittedFields[FileUploads.Shown].Concat(confirmed).Contains(it.Properties.Id.Value)
        );
        var passages =
            from text in form.Texts.Index()
            let marks = findings.Where(it => it.Text == text.Index).Select(it => (it.Kind, it.From, it.To))
            from passage in MarkedPassage.ExtractPassages(text.Item.Text, marks)
            select passage with
            {
                StoredTextTitle = text.Item.StoredTextTitle,
                CorrectionPageUrl = text.Item.CorrectionPageUrl,
            };
        ImmutableArray<string> asked =
        [
            .. findings.Select(it => it.Id).Distinct(),
            .. files.Select(it => it.Properties.Id.Value),
        ];
        PersonalDataQuestion question = new(request.Path, [.. request.SubmittedFields], [.. passages], asked)
        {
            FilesNeedingReview = files,
            PrecedesNonPublishingStep = form.AsksOnlyAboutLinks,
        };
        if (asked.IsEmpty)
        {
            return null;
        }

        var page = await renderer.RenderDeskPage<PersonalDataPage>(request.Context, question);
        return page with { StatusCode = StatusCodes.Status422UnprocessableEntity };
    }
}
