namespace NetworkBackend.Consultations;

/// <summary>Verdicts and the quorum rule.</summary>
/// <remarks>
/// The grain rebuilds its state by replaying stored events under the current rules. Changing a rule about signatures
/// could therefore change who counts as having signed an old response. To avoid that, introduce a new type of event,
/// and apply the new rule only after such an event.
/// </remarks>
internal sealed partial record JointResponse
{
    /// <summary>What the quorum rule makes of the current signatures.</summary>
    private SignOffOutcome QuorumOutcome =>
        Quorum.IfMissed switch
        {
            _ when HasQuorum => SignOffOutcome.Met,
            IfMissed.SubmitForSigners when ValidSignatures.Any() => SignOffOutcome.SignersOnly,
            _ => SignOffOutcome.NotSubmitted,
        };

    /// <summary>
    /// Records a centre's verdict on the text that it read. A later verdict replaces it. Verdicts are still collected
    /// after a dissent.
    /// </summary>
    /// <remarks>The first step of <see cref="Consultation.GiveVerdictAndConfirmFindings"/>.</remarks>
    public Decision<ConsultationEvent> GiveVerdict(ResponseWorkContext work, CentreVerdict verdict, string? text)
    {
        if (CheckCanGiveVerdict(work, verdict.Centre) is { } refusal)
        {
            return refusal;
        }

        var invalid = CheckVerdictContent(verdict, text) ?? CheckReadHashes(verdict);
        if (invalid is not null)
        {
            return invalid;
        }

        if (verdict.Findings.Length > ResponseFindings.MaxPerText)
        {
            return ConsultationRefusals.TooManyFindings;
        }

        return RecordVerdict(verdict with { Read = SectionsCoveredBy(verdict) });
    }

    /// <summary>Why the caller cannot give the party's verdict now; null if they can.</summary>
    public Refusal? CheckCanGiveVerdict(ResponseWorkContext work, OrganisationId party) =>
        CheckSigner(work.By, party) ?? work.ClosedRefusal ?? CheckSigningIsOpen();

    public CentreVerdict? FindVerdictOf(OrganisationId party) => Verdicts.FirstOrDefault(it => it.Centre == party);

    /// <summary>The reminders to come, each with its time.</summary>
    /// <param name="reminders">The times of the reminders to those without a verdict.</param>
    /// <param name="now">
    /// The current time: of several missed reminders, only the last is sent. Null to get the next change only.
    /// </param>
    public IEnumerable<DueStep> ScheduledReminders(ImmutableArray<DateTimeOffset> reminders, DateTimeOffset? now)
    {
        if (IsLeftToOperator || FixedFile is not null)
        {
            yield break;
        }

        if (AsksForFeedback && ReplyRound.NextReminder(reminders, now) is { } toRead)
        {
            yield return toRead;
        }

        var pending =
            State == ResponseState.Signing
                ? reminders
                    .Where(it => it > SigningSince && (LastReminderDueAt is null || it > LastReminderDueAt))
                    .ToArray()
                : [];
        if (pending is [var first, ..] && PartiesWithPendingVerdict.Any())
        {
            var next = pending.LastOrDefault(it => it <= now, first);
            yield return new(next, () => [new CentresReminded([.. PartiesWithPendingVerdict], next)]);
        }
    }

    private Refusal? CheckSigner(Caller by, OrganisationId party) =>
        by switch
        {
            _ when !IsVisibleTo(by) => ConsultationRefusals.NoResponse,
            _ when !Parties.Contains(party) => ConsultationRefusals.NotTakingPart,
            { IsOperator: true } => null,
            _ when by.Organisation != party => ConsultationRefusals.NotYourCentre,
            _ when !by.MayLead(party) => ConsultationRefusals.NotALeader,
            _ => null,
        };

    private Refusal? CheckSigningIsOpen() =>
        State switch
        {
            ResponseState.Submitted => ConsultationRefusals.IsSubmitted,
            _ when !AcceptsVerdicts => ConsultationRefusals.NotSigning,
            _ => null,
        };

