using System.Text.Json.Serialization;

namespace NetworkBackend.Consultations;

/// <summary>A text that its lead finishes: the parties are asked at once, and a correction asks them again.</summary>
/// <remarks>
/// <para>Centres often do not agree on a text until the evening before the consultation's deadline. If signatures were
/// due on a fixed, earlier date, it would then be too late to sign. The lead therefore asks each party whether it
/// endorses the text, and decides itself when to stop collecting answers. The lead can still correct the text during
/// that time.</para>
/// <para>Rejected alternative: Keep signatures valid after a small correction. One word can reverse the meaning of a
/// sentence, and signing again takes only two taps.</para>
/// <para>Rejected alternative: Treat the lead as having signed when it asks the other parties to sign. Staff with the
/// role editor can ask the parties, but only staff with the role leader may sign for a centre.</para>
/// <para>Rejected alternative: Discard a party's refusal to sign when the text is corrected. The lead could get rid of
/// a refusal by moving a comma.</para>
/// <para>Rejected alternative: Omit refusals from the submitted letter if fewer parties sign than required. The lead
/// could hide every refusal by requiring the signatures of all parties.</para>
/// </remarks>
internal sealed partial record JointResponse
{
    [JsonIgnore]
    public JointTextRules Rules => JointTextRules.Of(LeadFinishes, Kind);

    /// <summary>True while verdicts, discussion and the lead's corrections go on side by side.</summary>
    [JsonIgnore]
    public bool AcceptsVerdicts => State is ResponseState.Signing or ResponseState.Ready;

    [JsonIgnore]
    public bool HasText => CurrentSections.Any(it => it.Bytes > 0);

    /// <summary>True while the parties are asked to read a draft.</summary>
    [JsonIgnore]
    public bool AsksForFeedback => State == ResponseState.Drafting && HasText && !AsksNobodyToRead;

    private bool AsksNobodyToRead => WaitsForReview && ReplyRound.Feedback != FeedbackRequest.Made;

    /// <summary>
    /// Follows the start of the text. A refusal refuses that too, so no party sees an unreviewed draft, unless the
    /// text <see cref="WaitsForReview"/>.
    /// </summary>
    public Decision<ConsultationEvent> BeginSigningAtOnce(Caller by, NewResponse request, DateTimeOffset now) =>
        ConfirmFindings(by, request.Sections.SelectMany(it => it.Confirmed))
            .Then(events =>
            {
                var reviewed = With(events);
                var canAsk = HasText && reviewed.AreSectionFindingsConfirmed && by.MayEditFor(Lead);
                if (WaitsForReview && !canAsk)
                {
                    return Decision.AlreadySo;
                }

                return reviewed
                    .BeginSigning(new ResponseWorkContext(by, now, ClosedRefusal: null))
                    .WithFallbackRefusal(
                        reviewed.AreSectionFindingsConfirmed ? null : ConsultationRefusals.FindingsOpen
                    );
            });

    public ImmutableArray<ConsultationEvent> LapseVerdictsOnHeadlineChange() =>
        Verdicts.IsEmpty ? [] : AppendReadinessChange([new HeadlineChanged()]);

    public JointResponse WithDeadlinePassed() =>
        this with
        {
            PartiesThatMissedDeadline = [.. PartiesWithPendingVerdict],
        };

    private JointResponse WithAnswerCounted(OrganisationId party) =>
        this with
        {
            AnswerCounts = AnswerCounts.SetItem(party.Value, AnswerCounts.GetValueOrDefault(party.Value) + 1),
            PartiesThatMissedDeadline = PartiesThatMissedDeadline.Remove(party),
        };

    /// <summary>Completes the events of a new version. If the parties are asked, it must be fit to sign.</summary>
    private Decision<ConsultationEvent> ValidateCorrectionAndConfirmFindings(
        Caller by,
        ImmutableArray<ConsultationEvent> events,
        Section writtenSection,
        IEnumerable<FindingId> confirmed
    )
    {
        if (!AcceptsVerdicts)
        {
            return events;
        }

        if (!With(events).HasText)
        {
            return ConsultationRefusals.NothingWritten;
        }

        var added = writtenSection.Findings.Where(it => !it.IsCarriedOver);
        if (added.Select(it => it.Id).Except(ConfirmedFindings).Except(confirmed).Any())
        {
            return ConsultationRefusals.FindingsInCorrection;
        }

        Decision<ConsultationEvent> correction = AppendReadinessChange(events);
        return correction.Then(it => With(it).ConfirmFindings(by, confirmed));
    }

    /// <summary>
    /// A program need not name the sections that it declined to sign. That verdict still has to lapse with a
    /// correction.
    /// </summary>
    public ImmutableArray<SignedSection> SectionsCoveredBy(CentreVerdict verdict)
    {
        if (!verdict.IsSignature)
        {
            return [.. CurrentSections.Select(it => new SignedSection(it.Number, it.Version, it.Hash))];
        }

        return [.. verdict.Read.Select(it => it with { Version = Sections[it.Number - 1].Version })];
    }
}
