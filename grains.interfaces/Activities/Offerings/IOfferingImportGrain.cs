using Orleans.Concurrency;

namespace NetworkBackend.Offerings;

/// <summary>How an offering in a list compares with those that its centre has.</summary>
public enum OfferingMatch
{
    /// <summary>The centre has none with its name.</summary>
    New,

    /// <summary>The centre has one with its name, at other times or in another place.</summary>
    Namesake,

    /// <summary>The centre has it already, or the list has it further up.</summary>
    Duplicate,
}

/// <summary>An offering to import.</summary>
/// <param name="Id">The id that it gets. A repeated command gives the same one.</param>
/// <param name="Facts">What the centre says about it.</param>
[GenerateSerializer, Immutable, Alias("listed-offering")]
public sealed partial record ListedOffering(OfferingId Id, OfferingFacts Facts);

/// <summary>Adds the offerings that a centre does not have yet. Keyed by <see cref="OrganisationId"/>.</summary>
[Alias("offering-import"), GrainKey<OrganisationId>('o')]
public interface IOfferingImportGrain : IGrainWithStringKey
{
    /// <summary>
    /// Creates each offering, or refuses it alone, e.g. with <c>offering.duplicate</c>. For the centre's editors.
    /// Once begun, it goes on without its caller. After a crash, the same list adds only what is missing.
    /// </summary>
    /// <returns>One result for each offering, in the same order.</returns>
    [Alias("import"), ResponseTimeout("00:01:00")]
    Task<ImmutableArray<Outcome<OfferingView>>> Import(
        Command command,
        ImmutableArray<ListedOffering> list,
        bool publish,
        CancellationToken cancellation
    );

    /// <summary>The same for one offering. Its command is that of <see cref="IOfferingGrain.Create"/>.</summary>
    [Alias("add"), ResponseTimeout("00:01:00")]
    Task<Outcome<OfferingView>> Add(
        Command command,
        ListedOffering offering,
        bool publish,
        CancellationToken cancellation
    );

    /// <summary>
    /// Compares a list with the offerings that the caller may see. It only reads, so it waits for no import.
    /// </summary>
    [Alias("compare"), AlwaysInterleave]
    Task<ImmutableArray<OfferingMatch>> Compare(
        Caller by,
        ImmutableArray<OfferingFacts> list,
        CancellationToken cancellation
    );
}
