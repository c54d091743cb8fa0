using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

/// <summary>The review for personal data, the submission and its outcome.</summary>
internal sealed partial record JointResponse
{
    /// <summary>The findings confirmed by a person, including those in texts that have been replaced.</summary>
    public ImmutableHashSet<FindingId> Confirmed { get; init; } = [];

    /// <summary>The submission; null until the response is submitted.</summary>
    public Submission? Submission { get; init; }

    /// <summary>The findings that a person must review, first by section and then by verdict.</summary>
    [JsonIgnore]
    public IEnumerable<PlacedFinding> Findings =>
    [
        .. Parts.SelectMany(section => section.Findings.Select(it => new PlacedFinding(it, section.Number, null))),
        .. Verdicts.SelectMany(verdict => verdict.Findings.Select(it => new PlacedFinding(it, null, verdict.Centre))),
    ];

    /// <summary>
    /// The verdicts named in the final text: the current signatures, and unless <see cref="NamesSignersOnly"/>, each
    /// no. A no to an earlier draft is named as that.
    /// </summary>
    [JsonIgnore]
    public IEnumerable<CentreVerdict> Named => Centres
        .Select(centre => Verdicts.FirstOrDefault(it => it.Centre == centre))
        .OfType<CentreVerdict>()
        .Where(it => it.IsSignature ? LapsedOn(it).IsEmpty : !NamesSignersOnly);

    /// <summary>A lead that finishes the text must not be able to hide a no by choosing a high quorum.</summary>
    [JsonIgnore]
    public bool NamesSignersOnly => (ForSignersOnly && !LeadFinishes) || Kind == JointTextKind.OpEd;

    /// <summary>True if the letter has the lead's name and address at its head.</summary>
    [JsonIgnore]
    public bool IsLeadSender => (!NamesSignersOnly && !LeadFinishes) || Signatures.Any(it => it.Centre == Lead);

    [JsonIgnore]
    public bool CanBeFinished => CannotFinish is null;

    /// <summary>Changes with all that the lead reads before it finishes the text.</summary>
    [JsonIgnore]
    public string PreviewDigest =>
        Digest.Of(JournalJson.Write(new { Centres, Verdicts, OpenAmendments, Text = Parts.Select(it => it.Hash) }));

    /// <summary>The findings that a caller may see. Findings in a hidden verdict are hidden too.</summary>
    public IEnumerable<PlacedFinding> Shown(Caller by)
    {
        var all = Verdicts.All(it => it.Findings.IsEmpty) || ShowsVerdicts;
        return Findings.Where(it => all || it.Centre is null || by.Organisation == it.Centre);
    }

    /// <summary>Records a person's confirmation that a finding may be published.</summary>
    public Decision<ConsultationEvent> Confirm(Caller by, FindingId id, Refusal? notOpen)
    {
        var found = Shown(by).FirstOrDefault(it => it.Finding.Id == id);
        return (ForStaff(by) ?? notOpen ?? (found is null ? ConsultationRefusals.NoFinding : ForFinding(by, found))) is { } refusal ? refusal
            : Confirmed.Contains(id) ? Decision.AlreadySo
            : !IsUnderWay ? ConsultationRefusals.NotUnderWay
            : Advanced([new FindingConfirmed(id)]);
    }

    /// <summary>Why the response cannot be submitted now; null if it can.</summary>
    public Refusal? CannotSubmit(Caller by, NewSubmission it, Refusal? notOpen) =>
        ForLead(by)
            ?? (State == ResponseState.Submitted ? ConsultationRefusals.IsSubmitted : notOpen)
            ?? CannotFinish
            ?? Check(new SubmissionChange(it.Channel, it.Receipt, it.Reference, it.PublishedUrl))
            ?? (it.IsUnsent && Kind == JointTextKind.OpEd ? ConsultationRefusals.NotPrinted : null)
            ?? (it.Contact is { } contact ? ResponseContactFields.All.Check(contact) : null);

