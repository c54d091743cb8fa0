using NetworkBackend.Consultations;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Web.Desk.Comparisons;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Responses.Erasures;
using NetworkBackend.Web.Desk.Responses.Outlines;
using NetworkBackend.Web.Desk.Responses.Sections;
using NetworkBackend.Web.Desk.Words;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Responses.Discussions;

/// <summary>The forms in a suggestion's card: the lead decides it, and its author explains or withdraws it.</summary>
internal sealed class SuggestionPages(IGrainFactory grains, JointTextPage page, FindingQuestions questions)
    : IDeskSection
{
    public const string ExplanationField = "hvorfor";

    public ImmutableArray<DeskPage> Pages =>
        [
            new(
                "decideAmendment",
                "POST",
                ResponseLinks.Route.Amendment("{endring}"),
                Role.Editor,
                WithRouteItemOrRedirect<ConsultationId>(SubmitCard)
            )
            {
                AllowedButtonValues =
                [
                    DiscussionButtons.Accept,
                    DiscussionButtons.Reword,
                    DiscussionButtons.Reject,
                    DiscussionButtons.Explain,
                    DiscussionButtons.Withdraw,
                ],
            },
        ];

    private Task<DeskResponse> SubmitCard(DeskRequest request, ConsultationId id, CancellationToken cancellation) =>
        request.PressedButton switch
        {
            _ when request.HasField(PersonalDataQuestion.Correct) => page.Show(request, cancellation),
            DiscussionButtons.Accept or DiscussionButtons.Reword => AcceptSuggestion(request, id, cancellation),
            DiscussionButtons.Reject => RejectSuggestion(request, id, cancellation),
            DiscussionButtons.Explain => ExplainSuggestion(request, id, cancellation),
            DiscussionButtons.Withdraw => WithdrawSuggestion(request, id, cancellation),
            _ => page.Show(request.WithError(request.Context.Words.UnknownButton), cancellation),
        };

    private async Task<DeskResponse> AcceptSuggestion(
        DeskRequest request,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        var grain = grains.Consultation(id);
        var acceptance = await ReadAcceptance(request, grain, cancellation);
        if (!acceptance.Succeeded)
        {
            return await page.Show(request.WithError(acceptance.Refusal), cancellation);
        }

        if (await AskAboutLinks(request, grain, acceptance.Value.Text, cancellation) is { } asked)
        {
            return asked;
        }

        var accepted = await grain.AcceptAmendment(request.CreateCommand(), acceptance.Value, cancellation);
        var followUp = accepted.Refusal?.Code switch
        {
            "response.findings_open" => await AskAboutPersonalData(request, grain, acceptance.Value, cancellation),
            "verdict.text_changed" => await page.Show(
                request.WithError(request.Context.Words.DecisionIsStale),
                cancellation
            ),
            _ => null,
        };
        var message = accepted.Value is { Amendment.IsReworded: true }
            ? SuggestionMessages.Reworded
            : ResponseMessages.SuggestionAccepted;
        return followUp ?? await ContinueInLetter(request, id, accepted.Refusal, message, cancellation);
    }

    private async Task<DeskResponse> RejectSuggestion(
        DeskRequest request,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        var reason = request.ReadLineOrNull("grunn", CommandTextLimits.ResponseReason)
            ?? request.Context.Words.NoReasonGiven;
        var rejected = await grains
            .Consultation(id)
            .RejectAmendment(request.CreateCommand(), NumberIn(request), reason, cancellation);
        return await ContinueInLetter(request, id, rejected.Refusal, ResponseMessages.SuggestionRejected, cancellation);
    }

    private async Task<DeskResponse> ExplainSuggestion(
        DeskRequest request,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        AmendmentExplanation explanation = new(NumberIn(request), request.ReadText(ExplanationField));
        var explained = await grains
            .Consultation(id)
            .ExplainAmendment(request.CreateCommand(), explanation, cancellation);
        return await ContinueInLetter(request, id, explained.Refusal, SuggestionMessages.Explained, cancellation);
    }

    private async Task<DeskResponse> WithdrawSuggestion(
        DeskRequest request,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        AmendmentWithdrawal withdrawal = new(NumberIn(request));
        var withdrawn = await grains
            .Consultation(id)
            .WithdrawAmendment(request.CreateCommand(), withdrawal, cancellation);
        return await ContinueInLetter(request, id, withdrawn.Refusal, SuggestionMessages.Withdrawn, cancellation);
    }

    /// <summary>Wordings are put into the version that the lead saw. The grain refuses it if it is outdated.</summary>
    private static async Task<Outcome<AmendmentAcceptance>> ReadAcceptance(
        DeskRequest request,
        IConsultationGrain grain,
        CancellationToken cancellation
    )
    {
        var version = request.ReadNumber("lest");
        AmendmentAcceptance acceptance = new(
            NumberIn(request),
            version,
            Text: null,
            FindingQuestions.ReadConfirmedIds(request)
        );
        if (!WordingField.NamesIn(request.SubmittedFields).Any())
        {
            return acceptance;
        }

        var section = await grain.GetSectionAtVersion(
            request.By,
            request.ReadNumber("del") ?? 0,
            version ?? 0,
            cancellation
        );
        if (!section.Succeeded)
        {
            return section.Refusal;
        }

        return WordingField.ApplySubmitted(request, section.Value) is { } wording
            ? acceptance with
            {
                Text = wording,
            }
            : DeskWords.InvalidInputRefusal(request.Context.Words.PlaceIsMissing);
    }

    /// <param name="reworded">The section with the lead's wording; null if the suggestion is accepted as it is.</param>
    private async Task<DeskResponse?> AskAboutLinks(
        DeskRequest request,
        IConsultationGrain grain,
        string? reworded,
        CancellationToken cancellation
    )
    {
        if (reworded is null)
        {
            return null;
        }

        var stored = await grain.GetSection(request.By, request.ReadNumber("del") ?? 0, cancellation);
        return await questions.AskAboutLinks(request, reworded, stored.Value?.Text, cancellation);
    }

    private async Task<DeskResponse?> AskAboutPersonalData(
        DeskRequest request,
        IConsultationGrain grain,
        AmendmentAcceptance acceptance,
        CancellationToken cancellation
    )
    {
        var shown = (await grain.GetAmendment(request.By, acceptance.Amendment, cancellation)).Value;
        var section = (await grain.GetSection(request.By, shown?.Amendment.Section ?? 0, cancellation)).Value?.Section;
        if (shown is null || section is null)
        {
            return null;
        }

        SectionText result = new(
            section.Title,
            acceptance.Text ?? shown.IfAccepted.ToChange().After,
            Contributors: null
        );
        var found = await grain.PreviewPersonalDataInSection(request.By, section.Number, result, cancellation);
        return await questions.AskAboutUnconfirmedFindings(request, found);
    }

    private async Task<DeskResponse> ContinueInLetter(
        DeskRequest request,
        ConsultationId id,
        Refusal? refusal,
        DeskMessage message,
        CancellationToken cancellation
    )
    {
        if (refusal is not null)
        {
            return await page.Show(request.WithError(refusal), cancellation);
        }

        var card =
            request.PressedButton == DiscussionButtons.Explain
                ? ResponseLinks.SuggestionId(NumberIn(request))
                : request.ReadLine(PageFocus.NextField);
        return DeskResponse.Redirect(request.Context.Links.Response(id).ContinueAt(card), message);
    }

    private static int NumberIn(DeskRequest request) => request.RouteNumber("endring") ?? 0;
}
