using NetworkBackend.DeclaredTexts;
using Orleans.Concurrency;

namespace NetworkBackend.Agendas;

/// <summary>
/// The offerings and activities that programs send for an owner, by their own ids. Keyed by
/// <see cref="OrganisationId"/>. For the owner's editors.
/// </summary>
[Alias("external-programme"), GrainKey<OrganisationId>('o')]
public interface IExternalProgrammeGrain : IGrainWithStringKey
{
    /// <summary>Creates, adopts, changes or ends the offering with a program's id. Idempotent.</summary>
    [Alias("send-offering")]
    Task<Outcome<ExternalItemResult>> SyncOffering(
        Command command,
        ExternalItemKey key,
        WantedOffering wanted,
        CancellationToken cancellation
    );

    /// <summary>The same for an activity.</summary>
    [Alias("send-activity")]
    Task<Outcome<ExternalItemResult>> SyncActivity(
        Command command,
        ExternalItemKey key,
        WantedActivity wanted,
        CancellationToken cancellation
    );

    /// <summary>Returns the items of one kind, by their ids here. It only reads, so it waits for no sending.</summary>
    [Alias("list"), AlwaysInterleave]
    Task<Outcome<ImmutableArray<ExternalItem>>> List(
        Caller by,
        ExternalItemQuery query,
        CancellationToken cancellation
    );
}

/// <summary>Which item a program means.</summary>
/// <param name="ExternalId">Its id in the program.</param>
/// <param name="NewId">The id here that it gets if it is new.</param>
/// <param name="AdoptedId">The id here of an existing item that takes the program's id; null for none.</param>
[GenerateSerializer, Immutable, Alias("external-item-key")]
public sealed partial record ExternalItemKey([field: Verbatim] string ExternalId, string NewId, string? AdoptedId);

/// <summary>What sending an item did.</summary>
/// <param name="Id">Its id here.</param>
[GenerateSerializer, Immutable, Alias("external-item-result")]
public sealed partial record ExternalItemResult(string Id, Reconciled Reconciled);

/// <summary>A page of the items that programs have sent.</summary>
/// <param name="OfActivities">True for activities, false for offerings.</param>
/// <param name="IncludesPast">True to include what has ended, is cancelled or has begun.</param>
/// <param name="After">The id here after which the page begins; null for the first page.</param>
/// <param name="Limit">The largest number of items.</param>
[GenerateSerializer, Immutable, Alias("external-item-query")]
public sealed partial record ExternalItemQuery(bool OfActivities, bool IncludesPast, string? After, int Limit);

/// <summary>An item that a program has sent.</summary>
/// <param name="ExternalId">Its id in the program.</param>
/// <param name="Id">Its id here.</param>
/// <param name="IsOff">True if it has ended, or is paused, postponed or cancelled.</param>
[GenerateSerializer, Immutable, Alias("external-item")]
public sealed partial record ExternalItem(string ExternalId, string Id, bool IsOff);
