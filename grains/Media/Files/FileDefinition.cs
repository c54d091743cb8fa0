using NetworkBackend.Changes;

namespace NetworkBackend.Files;

/// <summary>
/// Maps a file's events to state and read-model rows. The file itself is in <see cref="FileTables"/>.
/// </summary>
internal sealed class FileDefinition : IAggregateDefinition<StoredFile, FileEvent>
{
    public string GrainTypeName => "file";

    public char KeyPrefix => 'd';

    public StoredFile InitialState => StoredFile.None;

    public ImmutableArray<string> ReadModelTableNames { get; } = ["change"];

    public int SnapshotFormatVersion => 2;

    public StoredFile With(StoredFile state, FileEvent change) => state.With(change);

    public string AuditSentence(string id, FileEvent change) =>
        change switch
        {
            FileStored { Number: 1 } stored => $"stored the file {id} for {stored.Owner}",
            FileStored stored =>
                $"stored the file {id} for {stored.Owner}, version {stored.Number} of {stored.Address}",
            FileRemoved => $"erased the file {id}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<StoredFile, FileEvent> applied) =>
        applied.After.Owner is { } owner ? [owner] : [];

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<StoredFile, FileEvent> applied) =>
        applied.Change is FileRemoved { WasPublic: true }
            ?
            [
                PublicChanges.InsertPublicChangeStatement(
                    "file.removed",
                    "file",
                    applied.Id,
                    applied.Version,
                    applied.At,
                    deleted: true
                ),
            ]
            : [];
}
