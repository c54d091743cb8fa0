using NetworkBackend.Activities;
using NetworkBackend.Offerings;

namespace NetworkBackend.Agendas;

/// <summary>Finds the offering or activity that a program means by its own id, and passes on what it wants.</summary>
/// <remarks>Not reentrant: of two requests with a new id, the second must find what the first has created.</remarks>
[GrainType("external-programme")]
internal sealed class ExternalProgrammeGrain(ExternalItems items, TimeProvider clock) : Grain, IExternalProgrammeGrain
{
    private OrganisationId Owner => new(GrainAccess.IdOf(this.GetPrimaryKeyString()));

    public Task<Outcome<ExternalItemResult>> SyncOffering(
        Command command,
        ExternalItemKey key,
        WantedOffering wanted,
        CancellationToken cancellation
    ) =>
        Send(
            command.By,
            key,
            (id, it) => GrainFactory.Offering(new OfferingId(id)).Reconcile(command, it, wanted, cancellation),
            async id => (await GrainFactory.Offering(new OfferingId(id)).Get(command.By, cancellation)).Refusal,
            cancellation
        );

    public Task<Outcome<ExternalItemResult>> SyncActivity(
        Command command,
        ExternalItemKey key,
        WantedActivity wanted,
        CancellationToken cancellation
    ) =>
        Send(
            command.By,
            key,
            (id, it) => GrainFactory.Activity(new ActivityId(id)).Reconcile(command, it, wanted, cancellation),
            async id => (await GrainFactory.Activity(new ActivityId(id)).Get(command.By, cancellation)).Refusal,
            cancellation
        );

    public async Task<Outcome<ImmutableArray<ExternalItem>>> List(
        Caller by,
        ExternalItemQuery query,
        CancellationToken cancellation
    ) =>
        by.MayEditFor(Owner)
            ? await items.List(Owner, query, clock.Now(), cancellation)
            : ExternalItemRefusals.NotAnEditor;

    private async Task<Outcome<ExternalItemResult>> Send(
        Caller by,
        ExternalItemKey key,
        Func<string, Reconciliation, Task<Outcome<Reconciled>>> reconcile,
        Func<string, Task<Refusal?>> checkExists,
        CancellationToken cancellation
    )
    {
        if (!by.MayEditFor(Owner))
        {
            return ExternalItemRefusals.NotAnEditor;
        }

        var knownId = await items.Find(Owner, key, cancellation);
        if (key.AdoptedId is { } adopted && adopted != knownId)
        {
            // The next request with the item's earlier id would double it.
            var isTaken = knownId is not null || await items.HasExternalId(Owner, adopted, cancellation);
            var refusal = isTaken ? ExternalItemRefusals.Taken : await checkExists(adopted);
            if (refusal is not null)
            {
                return refusal;
            }
        }

        var id = knownId ?? key.AdoptedId ?? key.NewId;
        Reconciliation reconciliation = new(Owner, ProgrammeSender.Program)
        {
            NewExternalId = knownId is null ? key.ExternalId : null,
        };
        var outcome = await reconcile(id, reconciliation);
        return outcome.Select(it => new ExternalItemResult(id, it));
    }
}
