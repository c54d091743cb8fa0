namespace NetworkBackend.Sources;

/// <summary>
/// Defines the rows of a source: its own, its URL, which is unique within the centre, and notices for the centre's
/// staff.
/// </summary>
internal sealed class SourceDefinition : IAggregateDefinition<Source, SourceEvent>
{
    /// <summary>The database rule for the unique URL; <see cref="CommonRefusals"/> has its message.</summary>
    public const string AddressRule = "source.address_taken";

    public string GrainTypeName => "source";

    public char KeyPrefix => 'e';

    public Source InitialState => Source.None;

    public ImmutableArray<string> ReadModelTableNames { get; } = ["source_row", "source_address", SourceNotices.Table];

    public int SnapshotFormatVersion => 4;

    public Source With(Source state, SourceEvent change) => state.With(change);

    public string AuditSentence(string id, SourceEvent change) =>
        change switch
        {
            SourceRegistered registered => $"registered the source {id} for {registered.Centre}",
            SourceChanged => $"changed the settings of the source {id}",
            SourceMoved => $"changed the URL of the source {id}, which has moved",
            SourceStopped { Code: null } => $"stopped the source {id}",
            SourceStopped stopped => $"stopped the source {id} ({stopped.Code})",
            SourceResumed => $"resumed the source {id}",
            SourceFailing failing => $"could not read the source {id} ({failing.Code})",
            SourceSilent { LastItem: null } => $"noted that the source {id} has no items",
            SourceSilent => $"noted that the source {id} has been silent for longer than usual",
            SourceHealthy => $"found the source {id} working again",
            SourceRemoved => $"removed the source {id}",
            SourcePostsListed listed => $"listed {listed.Updates.Length} posts of the source {id} for a review",
            SourcePostsKept kept => $"kept {kept.Updates.Length} posts of the source {id} after a review",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<Source, SourceEvent> applied) =>
        [applied.After.Centre];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<Source, SourceEvent> applied) =>
        [SourceRowStatement(applied), .. AddressStatements(applied), .. NoticeStatements(applied)];

    private static Statement SourceRowStatement(AppliedEvent<Source, SourceEvent> applied)
    {
        if (applied.Change is SourceRemoved)
        {
            return Statement.Of($"DELETE FROM source_row WHERE id = {applied.Id}");
        }

        var data = JournalJson.Write(applied.After);
        return Statement.Of(
            $"""
            INSERT INTO source_row (id, version, centre, data) VALUES ({applied.Id}, {applied.Version}, {applied.After.Centre.Value}, {data})
            ON CONFLICT (id) DO UPDATE SET version = excluded.version, data = excluded.data
            """
        );
    }

    private static IEnumerable<Statement> AddressStatements(AppliedEvent<Source, SourceEvent> applied)
    {
        var before = AddressOf(applied.Before);
        var after = AddressOf(applied.After);
        if (before == after)
        {
            yield break;
        }

        if (before is not null)
        {
            yield return Statement.Of(
                $"DELETE FROM source_address WHERE centre = {applied.After.Centre.Value} AND address = {before}"
            );
        }

        if (after is not null)
        {
            yield return Statement.Of(
                $"INSERT INTO source_address (centre, address, source) VALUES ({applied.After.Centre.Value}, {after}, {applied.Id}) ON CONFLICT DO NOTHING",
                AddressRule
            );
        }
    }

    private static string? AddressOf(Source source) =>
        source.State == SourceState.Unknown ? null : source.Settings!.Address;

    private static IEnumerable<Statement> NoticeStatements(AppliedEvent<Source, SourceEvent> applied) =>
        applied.Change switch
        {
            SourceStopped { Code: not null } =>
            [
                SourceNotices.InsertStatement("source.stopped", applied.After.Centre, applied.Id, null, applied.At),
            ],
            SourceFailing when applied.Before.State != SourceState.Failing =>
            [
                SourceNotices.InsertStatement("source.failing", applied.After.Centre, applied.Id, null, applied.At),
            ],
            SourceSilent when applied.Before.State != SourceState.Silent =>
            [
                SourceNotices.InsertStatement("source.silent", applied.After.Centre, applied.Id, null, applied.At),
            ],
            _ => [],
        };
}

/// <summary>Notices about sources. Those about consultations and activities are in other tables.</summary>
internal static class SourceNotices
{
    public const string Table = "source_notice";

    public static Statement InsertStatement(
        string type,
        OrganisationId centre,
        string source,
        string? update,
        DateTimeOffset at
    ) =>
        Statement.Of(
            $"""
            INSERT INTO source_notice (centre, seq, type, source, update_id, at) VALUES ({centre.Value}, {EventPosition.OfThisEvent}, {type}, {source}, {update}, {at})
            """
        );
}
