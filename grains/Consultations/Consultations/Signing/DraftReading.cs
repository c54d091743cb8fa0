namespace NetworkBackend.Consultations;

/// <summary>An event with its version, and the organisation that caused it.</summary>
internal sealed record AuthoredEvent(long Version, OrganisationId? By, ConsultationEvent Change);

/// <summary>Works out which text a party is known to have read, from its replies. Pure.</summary>
internal static class DraftReading
{
    /// <summary>
    /// The sections at the party's latest "nothing to add", or else at its first comment or amendment. A later comment
    /// does not count, because its author may have read only one thread.
    /// </summary>
    /// <returns>Their numbers and versions, in order; null if the party has not replied.</returns>
    public static List<(int Number, int Version)>? FindSectionsReadBy(
        OrganisationId party,
        ImmutableArray<AuthoredEvent> history
    )
    {
        if (FindReply(party, history) is not { } reply)
        {
            return null;
        }

        var readVersion = Math.Min(reply.Version, ReadVersionIn(reply.Change) ?? reply.Version);
        var edits = history.Where(it => it.Version <= readVersion && it.Change is SectionWritten or SectionsArranged);
        var read = edits.Aggregate(JointResponse.None, (state, edit) => state.With(edit.Change));
        return
        [
            .. read.CurrentSections.Select(it => (it.Number, Math.Min(it.Version, VersionNamedBy(reply.Change, it)))),
        ];
    }

    /// <summary>False if the party was silent until the latest request to sign.</summary>
    public static bool HasRepliedBeforeSigning(OrganisationId party, ImmutableArray<AuthoredEvent> history)
    {
        var request = history.LastOrDefault(it => it.Change is SigningBegun);
        return FindReply(party, history) is { } reply && (request is null || reply.Version < request.Version);
    }

    private static AuthoredEvent? FindReply(OrganisationId party, ImmutableArray<AuthoredEvent> history)
    {
        var sinceDraft = history.SkipWhile(it => it.Change is not SectionWritten { Section.Bytes: > 0 });
        return history.LastOrDefault(it => it.Change is RepliedNothingToAdd replied && replied.Party == party)
            ?? sinceDraft.FirstOrDefault(it => it.By == party && it.Change is Commented or AmendmentProposed);
    }

    private static long? ReadVersionIn(ConsultationEvent reply) =>
        reply switch
        {
            RepliedNothingToAdd replied => replied.ReadVersion,
            Commented commented => commented.ReadVersion,
            _ => null,
        };

    private static int VersionNamedBy(ConsultationEvent reply, Section section) =>
        reply switch
        {
            AmendmentProposed { Amendment: var amendment } when amendment.Section == section.Number =>
                amendment.BasedOn,
            Commented { Subject.Paragraph: { } paragraph } comment when comment.Section == section.Number =>
                paragraph.Version,
            _ => section.Version,
        };
}
