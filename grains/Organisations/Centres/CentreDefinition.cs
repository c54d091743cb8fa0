using NetworkBackend.DeclaredTexts;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Centres;

/// <summary>Tells the journal how to store the events of a centre, and how the audit log describes them.</summary>
internal sealed class CentreDefinition : IAggregateDefinition<Centre, CentreEvent>
{
    public string GrainTypeName => "centre";

    public char KeyPrefix => 'o';

    public Centre InitialState => Centre.None;

    public ImmutableArray<string> ReadModelTableNames { get; } =
    ["organisation", "centre_row", FormerRegions.Table, "change", PictureUses.Table, SearchDocument.Table];

    public ImmutableArray<string> EditEventTypes { get; } = ["centre.created", "centre.changed"];

    public EventTexts TextLocations { get; } =
        EventTexts.FromJsonPaths([.. CentreProfileFields.All.ErasablePaths("profile"), "reason"]);

    public IErasurePlanner<Centre, CentreEvent> ErasureOfEarlierVersions { get; } =
        new ProfileErasure<Centre, CentreEvent>
        {
            ReplacesProfile = it => it is CentreCreated or CentreChanged,
            Redaction = (hashes, reason) => new CentreRedacted(hashes, reason),
            Pictures = it => [it.Profile?.Picture, it.Profile?.Logo],
        };

    public int SnapshotFormatVersion => 2;

    public bool HasOutbox => true;

    public string? OutboxMessageFor(Centre before, Centre after) =>
        CentreChangeMessage.JsonForChange(before.Profile, after.Profile)
        ?? CentreChangeMessage.JsonForChange(before.Closing, after.Closing);

    public Centre With(Centre state, CentreEvent change) => state.With(change);

    public string AuditSentence(string id, CentreEvent change) =>
        change switch
        {
            CentreCreated => $"created the centre {id}",
            CentreChanged => $"changed the profile of the centre {id}",
            CentreRedacted => $"erased the texts of earlier profiles of the centre {id}",
            CentreClosed => $"closed the centre {id}",
            CentreReopened => $"opened the centre {id} again",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    /// <summary>
    /// Repeats an erasure after a restore. If the backup is older than the correction, this erases the current profile
    /// too, and the centre gets its id as its name.
    /// </summary>
    public IEnumerable<CentreEvent> RepeatedErasureEvents(RepeatedErasure<Centre, CentreEvent> erased)
    {
        yield return new CentreRedacted(erased.ErasedTextHashes, erased.Reason.Body);
        if (erased.CurrentState.Profile is { Name: "" } profile)
        {
            yield return new CentreChanged(
                CentreProfileFields.All.Erase(profile) with
                {
                    Name = erased.Id,
                    Contact = null,
                }
            );
        }
    }

    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<Centre, CentreEvent> applied) =>
        [new(applied.Id)];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<Centre, CentreEvent> applied) =>
        [.. CentreRows.StatementsFor(applied)];
}
