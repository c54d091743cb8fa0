using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Responses.Erasures;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Sections;

/// <summary>A text to save in a section.</summary>
/// <param name="BasedOn">The version that it replaces.</param>
internal sealed record SectionSave(ConsultationId Id, int Section, int BasedOn, SectionText Text)
{
    /// <summary>
    /// A version that no section has. The command is refused as stale, unless the same form was saved before: then it
    /// gets its first answer.
    /// </summary>
    public const int OnlyIfRepeated = -1;
}

/// <summary>Either the saved section, or the page with a question that has to be answered first.</summary>
internal sealed record SaveResult(SectionView? Section, DeskResponse? Question);

/// <summary>Saves or suggests a section's text, after asking about the personal data in it.</summary>
internal sealed class SectionCommands(IGrainFactory grains, FindingQuestions questions) : ISingleton
{
    /// <summary>The hidden field with the number of parties of whose answers a form has warned.</summary>
    public const string WarnedField = "advart-om";

    /// <summary>The parties whose answers a correction would set aside.</summary>
    public static ImmutableArray<OrganisationId> FindPartiesToAskAgain(ResponseView response)
    {
        var current = response.Verdicts.Where(it => it.HasAnswered && it.LapsedSections.IsEmpty);
        return response.IsAsking ? [.. current.Select(it => it.Centre)] : [];
    }

    /// <param name="stored">The text that it replaces; null for a new section.</param>
    public async Task<Outcome<SaveResult>> Save(
        DeskRequest request,
        SectionSave save,
        string? stored,
        CancellationToken cancellation
    )
    {
        if (await questions.AskAboutLinks(request, save.Text.Text, stored, cancellation) is { } asked)
        {
            return new SaveResult(Section: null, asked);
        }

        var grain = grains.Consultation(save.Id);
        if (save.BasedOn != SectionSave.OnlyIfRepeated && await EndsAnswersUnwarned(request, grain, cancellation))
        {
            return DeskWords.InvalidInputRefusal(request.Context.Words.AnsweredWhileYouWrote);
        }

        var saved = await grain.WriteSection(
            request.CreateCommand(),
            save.Section,
            save.BasedOn,
            save.Text,
            cancellation
        );
        if (saved.Refusal?.Code == "response.findings_open")
        {
            var found = await grain.PreviewPersonalDataInSection(request.By, save.Section, save.Text, cancellation);
            if (await questions.AskAboutUnconfirmedFindings(request, found) is { } question)
            {
                return new SaveResult(Section: null, question);
            }
        }

        return saved.Select(it => new SaveResult(it, Question: null));
    }

    /// <param name="stored">The text that the edit is based on.</param>
    /// <returns>The way to the first new card, or a question.</returns>
    public async Task<Outcome<DeskResponse>> Propose(
        DeskRequest request,
        ConsultationId id,
        ProposedEdit edit,
        string? stored,
        CancellationToken cancellation
    )
    {
        if (await questions.AskAboutLinks(request, edit.Text, stored, cancellation) is { } asked)
        {
            return asked;
        }

        var proposed = await grains.Consultation(id).ProposeEdit(request.CreateCommand(), edit, cancellation);
        if (!proposed.Succeeded)
        {
            return proposed.Refusal;
        }

        if (proposed.Value.IsEmpty)
        {
            return DeskWords.InvalidInputRefusal(request.Context.Words.NothingChanged);
        }

        var message = proposed.Value switch
        {
            [var only] when !edit.IsOneAmendment && HasSeveralParagraphs(only.Text) => ResponseMessages.SuggestedAsOne,
            [_] => ResponseMessages.Suggested,
            _ => ResponseMessages.SuggestedSeveral,
        };
        var next = await FindCardAddress(request, id, proposed.Value[0], cancellation);
        return DeskResponse.Redirect(next, message);
    }

    private static async Task<bool> EndsAnswersUnwarned(
        DeskRequest request,
        IConsultationGrain grain,
        CancellationToken cancellation
    )
    {
        var hadNoWarning = request.HasField(WarnedField) && request.SubmittedFields[WarnedField].All(it => it == "0");
        if (!hadNoWarning)
        {
            return false;
        }

        var response = await grain.GetResponse(request.By, cancellation);
        return response.Succeeded && !FindPartiesToAskAgain(response.Value).IsEmpty;
    }

    /// <summary>The author goes on at the suggestion, and not at the top of a long letter.</summary>
    private async Task<string> FindCardAddress(
        DeskRequest request,
        ConsultationId id,
        ProposedAmendment proposed,
        CancellationToken cancellation
    )
    {
        var discussion = await grains.Consultation(id).GetDiscussion(request.By, cancellation);
        var reviewed = discussion.Value?.Amendments ?? [];
        var stored = reviewed
            .Select(it => it.Amendment)
            .Where(it => it.State == AmendmentState.Open && it.Organisation == request.Organisation)
            .Where(it => it.Amendment.BasedOn == proposed.BasedOn && it.Amendment.From == proposed.From)
            .MaxBy(it => it.Id);
        var links = request.Context.Links.Response(id);
        return stored is null ? links.Path : links.ContinueAt(ResponseLinks.SuggestionId(stored.Id));
    }

    private static bool HasSeveralParagraphs(string text) => text.Trim().Contains("\n\n", StringComparison.Ordinal);
}
