using NetworkBackend.Consultations;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Responses.Erasures;
using NetworkBackend.Web.Desk.Responses.Sections;
using NetworkBackend.Web.Desk.Words;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Responses.Discussions;

/// <summary>Comments on a joint text, and decisions about suggested changes.</summary>
internal sealed class DiscussionPages(IGrainFactory grains, JointTextPage page, FindingQuestions questions)
    : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new(
                "comment",
                "POST",
                ResponseLinks.Route.Comment("{del}"),
                Role.Editor,
                WithRouteItemOrRedirect<ConsultationId>(CommentOrResolveThread)
            )
            {
                AllowedButtonValues = [DiscussionButtons.Resolve],
            },
            new(
                "decideAmendment",
                "POST",
                ResponseLinks.Route.Amendment("{endring}"),
                Role.Editor,
                WithRouteItemOrRedirect<ConsultationId>(DecideAmendment)
            )
            {
                AllowedButtonValues = [DiscussionButtons.Accept, DiscussionButtons.Reject, DiscussionButtons.Renew],
            },
        ];

    private async Task<DeskResponse> CommentOrResolveThread(
        DeskRequest request,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        var text = grains.Consultation(id);
        var command = request.CreateCommand();
        var section = request.RouteNumber("del") ?? 0;
        var words = request.ReadTextOrNull("kommentar", CommandTextLimits.Comment);
        var outcome = (request.PressedButton, request.ReadNumber("trad")) switch
        {
            (DiscussionButtons.Resolve, { } thread) when words is null => await text.ResolveThread(
                command,
                thread,
                cancellation
            ),
            _ when words is null => null,
            (DiscussionButtons.Resolve, { } thread) => await text.ConcludeThread(
                command,
                section,
                thread,
                words,
                cancellation
            ),
            (_, var thread) => await text.Comment(command, section, thread, words, cancellation),
        };
        if (outcome?.Refusal is { } refusal)
        {
            return await page.Show(request.WithError(refusal), cancellation);
        }

        return DeskResponse.Redirect(request.Context.Links.Response(id).Discussion) with
        {
            ClearsUnsavedText = true,
        };
    }

    private async Task<DeskResponse> DecideAmendment(
        DeskRequest request,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        var text = grains.Consultation(id);
        var amendment = request.RouteNumber("endring") ?? 0;
        if (request.PressedButton == DiscussionButtons.Accept)
        {
            return await AcceptAmendment(request, id, amendment, cancellation);
        }

        var reason = request.ReadLineOrNull("grunn", CommandTextLimits.ResponseReason)
            ?? request.Context.Words.NoReasonGiven;
        var read = request.ReadNumber("lest") ?? 0;
        var decided = request.PressedButton switch
        {
            DiscussionButtons.Renew => await text.RenewAmendment(
                request.CreateCommand(),
                amendment,
                read,
                cancellation
            ),
            DiscussionButtons.Reject => await text.RejectAmendment(
                request.CreateCommand(),
                amendment,
                reason,
                cancellation
            ),
            _ => request.Context.Words.UnknownButton,
        };
        var done =
            request.PressedButton == DiscussionButtons.Renew
                ? ResponseMessages.Suggested
                : ResponseMessages.SuggestionRejected;
        return await RespondWithParagraphAnchor(request, id, decided.Refusal, done, cancellation);
    }

    private async Task<DeskResponse> RespondWithParagraphAnchor(
        DeskRequest request,
        ConsultationId id,
        Refusal? refusal,
        DeskMessage done,
        CancellationToken cancellation
    )
    {
        var response = await page.RedirectOrShowRefusal(request, id, refusal, done, cancellation);
        if (
            refusal is not null
            || request.ReadNumber("del") is not { } section
            || request.ReadNumber("avsnitt") is not { } paragraph
        )
        {
            return response;
        }

        return response with
        {
            RedirectTo = $"{response.RedirectTo}#{ResponseLinks.ParagraphId(section, paragraph)}",
        };
    }

    private async Task<DeskResponse> AcceptAmendment(
        DeskRequest request,
        ConsultationId id,
        int amendment,
        CancellationToken cancellation
    )
    {
        if (request.HasField(PersonalDataQuestion.Correct))
        {
            return DeskResponse.Redirect(request.Context.Links.Response(id).Discussion);
        }

        var text = grains.Consultation(id);
        var accepted = await text.AcceptReviewedAmendment(
            request.CreateCommand(),
            amendment,
            request.ReadNumber("lest"),
            FindingQuestions.ReadConfirmedIds(request),
            cancellation
        );
        if (
            accepted.Refusal?.Code == "response.findings_open"
            && await AskAboutAmendmentPersonalData(request, text, amendment, cancellation) is { } question
        )
        {
            return question;
        }

        return await RespondWithParagraphAnchor(
            request,
            id,
            accepted.Refusal,
            ResponseMessages.SuggestionAccepted,
            cancellation
        );
    }

    private async Task<DeskResponse?> AskAboutAmendmentPersonalData(
        DeskRequest request,
        IConsultationGrain text,
        int amendment,
        CancellationToken cancellation
    )
    {
        var shown = (await text.Amendment(request.By, amendment, cancellation)).Value;
        var section = (await text.Section(request.By, shown?.Amendment.Section ?? 0, cancellation)).Value?.Section;
        if (shown is null || section is null)
        {
            return null;
        }

        var merged = string.Concat(shown.IfAccepted.Where(it => it.Kind != RunKind.Removed).Select(it => it.Text));
        SectionText result = new(section.Title, merged, Contributors: null);
        var found = await text.FindingsInSection(request.By, section.Number, result, cancellation);
        return await questions.AskAboutUnconfirmedFindings(request, found);
    }
}
