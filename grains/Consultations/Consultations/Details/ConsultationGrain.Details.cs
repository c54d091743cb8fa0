using NetworkBackend.Centres;
using NetworkBackend.Networks;

namespace NetworkBackend.Consultations;

/// <summary>Registering a consultation, and deciding whether to respond.</summary>
internal sealed partial class ConsultationGrain : IConsultationDetails
{
    public async Task<Outcome<ConsultationView>> Create(
        Command command,
        NewConsultation consultation,
        CancellationToken cancellation
    )
    {
        var nonCentres = await GrainFactory.CentreQueries.ListUnknownIds([consultation.Owner], cancellation);
        ConsultationContext context = new(nonCentres)
        {
            ClosedCentres = await GrainFactory.ClosedAmong([consultation.Owner], command.By, cancellation),
            NamesForbiddenNetwork = await IsForbiddenNetwork(consultation.Profile.Network, command.By, cancellation),
        };
        return await Execute(
            command,
            it => it.Create(command.By, consultation, context, Clock.Now()),
            BuildView,
            cancellation
        );
    }

    public async Task<Outcome<ConsultationView>> Edit(
        Command command,
        long? basedOn,
        ConsultationChange change,
        CancellationToken cancellation
    )
    {
        var context = ConsultationContext.None with
        {
            IsNationalCoordinator = await IsNationalCoordinator(command.By, cancellation),
            NamesForbiddenNetwork = await IsForbiddenNetwork(change.Network, command.By, cancellation),
        };
        return await Execute(
            command,
            it => it.Edit(command.By, basedOn, change, Clock.Now(), context),
            BuildView,
            cancellation,
            CommandOptions.WaitsForOutbox,
            DocumentErasure.SearchFor(change, command.By, Journal, cancellation)
        );
    }

    public async Task<Outcome<ConsultationView>> Open(Command command, CancellationToken cancellation)
    {
        OrganisationId[] opener = command.By.Organisation is { } ownOrganisation ? [ownOrganisation] : [];
        var context = ConsultationContext.None with
        {
            IsNationalCoordinator = await IsNationalCoordinator(command.By, cancellation),
            ClosedCentres = await GrainFactory.ClosedAmong(opener, command.By, cancellation),
        };
        return await Execute(command, it => it.Open(command.By, Clock.Now(), context), BuildView, cancellation);
    }

    public Task<Outcome<ConsultationView>> Close(Command command, CancellationToken cancellation) =>
        Execute(command, it => it.Close(command.By), BuildView, cancellation);

    public Task<Outcome<ConsultationView>> SetCancelled(
        Command command,
        bool isCancelled,
        CancellationToken cancellation
    ) => Execute(command, it => it.SetCancelled(command.By, isCancelled), BuildView, cancellation);

    public Task<Outcome<ConsultationView>> DeclineToRespond(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => Execute(command, it => it.DeclineToRespond(command.By, centre), BuildView, cancellation);

    public Task<Outcome<ConsultationView>> WithdrawDecline(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => Execute(command, it => it.WithdrawDecline(command.By, centre), BuildView, cancellation);

    public async Task<Outcome<ResponseView>> BeginResponse(
        Command command,
        NewResponse response,
        CancellationToken cancellation
    )
    {
        var context = await LoadContextForNewResponse(response, command.By, cancellation);
        var prepared = await PrepareFirstSections(response, command.By, cancellation);
        var message = ResponseTexts.NormaliseTextForStorage(response.Message);
        var (consultation, _) = await Read(cancellation);
        if (!prepared.Succeeded)
        {
            return prepared.Refusal;
        }

        var accessRefusal = consultation.CheckCanPrepareResponse(command.By, context.IsNationalCoordinator);
        if ((accessRefusal ?? message?.Refusal) is { } refusal)
        {
            return refusal;
        }

        var sections = prepared.Value;
        var scanned = await Task.WhenAll(
            sections.Select(it => findings.ScanForSaving(Id, it.Section, it.Text.Body, ReplacedFindings.None))
        );
        FirstDraft draft = new([.. scanned], [.. sections.Select(it => it.Text)], message?.Value);
        return await Execute(
            command,
            it => it.BeginResponseWithDraft(command.By, response, context, draft, Clock.Now()),
            BuildResponseView,
            cancellation
        );
    }

    public async Task<Outcome<ResponseView>> AbandonResponse(
        Command command,
        string reason,
        CancellationToken cancellation
    )
    {
        var storedReason = ResponseTexts.NormaliseTextForStorage(reason);
        if (!storedReason.Succeeded)
        {
            return storedReason.Refusal;
        }

        return await Execute(
            command,
            it => it.AbandonResponse(command.By, reason, storedReason.Value),
            BuildResponseView,
            cancellation
        );
    }

    private async Task<ConsultationContext> LoadContextForNewResponse(
        NewResponse response,
        Caller by,
        CancellationToken cancellation
    )
    {
        // Only a centre can lead. Centres and member organisations can take part.
        var unknownLead = await GrainFactory.CentreQueries.ListUnknownIds([response.Lead], cancellation);
        var unknown = await GrainFactory.MemberQueries.ListUnknownIds([.. response.Centres.Distinct()], cancellation);
        return new([.. unknownLead.Union(unknown)])
        {
            IsNationalCoordinator = await IsNationalCoordinator(by, cancellation),
            ClosedCentres = await GrainFactory.ClosedAmong([response.Lead, .. response.Centres], by, cancellation),
            NamesForbiddenNetwork = await IsForbiddenNetwork(response.Change?.Network, by, cancellation),
        };
    }

    /// <summary>The sections with their texts, or the refusal of the first invalid one.</summary>
    private async Task<Outcome<List<PreparedSection>>> PrepareFirstSections(
        NewResponse response,
        Caller by,
        CancellationToken cancellation
    )
    {
        List<PreparedSection> sections = [];
        foreach (var (index, request) in response.Sections.Index())
        {
            var section = await PrepareSection(index + 1, request, by, cancellation);
            if (!section.Succeeded)
            {
                return section.Refusal;
            }

            sections.Add(section.Value);
        }

        return sections;
    }

    /// <summary>True for a new network in which the caller cannot publish.</summary>
    private async Task<bool> IsForbiddenNetwork(NetworkId? network, Caller by, CancellationToken cancellation)
    {
        if (network is not { } namedNetwork || namedNetwork == Committed.Profile.Network)
        {
            return false;
        }

        var poster = by.Organisation ?? Committed.Owner;
        return !await GrainFactory.MayAddNetworks(by, poster, [namedNetwork], cancellation);
    }
}
