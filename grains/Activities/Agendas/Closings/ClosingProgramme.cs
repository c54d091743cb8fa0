using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Agendas;

/// <summary>Reads the programme of a closing's days, and says which version of it staff have answered.</summary>
internal static class ClosingProgramme
{
    private const int VersionLength = 20;

    public static Task<Outcome<ImmutableArray<ProgrammeEntry>>> ReadEntries(
        IGrainFactory grains,
        Caller by,
        OrganisationId organisation,
        ClosingScope scope,
        CancellationToken cancellation
    )
    {
        ProgrammeQuery query = new(organisation, scope.From, scope.Until, scope.Planned, scope.Overlap);
        return grains.ProgrammeQueries.ListEntries(by, query, cancellation);
    }

    /// <summary>Sign-ups, head counts and the passing of time call for no other choices.</summary>
    public static string VersionOf(
        IEnumerable<ProgrammeEntry> entries,
        ClosingScope scope,
        long hoursVersion,
        DateTimeOffset now
    )
    {
        var lines =
            from entry in entries
            where entry.IsOwn && scope.Includes(entry)
            let it = entry.Occurrence
            let hasPeople = entry.Day.Attended > 0 && it.Ends > now
            let changes = FormattableString.Invariant($"{it.Activity?.Sequence} {it.Offering?.Changed:O}")
            select FormattableString.Invariant(
                $"{it.Id} {it.Starts:O} {it.State} {entry.Closing} {hasPeople} {changes}"
            );
        return Digest.Of(FormattableString.Invariant($"{hoursVersion} {string.Join('\n', lines)}"), VersionLength);
    }
}
