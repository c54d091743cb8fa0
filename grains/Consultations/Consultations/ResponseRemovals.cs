using System.Globalization;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Consultations;

/// <summary>Abandoned responses, parties that left or gave up the lead, and signatures that were taken back.</summary>
internal sealed class ResponseRemovals : IRemovals<Consultation, ConsultationEvent>
{
    private const string Abandoned = "abandoned";
    private const string SignatureWithdrawn = "signature-withdrawn";
    private const string TitleErased = "title-erased";
    private const string PartyGone = "party-left";
    private const string PartyTakenOff = "party-taken-off";
    private const string LeadHandedOver = "lead-handed-over";

    public IEnumerable<Removal> In(Transition<Consultation, ConsultationEvent> change)
    {
        var before = change.Before.Response;
        var after = change.After.Response;
        return
        [
            // Without a reason, only a deadline has abandoned it.
            .. change
                .Events.Where(it => it is ResponseAbandoned { ReasonHash: not null })
                .Select(_ => new Removal(Abandoned)),
            .. change.Events.OfType<ResponseReopened>().Select(_ => new Removal(Abandoned) { IsReversed = true }),
            .. change
                .Events.OfType<LeadChanged>()
                .SelectMany(it =>
                    Removal.Between([new(LeadHandedOver, before.Lead.Value)], [new(LeadHandedOver, it.Lead.Value)])
                ),
            .. change
                .Events.OfType<PartyLeft>()
                .Select(it => new Removal(it.IsTakenOff ? PartyTakenOff : PartyGone, it.Party.Value)),
            .. change
                .Events.OfType<PartyAdded>()
                .Select(it => new Removal(PartyTakenOff, it.Party.Value) { IsReversed = true }),
            .. change
                .Events.OfType<PartyAdded>()
                .Select(it => new Removal(PartyGone, it.Party.Value) { IsReversed = true }),
            .. change
                .Events.Where(it => it is ResponseRedacted { Part: ResponsePart.Title })
                .Select(_ => new Removal(TitleErased)),
            .. RemovedNetworks.Steps(change.Before.RemovedFrom, change.After.RemovedFrom),
            .. Removal.OfList(SignatureWithdrawn, Signatures(before), Signatures(after)),
        ];
    }

    public Decision<ConsultationEvent> Repeat(Consultation state, Removal removal, RemovalContext context)
    {
        var response = state.Response;
        return removal.Kind switch
        {
            // The parties were told the first time.
            Abandoned when response.IsUnderWay => new ResponseAbandoned(RemovalContext.Reason.Hash),
            LeadHandedOver => response.HandOverAgain(new(removal.Subject)),
            TitleErased => state.EraseTitle([], RemovalContext.Reason.Body),
            PartyGone or PartyTakenOff => Leave(state, new(removal.Subject), isTakenOff: removal.Kind == PartyTakenOff),
            SignatureWithdrawn when Signatures(response).Contains(removal.Subject) => response.LapseSignature(
                new(removal.Parts[0]),
                int.Parse(removal.Parts[1], CultureInfo.InvariantCulture)
            ),
            RemovedNetworks.Step when !state.RemovedFrom.Has(new NetworkId(removal.Subject)) =>
                new ConsultationNetworkRemoved(new(removal.Subject), ReasonHash: null),
            _ => Decision.AlreadySo,
        };
    }

    /// <summary>The party that registered the text would otherwise keep its access as the owner.</summary>
    private static Decision<ConsultationEvent> Leave(Consultation state, OrganisationId party, bool isTakenOff) =>
        state
            .Response.LeaveAgain(party, isTakenOff)
            .Then(events =>
                party == state.Owner && !events.IsEmpty
                    ? new ConsultationTaken(state.With(events).Response.Lead)
                    : Decision.AlreadySo
            );

    /// <summary>A new reservation takes back the signature that was given without it.</summary>
    private static IEnumerable<string> Signatures(JointResponse response) =>
        from verdict in response.Verdicts
        where verdict.IsSignature
        from section in verdict.Read.Select(it => it.Number).Except(verdict.Except)
        let reservation = verdict.IsReservation ? $",{verdict.TextHash}" : ""
        select $"{verdict.Centre},{section}{reservation}";
}
