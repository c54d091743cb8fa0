using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Consultations;

/// <summary>An amendment that collides, and its changes on a later version.</summary>
/// <param name="Renewed">Null if it does not collide with that version.</param>
internal sealed record AmendmentRenewal(AmendmentView Old, EditPart? Renewed);

/// <summary>Decides what authors propose and take back, and what a section's writers accept and reject.</summary>
internal sealed class AmendmentDecisions(JointResponse response, ResponseWorkContext work)
{
    /// <summary>Somebody who goes through a letter sends a suggestion for each paragraph, within about this time.</summary>
    private static readonly TimeSpan timeBetweenSuggestions = TimeSpan.FromHours(1);

    private Amendments Amendments => response.Amendments;

    /// <remarks><see cref="ResponseDiscussion.CheckAppliesToItsVersion"/> has checked the range.</remarks>
    public Decision<ConsultationEvent> Propose(EditPart part) =>
        ProposePart(part, firstOfEdit: null)
            .WithFallbackRefusal(ProposedAmendmentFields.All.Check(part.Amendment))
            .WithFallbackRefusal(AmendmentExplanationFields.Text.Check(part.Amendment.Explanation ?? ""));

    public Decision<ConsultationEvent> Propose(OpenAmendment amendment) =>
        response.CheckCanDiscuss(work) switch
        {
            { } refusal => refusal,
            _ when !response.IsCurrentSection(amendment.Section) => ConsultationRefusals.NoSection,
            _ when amendment.BasedOn < 1 || amendment.BasedOn > SectionOf(amendment).Version =>
                ConsultationRefusals.NoSectionVersion,
            _ => Amendments.Propose(amendment),
        };

    /// <summary>
    /// Proposes the parts of an edit, except those that the caller's organisation has open or has had accepted.
    /// </summary>
    /// <param name="earlier">
    /// All amendments so far, because the state has neither their authors nor their texts.
    /// </param>
    public Decision<ConsultationEvent> ProposeEdit(
        ImmutableArray<EditPart> parts,
        ImmutableArray<AmendmentView> earlier,
        bool isFromDesk
    )
    {
        var own = earlier.Where(it => it.Organisation == work.By.Organisation && it.State != AmendmentState.Rejected);
        var added = parts.RemoveAll(part => own.Any(part.IsRepeatOf));
        if ((response.CheckCanDiscuss(work) ?? CheckRepeatsNoUnread(added, earlier)) is { } refusal)
        {
            return refusal;
        }

        var recent = isFromDesk ? FindRecentOpenAmendment(own) : null;
        return ProposeEach(added, firstOfEdit: recent?.FirstOfEdit ?? Amendments.Count + 1);
    }

    public Decision<ConsultationEvent> Renew(AmendmentRenewal renewal)
    {
        if (CheckIsAuthor(renewal.Old) is { } refusal)
        {
            return refusal;
        }

        if (renewal.Renewed is not { } part || !Amendments.CanRenew(renewal.Old))
        {
            return ConsultationRefusals.NothingToRenew;
        }

        var amendment = part.ToOpenAmendment(firstOfEdit: null) with { Renews = renewal.Old.Id };
        return Propose(amendment).Storing(part.Text);
    }

    /// <param name="amendment">Null if there is none with the requested number.</param>
    /// <param name="text">The normalised explanation.</param>
    public Decision<ConsultationEvent> Explain(
        AmendmentView? amendment,
        AmendmentExplanation request,
        StoredText text
    ) =>
        (CheckAuthorCanChange(amendment) ?? AmendmentExplanationFields.All.Check(request)) switch
        {
            { } refusal => refusal,
            _ when text.Body.Trim() == (amendment!.Explanation ?? "") => Decision.AlreadySo,
            _ => Decision.Of<ConsultationEvent>(new AmendmentExplained(request.Amendment, text.Hash)).Storing(text),
        };

    /// <param name="amendment">Null if there is none with the requested number.</param>
    public Decision<ConsultationEvent> Withdraw(AmendmentView? amendment)
    {
        if (CheckIsAuthor(amendment) is null && Amendments.Withdrawn.Contains(amendment!.Id))
        {
            return Decision.AlreadySo;
        }

        return CheckAuthorCanChange(amendment) is { } refusal ? refusal : new AmendmentWithdrawn(amendment!.Id);
    }

    /// <summary>Accepts an amendment, and writes the merged section unless the text contains it already.</summary>
    /// <remarks>If the caller can decide, <see cref="RebasedAmendment.CheckCanAccept"/> comes first.</remarks>
    /// <param name="authors">The organisation that proposed it; none if the operator did.</param>
    public Decision<ConsultationEvent> Accept(
        AmendmentAcceptance request,
        RebasedAmendment rebased,
        ImmutableArray<OrganisationId> authors
    )
    {
        if (CheckCanDecide(request.Amendment) is { } refusal)
        {
            return refusal;
        }

        var section = SectionOf(Amendments.FindOpen(request.Amendment)!);
        if (section.Version != rebased.MergedSectionVersion)
        {
            return ConsultationRefusals.WrittenMeanwhile;
        }

        AmendmentAccepted accepted = new(request.Amendment)
        {
            Notice = response.DecisionNoticeFor(work.By, authors),
            RewordedIn = rebased.IsReworded ? section.Version + 1 : null,
        };
        return rebased.MergedSection is { } merged
            ? response
                .WriteAmendedSection(work.By, section, merged, accepted, request.Confirmed)
                .Storing(rebased.MergedText)
            : accepted;
    }

