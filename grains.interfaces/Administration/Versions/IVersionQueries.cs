using NetworkBackend.Activities;
using NetworkBackend.Updates;

namespace NetworkBackend.Versions;

/// <summary>Compares versions of texts, and says who wrote the last one. Stateless; any key works.</summary>
[Alias("version-queries"), GrainKey('q', "versions")]
public interface IVersionQueries : IGrainWithStringKey
{
    /// <summary>Compares two concurrent edits with the text that both are based on.</summary>
    [Alias("merge")]
    Task<ImmutableArray<DifferencePart>> PreviewMerge(
        string before,
        string mine,
        string theirs,
        CancellationToken cancellation
    );

    /// <summary>Returns what changed between two texts, word by word.</summary>
    [Alias("compare")]
    Task<ImmutableArray<DifferenceRun>> ListDifferences(string before, string after, CancellationToken cancellation);

    /// <summary>
    /// Returns who last wrote something. Null if nobody did, and for callers who edit for no organisation.
    /// </summary>
    /// <param name="concept">Its grain type, e.g. <c>page</c>.</param>
    [Alias("last-author")]
    Task<Authorship?> GetLastAuthor(Caller by, string concept, string id, CancellationToken cancellation);

    /// <summary>
    /// Returns the versions of an activity's description before a number, newest first. For the organisers' editors.
    /// </summary>
    [Alias("of-activity")]
    Task<Outcome<ImmutableArray<ActivityVersion>>> ListActivityVersions(
        Caller by,
        ActivityId activity,
        long before,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Returns the versions of a centre's profile before a number, newest first. For its editors.</summary>
    [Alias("of-centre")]
    Task<Outcome<ImmutableArray<CentreVersion>>> ListCentreVersions(
        Caller by,
        OrganisationId centre,
        long before,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the versions of an update before a number, newest first, also those from before its publication. For the
    /// editors of its owner.
    /// </summary>
    [Alias("of-draft")]
    Task<Outcome<ImmutableArray<TextVersion>>> ListUpdateVersions(
        Caller by,
        UpdateId update,
        long before,
        int limit,
        CancellationToken cancellation
    );
}
