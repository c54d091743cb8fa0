using NetworkBackend.Consultations;
using NetworkBackend.Networks;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Responses.Consultations;
using NetworkBackend.Web.Desk.Responses.Outlines;
using NetworkBackend.Web.Desk.Responses.Paragraphs;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>Shows the one page of a joint text, to which its forms return.</summary>
internal sealed class JointTextPage(IGrainFactory grains, PageRenderer renderer) : ISingleton
{
    private const int AtOnce = 100;

    public async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation)
    {
        if (request.RouteId<ConsultationId>() is not { } id)
        {
            return request.RedirectToSectionList();
        }

        var grain = grains.Consultation(id);
        if ((await grain.Get(request.By, cancellation)).Value is not { } consultation)
        {
            return request.RedirectToSectionList();
        }

        var response = (await grain.GetResponse(request.By, cancellation)).Value;
        var model = response is null
            ? await LoadModelWithoutResponse(request, consultation, cancellation)
            : await LoadModelWithResponse(request, consultation, response, cancellation);
        return await renderer.RenderDeskPage<ManageResponsePage>(request.Context, model);
    }

    /// <summary>Returns to the page with the message <paramref name="message"/>, or with the refused form.</summary>
    public async Task<DeskResponse> RedirectOrShowRefusal(
        DeskRequest request,
        ConsultationId id,
        Refusal? refusal,
        DeskMessage message,
        CancellationToken cancellation
    ) =>
        refusal is null
            ? DeskResponse.Redirect(request.Context.Links.Response(id), message)
            : await Show(request.WithError(refusal), cancellation);

    private async Task<ManageResponseModel> LoadModelWithoutResponse(
        DeskRequest request,
        ConsultationView consultation,
        CancellationToken cancellation
    ) =>
        new(consultation, Response: null)
        {
            LeadOfUnreadableText = (await grains.Consultation(consultation.Id).GetLead(request.By, cancellation)).Value,
            Networks = await NetworkAndTopicFields.LoadNetworkChoice(request, consultation.Profile, cancellation),
            PossibleLeadCentres = consultation.Response is null ? await LoadCoordinators(request, cancellation) : [],
        };

    private async Task<ManageResponseModel> LoadModelWithResponse(
        DeskRequest request,
        ConsultationView consultation,
        ResponseView response,
        CancellationToken cancellation
    )
    {
        var grain = grains.Consultation(consultation.Id);
        var waiting = (await grain.ListNextStepsForParty(request.By, request.Organisation, cancellation)).Value;

        // Sections come first. Forms name their versions, so a form under a newer difference is refused.
        var sections = await Task.WhenAll(
            response.Sections.Select(it => LoadSection(request, grain, it.Number, cancellation))
        );
        var discussion = await grain.GetDiscussion(request.By, cancellation);
        if (!discussion.Succeeded)
        {
            return await LoadModelWithoutResponse(request, consultation, cancellation); // it has just left
        }

        var changes = response.TakesVerdicts
            ? await grain.GetChangesSinceReading(request.By, request.Organisation, cancellation)
            : null;
        var focus = PageFocus.Read(request, consultation.Id);
        var submission = (await grain.GetSubmission(request.By, cancellation)).Value;
        ManageResponseModel model = new(consultation, response)
        {
            Sections = [.. sections.OfType<DiscussedSection>()],
            Reader = request.Organisation,
            Discussion = discussion.Value,
            Focus = focus,
            PartiesWithoutMail = request.Context.MayEdit
                ? await grains.NotificationSettings.ListOrganisationsWithoutNotifiedStaff(
                    response.Centres,
                    cancellation
                )
                : [],
            Changes = changes?.Value ?? new(Sections: []),
            UnconfirmedFindings = (
                await grain.ListPersonalDataFindings(request.By, confirmed: false, after: 0, AtOnce, cancellation)
            ).OrEmpty(),
            Submission = submission is { IsFixedFile: false } ? submission : null,
            TextParts = response.Allows(ResponseAction.Redact)
                ? (await grain.GetWordMatches(request.By, words: "", cancellation)).Parts
                : [],
            RemovableParties = await grain.ListRemovableParties(request.By, cancellation),
            UnseenPartyChanges = waiting?.PartyChanges ?? [],
            SuggestedContact = await SuggestContact(request, grain, response, cancellation),
        };
        return response.Allows(ResponseAction.Discuss)
            ? await AddOpenForms(request, grain, model, cancellation)
            : model;
    }

    private static async Task<ManageResponseModel> AddOpenForms(
        DeskRequest request,
        IConsultationGrain grain,
        ManageResponseModel model,
        CancellationToken cancellation
    ) =>
        model with
        {
            NewComment = await PreviewComment(request, grain, model.Focus.Paragraph, cancellation),
            CommentToParty = await PreviewCommentToParty(request, grain, model, cancellation),
            ParagraphForm = await ParagraphForm.Load(request, grain, model.Focus, model.Sections, cancellation),
        };

    private static async Task<DiscussedSection?> LoadSection(
        DeskRequest request,
        IConsultationGrain grain,
        int number,
        CancellationToken cancellation
    )
    {
        var section = (await grain.GetSection(request.By, number, cancellation)).Value;
        return section is null ? null : new(section.Section, section.Text);
    }

    private static async Task<CommentPreview?> PreviewComment(
        DeskRequest request,
        IConsultationGrain grain,
        ParagraphKey? paragraph,
        CancellationToken cancellation
    )
    {
        if (paragraph is null)
        {
            return null;
        }

        NewComment comment = new(paragraph.Section, Thread: null, Text: "") { Paragraph = paragraph.Position };
        var preview = await grain.PreviewComment(request.By, comment, cancellation);
        return preview.Value;
    }

    private static async Task<CommentPreview?> PreviewCommentToParty(
        DeskRequest request,
        IConsultationGrain grain,
        ManageResponseModel model,
        CancellationToken cancellation
    )
    {
        var isParty = model.Response!.Centres.Any(it => it == model.Focus.Addressee);
        if (!isParty || model.Sections is not [var first, ..])
        {
            return null;
        }

        NewComment comment = new(first.Section.Number, Thread: null, Text: "") { Addressee = model.Focus.Addressee };
        var preview = await grain.PreviewComment(request.By, comment, cancellation);
        return preview.Value;
    }

    private async Task<ResponseContact?> SuggestContact(
        DeskRequest request,
        IConsultationGrain grain,
        ResponseView response,
        CancellationToken cancellation
    )
    {
        if (response.IfFinished is not { } preview || response.Lead != request.Organisation)
        {
            return null;
        }

        var kept = await grain.GetRetainedContact(request.By, cancellation);
        if (!preview.IsLeadSender)
        {
            return kept;
        }

        var centre = request
            .Context.Site.Centres.FirstOrDefault(one => one.Id == request.Organisation)
            ?.Profile.Contact;
        if (kept is not null)
        {
            return new(kept.Name, kept.Telephone ?? centre?.Telephone, kept.Email ?? centre?.Email);
        }

        var found = await grains.PersonQueries.ListStaff(request.By, request.Organisation, null, AtOnce, cancellation);
        var staff = found.Value;
        var name = staff.IsDefault ? null : staff.FirstOrDefault(one => one.Person == request.By.Person)?.Details?.Name;
        return new(name, centre?.Telephone, centre?.Email);
    }

    private async Task<ImmutableArray<OrganisationId>> LoadCoordinators(
        DeskRequest request,
        CancellationToken cancellation
    )
    {
        if (request.Context.Site.NationalNetwork is not { } national)
        {
            return [];
        }

        var memberships = await grains.NetworkQueries.ListMembershipsOfNetwork(
            national.Id,
            new MembershipFilter(MembershipState.Active, "coordinator"),
            null,
            AtOnce,
            cancellation
        );
        return [.. memberships.Select(it => it.Member)];
    }
}
