namespace NetworkBackend.Consultations;

/// <summary>The notifications that an organisation receives about a response, in the journal's order.</summary>
internal static class ResponseNotices
{
    /// <summary>Notifies all participants, including the one that made the change, or only those concerned.</summary>
    public static IEnumerable<Statement> StatementsFor(AppliedEvent<Consultation, ConsultationEvent> applied)
    {
        var centres = applied.After.Response.Parties;
        return applied.Change switch
        {
            ConsultationChanged when HasMovedDate(applied) => Notify("consultation.plan_moved", centres),
            ResponseBegun => Notify("response.begun", centres),
            PartyAdded { TellsOnlyParty: true } added => Notify("response.party_added", [added.Party]),
            PartyAdded => Notify("response.party_added", centres),
            PartyLeft =>
            [
                .. Notify("response.party_left", applied.Before.Response.Parties),
                .. Notify("response.findings_open", HeldUp()),
            ],
            LeadChanged => Notify("response.lead_changed", centres),
            ResponseFrozen => Notify("response.frozen", centres),
            SigningBegun => [.. Notify("response.signing", centres), .. Notify("response.findings_open", HeldUp())],
            SignOffResumed { State: ResponseState.Frozen } => Notify("response.frozen", centres),
            SignOffResumed { State: not ResponseState.Drafting } => Notify("response.signing", centres),
            ResponseReopened or SignOffResumed => Notify("response.reopened", centres),
            ResponseAbandoned => Notify("response.abandoned", centres),
            ResponseReady => Notify("response.ready", centres),
            ResponseNotReady => Notify("response.not_ready", centres),
            VerdictGiven or SignOffEnded => Notify("response.findings_open", HeldUp()),
            ResponseSubmitted => Notify("response.submitted", centres),
            OutcomeRecorded => Notify("response.outcome", centres),
            CentresReminded reminded => Notify("response.reminder", reminded.Centres),
            SectionWritten written => Notify(
                "response.signature_lapsed",
                PartiesWithLapsedSignature(applied),
                JournalJson.Write(ImmutableArray.Create(written.Section.Number))
            ),
            HeadlineChanged => Notify(
                "response.signature_lapsed",
                PartiesWithLapsedSignature(applied),
                JournalJson.Write(applied.After.Response.CurrentSections.Select(section => section.Number))
            ),
            SectionsArranged arranged => Notify(
                "response.signature_lapsed",
                PartiesWithLapsedSignature(applied),
                JournalJson.Write(
                    applied.Before.Response.CurrentSections.Select(section => section.Number).Except(arranged.Numbers)
                )
            ),
            _ => [],
        };

        IEnumerable<OrganisationId> HeldUp() =>
            applied.After.Response.PendingReviewers.Except(applied.Before.Response.PendingReviewers);

        IEnumerable<Statement> Notify(string type, IEnumerable<OrganisationId> recipients, string? sections = null) =>
            recipients.Select(centre =>
                Statement.Of(
                    $"""
                    INSERT INTO notice (centre, seq, type, consultation, at, sections)
                    VALUES ({centre.Value}, {EventPosition.OfThisEvent}, {type}, {applied.Id}, {applied.At}, {sections})
                    """
                )
            );
    }

    /// <summary>Removing an earlier release's timetable moves no date, because its next stop becomes the reply date.</summary>
    private static bool HasMovedDate(AppliedEvent<Consultation, ConsultationEvent> applied)
    {
        var keepsDeadline = applied.After.Deadline == applied.Before.Deadline;
        var onlyRemovesStops = keepsDeadline && !Planning.HasStops(applied.After.Rule);
        return applied.After.Plan != applied.Before.Plan && !onlyRemovesStops;
    }

    /// <summary>The organisations whose signature on a section became invalid by the change.</summary>
    private static IEnumerable<OrganisationId> PartiesWithLapsedSignature(
        AppliedEvent<Consultation, ConsultationEvent> applied
    ) =>
        applied
            .After.Response.Verdicts.Where(verdict =>
                applied
                    .After.Response.LapsedSectionsOf(verdict)
                    .Except(applied.Before.Response.LapsedSectionsOf(verdict))
                    .Any()
            )
            .Select(verdict => verdict.Centre);
}
