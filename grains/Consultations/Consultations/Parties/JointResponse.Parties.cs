using System.Text.Json.Serialization;
using NetworkBackend.Centres;

namespace NetworkBackend.Consultations;

/// <summary>Who takes part, leads and speaks. No change of the parties changes the quorum.</summary>
/// <remarks>
/// <para>The quorum specifies the signatures that a joint text needs. The quorum does not change when a party joins or
/// leaves, even if the remaining parties can no longer reach it. To protect critics of the text, the lead can remove a
/// party only if that party has neither answered nor written anything.</para>
/// <para>Rejected alternative: Lower the quorum when a party leaves. The lead could reach the quorum by getting critics
/// to leave.</para>
/// </remarks>
internal sealed partial record JointResponse
{
    private const int MaxPartiesBesidesLead = 200;

    /// <summary>Who speaks at an oral hearing: the lead, unless it has chosen others.</summary>
    [JsonIgnore]
    public ImmutableArray<OrganisationId> Speakers =>
        Kind == JointTextKind.OralHearing && ChosenSpeakers.IsEmpty ? [Lead] : ChosenSpeakers;

    /// <summary>The speakers that the document may name: those who signed.</summary>
    [JsonIgnore]
    public IEnumerable<OrganisationId> NamedSpeakers => Speakers.Intersect(ValidSignatures.Select(it => it.Centre));

    private Refusal? SubmittedOrFixedRefusal =>
        this switch
        {
            { State: ResponseState.Submitted } => ConsultationRefusals.IsSubmitted,
            { FixedFile: not null } => ConsultationRefusals.FileIsFixed,
            _ => null,
        };

    /// <summary>Why the caller cannot change who takes part, leads or speaks; null if they can.</summary>
    public Refusal? CheckCanChangeParties(Caller by) => CheckIsLead(by) ?? SubmittedOrFixedRefusal;

    /// <summary>A choice from a list can include parties, by their network. They are left out before any check.</summary>
    public ImmutableArray<OrganisationId> OrganisationsToAdd(NewParties request) =>
        request.NotifiesAllParties ? request.Organisations : [.. request.Organisations.Except(Parties)];

    public Decision<ConsultationEvent> AddParty(
        ResponseWorkContext work,
        OrganisationId party,
        bool tellsOnlyParty = false
    )
    {
        PartyAdded added = new(party, work.By.Organisation, ResumesSignOff: false) { TellsOnlyParty = tellsOnlyParty };
        return (CheckCanChangeParties(work.By) ?? work.ClosedRefusal) switch
        {
            { } refusal => refusal,
            _ when Parties.Contains(party) => Decision.AlreadySo,
            _ when Parties.Length > MaxPartiesBesidesLead => ConsultationRefusals.TooManyParties,
            _ => AppendReadinessChange([added]),
        };
    }

    public Decision<ConsultationEvent> Leave(Caller by, OrganisationId party) =>
        CheckCanLeave(by, party) is { } refusal
            ? refusal
            : AppendReadinessChange([new PartyLeft(party) { CountsAsNo = true }]);

    /// <summary>It takes a leader, because it ends a verdict, which only leaders give.</summary>
    public Refusal? CheckCanLeave(Caller by, OrganisationId party) =>
        State switch
        {
            _ when !IsVisibleTo(by) => ConsultationRefusals.NoResponse,
            _ when by.Organisation != party => ConsultationRefusals.NotYourParty,
            _ when !by.MayLead(party) => ConsultationRefusals.NotALeader,
            _ when SubmittedOrFixedRefusal is { } finished => finished,
            _ when party == Lead => ConsultationRefusals.LeadStays,
            _ => null,
        };

    /// <summary>
    /// Removes a party that was added by mistake. One that has contributed stays, so that the lead cannot remove a
    /// dissent.
    /// </summary>
    public Decision<ConsultationEvent> RemoveParty(Caller by, OrganisationId party, ResponseAuthors authors)
    {
        if (CheckCanRemoveParty(by, party, authors) is { } refusal)
        {
            return refusal;
        }

        return Parties.Contains(party)
            ? AppendReadinessChange([new PartyLeft(party) { IsTakenOff = true }])
            : Decision.AlreadySo;
    }

    public Refusal? CheckCanRemoveParty(Caller by, OrganisationId party, ResponseAuthors authors) =>
        CheckCanChangeParties(by) switch
        {
            { } refusal => refusal,
            _ when party == Lead => ConsultationRefusals.LeadStays,
            _ when AnswerCounts.ContainsKey(party.Value) => ConsultationRefusals.NotYourParty,
            _ when ReplyRound.PartiesWithNothingToAdd.Contains(party) => ConsultationRefusals.NotYourParty,
            _ when authors.Organisations.Contains(party) => ConsultationRefusals.NotYourParty,
            _ when !authors.AreCurrentFor(this) => ConsultationRefusals.ContributedMeanwhile,
            _ => null,
        };

