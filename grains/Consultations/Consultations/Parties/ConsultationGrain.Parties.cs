using NetworkBackend.Centres;
using NetworkBackend.StaffTasks;

namespace NetworkBackend.Consultations;

/// <summary>The organisations that take part in a response, lead it and speak for it.</summary>
internal sealed partial class ConsultationGrain : IConsultationParties
{
    public Task<Outcome<ResponseView>> AddParty(
        Command command,
        OrganisationId party,
        CancellationToken cancellation
    ) => RecordNewParties(command, [party], tellsOnlyAdded: false, cancellation);

    public Task<Outcome<ResponseView>> AddParties(
        Command command,
        NewParties parties,
        CancellationToken cancellation
    ) =>
        RecordNewParties(
            command,
            [.. parties.Organisations.Except(Committed.Response.Parties)],
            tellsOnlyAdded: true,
            cancellation
        );

    public async Task<Refusal?> RemoveParty(Command command, OrganisationId party, CancellationToken cancellation)
    {
        var authors = await ResponseAuthors.Read(readModel, Id, Committed.Response, cancellation);
        var outcome = await Record(command, it => it.RemoveParty(command.By, party, authors), cancellation);
        return outcome.Refusal;
    }

    public async Task<Outcome<ResponseView>> HandOverLead(
        Command command,
        OrganisationId lead,
        CancellationToken cancellation
    )
    {
        var missing = await GrainFactory.CentreQueries.ListUnknownIds([lead], cancellation);
        var closed = await GrainFactory.ClosedAmong([lead], command.By, cancellation);
        return await RecordAndViewResponse(
            command,
            state =>
                state.Response.HandOverLead(
                    WorkContextFor(state, command) with
                    {
                        ClosedCentres = closed,
                    },
                    lead,
                    isCentre: missing.IsEmpty
                ),
            AppendExtras.None,
            cancellation
        );
    }

    public Task InheritLead(OrganisationId closed, OrganisationId successor, CancellationToken cancellation)
    {
        Command command = new(Caller.System, $"{Id}:inherit:{closed}@{Journal.LastCommit.Version}", "");
        return Record(
            command,
            it => it.Response.InheritLead(closed, successor),
            AppendExtras.SkipIfNoEvents,
            cancellation
        );
    }

    public Task<Outcome<ResponseView>> ChooseSpeakers(
        Command command,
        ImmutableArray<OrganisationId> speakers,
        CancellationToken cancellation
    ) =>
        RecordAndViewResponse(
            command,
            it => it.Response.ChooseSpeakers(command.By, speakers),
            AppendExtras.None,
            cancellation
        );

    public Task<Outcome<ResponseView>> AcknowledgePartyChanges(
        Command command,
        OrganisationId party,
        int count,
        CancellationToken cancellation
    ) =>
        RecordAndViewResponse(
            command,
            it => it.Response.AcknowledgePartyChanges(command.By, party, count),
            AppendExtras.None,
            cancellation
        );

    public async Task<Outcome<ResponseLead>> GetLead(Caller by, CancellationToken cancellation)
    {
        if (CheckCanRead(by) is { } unknown)
        {
            return unknown;
        }

        var isOfCentre =
            by.Organisation is { } ownOrganisation
            && (await GrainFactory.CentreQueries.ListUnknownIds([ownOrganisation], cancellation)).IsEmpty;
        return Committed.Response.LeadShownTo(by, isOfCentre);
    }

    public async Task<ImmutableArray<OrganisationId>> ListRemovableParties(Caller by, CancellationToken cancellation)
    {
        var response = Committed.Response;
        var refusal = CheckCanReadResponse(by) ?? response.CheckCanChangeParties(by);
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
        if (CheckCanReadResponse(by) is { } refusal)
        {
            return refusal;
        }

        var commit = Journal.LastCommit;
        var consultation = commit.State;
        var contributions = await Contributions.Read(readModel, Id, consultation.Response, cancellation);
        var unanswered = contributions.WaitingFor(organisation);
        PartyDiscussion ownDiscussion = new(
            unanswered,
            HasReplied: contributions.ReplyOf(organisation) != FeedbackReply.Pending
        );
        var steps = ResponseTasks.ForParty(consultation, organisation, ownDiscussion, Clock.Now());
        if (organisation == consultation.Response.Lead && !steps.IsEmpty)
        {
            var since = await EventsSinceLeadActed.Read(
                readModel,
                Journal.Stream,
                commit.Version,
                organisation,
                cancellation
            );

            // If a program wrote the draft, its findings are news to the lead's staff.
            var isProgramsDraft = consultation.Response is { WaitsForReview: true, State: ResponseState.Drafting };
            steps =
            [
                .. steps.Select(it =>
                    isProgramsDraft && it.Type == TaskTypes.Findings ? it : since.WithCauseOfStep(it)
                ),
            ];
        }

        return new ResponseSteps(steps)
        {
            PartyChanges = consultation.Response.ChangesUnseenBy(organisation),
            Replaced =
            [
                .. consultation
                    .Response.UnseenReplacedTexts.Where(one => one.Of == organisation)
                    .Select(one => new ReplacedText(one.Section, one.Version, one.By)),
            ],
        };
    }

    private async Task<Outcome<ResponseView>> RecordNewParties(
        Command command,
        ImmutableArray<OrganisationId> parties,
        bool tellsOnlyAdded,
        CancellationToken cancellation
    )
    {
        if (CheckCanReadResponse(command.By) is { } refusal)
        {
            return refusal;
        }

        var missing = await GrainFactory.MemberQueries.ListUnknownIds(parties, cancellation);
        var closed = await GrainFactory.ClosedAmong(parties, command.By, cancellation);
        var lead = Committed.Response.Lead;
        var leadCentre = await GrainFactory.Centre(lead).Get(cancellation);
        NewPartyContext context = new(missing, lead, leadCentre.Value?.Closing?.Successor)
        {
            NotifiesOnlyAddedParties = tellsOnlyAdded,
        };
        return await RecordAndViewResponse(
            command,
            it => it.AddParties(WorkContextFor(it, command) with { ClosedCentres = closed }, parties, context),
            AppendExtras.None,
            cancellation
        );
    }
}
