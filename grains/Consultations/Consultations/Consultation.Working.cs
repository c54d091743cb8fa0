using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Consultations;

/// <summary>Commands on the response whose rules also concern the request, the consultation or other grains.</summary>
internal sealed partial record Consultation
{
    /// <summary>Somebody who goes through a letter sends a suggestion for each paragraph, within about this time.</summary>
    private static readonly TimeSpan timeBetweenSuggestions = TimeSpan.FromHours(1);

    public ResponseWorkContext WorkContextFor(Caller by, DateTimeOffset now) => new(by, now, CheckOpenForWork(by, now));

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

    /// <param name="writtenSection">The request as it will be stored.</param>
    /// <param name="replaced">The organisation whose text the caller decided to replace; null if there is none.</param>
    public Decision<ConsultationEvent> WriteSection(
        ResponseWorkContext work,
        int basedOn,
        SectionText request,
        Section writtenSection,
        OrganisationId? replaced
    ) =>
        Response
            .WriteSection(work, basedOn, writtenSection, replaced, request.Confirmed)
            .WithFallbackRefusal(SectionTextFields.All.Check(request));

    /// <remarks>
    /// <see cref="ResponseDiscussion.ValidateAmendment"/> has checked the range against the section's text.
    /// </remarks>
    public Decision<ConsultationEvent> ProposeAmendment(
        ResponseWorkContext work,
        int section,
        ProposedAmendment request,
        string textHash,
        string? explanationHash = null
    )
    {
        OpenAmendment amendment = new(Id: 0, section, request.BasedOn, request.From, request.To, textHash);
        var number = Response.AmendmentCount + 1;
        ImmutableArray<ConsultationEvent> explained = explanationHash is null
            ? []
            : [new AmendmentExplained(number, explanationHash)];
        return Response
            .ProposeAmendment(work, amendment)
            .Then(_ => explained)
            .WithFallbackRefusal(ProposedAmendmentFields.All.Check(request))
            .WithFallbackRefusal(AmendmentExplanationFields.Text.Check(request.Explanation ?? ""));
    }

    /// <summary>
    /// Proposes the parts of an edit, except those that the caller's organisation has open or has had accepted.
    /// </summary>
    /// <param name="earlier">
    /// All amendments so far, because the state has neither their authors nor their texts.
    /// </param>
    public Decision<ConsultationEvent> ProposeEdit(
        ResponseWorkContext work,
        ImmutableArray<EditPart> parts,
        ImmutableArray<AmendmentView> earlier,
        bool isFromDesk = false
    )
    {
        var ownAmendments = earlier.Where(it =>
            it.Organisation == work.By.Organisation && it.State != AmendmentState.Rejected
        );
        var added = parts.RemoveAll(part => ownAmendments.Any(part.IsRepeatOf));

        // The same form can arrive twice at once, so an amendment that came after the list was read may be a repeat.
        var unread = Response.OpenAmendments.ExceptBy(earlier.Select(it => it.Id), it => it.Id).ToArray();
        var mayRepeatUnread = added.Any(part => unread.Any(part.HasRangeOf));
        var refusal = Response.CheckCanDiscuss(work)
            ?? (mayRepeatUnread ? ConsultationRefusals.WrittenMeanwhile : null);
        var recent = isFromDesk ? FindRecentOpenAmendment(work.Now, ownAmendments) : null;
        var firstOfEdit = recent?.FirstOfEdit ?? Response.AmendmentCount + 1;
        return DecideEach(refusal, added, (response, part) => ProposePart(response, work, part, firstOfEdit));
    }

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

    private static Decision<ConsultationEvent> ProposePart(
        JointResponse response,
        ResponseWorkContext work,
        EditPart part,
        int firstOfEdit
    )
    {
        var proposed = response.ProposeAmendment(work, part.ToOpenAmendment(firstOfEdit));
        return part.Explanation is { } explanation
            ? proposed.Then(_ => new AmendmentExplained(response.AmendmentCount + 1, explanation.Hash))
            : proposed;
    }

    /// <summary>The open amendment whose e-mail a new one shares; null if the new one gets its own.</summary>
    private OpenAmendment? FindRecentOpenAmendment(DateTimeOffset now, IEnumerable<AmendmentView> ownAmendments)
    {
        var recent = ownAmendments.Where(it => now - it.At < timeBetweenSuggestions).Select(it => it.Id).ToHashSet();
        return Response.OpenAmendments.LastOrDefault(it => recent.Contains(it.Id));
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