    /// <param name="text">The normalised reason.</param>
    /// <param name="authors">The organisation that proposed it; none if the operator did.</param>
    public Decision<ConsultationEvent> Reject(
        int id,
        string reason,
        StoredText text,
        ImmutableArray<OrganisationId> authors
    )
    {
        AmendmentRejected rejected = new(id, text.Hash) { Notice = response.DecisionNoticeFor(work.By, authors) };
        return CheckCanDecide(id) switch
        {
            { } refusal => refusal,
            _ when string.IsNullOrWhiteSpace(reason) => ConsultationRefusals.NoReason,
            _ when CommandTextFields.ResponseReason.Check(reason) is { } tooLong => tooLong,
            _ => Decision.Of<ConsultationEvent>(rejected).Storing(text),
        };
    }

    /// <summary>Null unless the caller can accept or reject it.</summary>
    public OpenAmendment? FindDecidable(int id) => CheckCanDecide(id) is null ? Amendments.FindOpen(id) : null;

    /// <summary>In a draft, the section's contributors can accept and reject. During signing, only the lead can.</summary>
    public Refusal? CheckCanDecide(int id) =>
        (response.CheckIsPartyEditor(work.By) ?? work.ClosedRefusal ?? Amendments.CheckIsOpen(id)) switch
        {
            { } refusal => refusal,
            _ when !response.IsUnderWay => ConsultationRefusals.NotDiscussed,
            _ when response.AcceptsVerdicts => response.CheckIsLead(work.By),
            _ => response.CheckIsContributor(work.By, SectionOf(Amendments.FindOpen(id)!)),
        };

    public Refusal? CheckAuthorCanChange(AmendmentView? amendment) =>
        CheckIsAuthor(amendment) switch
        {
            { } refusal => refusal,
            _ when Amendments.FindOpen(amendment!.Id) is null => ConsultationRefusals.AmendmentDecided,
            _ => response.CheckCanDiscuss(work),
        };

    public static Refusal? CheckLengths(ProposedEdit edit) =>
        ProposedEditFields.All.Check(edit) ?? AmendmentExplanationFields.Text.Check(edit.Explanation ?? "");

    /// <summary>Each part is decided on the state after those before it, which gives it its number.</summary>
    private Decision<ConsultationEvent> ProposeEach(ImmutableArray<EditPart> parts, int firstOfEdit)
    {
        Decision<ConsultationEvent> decision = Decision.AlreadySo;
        var current = response;
        foreach (var part in parts)
        {
            var proposed = new AmendmentDecisions(current, work).ProposePart(part, firstOfEdit);
            decision = decision.Then(_ => proposed);
            current = proposed.Events.Aggregate(current, (state, change) => state.With(change));
        }

        return decision;
    }

    private Decision<ConsultationEvent> ProposePart(EditPart part, int? firstOfEdit)
    {
        var proposed = Propose(part.ToOpenAmendment(firstOfEdit)).Storing(part.Text, part.Explanation);
        return part.Explanation is { } explanation
            ? proposed.Then(_ => new AmendmentExplained(Amendments.Count + 1, explanation.Hash))
            : proposed;
    }

    /// <summary>The same form can arrive twice at once, so an amendment that came after the list may be a repeat.</summary>
    private Refusal? CheckRepeatsNoUnread(ImmutableArray<EditPart> parts, ImmutableArray<AmendmentView> earlier)
    {
        var unread = Amendments.Open.ExceptBy(earlier.Select(it => it.Id), it => it.Id).ToArray();
        return parts.Any(part => unread.Any(part.HasRangeOf)) ? ConsultationRefusals.WrittenMeanwhile : null;
    }

    /// <summary>The open amendment whose e-mail a new one shares; null if the new one gets its own.</summary>
    private OpenAmendment? FindRecentOpenAmendment(IEnumerable<AmendmentView> own)
    {
        var recent = own.Where(it => work.Now - it.At < timeBetweenSuggestions).Select(it => it.Id).ToHashSet();
        return Amendments.Open.LastOrDefault(it => recent.Contains(it.Id));
    }

    private Refusal? CheckIsAuthor(AmendmentView? amendment) =>
        response.CheckIsPartyEditor(work.By) switch
        {
            { } refusal => refusal,
            _ when amendment is null => ConsultationRefusals.NoAmendment,
            _ when !work.By.IsOperator && work.By.Organisation != amendment.Organisation =>
                ConsultationRefusals.NotTheAuthor,
            _ => null,
        };

    private Section SectionOf(OpenAmendment amendment) => response.Sections[amendment.Section - 1];
}
