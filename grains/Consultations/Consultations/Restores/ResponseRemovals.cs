using System.Globalization;
using NetworkBackend.Networks;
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

    public IEnumerable<Removal> RemovalsIn(Transition<Consultation, ConsultationEvent> transition)
    {
        var before = transition.Before.Response;
        var after = transition.After.Response;
        return
        [
            // Without a reason, only a deadline has abandoned it.
            .. transition
                .Events.Where(it => it is ResponseAbandoned { ReasonHash: not null })
                .Select(_ => new Removal(Abandoned)),
            .. transition.Events.OfType<ResponseReopened>().Select(_ => new Removal(Abandoned) { IsReversed = true }),
            .. transition
                .Events.OfType<LeadChanged>()
                .SelectMany(it =>
                    Removal.RemovalsAndReversalsBetween(
                        [new(LeadHandedOver, before.Lead.Value)],
                        [new(LeadHandedOver, it.Lead.Value)]
                    )
                ),
            .. transition
                .Events.OfType<PartyLeft>()
                .Select(it => new Removal(it.IsTakenOff ? PartyTakenOff : PartyGone, it.Party.Value)),
            .. transition
                .Events.OfType<PartyAdded>()
                .Select(it => new Removal(PartyTakenOff, it.Party.Value) { IsReversed = true }),
            .. transition
                .Events.OfType<PartyAdded>()
                .Select(it => new Removal(PartyGone, it.Party.Value) { IsReversed = true }),
            .. transition
                .Events.Where(it => it is ResponseRedacted { Part: ResponsePart.Title })
                .Select(_ => new Removal(TitleErased)),
            .. RemovedNetworks.NewRemovals(transition.Before.RemovedFrom, transition.After.RemovedFrom),
            .. Removal.ForListChange(SignatureWithdrawn, SignatureKeys(before), SignatureKeys(after)),
        ];
    }

    public Decision<ConsultationEvent> DecideRepeatedRemoval(
        Consultation state,
        Removal removal,
        RemovalContext context
    )
    {
        var response = state.Response;
        return removal.ActionCode switch
        {
            // The parties were notified the first time.
            Abandoned when response.IsUnderWay => new ResponseAbandoned(RemovalContext.PlaceholderReason.Hash),
            LeadHandedOver => response.RepeatLeadHandOver(new OrganisationId(removal.AffectedIdsOrDates)),
            TitleErased => state.EraseTitle([], RemovalContext.PlaceholderReason.Body),
            PartyGone or PartyTakenOff => RepeatLeave(
                state,
                new OrganisationId(removal.AffectedIdsOrDates),
                isTakenOff: removal.ActionCode == PartyTakenOff
            ),
            SignatureWithdrawn when SignatureKeys(response).Contains(removal.AffectedIdsOrDates) =>
                response.LapseSignature(
                    new OrganisationId(removal.SubjectParts[0]),
                    int.Parse(removal.SubjectParts[1], CultureInfo.InvariantCulture)
                ),
            RemovedNetworks.Step when !state.RemovedFrom.HasNetwork(new NetworkId(removal.AffectedIdsOrDates)) =>
                new ConsultationNetworkRemoved(new(removal.AffectedIdsOrDates), ReasonHash: null),
            _ => Decision.AlreadySo,
        };
    }

    public OrganisationId? OrganisationThatMustRewrite(Consultation state, ImmutableArray<string> hashes, string id) =>
        DocumentErasure.HasErasedDocuments(state) ? state.ResponsibleCentre : null;

    /// <summary>The party that registered the text would otherwise keep its access as the owner.</summary>
    private static Decision<ConsultationEvent> RepeatLeave(Consultation state, OrganisationId party, bool isTakenOff) =>
        state
            .Response.RepeatLeave(party, isTakenOff)
            .Then(events =>
                party == state.Owner && !events.IsEmpty
                    ? new ConsultationTaken(state.With(events).Response.Lead)
                    : Decision.AlreadySo
            );

    /// <summary>A new reservation takes back the signature that was given without it.</summary>
    private static IEnumerable<string> SignatureKeys(JointResponse response) =>
        from verdict in response.Verdicts
        where verdict.IsSignature
        from section in verdict.Read.Select(it => it.Number).Except(verdict.Except)
        let reservation = verdict.HasReservation ? $",{verdict.TextHash}" : ""
        select $"{verdict.Centre},{section}{reservation}";
}