    /// <param name="by">The caller.</param>
    /// <param name="basedOn">The revision that the change is based on; null for any.</param>
    /// <param name="revision">The consultation's current revision.</param>
    /// <param name="change">The requested change.</param>
    /// <param name="stored">The same change, with hashes in place of its texts.</param>
    public Decision<ConsultationEvent> ChangeSubmission(Caller by, long? basedOn, int revision, SubmissionChange change, SubmissionChange stored) =>
        Submission is not { Facts: var before } ? ForLead(by) ?? ConsultationRefusals.NotSubmitted
        : (ForSubmission(by) ?? Check(change)) is { } refusal ? refusal
        : basedOn is not null && basedOn != revision ? ConsultationRefusals.Stale(revision)
        : before.With(stored) == before ? Decision.AlreadySo
        : new SubmissionChanged(before.With(stored));

    public Decision<ConsultationEvent> RecordOutcome(Caller by, long? basedOn, int revision, ImmutableArray<StoredPoint> points) =>
        Submission is null ? ForLead(by) ?? ConsultationRefusals.NotSubmitted
        : ForSubmission(by) is { } refusal ? refusal
        : points.Any(it => it.Outcome == OutcomeOfPoint.None) ? ConsultationRefusals.NoOutcome
        : basedOn is not null && basedOn != revision ? ConsultationRefusals.Stale(revision)
        : points.SequenceEqual(Submission.Outcome) ? Decision.AlreadySo
        : new OutcomeRecorded(points);

    /// <summary>The next step that is missing before the response can be submitted; null if none is.</summary>
    private Refusal? CannotFinish => State switch
    {
        ResponseState.Ready => null,
        not ResponseState.Signing => ConsultationRefusals.NotReady,
        _ when IsSigned => ConsultationRefusals.FindingsOpen,
        _ when !IsAsking || QuorumOutcome == SignOffOutcome.NotSubmitted => ConsultationRefusals.NotReady,
        _ when OpenFindings.Any() => ConsultationRefusals.FindingsOpen,
        _ => null,
    };

    /// <summary>The unconfirmed findings in texts that will be published. Others do not delay the submission.</summary>
    private IEnumerable<PlacedFinding> OpenFindings
    {
        get
        {
            var named = Verdicts.Any(it => !it.Findings.IsEmpty) ? Named.Select(it => it.Centre).ToHashSet() : [];
            return Findings.Where(it => (it.Centre is null || named.Contains(it.Centre.Value)) && !Confirmed.Contains(it.Finding.Id));
        }
    }

    /// <summary>The organisations that must review findings, if the response waits only for that.</summary>
    [JsonIgnore]
    public ImmutableArray<OrganisationId> BlockedBy => State != ResponseState.Signing || !IsSigned ? [] :
        [.. OpenFindings.SelectMany(it => it.Centre is { } centre ? [centre] : Sections[it.Section!.Value - 1].Contributors.Prepend(Lead)).Distinct()];

    /// <summary>
    /// Only a person may confirm a finding. A centre reviews the text of its own verdict. After the sign-off the lead may do so too, so that an inactive centre
    /// cannot block the submission. A lead that finishes the text has no such end to wait for.
    /// </summary>
    private Refusal? ForFinding(Caller by, PlacedFinding it) =>
        by.Person is null ? ConsultationRefusals.FindingNeedsAPerson
        : it.Centre is { } centre ? by.Organisation == centre || ((LeadFinishes || SignOff != SignOffOutcome.None) && by.MayEditFor(Lead)) ? null
            : ConsultationRefusals.FindingOfOthers
        : by.MayEditFor(Lead) || Sections[it.Section!.Value - 1].Contributors.Any(by.MayEditFor) ? null
        : ConsultationRefusals.NotAContributor;

    /// <summary>A submission is public, so the refusal may reveal that it exists.</summary>
    private Refusal? ForSubmission(Caller by) => by.MayEditFor(Lead) ? null
        : by.Organisation == Lead ? CommonRefusals.NotAnEditor
        : ConsultationRefusals.NotTheLead;

    private static Refusal? Check(SubmissionChange facts) =>
        new[] { facts.Channel, facts.Receipt, facts.Reference }.Any(it => it is not null && !OneLine.Is(it)) ? ConsultationRefusals.NotOneLine
        : facts.PublishedUrl is { Length: > 0 } url && !HttpUrl.Is(url) ? ConsultationRefusals.PublishedNotAnAddress
        : SubmissionChangeFields.All.Check(facts) ?? OutcomePointFields.All.CheckEach(facts.Outcome ?? [], []);
}