    private Decision<ConsultationEvent> RecordVerdict(CentreVerdict verdict)
    {
        var earlier = FindVerdictOf(verdict.Centre);
        var isRepeated = earlier is not null && earlier.EqualsExceptTime(verdict);
        var correctsDate = verdict.IsBackdated && verdict.At != earlier?.At;
        VerdictGiven recorded = new(verdict) { TellsLead = ShouldNotifyLeadOfVerdict(verdict) };
        return isRepeated && !correctsDate ? Decision.AlreadySo : AppendReadinessChange([recorded]);
    }

    private JointResponse With(SignOffResumed resumed)
    {
        var after = this with { State = resumed.State, SignOff = SignOffOutcome.None };
        return State == ResponseState.Abandoned
            ? after.WithPartiesNotified(new PartyChange(PartyChangeKind.Resumed, Lead), Lead)
            : after;
    }

    /// <summary>Adds the change to or from the ready state, if the events cause one.</summary>
    public ImmutableArray<ConsultationEvent> AppendReadinessChange(ImmutableArray<ConsultationEvent> events)
    {
        var after = With(events);
        return (after.State, after.IsReadyToSubmit) switch
        {
            (ResponseState.Signing, true) => events.Add(new ResponseReady()),
            (ResponseState.Ready, false) => events.Add(new ResponseNotReady()),
            _ => events,
        };
    }

    /// <summary>True if the response can be submitted.</summary>
    private bool IsReadyToSubmit => HasCompletedSigning && !UnconfirmedFindingsToPublish.Any();

    /// <summary>
    /// True if the quorum is reached and no verdict is pending, or an earlier release ended the sign-off.
    /// </summary>
    private bool HasCompletedSigning =>
        SignOff is SignOffOutcome.Met or SignOffOutcome.SignersOnly || (HasQuorum && !PartiesWithPendingVerdict.Any());

    private Refusal? CheckVerdictContent(CentreVerdict verdict, string? text) =>
        verdict.Verdict switch
        {
            Verdict.None => ConsultationRefusals.NoVerdict,
            Verdict.SignExcept when verdict.Except.IsEmpty && string.IsNullOrWhiteSpace(text) =>
                ConsultationRefusals.NoException,
            Verdict.SignExcept when verdict.Except.Any(it => !IsCurrentSection(it)) => ConsultationRefusals.NoSection,
            Verdict.SignExcept when verdict.Except.Distinct().Count() == CurrentSections.Length =>
                ConsultationRefusals.AllExcepted,
            not Verdict.SignExcept when !verdict.Except.IsEmpty => ConsultationRefusals.ExceptionsOfNothing,
            Verdict.Dissent when string.IsNullOrWhiteSpace(text) => ConsultationRefusals.NoDissentText,
            Verdict.Sign or Verdict.Abstain or Verdict.NoComment when text is not null =>
                ConsultationRefusals.WordsOfNothing,
            _ => null,
        };

    /// <summary>
    /// A signature must name the current hash of each section that it covers. Hashes given with other verdicts must be
    /// current too.
    /// </summary>
    private Refusal? CheckReadHashes(CentreVerdict verdict)
    {
        if (verdict.IsSignature)
        {
            var covered = CurrentSections.Select(it => it.Number).Except(verdict.Except);
            int[] unread = [.. covered.Except(verdict.Read.Select(it => it.Number))];
            if (unread.Length > 0)
            {
                return ConsultationRefusals.SectionHashesMissing(string.Join(", ", unread));
            }
        }

        int[] changed =
        [
            .. verdict
                .Read.Where(read => CurrentSections.All(it => it.Number != read.Number || it.Hash != read.Hash))
                .Select(read => read.Number),
        ];
        return changed is [] ? null : ConsultationRefusals.ChangedSinceRead(string.Join(", ", changed));
    }
}
