using System.Collections.Immutable;
using NetworkBackend.Consultations;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Layout;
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
        if (request.Id<ConsultationId>() is not { } id)
        {
            return request.ToSection();
        }

        var text = grains.Consultation(id);
        if ((await text.Get(request.By, cancellation)).Value is not { } consultation)
        {
            return request.ToSection();
        }

        var response = (await text.Response(request.By, cancellation)).Value;
        var model = response is null
            ? await BeforeStart(request, consultation, cancellation)
            : await WithText(request, consultation, response, cancellation);
        return await renderer.Desk<ManageResponsePage>(request.At, model);
    }

    /// <summary>Returns to the page with the message <paramref name="done"/>, or with the refused form.</summary>
    public async Task<DeskResponse> After(
        DeskRequest request,
        ConsultationId id,
        Refusal? refusal,
        DeskMessage done,
        CancellationToken cancellation
    ) =>
        refusal is null
            ? DeskResponse.To(request.At.Links.Response(id), done)
            : await Show(request.With(refusal), cancellation);

    private async Task<ManageResponseModel> BeforeStart(
        DeskRequest request,
        ConsultationView consultation,
        CancellationToken cancellation
    ) =>
        new(consultation, Response: null)
        {
            Lead = (await grains.Consultation(consultation.Id).Lead(request.By, cancellation)).Value,
            Networks = await LabelFields.Choice(request, consultation.Profile, cancellation),
            Coordinators = consultation.Response is null ? await Coordinators(request, cancellation) : [],
        };

    private async Task<ManageResponseModel> WithText(
        DeskRequest request,
        ConsultationView consultation,
        ResponseView response,
        CancellationToken cancellation
    )
    {
        var text = grains.Consultation(consultation.Id);
        var waiting = (await text.WaitingFor(request.By, request.Organisation, cancellation)).Value;
        var isSender = response.IfFinished is { IsLeadSender: true } && response.Lead == request.Organisation;

        // Sections come first. Forms name their versions, so a form under a newer difference is refused.
        var sections = await Task.WhenAll(
            response.Sections.Select(it => Section(request, text, it.Number, cancellation))
        );
        var submission = (await text.Submission(request.By, cancellation)).Value;
        return new(consultation, response)
        {
            Sections = [.. sections.OfType<DiscussedSection>()],
            Amendments = await Amendments(request, text, response, cancellation),
            Changed = await ChangedSinceAnswer(request, text, cancellation),
            Findings = (await text.Findings(request.By, confirmed: false, after: 0, AtOnce, cancellation)).OrEmpty(),
            Submission = submission is { IsFixedFile: false } ? submission : null,
            Parts = response.Allows(ResponseAction.Redact) ? await text.Parts(request.By, words: "", cancellation) : [],
            Unanswered = waiting?.Unanswered ?? [],
            Removable = await text.RemovableParties(request.By, cancellation),
            PartyChanges = waiting?.PartyChanges ?? [],
            Contact = isSender ? await Contact(request, cancellation) : null,
        };
    }

    private static async Task<DiscussedSection?> Section(
        DeskRequest request,
        IConsultationGrain text,
        int number,
        CancellationToken cancellation
    )
    {
        var section = (await text.Section(request.By, number, cancellation)).Value;
        var comments = await AllPages.Read<CommentView>(
            async (last, limit) =>
                (await text.Comments(request.By, number, last?.Id ?? 0, limit, cancellation)).OrEmpty()
        );
        return section is null ? null : new(section.Section, section.Text, comments);
    }

    private async Task<ImmutableArray<AmendmentShown>> Amendments(
        DeskRequest request,
        IConsultationGrain text,
        ResponseView response,
        CancellationToken cancellation
    )
    {
        var all = await AllPages.Read<AmendmentView>(
            async (last, limit) =>
                (await text.Amendments(request.By, state: null, last?.Id ?? 0, limit, cancellation)).OrEmpty()
        );
        var wanted = all.Where(IsShown).Where(it => response.Sections.Any(section => section.Number == it.Section));
        List<AmendmentShown?> shown = [];
        foreach (var some in wanted.Chunk(AtOnce))
        {
            shown.AddRange(await Task.WhenAll(some.Select(it => Amendment(request, text, it.Id, cancellation))));
        }

        return [.. shown.OfType<AmendmentShown>()];

        bool IsShown(AmendmentView amendment) =>
            amendment.State switch
            {
                AmendmentState.Rejected => amendment.Reason is { Length: > 0 }
                    && amendment.Organisation == request.Organisation,
                var state => state == AmendmentState.Open,
            };
    }

    private async Task<AmendmentShown?> Amendment(
        DeskRequest request,
        IConsultationGrain text,
        int id,
        CancellationToken cancellation
    )
    {
        if ((await text.Amendment(request.By, id, cancellation)).Value is not { } shown)
        {
            return null;
        }

        return shown with
        {
            Runs = await AsRead(shown.IfAccepted.IsEmpty ? shown.Runs : shown.IfAccepted, cancellation),
            IfRenewed = await AsRead(shown.IfRenewed, cancellation),
        };
    }

    private async Task<ImmutableArray<SectionDifference>> ChangedSinceAnswer(
        DeskRequest request,
        IConsultationGrain text,
        CancellationToken cancellation
    )
    {
        var changed = (await text.DifferenceSinceVerdict(request.By, request.Organisation, cancellation)).OrEmpty();
        return
        [
            .. await Task.WhenAll(changed.Select(async it => it with { Runs = await AsRead(it.Runs, cancellation) })),
        ];
    }

    private async Task<ImmutableArray<DifferenceRun>> AsRead(
        ImmutableArray<DifferenceRun> runs,
        CancellationToken cancellation
    ) => runs.IsEmpty ? [] : ChangedParagraphs.Of(await grains.VersionQueries.AsRead(runs, cancellation));

    private async Task<ResponseContact> Contact(DeskRequest request, CancellationToken cancellation)
    {
        var centre = request.At.Site.Centres.FirstOrDefault(one => one.Id == request.Organisation)?.Profile.Contact;
        var found = await grains.PersonQueries.Staff(request.By, request.Organisation, null, AtOnce, cancellation);
        var staff = found.Value;
        var name = staff.IsDefault ? null : staff.FirstOrDefault(one => one.Person == request.By.Person)?.Details?.Name;
        return new(name, centre?.Telephone, centre?.Email);
    }

    private async Task<ImmutableArray<OrganisationId>> Coordinators(DeskRequest request, CancellationToken cancellation)
    {
        if (request.At.Site.NationalNetwork is not { } national)
        {
            return [];
        }

        var memberships = await grains.NetworkQueries.Members(
            national.Id,
            new(MembershipState.Active, "coordinator"),
            null,
            AtOnce,
            cancellation
        );
        return [.. memberships.Select(it => it.Member)];
    }
}
