using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Consultations;

/// <summary>A proposed amendment that is neither accepted nor rejected yet.</summary>
/// <param name="Id">The amendment's number, from 1 in each response.</param>
/// <param name="Section">The section's number.</param>
/// <param name="BasedOn">The section's version to which the range refers.</param>
/// <param name="From">The start of the replaced range.</param>
/// <param name="To">The end of the replaced range.</param>
/// <param name="Stored">The hash of the stored replacement text.</param>
internal sealed record OpenAmendment(int Id, int Section, int BasedOn, int From, int To, string Stored);

/// <summary>The replacement by which an accepted amendment created a version. A comparison of the two texts would not always find the exact range.</summary>
/// <param name="Id">The amendment's number.</param>
/// <param name="From">The start of the replaced range, in the previous version.</param>
/// <param name="To">The end of the replaced range.</param>
/// <param name="Stored">The hash of the stored replacement text.</param>
internal sealed record MadeBy(int Id, int From, int To, string Stored);

/// <summary>Comments and amendments.</summary>
internal sealed partial record JointResponse
{
    public Decision<ConsultationEvent> Propose(Caller by, OpenAmendment amendment, ConsultationPlan plan, Refusal? notOpen, DateTimeOffset now) =>
        Discusses(by, amendment.Section, plan, notOpen, now) is { } refusal ? refusal
        : amendment.BasedOn < 1 || amendment.BasedOn > Sections[amendment.Section - 1].Version ? ConsultationRefusals.NoSectionVersion
        : new AmendmentProposed(amendment with { Id = Amendments + 1 });

    /// <summary>Accepts an amendment and applies it to the text.</summary>
    /// <param name="by">The caller.</param>
    /// <param name="id">The amendment's number.</param>
    /// <param name="carriedTo">The section's version with which the amendment was merged.</param>
    /// <param name="written">The resulting section; null if the text already contains the amendment.</param>
    /// <param name="madeBy">The exact replacement; null if only a comparison of the two texts shows it.</param>
    /// <param name="notOpen">Why the consultation accepts no work; null if it does.</param>
    public Decision<ConsultationEvent> Accept(Caller by, int id, int carriedTo, Section? written, MadeBy? madeBy, Refusal? notOpen)
    {
        if (CannotDecide(by, id, notOpen) is { } refusal)
        {
            return refusal;
        }

        var section = Sections[OpenAmendments.First(it => it.Id == id).Section - 1];
        AmendmentAccepted accepted = new(id);
        return section.Version != carriedTo ? ConsultationRefusals.WrittenMeanwhile
            : written is null ? accepted
            : Check(written, Centres) is { } tooLong ? tooLong
            : ImmutableArray.Create<ConsultationEvent>(
                new SectionWritten(
                    written with { Title = section.Title, Contributors = section.Contributors, Version = section.Version + 1, Source = section.Source },
                    madeBy), accepted);
    }

    public Decision<ConsultationEvent> Reject(Caller by, int id, string reason, string reasonHash, Refusal? notOpen) =>
        CannotDecide(by, id, notOpen) is { } refusal ? refusal
        : string.IsNullOrWhiteSpace(reason) ? ConsultationRefusals.NoReason
        : new AmendmentRejected(id, reasonHash);

    public Decision<ConsultationEvent> Comment(
        Caller by, int section, int? thread, string text, string stored, ConsultationPlan plan, Refusal? notOpen, DateTimeOffset now) =>
        Discusses(by, section, plan, notOpen, now) is { } refusal ? refusal
        : string.IsNullOrWhiteSpace(text) ? ConsultationRefusals.NoComment
        : thread > Comments ? ConsultationRefusals.NoThread
        : new Commented(Comments + 1, section, thread, stored);

    public Decision<ConsultationEvent> Resolve(Caller by, int comment, Refusal? notOpen) =>
        (ForStaff(by) ?? notOpen ?? (IsUnderWay ? null : ConsultationRefusals.NotUnderWay)) is { } refusal ? refusal
        : comment < 1 || comment > Comments ? ConsultationRefusals.NoThread
        : new ThreadResolved(comment);

    /// <summary>
    /// Why the caller cannot accept or reject an amendment; null if they can. Open to the section's contributors, also after the comment stop.
    /// </summary>
    public Refusal? CannotDecide(Caller by, int id, Refusal? notOpen)
    {
        var open = OpenAmendments.FirstOrDefault(it => it.Id == id);
        return ForStaff(by) ?? notOpen
            ?? (open is null ? (id >= 1 && id <= Amendments ? ConsultationRefusals.AmendmentDecided : ConsultationRefusals.NoAmendment)
                : State is not (ResponseState.Drafting or ResponseState.Frozen) ? ConsultationRefusals.NotDiscussed
                : by.MayEditFor(Lead) || Sections[open.Section - 1].Contributors.Any(by.MayEditFor) ? null
                : ConsultationRefusals.NotAContributor);
    }

    /// <summary>
    /// Why the caller cannot comment or propose amendments. All participants can, until the comment stop and while the text can still change.
    /// </summary>
    private Refusal? Discusses(Caller by, int section, ConsultationPlan plan, Refusal? notOpen, DateTimeOffset now) =>
        ForStaff(by) ?? notOpen
            ?? (State is not (ResponseState.Drafting or ResponseState.Frozen) ? ConsultationRefusals.NotDiscussed
                : now > plan.CommentStop && !by.IsOperator ? ConsultationRefusals.CommentsOver
                : !IsPart(section) ? ConsultationRefusals.NoSection
                : null);
}
