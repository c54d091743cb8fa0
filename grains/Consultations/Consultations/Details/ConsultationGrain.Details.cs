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
        ConsultationContext context = new(await GrainFactory.CentreQueries.ListUnknownIds([consultation.Owner], cancellation))
        {
            ClosedCentres = await GrainFactory.ClosedAmong([consultation.Owner], command.By, cancellation),
            NamesForbiddenNetwork = await IsForbiddenNetwork(consultation.Profile.Network, command.By, cancellation),
        };
        return await RecordAndViewConsultation(
            command,
            it => it.Register(command.By, consultation, context, Clock.Now()),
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
        var mayRemoveDocuments = change.Documents is not null && !Committed.IsHiddenFrom(command.By);
        var outcome = mayRemoveDocuments
            ? await RecordAndErase(command, Decide, PlanErasure, it => it.Revision, cancellation)
            : await Record(command, Decide, cancellation);
        await Outbox.DispatchAndWaitBriefly(Deliver, cancellation);
        return await outcome.Then(it => BuildView(it, command.By, cancellation));

        Decision<ConsultationEvent> Decide(Consultation consultation) =>
            consultation.Change(command.By, basedOn, change, Clock.Now(), context);

        Task<ErasurePlan<ConsultationEvent>> PlanErasure(
            Consultation before,
            ImmutableArray<ConsultationEvent> events
        ) => DocumentErasure.Plan(Journal, before, events, cancellation);
    }

    public async Task<Outcome<ConsultationView>> Open(Command command, CancellationToken cancellation)
    {
        OrganisationId[] opener = command.By.Organisation is { } ownOrganisation ? [ownOrganisation] : [];
        var context = ConsultationContext.None with
        {
            IsNationalCoordinator = await IsNationalCoordinator(command.By, cancellation),
            ClosedCentres = await GrainFactory.ClosedAmong(opener, command.By, cancellation),
        };
        return await RecordAndViewConsultation(command, it => it.Open(command.By, Clock.Now(), context), cancellation);
    }

    public Task<Outcome<ConsultationView>> Close(Command command, CancellationToken cancellation) =>
        RecordAndViewConsultation(command, it => it.Close(command.By), cancellation);

    public Task<Outcome<ConsultationView>> SetCancelled(
        Command command,
        bool isCancelled,
        CancellationToken cancellation
    ) => RecordAndViewConsultation(command, it => it.SetCancelled(command.By, isCancelled), cancellation);

    public Task<Outcome<ConsultationView>> DeclineToRespond(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => RecordAndViewConsultation(command, it => it.DeclineToRespond(command.By, centre), cancellation);

    public Task<Outcome<ConsultationView>> WithdrawDecline(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => RecordAndViewConsultation(command, it => it.WithdrawDecline(command.By, centre), cancellation);

    public async Task<Outcome<ResponseView>> BeginResponse(
        Command command,
        NewResponse response,
        CancellationToken cancellation
    )
    {
        var notCentres = await FindIneligibleParticipants(response, cancellation);
        var coordinates = await IsNationalCoordinator(command.By, cancellation);
        var written = new List<(Section? Section, StoredText? Text, Refusal? Refusal)>();
        foreach (var (i, section) in response.Sections.Index())
        {
            written.Add(await PrepareSection(i + 1, section, command.By, cancellation));
        }

        var accessRefusal = CheckCanRead(command.By) ?? Committed.CheckOwner(command.By, coordinates);
        var (_, message, invalidMessage) = ResponseTexts.NormaliseTextForStorage(response.Message);
        var refusal = written.FirstOrDefault(it => it.Refusal is not null).Refusal ?? accessRefusal ?? invalidMessage;
        if (refusal is not null)
        {
            return refusal;
        }

        var sections = await Task.WhenAll(written.Select(it => findings.ScanForSaving(Id, it.Section!, it.Text!.Body)));
        ConsultationContext context = new(notCentres, coordinates)
        {
            ClosedCentres = await GrainFactory.ClosedAmong(
                [response.Lead, .. response.Centres],
                command.By,
                cancellation
            ),
            NamesForbiddenNetwork = await IsForbiddenNetwork(response.Change?.Network, command.By, cancellation),
        };
        return await RecordAndViewResponse(
            command,
            it =>
                it.BeginResponse(command.By, response, context, [.. sections], Clock.Now())
                    .Then(events => CommentsFor(it, command).WriteToAllAfter(events, message.FirstOrDefault())),
            ExtrasWithTexts([.. message, .. written.Select(section => section.Text!).DistinctBy(text => text.Hash)]),
            cancellation
        );
    }

    public Task<Outcome<ResponseView>> AbandonResponse(
        Command command,
        string reason,
        CancellationToken cancellation
    ) => RecordWithReason(command, reason, (it, hash) => it.Response.Abandon(command.By, reason, hash!), cancellation);

    private async Task<Outcome<ConsultationView>> RecordAndViewConsultation(
        Command command,
        Func<Consultation, Decision<ConsultationEvent>> decide,
        CancellationToken cancellation
    )
    {
        var outcome = await Record(command, decide, cancellation);
        return await outcome.Then(it => BuildView(it, command.By, cancellation));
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

    /// <summary>Only a centre can lead. Centres and member organisations can take part.</summary>
    private async Task<ImmutableArray<OrganisationId>> FindIneligibleParticipants(
        NewResponse response,
        CancellationToken cancellation
    )
    {
        var notLeading = await GrainFactory.CentreQueries.ListUnknownIds([response.Lead], cancellation);
        var unknown = await GrainFactory.MemberQueries.ListUnknownIds([.. response.Centres.Distinct()], cancellation);
        return [.. notLeading.Union(unknown)];
    }
}
