using NetworkBackend.Changes;

namespace NetworkBackend.Minutes;

/// <summary>Maps the events of an activity's proceedings to state and read-model rows.</summary>
internal sealed class MinutesDefinition : IAggregateDefinition<ActivityMinutes, MinutesEvent>
{
    private const string Placeholder = "Slettet";

    public string GrainTypeName => "proceedings";

    public char KeyPrefix => 'a';

    public ActivityMinutes InitialState => ActivityMinutes.None;

    public ImmutableArray<string> ReadModelTableNames { get; } = ["proceedings_part", "change"];

    public int SnapshotFormatVersion => 5;

    public ActivityMinutes With(ActivityMinutes state, MinutesEvent change) => state.With(change);

    /// <summary>A snapshot holds all agreements to the minutes, so the interval grows with their number.</summary>
    public int EventsBetweenSnapshots(ActivityMinutes state) => Math.Max(100, state.Agreements.Count / 10);

    public string AuditSentence(string id, MinutesEvent change) =>
        change switch
        {
            PartWritten written => $"wrote version {written.Part.Version} of {written.Part.Id} of the activity {id}",
            PartRedacted redacted =>
                $"erased {(redacted.Versions is [var one] ? $"version {one}" : $"{redacted.Versions.Length} versions")} of {redacted.Part} of the activity {id}",
            MinutesAgreed agreed =>
                $"agreed to version {agreed.Version} of the minutes of the activity {id} as {agreed.Registration}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    /// <summary>
    /// If a current text is among them, because its correction came after the backup, the reason takes its place.
    /// </summary>
    public IEnumerable<MinutesEvent> RepeatedErasureEvents(RepeatedErasure<ActivityMinutes, MinutesEvent> erased)
    {
        var written = erased
            .History.Select(it => it.Change)
            .OfType<PartWritten>()
            .Where(it => erased.ErasedTextHashes.Contains(it.Part.Stored));
        foreach (var some in written.GroupBy(it => it.Part.Id))
        {
            // Followers begin anew after a restore, so it does not matter whether the texts became public only later,
            // with the report.
            var hashes = some.Select(it => it.Part.Stored).Distinct().ToImmutableArray();
            var last = some.Last();
            yield return new PartRedacted(
                some.Key,
                [.. some.Select(it => it.Part.Version)],
                hashes,
                erased.Reason.Hash,
                erased.At,
                last.IsPublic,
                last.IsUnlisted
            );
            if (erased.CurrentState.FindPart(some.Key) is { } current && hashes.Contains(current.Stored))
            {
                yield return new PartWritten(
                    current.NextVersionWith(Placeholder, erased.Reason, erased.At),
                    last.IsPublic,
                    last.IsUnlisted
                );
            }
        }
    }

    /// <summary>Empty, because the author's organisation always finds its own changes.</summary>
    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<ActivityMinutes, MinutesEvent> applied) => [];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<ActivityMinutes, MinutesEvent> applied)
    {
        List<Statement> rows = [];
        if (applied.Change is PartWritten { Part: var part })
        {
            var data = JournalJson.Write(part);
            var insert = Statement.Of(
                $"""
                INSERT INTO proceedings_part (activity, part, version, data, seq)
                VALUES ({applied.Id}, {part.Id.Value}, {(long)part.Version}, {data}, {EventPosition.OfThisEvent})
                """
            );
            rows.Add(insert);
        }

        var isListed = applied.Change switch
        {
            PartWritten written => written.IsPublic && !written.IsUnlisted,
            PartRedacted redacted => redacted.IsPublic && !redacted.IsUnlisted,
            _ => false,
        };
        if (isListed)
        {
            rows.Add(
                PublicChanges.InsertPublicChangeStatement(
                    "proceedings.changed",
                    "proceedings",
                    applied.Id,
                    applied.Version,
                    applied.At
                )
            );
        }

        return [.. rows];
    }
}
