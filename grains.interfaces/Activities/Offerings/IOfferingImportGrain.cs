using NetworkBackend.Agendas;
using Orleans.Concurrency;

namespace NetworkBackend.Offerings;

/// <summary>An offering to add.</summary>
/// <param name="Id">The id that it gets. A repeated command gives the same one.</param>
/// <param name="Facts">What the centre says about it.</param>
[GenerateSerializer, Immutable, Alias("listed-offering")]
public sealed partial record ListedOffering(OfferingId Id, OfferingFacts Facts);

/// <summary>How a list wants one group or one activity to be. With a title, it is new.</summary>
/// <param name="Id">The id of the offering or the activity. A repeated command gives a new one the same id.</param>
/// <param name="Group">The wanted group; null for an activity.</param>
/// <param name="Activity">The wanted activity; null for a group.</param>
[GenerateSerializer, Immutable, Alias("list-entry")]
public sealed partial record ListEntry(string Id, WantedOffering? Group, WantedActivity? Activity)
{
    /// <summary>The changes to an existing item that staff have ticked.</summary>
    [Id(0)]
    public ImmutableArray<ProgrammeField> Ticked { get; init; } = [];
}

/// <summary>Brings a centre's programme in line with a list. Keyed by <see cref="OrganisationId"/>.</summary>
[Alias("offering-import"), GrainKey<OrganisationId>('o')]
public interface IOfferingImportGrain : IGrainWithStringKey
{
    /// <summary>
    /// Saves each entry, or refuses it alone. A new one that the centre has got meanwhile counts as saved. For the
    /// centre's editors. Once begun, it goes on without its caller. After a crash, the same list saves what is missing.
    /// </summary>
    /// <returns>For each entry in the same order, why it was refused; null if it was saved.</returns>
    [Alias("import"), ResponseTimeout("00:01:00")]
    Task<ImmutableArray<Refusal?>> ImportOfferings(
        Command command,
        ImmutableArray<ListEntry> list,
        CancellationToken cancellation
    );

    /// <summary>
    /// Creates an offering, or refuses it with <c>offering.duplicate</c>. Its command is that of
    /// <see cref="IOfferingGrain.Create"/>.
    /// </summary>
    [Alias("add"), ResponseTimeout("00:01:00")]
    Task<Outcome<OfferingView>> AddOffering(
        Command command,
        ListedOffering offering,
        bool publish,
        CancellationToken cancellation
    );

    /// <summary>
    /// Compares entries with the items that they name, in the same order. It only reads, so it waits for no import.
    /// </summary>
    [Alias("compare"), AlwaysInterleave]
    Task<ImmutableArray<Outcome<ProgrammeComparison>>> PreviewImport(
        Caller by,
        ImmutableArray<ListEntry> list,
        CancellationToken cancellation
    );
}
