using System.Text.Json.Serialization;
using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Consultations;

/// <summary>A proposed amendment that is neither accepted nor rejected yet.</summary>
/// <param name="Id">The amendment's number, from 1 in each response.</param>
/// <param name="Section">The section's number.</param>
/// <param name="BasedOn">The section's version to which the range refers.</param>
/// <param name="From">The start of the replaced range.</param>
/// <param name="To">The end of the replaced range.</param>
/// <param name="Stored">The hash of the stored replacement text.</param>
internal sealed record OpenAmendment(int Id, int Section, int BasedOn, int From, int To, string Stored)
{
    /// <summary>The amendment that it proposes again, and closes.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Renews { get; init; }

    /// <summary>The first amendment of its edit or sitting, with which it shares an e-mail; null before 0.12.0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? FirstOfEdit { get; init; }
}

/// <summary>
/// The replacement by which an accepted amendment created a version. Only releases before 0.6.0 recorded it.
/// </summary>
/// <param name="Id">The amendment's number.</param>
/// <param name="From">The start of the replaced range, in the previous version.</param>
/// <param name="To">The end of the replaced range.</param>
/// <param name="Stored">The hash of the stored replacement text.</param>
internal sealed record AppliedReplacement(int Id, int From, int To, string Stored);

/// <summary>Comments and amendments.</summary>
internal sealed partial record JointResponse
{
    public Decision<ConsultationEvent> ProposeAmendment(ResponseWorkContext work, OpenAmendment amendment) =>
        CheckCanDiscuss(work) switch
        {
            { } refusal => refusal,
            _ when !IsCurrentSection(amendment.Section) => ConsultationRefusals.NoSection,
            _ when amendment.BasedOn < 1 || amendment.BasedOn > Sections[amendment.Section - 1].Version =>
                ConsultationRefusals.NoSectionVersion,
            _ => new AmendmentProposed(
                amendment with
                {
                    Id = AmendmentCount + 1,
                    FirstOfEdit = amendment.FirstOfEdit ?? AmendmentCount + 1,
                }
            ),
        };

    /// <summary>
    /// Proposes an amendment again.
    /// </summary>
    /// <param name="old">The amendment that collides.</param>
    /// <param name="renewed">The same changes on a later version; null if it does not collide with that.</param>
    public Decision<ConsultationEvent> RenewAmendment(
        ResponseWorkContext work,
        AmendmentView old,
        OpenAmendment? renewed
    )
    {
        var isOpen = OpenAmendments.Any(it => it.Id == old.Id);
        var isClosedMeanwhile = old.State == AmendmentState.Open && !isOpen;
        return CheckIsPartyEditor(work.By) switch
        {
            { } refusal => refusal,
            _ when !work.By.IsOperator && work.By.Organisation != old.Organisation => ConsultationRefusals.NotTheAuthor,
            _ when renewed is null || isClosedMeanwhile || RenewedAmendments.Contains(old.Id) =>
                ConsultationRefusals.NothingToRenew,
            _ => ProposeAmendment(work, renewed with { Renews = old.Id }),
        };
    }

    /// <summary>Accepts an amendment and applies it to the text.</summary>
    /// <remarks>If the caller can decide, <see cref="RebasedAmendment.CheckCanAccept"/> comes first.</remarks>
    /// <param name="id">The amendment's number.</param>
    /// <param name="carriedTo">The section's version with which the amendment was merged.</param>
    /// <param name="writtenSection">The resulting section; null if the text already contains the amendment.</param>
    /// <param name="confirmed">The findings in the resulting section that the caller confirms.</param>
    /// <param name="isReworded">True if the section has the caller's words instead of the amendment's.</param>
    public Decision<ConsultationEvent> AcceptAmendment(
        ResponseWorkContext work,
        int id,
        int carriedTo,
        Section? writtenSection,
        IEnumerable<FindingId>? confirmed = null,
        bool isReworded = false
    )
    {
        if (CheckCanDecideAmendment(work, id) is { } refusal)
        {
            return refusal;
        }

        var section = Sections[OpenAmendments.First(it => it.Id == id).Section - 1];
        AmendmentAccepted accepted = new(id)
        {
            Notice = DecisionNoticeFor(work.By, work.DiscussionAuthors),
            RewordedIn = isReworded ? section.Version + 1 : null,
        };
        if (section.Version != carriedTo)
        {
            return ConsultationRefusals.WrittenMeanwhile;
        }

        if (writtenSection is null)
        {
            return accepted;
        }

        return CheckInput(writtenSection, Parties)
            ?? ValidateCorrectionAndConfirmFindings(
                work.By,
                [new SectionWritten(Next(writtenSection)), accepted],
                writtenSection,
                confirmed ?? []
            );

        Section Next(Section text) =>
            text with
            {
                Title = section.Title,
                Contributors = section.Contributors,
                Version = section.Version + 1,
                Source = section.Source,
            };
    }

