using System.Text.Json.Serialization;

namespace NetworkBackend.Consultations;

/// <summary>
/// The review for personal data before centres sign, because afterwards a correction takes new signatures.
/// </summary>
internal sealed partial record JointResponse
{
    /// <summary>
    /// Findings in verdicts do not count: only their centres can confirm them, and nobody signs them.
    /// </summary>
    private bool AreSectionFindingsConfirmed =>
        CurrentSections.SelectMany(it => it.Findings).All(it => ConfirmedFindings.Contains(it.Id));

    /// <summary>True if only unconfirmed findings keep the lead from asking the parties, or from finishing.</summary>
    [JsonIgnore]
    public bool IsHeldByFindings =>
        State == ResponseState.Drafting
            ? HasText && !AreSectionFindingsConfirmed
            : NotReadyRefusal == ConsultationRefusals.FindingsOpen;

    /// <summary>A named person answers for each confirmation, so a key without a person cannot give one.</summary>
    public static bool MayConfirmFindings(Caller by) => by.Person is not null;

    /// <summary>Why a request that confirms nothing cannot ask the parties yet; null if it can.</summary>
    public Refusal? CheckSectionFindingsConfirmed() =>
        AreSectionFindingsConfirmed ? null : ConsultationRefusals.FindingsOpen;

    /// <summary>
    /// Ignores findings that no longer exist: a colleague can have removed a passage since it was shown.
    /// </summary>
    public Decision<ConsultationEvent> ConfirmFindings(Caller by, IEnumerable<FindingId> findings)
    {
        Decision<ConsultationEvent> decision = Decision.AlreadySo;
        var reviewed = this;
        foreach (var id in findings.Intersect(PersonalDataFindings.Select(it => it.Finding.Id)))
        {
            var confirmation = reviewed.RecordConfirmation(by, id);
            decision = decision.Then(_ => confirmation);
            reviewed = reviewed.With(confirmation.Events);
        }

        return decision;
    }

    /// <summary>
    /// Confirms findings, and asks the parties if none are left. If they cannot be asked anyway, it confirms nothing.
    /// </summary>
    public Decision<ConsultationEvent> ConfirmFindingsAndBeginSigning(ResponseWorkContext work, SigningRequest request)
    {
        var step = BeginSigning(work);
        var decision = step.Refusal ?? ConfirmFindings(work.By, request.Confirmed);
        var reviewed = With(decision.Events);
        return reviewed.AreSectionFindingsConfirmed || step.Events.IsEmpty
            ? decision.Then(_ => reviewed.BeginSigning(work))
            : decision.WithFallbackRefusal(decision.Events.IsEmpty ? ConsultationRefusals.FindingsOpen : null);
    }

    /// <summary>After a request for signatures: it has only confirmed findings if others still hold it up.</summary>
    public Refusal? CheckSigningHasBegun() =>
        State == ResponseState.Drafting ? ConsultationRefusals.FindingsOpen : null;

    public static Refusal? CheckCanPreviewStatement(Caller by, OrganisationId party) =>
        by.MayLead(party) ? null : ConsultationRefusals.NotALeader;

    private ImmutableHashSet<FindingId> WithInheritedConfirmations(ImmutableArray<KnownFinding> findings) =>
        ConfirmedFindings.Union(findings.Where(it => it.InheritsConfirmation).Select(it => it.Id));
}
