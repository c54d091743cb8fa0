using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Shared.Removals;

/// <summary>How a concept takes something away, and how a restore does it again. Pure, and found by type.</summary>
internal interface IRemovals<TState, TEvent>
{
    /// <summary>The steps that a command takes or reverses. Not called for the command that creates the item.</summary>
    IEnumerable<Removal> RemovalsIn(Transition<TState, TEvent> transition);

    /// <summary>Takes a step again. The state can be any earlier one, in which there may be nothing to take.</summary>
    Decision<TEvent> DecideRepeatedRemoval(TState state, Removal removal, RemovalContext context);

    /// <summary>The text that is stored with a repeated step, for events that name a reason.</summary>
    StoredText ReasonFor(Removal removal) => RemovalContext.PlaceholderReason;

    /// <summary>A centre that has to be open for the step to be repeated. The backup may lack it.</summary>
    OrganisationId? RequiredOpenCentre(Removal removal) => null;

    /// <summary>
    /// Who has to write the item again, now that these texts are erased; null if it shows none of them.
    /// </summary>
    OrganisationId? OrganisationThatMustRewrite(TState state, ImmutableArray<string> hashes, string id) => null;
}

/// <summary>What one command changes.</summary>
internal sealed record Transition<TState, TEvent>(
    TState Before,
    ImmutableArray<TEvent> Events,
    TState After,
    Caller By,
    DateOnly Today
);

/// <summary>The stream in which a step is repeated, and the current time.</summary>
internal sealed record RemovalContext(string Stream, DateTimeOffset Now)
{
    /// <summary>Stands in for the reason that staff gave, which is lost. Events can name its hash.</summary>
    public static StoredText PlaceholderReason { get; } =
        StoredTextFactory.FromBody("Begrunnelsen gikk tapt ved en teknisk feil.");

    public string ResourceId => GrainAccess.IdOfStream(Stream);

    public DateOnly Today => Oslo.DayOf(Now);
}
