using NetworkBackend.Centres;

namespace NetworkBackend.Consultations;

/// <summary>The organisations that take part in a response, lead it and speak for it.</summary>
internal sealed partial class ConsultationGrain : IConsultationParties
{
    public async Task<Outcome<ResponseView>> AddParties(
        Command command,
        NewParties request,
        CancellationToken cancellation
    )
    {
        var (consultation, _) = await Read(cancellation);
        if (consultation.CheckCanReadResponse(command.By) is { } refusal)
        {
            return refusal;
        }

        var parties = consultation.Response.OrganisationsToAdd(request);
        var unknown = await GrainFactory.MemberQueries.ListUnknownIds(parties, cancellation);
        var closed = await GrainFactory.ClosedAmong(parties, command.By, cancellation);
        var lead = Committed.Response.Lead;
        var leadCentre = await GrainFactory.Centre(lead).Get(cancellation);
        NewPartyContext context = new(unknown, lead, leadCentre.Value?.Closing?.Successor)
        {
            NotifiesOnlyAddedParties = !request.NotifiesAllParties,
        };
        return await Execute(command, Decide, BuildResponseView, cancellation);

        Decision<ConsultationEvent> Decide(Consultation state)
        {
            var work = WorkContextFor(state, command) with { ClosedCentres = closed };
            return state.AddParties(work, parties, context);
        }
    }

    public async Task<Refusal?> RemoveParty(Command command, OrganisationId party, CancellationToken cancellation)
    {
        var authors = await ResponseAuthors.Read(readModel, Id, Committed.Response, cancellation);
        var outcome = await Execute(command, it => it.RemoveParty(command.By, party, authors), cancellation);
        return outcome.Refusal;
    }

    public async Task<Outcome<ResponseView>> HandOverLead(
        Command command,
        OrganisationId lead,
        CancellationToken cancellation
    )
    {
        var isCentre = await IsCentre(lead, cancellation);
        var closed = await GrainFactory.ClosedAmong([lead], command.By, cancellation);
        return await Execute(command, Decide, BuildResponseView, cancellation);

        Decision<ConsultationEvent> Decide(Consultation state)
        {
            var work = WorkContextFor(state, command) with { ClosedCentres = closed };
            return state.Response.HandOverLead(work, lead, isCentre);
        }
    }

    public Task InheritLead(OrganisationId closed, OrganisationId successor, CancellationToken cancellation)
    {
        var command = Command.Internal(Caller.System, $"{Id}:inherit:{closed}@{Journal.LastCommit.Version}");
        return Execute(
            command,
            it => it.Response.InheritLead(closed, successor),
            cancellation,
            CommandOptions.SkipsEmptyCommand
        );
    }

    public Task<Outcome<ResponseView>> ChooseSpeakers(
        Command command,
        ImmutableArray<OrganisationId> speakers,
        CancellationToken cancellation
    ) => Execute(command, it => it.Response.ChooseSpeakers(command.By, speakers), BuildResponseView, cancellation);

    public Task<Outcome<ResponseView>> AcknowledgePartyChanges(
        Command command,
        OrganisationId party,
        int count,
        CancellationToken cancellation
    ) =>
        Execute(
            command,
            it => it.Response.AcknowledgePartyChanges(command.By, party, count),
            BuildResponseView,
            cancellation
        );

    public async Task<Outcome<ResponseLead>> GetLead(Caller by, CancellationToken cancellation)
    {
        var (consultation, _) = await Read(cancellation);
        if (consultation.CheckCanRead(by) is { } refusal)
        {
            return refusal;
        }

        var isOfCentre = by.Organisation is { } organisation && await IsCentre(organisation, cancellation);
        return consultation.Response.LeadShownTo(by, isOfCentre);
    }

    public async Task<ImmutableArray<OrganisationId>> ListRemovableParties(Caller by, CancellationToken cancellation)
    {
        var (consultation, _) = await Read(cancellation);
        var response = consultation.Response;
        var refusal = consultation.CheckCanReadResponse(by) ?? response.CheckCanChangeParties(by);
        if (refusal is not null)
        {
            return [];
        }

        var authors = await ResponseAuthors.Read(readModel, Id, response, cancellation);
        return [.. response.Parties.Where(it => response.CheckCanRemoveParty(by, it, authors) is null)];
    }

    public async Task<Outcome<ResponseSteps>> ListNextStepsForParty(
        Caller by,
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        var current = await Read(cancellation);
        NextSteps steps = new(readModel, Id, Journal.Stream, current);
        return current.State.CheckCanReadResponse(by) is { } refusal
            ? refusal
            : await steps.ReadFor(organisation, Clock.Now(), cancellation);
    }

    private async Task<bool> IsCentre(OrganisationId organisation, CancellationToken cancellation)
    {
        var unknown = await GrainFactory.CentreQueries.ListUnknownIds([organisation], cancellation);
        return unknown.IsEmpty;
    }
}
