using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Consultations;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Words;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>Comments on a joint text, and decisions about suggested changes.</summary>
internal sealed class DiscussionPages(IGrainFactory grains, JointTextPage page, FindingQuestions questions)
    : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new("comment", "POST", ResponseLinks.Route.Comment("{del}"), Role.Editor, With<ConsultationId>(Comment))
            {
                Buttons = [DiscussionButtons.Resolve],
            },
            new(
                "decideAmendment",
                "POST",
                ResponseLinks.Route.Amendment("{endring}"),
                Role.Editor,
                With<ConsultationId>(Decide)
            )
            {
                Buttons = [DiscussionButtons.Accept, DiscussionButtons.Reject, DiscussionButtons.Renew],
            },
        ];

    private async Task<DeskResponse> Comment(DeskRequest request, ConsultationId id, CancellationToken cancellation)
    {
        var text = grains.Consultation(id);
        var command = request.Command();
        var section = request.NumberInPath("del") ?? 0;
        var words = request.TextOrNull("kommentar", CommandTextLimits.Comment);
        var outcome = (request.Button, request.Number("trad")) switch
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
            return await page.Show(request.With(refusal), cancellation);
        }

        return DeskResponse.To(request.At.Links.Response(id).Discussion) with
        {
            HasSaved = true,
        };
    }

    private async Task<DeskResponse> Decide(DeskRequest request, ConsultationId id, CancellationToken cancellation)
    {
        var text = grains.Consultation(id);
        var amendment = request.NumberInPath("endring") ?? 0;
        if (request.Button == DiscussionButtons.Accept)
        {
            return await Accept(request, id, amendment, cancellation);
        }

        var reason = request.Line("grunn", CommandTextLimits.ResponseReason);
        var read = request.Number("lest") ?? 0;
        var decided = request.Button switch
        {
            DiscussionButtons.Renew => await text.RenewAmendment(request.Command(), amendment, read, cancellation),
            DiscussionButtons.Reject => await text.RejectAmendment(request.Command(), amendment, reason, cancellation),
            _ => request.At.Words.UnknownButton,
        };
        var done = request.Button == DiscussionButtons.Renew ? ResponseMessages.Suggested : SharedMessages.Saved;
        return await page.After(request, id, decided.Refusal, done, cancellation);
    }

    private async Task<DeskResponse> Accept(
        DeskRequest request,
        ConsultationId id,
        int amendment,
        CancellationToken cancellation
    )
    {
        if (request.Has(PersonalDataQuestion.Correct))
        {
            return DeskResponse.To(request.At.Links.Response(id).Discussion);
        }

        var text = grains.Consultation(id);
        var accepted = await text.AcceptReviewedAmendment(
            request.Command(),
            amendment,
            request.Number("lest"),
            FindingQuestions.ConfirmedIn(request),
            cancellation
        );
        if (
            accepted.Refusal?.Code == "response.findings_open"
            && await AskAboutResult(request, text, amendment, cancellation) is { } question
        )
        {
            return question;
        }

        return await page.After(request, id, accepted.Refusal, SharedMessages.Saved, cancellation);
    }

    private async Task<DeskResponse?> AskAboutResult(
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
        return await questions.Ask(request, found);
    }
}
