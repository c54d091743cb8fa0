using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Responses.Erasures;
using NetworkBackend.Web.Desk.Responses.Outlines;
using NetworkBackend.Web.Desk.Responses.Sections;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Responses.Paragraphs;

/// <summary>Saves or suggests the change of one paragraph of a joint text.</summary>
internal sealed class ParagraphPages(IGrainFactory grains, JointTextPage page, SectionCommands commands) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new(
                "editParagraph",
                "POST",
                ResponseLinks.Route.EditParagraph("{del}"),
                Role.Editor,
                WithRouteItemOrRedirect<ConsultationId>(SubmitCard)
            )
            {
                AllowedButtonValues = [SectionButtons.Suggest],
            },
        ];

    private async Task<DeskResponse> SubmitCard(DeskRequest request, ConsultationId id, CancellationToken cancellation)
    {
        if (request.HasField(PersonalDataQuestion.Correct))
        {
            return await page.Show(request, cancellation);
        }

        for (var attempt = 1; await LoadForm(request, id, cancellation) is { } form; attempt++)
        {
            var outcome =
                request.PressedButton == SectionButtons.Suggest
                    ? await Suggest(request, id, form, cancellation)
                    : await Correct(request, id, form, cancellation);
            if (outcome.Succeeded)
            {
                return outcome.Value;
            }

            if (outcome.Refusal.Kind != RefusalKind.Stale || attempt == StaleWrites.MaxAttempts)
            {
                return await page.Show(request.WithError(outcome.Refusal), cancellation);
            }
        }

        return await page.Show(request.WithError(request.Context.Words.ParagraphIsErased), cancellation);
    }

    private async Task<Outcome<DeskResponse>> Suggest(
        DeskRequest request,
        ConsultationId id,
        ParagraphForm form,
        CancellationToken cancellation
    )
    {
        var wording = ParagraphForm.ReadWording(request);
        ProposedEdit edit = new(form.Key.Section, form.Key.Version, form.Paragraph.ApplyWording(wording))
        {
            IsOneAmendment = true,
            Explanation = request.ReadTextOrNull(ParagraphForm.ReasonField, AmendmentExplanationLimits.Text),
        };
        return await commands.Propose(request, id, edit, form.Read.Text, cancellation);
    }

    private async Task<Outcome<DeskResponse>> Correct(
        DeskRequest request,
        ConsultationId id,
        ParagraphForm form,
        CancellationToken cancellation
    )
    {
        var section = form.Current.Section;
        var merged = form.Merge(ParagraphForm.ReadWording(request));
        var mustAsk = merged.Collides && request.ReadNumber(ParagraphForm.SeenVersionField) != section.Version;
        SectionText text = new(section.Title, merged.Text, Contributors: null)
        {
            Replaces = merged.Collision == WordingCollision.WithOthers,
            Confirmed = FindingQuestions.ReadConfirmedIds(request),
        };
        SectionSave save = new(id, section.Number, mustAsk ? SectionSave.OnlyIfRepeated : section.Version, text);
        var saved = await commands.Save(request, save, form.Current.Text, cancellation);
        if (mustAsk && saved.Refusal?.Kind == RefusalKind.Stale)
        {
            var question = request.Context.Words.WhyWordingIsNotSaved(merged.Collision);
            return await page.Show(request.WithError(question), cancellation);
        }

        return await saved.Then(async it =>
            it.Question ?? await ContinueAtParagraph(request, id, form, it.Section!, cancellation)
        );
    }

    private async Task<DeskResponse> ContinueAtParagraph(
        DeskRequest request,
        ConsultationId id,
        ParagraphForm form,
        SectionView saved,
        CancellationToken cancellation
    )
    {
        var response = await grains.Consultation(id).GetResponse(request.By, cancellation);
        var isChanged = saved.Section.Hash != form.Current.Section.Hash;
        var endsAnswers = isChanged && response.Value is { IsAsking: true };
        var parts = new DiscussedSection(saved.Section, saved.Text).Paragraphs.Parts;
        var index = Math.Max(0, Math.Min(form.Parts.Start.Value, parts.Length - 1));
        var address = request
            .Context.Links.Response(id)
            .ContinueAt(ResponseLinks.ParagraphId(form.Key.Section, index + 1));
        return DeskResponse.Redirect(address, endsAnswers ? ResponseMessages.Corrected : ResponseMessages.TextSaved);
    }

    private async Task<ParagraphForm?> LoadForm(DeskRequest request, ConsultationId id, CancellationToken cancellation)
    {
        var grain = grains.Consultation(id);
        var section = await grain.GetSection(request.By, request.RouteNumber("del") ?? 0, cancellation);
        if (!section.Succeeded)
        {
            return null;
        }

        PageFocus focus = new()
        {
            Editing = ParagraphKey.FindIn(request.ReadLine(ParagraphForm.KeyField)),
            HasTypedWording = true,
        };
        DiscussedSection current = new(section.Value.Section, section.Value.Text);
        return await ParagraphForm.Load(request, grain, focus, [current], cancellation);
    }
}
