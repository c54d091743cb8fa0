using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Consultations;

/// <summary>Who takes part, leads and speaks.</summary>
internal sealed partial class ConsultationGrain
{
    public async Task<Outcome<ResponseView>> AddParty(
        Command command,
        OrganisationId party,
        CancellationToken cancellation
    )
    {
        if (Hidden(command.By) is { } hidden)
        {
            return hidden;
        }

        ConsultationContext facts = new(await GrainFactory.MemberQueries.Missing([party], cancellation));
        var closed = await GrainFactory.ClosedAmong([party], command.By, cancellation);
        var lead = Journal.Durable.State.Response.Lead;
        var successor = (await GrainFactory.Centre(lead).Get(cancellation)).Value?.Closing?.Successor;
        return await RecordResponse(command, Decide, AppendExtras.None, cancellation);

        Decision<ConsultationEvent> Decide(Consultation state) =>
            state
                .Response.AddParty(command.By, party, state.Plan, state.NotOpenTo(command.By, Clock.Now()), Clock.Now())
                .Then(events =>
                    party == successor ? state.With(events).Response.InheritLead(lead, party) : Decision.AlreadySo
                )
                .Unless(facts.Check())
                .UnlessClosed(closed, _ => closed);
    }

    public async Task<Refusal?> Leave(Command command, OrganisationId party, CancellationToken cancellation)
    {
        var authors = await ResponseAuthors.Read(readModel, Id, Journal.Durable.State.Response, cancellation);
        return (
            await Record(command, it => it.RemoveParty(command.By, party, authors), AppendExtras.None, cancellation)
        ).Refusal;
    }

    public async Task<ImmutableArray<OrganisationId>> RemovableParties(Caller by, CancellationToken cancellation)
    {
        var response = Journal.Durable.State.Response;
        if ((Hidden(by) ?? response.CannotChangeParties(by)) is not null)
        {
            return [];
        }

        var authors = await ResponseAuthors.Read(readModel, Id, response, cancellation);
        return [.. response.Centres.Where(it => response.CannotTakeOff(by, it, authors) is null)];
    }

    public async Task<Outcome<ResponseLead>> Lead(Caller by, CancellationToken cancellation)
    {
        if (Unknown(by) is { } unknown)
        {
            return unknown;
        }

        var isOfCentre =
            by.Organisation is { } own && (await GrainFactory.CentreQueries.Missing([own], cancellation)).IsEmpty;
        return Journal.Durable.State.Response.LeadShownTo(by, isOfCentre);
    }

    public async Task<Outcome<ResponseView>> HandOver(
        Command command,
        OrganisationId lead,
        CancellationToken cancellation
    )
    {
        var facts = await Facts([lead], cancellation);
        var closed = await GrainFactory.ClosedAmong([lead], command.By, cancellation);
        return await RecordResponse(
            command,
            it => it.Response.HandOver(command.By, lead).Unless(facts.Check()).UnlessClosed(closed, _ => closed),
            AppendExtras.None,
            cancellation
        );
    }

    public Task InheritLead(OrganisationId closed, OrganisationId successor, CancellationToken cancellation)
    {
        Command command = new(Caller.System, $"{Id}:inherit:{closed}@{Journal.Durable.Version}", "");
        return Record(command, it => it.Response.InheritLead(closed, successor), AppendExtras.Silent, cancellation);
    }

    public Task<Outcome<ResponseView>> SeePartyChanges(
        Command command,
        OrganisationId party,
        int count,
        CancellationToken cancellation
    ) =>
        RecordResponse(
            command,
            it => it.Response.SeePartyChanges(command.By, party, count),
            AppendExtras.None,
            cancellation
        );

    public Task<Outcome<ResponseView>> ChooseSpeakers(
        Command command,
        ImmutableArray<OrganisationId> speakers,
        CancellationToken cancellation
    ) =>
        RecordResponse(
            command,
            it => it.Response.ChooseSpeakers(command.By, speakers),
            AppendExtras.None,
            cancellation
        );
}
