using NetworkBackend.Persons;

namespace NetworkBackend.Outcomes;

/// <summary>The reason for a refusal. Each has an HTTP status.</summary>
public enum RefusalKind
{
    /// <summary>The request is invalid (422).</summary>
    Invalid,

    /// <summary>The resource does not exist, or the caller may not know of it (404).</summary>
    NotFound,

    /// <summary>The caller lacks the permission (403).</summary>
    Forbidden,

    /// <summary>The resource's state does not allow the request (409).</summary>
    Conflict,

    /// <summary>The resource was withdrawn or deleted (410).</summary>
    Gone,

    /// <summary>The request is based on an outdated version (412).</summary>
    Stale,

    /// <summary>The idempotency key was used for a different request (422).</summary>
    Mismatch,

    /// <summary>The first request with this idempotency key is still running (409).</summary>
    InProgress,

    /// <summary>The credentials are missing, invalid, expired or revoked (401).</summary>
    Unauthenticated,
}

/// <summary>An expected error. Nothing was changed.</summary>
/// <param name="Kind">The reason.</param>
/// <param name="Code">A stable, public code, e.g. <c>update.not_invited</c>; its meaning never changes.</param>
/// <param name="Detail">What to do, in one sentence.</param>
/// <param name="CurrentVersion">For <see cref="RefusalKind.Stale"/>: the current version.</param>
/// <param name="Elements">
/// The positions of invalid elements in the list that was sent, from 0; null if there was no list.
/// </param>
[GenerateSerializer, Immutable, Alias("refusal")]
public sealed partial record Refusal(
    RefusalKind Kind,
    string Code,
    string Detail,
    long? CurrentVersion = null,
    ImmutableArray<int>? Elements = null
)
{
    /// <summary>
    /// For <see cref="RefusalKind.Stale"/>, if known: the changes since the version that the request was based on,
    /// oldest first.
    /// </summary>
    [Id(0)]
    public ImmutableArray<ChangeSince> Since { get; init; } = [];

    /// <summary>
    /// For <see cref="RefusalKind.Stale"/> when writing a text: the rejected text compared with the concurrent changes,
    /// part by part.
    /// </summary>
    [Id(1)]
    public ImmutableArray<DifferencePart> Difference { get; init; } = [];
}

/// <summary>A change since the version that a request was based on.</summary>
/// <param name="Type">The event type, e.g. <c>update.revised</c>.</param>
/// <param name="At">When it happened.</param>
/// <param name="Person">The author; null for a machine client.</param>
/// <param name="Organisation">The author's organisation; null for the operator.</param>
/// <param name="Changed">
/// The fields that changed. For a field with several entries, a dot and the language, centre or key follow, e.g.
/// <c>texts.nb</c>.
/// </param>
[GenerateSerializer, Immutable, Alias("change-since")]
public sealed partial record ChangeSince(
    string Type,
    DateTimeOffset At,
    PersonId? Person,
    OrganisationId? Organisation,
    ImmutableArray<string> Changed
);

/// <summary>Who changed a part of a text.</summary>
public enum DifferenceKind
{
    /// <summary>Neither side.</summary>
    Unchanged,

    /// <summary>The caller whose request was refused.</summary>
    Yours,

    /// <summary>Somebody else, concurrently.</summary>
    Theirs,

    /// <summary>Both, in the same way.</summary>
    Same,

    /// <summary>Both, differently: a person has to resolve the conflict.</summary>
    Conflict,
}

/// <summary>A part of a text with concurrent edits. The parts in order make up each of the three texts.</summary>
/// <param name="Kind">Who changed it.</param>
/// <param name="Before">The common ancestor.</param>
/// <param name="Yours">The text that was sent.</param>
/// <param name="Theirs">The current text.</param>
[GenerateSerializer, Immutable, Alias("difference-part")]
public sealed partial record DifferencePart(DifferenceKind Kind, string Before, string Yours, string Theirs);