    public Decision<ConsultationEvent> RejectAmendment(
        ResponseWorkContext work,
        int id,
        string reason,
        string reasonHash
    ) =>
        CheckCanDecideAmendment(work, id) switch
        {
            { } refusal => refusal,
            _ when string.IsNullOrWhiteSpace(reason) => ConsultationRefusals.NoReason,
            _ when CommandTextFields.ResponseReason.Check(reason) is { } tooLong => tooLong,
            _ => new AmendmentRejected(id, reasonHash) { Notice = DecisionNoticeFor(work.By, work.DiscussionAuthors) },
        };

    /// <summary>A thread with a subject of its own goes on when its section is deleted.</summary>
    public bool TakesCommentsIn(int section, int? thread) =>
        IsCurrentSection(section) || (CheckSectionExists(section) is null && Threads.SubjectOf(thread) is not null);

    /// <summary>
    /// Why the caller cannot accept or reject an amendment; null if they can. In a draft, the section's
    /// contributors can.
    /// </summary>
    public Refusal? CheckCanDecideAmendment(ResponseWorkContext work, int id)
    {
        var refusal = CheckIsPartyEditor(work.By) ?? work.ClosedRefusal;
        if (refusal is not null)
        {
            return refusal;
        }

        var wasProposed = id >= 1 && id <= AmendmentCount;
        return OpenAmendments.FirstOrDefault(it => it.Id == id) switch
        {
            null when wasProposed => ConsultationRefusals.AmendmentDecided,
            null => ConsultationRefusals.NoAmendment,
            _ when !IsUnderWay => ConsultationRefusals.NotDiscussed,
            _ when AcceptsVerdicts => CheckIsLead(work.By),
            var open => CheckIsContributor(work.By, Sections[open.Section - 1]),
        };
    }

    /// <summary>
    /// Why the caller cannot comment or propose amendments. All participants can, while the text can change.
    /// </summary>
    public Refusal? CheckCanDiscuss(ResponseWorkContext work) =>
        (CheckIsPartyEditor(work.By) ?? work.ClosedRefusal) switch
        {
            { } refusal => refusal,
            _ when !IsUnderWay => ConsultationRefusals.NotDiscussed,
            _ => null,
        };

    /// <summary>Null if the caller is the only party among the authors.</summary>
    public DecisionNotice? DecisionNoticeFor(Caller by, IEnumerable<OrganisationId> authors)
    {
        var others = authors.Intersect(Parties).Where(it => it != by.Organisation).ToImmutableArray();
        return others.IsEmpty ? null : new(by.Organisation ?? Lead, others);
    }

    private JointResponse WithDiscussionAfter(ConsultationEvent change)
    {
        var asksNow = ReplyRound.Feedback == FeedbackRequest.Pending && HasText && AreSectionFindingsConfirmed;
        return this with
        {
            Threads = Threads.With(change, CommentCount),
            ReplyRound = asksNow ? ReplyRound with { Feedback = FeedbackRequest.Made } : ReplyRound,
        };
    }

    private JointResponse WithAuthorsNotified(PartyChangeKind kind, DecisionNotice? notice, int? thread = null)
    {
        if (notice is null)
        {
            return this;
        }

        var number = DecisionNoticeCount + 1;
        var notifiedChanges = notice.To.Select(it => new UnseenChange(it, new(kind, notice.From), number)
        {
            HasUnreadComments = notice.WithUnreadComments?.Contains(it) == true,
            Thread = thread,
        });
        return this with { DecisionNoticeCount = number, UnseenChanges = UnseenChanges.AddRange(notifiedChanges) };
    }

    private JointResponse With(Commented commented) =>
        this with
        {
            CommentCount = commented.Id,
            Discussion = Discussion.With(commented),
            UnseenChanges = commented.ReopensThread
                ? UnseenChanges.RemoveAll(it => it.Thread == commented.Thread)
                : UnseenChanges,
        };

    private JointResponse With(AmendmentProposed proposed) =>
        this with
        {
            OpenAmendments = OpenAmendments.RemoveAll(it => it.Id == proposed.Amendment.Renews).Add(proposed.Amendment),
            AmendmentCount = proposed.Amendment.Id,
            RenewedAmendments = proposed.Amendment.Renews is { } old ? RenewedAmendments.Add(old) : RenewedAmendments,
        };
}
