using System.ComponentModel.DataAnnotations;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Updates;

/// <summary>The decision about updates in <c>similarUpdates</c>.</summary>
internal sealed record SimilarUpdatesRequest
{
    /// <summary>Those to withdraw and erase permanently, with all their revisions.</summary>
    [MaxLength(50)]
    public ImmutableArray<UpdateId>? Erase { get; init; }

    /// <summary>Those that stay as they are.</summary>
    [MaxLength(1000)]
    public ImmutableArray<UpdateId>? Keep { get; init; }

    public SimilarUpdatesReview ToReview() => new(Erase ?? [], Keep ?? []);
}
