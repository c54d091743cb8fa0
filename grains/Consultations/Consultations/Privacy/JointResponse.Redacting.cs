namespace NetworkBackend.Consultations;

/// <summary>The erasure of texts.</summary>
internal sealed partial record JointResponse
{
    /// <summary>Why the caller cannot erase texts; null if they can.</summary>
    public Refusal? CheckCanRedact(Caller by) => CheckIsLead(by);

    /// <summary>
    /// True for a verdict on the text that is being worked on. Only its party can change its statement.
    /// </summary>
    public bool IsVerdictInForce(CentreVerdict verdict) => IsUnderWay && LapsedSectionsOf(verdict).IsEmpty;

    /// <param name="redaction">The requested redaction.</param>
    /// <param name="texts">The hashes of all texts that it concerns, also of erased ones.</param>
    public Decision<ConsultationEvent> Redact(Caller by, ResponseRedaction redaction, ImmutableArray<string> texts)
    {
        if (CheckCanRedact(by) is { } refusal)
        {
            return refusal;
        }

        if (texts.IsEmpty)
        {
            return ConsultationRefusals.NoSuchText;
        }

        if (texts.Intersect(TextsInUse(redaction)).Any())
        {
            return ConsultationRefusals.TextStillStands;
        }

        return ErasureEvents(redaction, texts.RemoveAll(RedactedHashes.Contains)).ToImmutableArray();
    }

    /// <summary>An open amendment that goes with its section gets an event of its own, which rejects it.</summary>
    private IEnumerable<ConsultationEvent> ErasureEvents(ResponseRedaction redaction, ImmutableArray<string> texts)
    {
        var amendments = Amendments.Open.Where(it =>
            redaction.Part == ResponsePart.Section && texts.Contains(it.Stored)
        );
        foreach (var amendment in amendments)
        {
            yield return new ResponseRedacted(
                ResponsePart.Amendment,
                amendment.Id,
                Version: null,
                Centre: null,
                [amendment.Stored],
                redaction.Reason
            );
        }

        if (!texts.IsEmpty)
        {
            yield return new ResponseRedacted(
                redaction.Part,
                redaction.Number,
                redaction.Version,
                redaction.Centre,
                texts,
                redaction.Reason
            )
            {
                TellsParty = Verdicts.Any(LosesStatement),
            };
        }

        bool LosesStatement(CentreVerdict verdict)
        {
            var isOfAnotherParty = verdict.Centre == redaction.Centre && verdict.Centre != Lead;
            return isOfAnotherParty && verdict.TextHash is { } hash && texts.Contains(hash);
        }
    }

    private JointResponse With(ResponseRedacted erasure)
    {
        var after = this with
        {
            RedactedHashes = RedactedHashes.Union(erasure.Hashes),
            Sections = [.. Sections.Select(it => IsErased(it) ? it with { Title = "" } : it)],
            Verdicts = Verdicts.RemoveAll(LosesLapsedReservation),
        };
        return erasure is { TellsParty: true, Centre: { } party }
            ? after.WithNotified([party], new PartyChange(PartyChangeKind.StatementErased, Lead))
            : after;

        bool IsErased(Section section) =>
            (erasure.Part, erasure.Number, erasure.Version) == (ResponsePart.Section, section.Number, section.Version);

        // If the lead restored the earlier text, the signature would count again, without its reservation.
        bool LosesLapsedReservation(CentreVerdict verdict)
        {
            var losesReservation = verdict.HasReservation && erasure.Hashes.Contains(verdict.TextHash!);
            return losesReservation && IsUnderWay && !IsVerdictInForce(verdict);
        }
    }

    /// <summary>
    /// The texts that others read or sign now. Once the work has ended, nobody can correct them, so the named one can
    /// be erased.
    /// </summary>
    private IEnumerable<string> TextsInUse(ResponseRedaction redaction)
    {
        var sections = CurrentSections.Where(it => IsUnderWay || !NamesSection(it));
        var verdicts = Verdicts.Where(it => !NamesVerdict(it) || IsVerdictInForce(it));
        return sections.Select(it => it.Stored).Concat(verdicts.Select(it => it.TextHash).OfType<string>());

        bool NamesSection(Section section) =>
            (redaction.Part, redaction.Number, redaction.Version)
            == (ResponsePart.Section, section.Number, section.Version);

        bool NamesVerdict(CentreVerdict verdict) =>
            redaction.Part == ResponsePart.Verdict && redaction.Centre == verdict.Centre;
    }
}