    public Decision<ConsultationEvent> HandOverLead(ResponseWorkContext work, OrganisationId lead, bool isCentre)
    {
        Decision<ConsultationEvent> decision = CheckCanChangeParties(work.By) switch
        {
            { } refusal => refusal,
            _ when lead == Lead => Decision.AlreadySo,
            _ when !Parties.Contains(lead) => ConsultationRefusals.NotAParty,
            _ => new LeadChanged(lead, work.By.Organisation),
        };
        return decision
            .WithFallbackRefusal(isCentre ? null : ConsultationRefusals.NotCentres($"{lead}"))
            .RefuseIfCentreClosed(work.ClosedCentres, _ => [lead]);
    }

    /// <summary>
    /// A successor that does not take part inherits nothing: the parties have not shown it their text.
    /// </summary>
    public Decision<ConsultationEvent> InheritLead(OrganisationId closed, OrganisationId successor) =>
        Lead == closed && Parties.Contains(successor) && State != ResponseState.Submitted
            ? new LeadChanged(successor, By: null)
            : Decision.AlreadySo;

    public Decision<ConsultationEvent> AcknowledgePartyChanges(Caller by, OrganisationId party, int count) =>
        CheckIsPartyEditor(by) switch
        {
            { } refusal => refusal,
            _ when !by.MayEditFor(party) => CommonRefusals.NotAnEditor,
            _ when count < 1 || ChangesUnseenBy(party).IsEmpty => Decision.AlreadySo,
            _ => new PartyChangesSeen(party, count),
        };

    public Decision<ConsultationEvent> ChooseSpeakers(Caller by, ImmutableArray<OrganisationId> speakers) =>
        CheckCanChangeParties(by) switch
        {
            { } refusal => refusal,
            _ when Kind != JointTextKind.OralHearing => ConsultationRefusals.NotOral,
            _ when !speakers.All(Parties.Contains) => ConsultationRefusals.NotAParty,
            _ when speakers.Distinct().SequenceEqual(ChosenSpeakers) => Decision.AlreadySo,
            _ => new SpeakersChosen([.. speakers.Distinct()]),
        };

    /// <summary>After the submission, only the letter names parties, and it can leave the lead out.</summary>
    public Outcome<ResponseLead> LeadShownTo(Caller by, bool isOfCentre)
    {
        var mayKnow = isOfCentre || by.IsOperator;
        if (!mayKnow || Kind == JointTextKind.OpEd || State == ResponseState.Submitted)
        {
            return ConsultationRefusals.NoResponse;
        }

        return new ResponseLead(IsBegun ? Lead : null, State == ResponseState.Abandoned);
    }

    public ImmutableArray<PartyChange> ChangesUnseenBy(OrganisationId party) =>
        [.. NoticesShownTo(party).Select(it => it.Change)];

    public JointResponse WithHearingMoved(OrganisationId? by) =>
        WithNotified(Parties, new PartyChange(PartyChangeKind.HearingMoved, Lead), by);

    /// <summary>A party that has not seen the opposite change yet is notified only of the latest one.</summary>
    public JointResponse WithHearingCancelled(bool isCancelled, OrganisationId? by)
    {
        var kind = isCancelled ? PartyChangeKind.HearingCancelled : PartyChangeKind.HearingReinstated;
        var others = UnseenChanges.RemoveAll(it =>
            it.Change.Kind is PartyChangeKind.HearingCancelled or PartyChangeKind.HearingReinstated
        );
        return (this with { UnseenChanges = others }).WithNotified(Parties, new PartyChange(kind, Lead), by);
    }

    private JointResponse With(ResponseReopened reopened)
    {
        var after = this with
        {
            State = ResponseState.Drafting,
            ReasonHash = reopened.ReasonHash,
            DraftingSince = reopened.At,
            ReplyRound = ReplyRound.New.WithDraftBegun(this),
            IsLeftToOperator = reopened.LeftToOperator,
            SignOff = SignOffOutcome.None,
            Verdicts = Verdicts.RemoveAll(DependsOnErasedText),
        };
        return State == ResponseState.Abandoned
            ? after.WithPartiesNotified(new PartyChange(PartyChangeKind.Resumed, Lead), Lead)
            : after;
    }

