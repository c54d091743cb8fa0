using NetworkBackend.StaffTasks;

namespace NetworkBackend.Consultations;

/// <summary>Reads what a response needs from a party, and what is news to it. It serves one request.</summary>
internal sealed class NextSteps(IReadModel readModel, ConsultationId id, string stream, Versioned<Consultation> current)
{
    private JointResponse Response => current.State.Response;

    public async Task<ResponseSteps> ReadFor(OrganisationId party, DateTimeOffset now, CancellationToken cancellation)
    {
        var contributions = await Contributions.Read(readModel, id, Response, cancellation);
        var hasReplied = contributions.ReplyOf(party) != FeedbackReply.Pending;
        PartyDiscussion discussion = new(contributions.WaitingFor(party), hasReplied);
        var steps = ResponseTasks.ForParty(current.State, party, discussion, now);
        if (party == Response.Lead && !steps.IsEmpty)
        {
            steps = await AddCauses(steps, cancellation);
        }

        var replaced = Response.ReplacedTexts.UnseenBy(party);
        return new(steps)
        {
            PartyChanges = Response.ChangesUnseenBy(party),
            Replaced = [.. replaced.Select(it => new ReplacedText(it.Section, it.Version, it.By))],
        };
    }

    private async Task<ImmutableArray<ResponseStep>> AddCauses(
        ImmutableArray<ResponseStep> stepsOfLead,
        CancellationToken cancellation
    )
    {
        var since = await EventsSinceLeadActed.Read(readModel, stream, current.Version, Response.Lead, cancellation);

        // If a program wrote the draft, its findings are news to the lead's staff.
        var isProgramsDraft = Response is { WaitsForReview: true, State: ResponseState.Drafting };
        return
        [
            .. stepsOfLead.Select(it =>
                isProgramsDraft && it.Type == TaskTypes.Findings ? it : since.WithCauseOfStep(it)
            ),
        ];
    }
}
