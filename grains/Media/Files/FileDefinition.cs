using System.Collections.Immutable;
using NetworkBackend.Changes;
using NetworkBackend.Members;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Files;

/// <summary>Maps a file's events to state and read-model rows. The file itself is in <see cref="FileTables"/>.</summary>
internal sealed class FileDefinition : IAggregateDefinition<StoredFile, FileEvent>
{
    public string Name => "file";

    public char Prefix => 'd';

    public StoredFile Empty => StoredFile.None;

    public ImmutableArray<string> Tables { get; } = ["change"];

    public int SnapshotForm => 1;

    public StoredFile With(StoredFile state, FileEvent change) => state.With(change);

    public string Act(string id, FileEvent change) =>
        change switch
        {
            FileStored { Number: 1 } it => $"stored the file {id} for {it.Owner}",
            FileStored it => $"stored the file {id} for {it.Owner}, version {it.Number} of {it.Address}",
            FileRemoved => $"erased the file {id}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    public IEnumerable<OrganisationId> Concerned(AppliedEvent<StoredFile, FileEvent> it) =>
        it.After.Owner is { } owner ? [owner] : [];

    public ImmutableArray<Statement> Rows(AppliedEvent<StoredFile, FileEvent> it) =>
        it.Change is FileRemoved { WasPublic: true }
            ? [PublicChanges.Of("file.removed", "file", it.Id, it.Version, it.At, deleted: true)]
            : [];
}