    /// <summary>Its party would sign what it opposed, or a shorter text than it has read.</summary>
    private bool DependsOnErasedText(CentreVerdict verdict)
    {
        var hasLostReservation = verdict.HasReservation && RedactedHashes.Contains(verdict.TextHash!);
        var hasLostSection =
            Rules.ErasureLapsesAnswers && CurrentSections.Any(it => RedactedHashes.Contains(it.Stored));
        return hasLostReservation || hasLostSection;
    }

    /// <summary>As at the start, a party writes the sections that all write.</summary>
    private JointResponse With(PartyAdded added)
    {
        var after = this with
        {
            Parties = Parties.Add(added.Party),
            Sections = [.. Sections.Select(Shared)],
            SignOff = added.ResumesSignOff ? SignOffOutcome.None : SignOff,
        };
        PartyChange joined = new(PartyChangeKind.Added, added.Party);
        return added.TellsOnlyParty
            ? after.WithNotified([added.Party], joined)
            : after.WithPartiesNotified(joined, added.By);

        Section Shared(Section section)
        {
            var isWrittenByAll = Parties.All(section.Contributors.Contains) && !IsWrittenByLeadOnly(section);
            return isWrittenByAll ? section with { Contributors = section.Contributors.Add(added.Party) } : section;
        }
    }

    /// <summary>False once the lead has chosen other contributors.</summary>
    private bool IsWrittenByLeadOnly(Section section) =>
        IsLeadsDraft && section.Number == 1 && section.Contributors.SequenceEqual([Lead]);

    private JointResponse With(PartyLeft left)
    {
        var party = left.Party;
        var after = this with
        {
            Parties = Parties.Remove(party),
            Sections =
            [
                .. Sections.Select(section =>
                    section with
                    {
                        Contributors = [.. section.Contributors.Except([party]).DefaultIfEmpty(Lead)],
                    }
                ),
            ],
            Verdicts = Verdicts.RemoveAll(it => it.Centre == party),
            ChosenSpeakers = ChosenSpeakers.Remove(party),
            PartiesThatMissedDeadline = PartiesThatMissedDeadline.Remove(party),
            ReplacedTexts = ReplacedTexts.Without(party),
            UnseenChanges = UnseenChanges.RemoveAll(it => it.Recipient == party),
        };

        // In events of earlier releases, an outcome that rested on this signature is void.
        if (IsUnderWay && after.QuorumOutcome != SignOff)
        {
            after = after with { SignOff = SignOffOutcome.None };
        }

        if (left.IsTakenOff)
        {
            PartyChange joined = new(PartyChangeKind.Added, party);
            return after with { UnseenChanges = after.UnseenChanges.RemoveAll(it => it.Change == joined) };
        }

        return after.WithNotified(
            after.Parties,
            new PartyChange(PartyChangeKind.Left, party),
            countsAsNo: left.CountsAsNo
        );
    }

    private JointResponse With(LeadChanged changed)
    {
        var after = this with
        {
            Lead = changed.Lead,
            Parties = [changed.Lead, .. Parties.Remove(changed.Lead)],
            Sections =
            [
                .. Sections.Select(it => IsWrittenByLeadOnly(it) ? it with { Contributors = [changed.Lead] } : it),
            ],
        };
        return after.WithPartiesNotified(new PartyChange(PartyChangeKind.Leads, changed.Lead), changed.By);
    }

    private JointResponse With(PartyChangesSeen seen) =>
        this with
        {
            UnseenChanges = UnseenChanges.RemoveRange(NoticesShownTo(seen.Party).Take(seen.Count)),
        };

    private JointResponse WithPartiesNotifiedOfEnd(PartyChangeKind kind, OrganisationId? actor) =>
        WithPartiesNotified(new PartyChange(kind, Lead), actor);

    private JointResponse WithoutAbandonmentNotices() =>
        this with
        {
            UnseenChanges = UnseenChanges.RemoveAll(it => it.Change.Kind == PartyChangeKind.GivenUp),
        };

    private JointResponse WithPartiesNotified(PartyChange change, OrganisationId? actor) =>
        WithNotified(Parties.Where(it => it != actor), change);

    private JointResponse WithNotified(
        IEnumerable<OrganisationId> recipients,
        PartyChange change,
        OrganisationId? by = null,
        bool countsAsNo = false
    ) =>
        this with
        {
            PartyChangeCount = PartyChangeCount + 1,
            UnseenChanges =
            [
                .. UnseenChanges,
                .. recipients.Select(it => new UnseenChange(it, change, PartyChangeCount + 1)
                {
                    By = by,
                    CountsAsNo = countsAsNo,
                }),
            ],
        };
}
