using NetworkBackend.Centres;

namespace NetworkBackend.Consultations;

/// <summary>Commands on the response whose rules also concern the request, the consultation or other grains.</summary>
internal sealed partial record Consultation
{
    public ResponseWorkContext WorkContextFor(Caller by, DateTimeOffset now) => new(by, now, CheckOpenForWork(by, now));

    public Refusal? CheckCanReadSection(Caller by, int section) =>
        CheckCanReadResponse(by) ?? Response.CheckSectionExists(section);

    /// <summary>
    /// Only an operator can give a verdict or a submission its own time, which must not be in the future.
    /// </summary>
    public static Refusal? CheckBackdating(Caller by, DateTimeOffset? at, DateTimeOffset now) =>
        at switch
        {
            null => null,
            _ when !by.IsOperator => ConsultationRefusals.BackdatingNotAllowed,
            _ when at > now => ConsultationRefusals.NotYet,
            _ => null,
        };

    /// <summary>Adds parties. The successor of a lead that has closed down also takes over the lead.</summary>
    public Decision<ConsultationEvent> AddParties(
        ResponseWorkContext work,
        ImmutableArray<OrganisationId> parties,
        NewPartyContext context
    )
    {
        var refusal = Response.CheckCanChangeParties(work.By) ?? work.ClosedRefusal;
        var decision = DecideEach(refusal, parties, (response, party) =>
            response.AddParty(work, party, context.NotifiesOnlyAddedParties)
        );
        if (context.SuccessorOfLead is { } successor && parties.Contains(successor))
        {
            decision = decision.Then(events => With(events).Response.InheritLead(context.Lead, successor));
        }

        return decision
            .WithFallbackRefusal(new ConsultationContext(context.UnknownOrganisations).CheckAllAreCentres())
            .RefuseIfCentreClosed(work.ClosedCentres, _ => parties);
    }

    /// <summary>Takes one decision after another. A refusal of one refuses all.</summary>
    private Decision<ConsultationEvent> DecideEach<T>(
        Refusal? refusal,
        IEnumerable<T> items,
        Func<JointResponse, T, Decision<ConsultationEvent>> decide
    )
    {
        if (refusal is not null)
        {
            return refusal;
        }

        var state = this;
        ImmutableArray<ConsultationEvent> events = [];
        foreach (var item in items)
        {
            var decision = decide(state.Response, item);
            if (decision.Refusal is not null)
            {
                return decision;
            }

            events = events.AddRange(decision.Events);
            state = state.With(decision.Events);
        }

        return events;
    }
}
