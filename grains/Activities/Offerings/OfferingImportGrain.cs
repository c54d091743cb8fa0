using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Offerings;

/// <summary>Sends the entries of a centre's list to their offerings and activities, and leaves out duplicates.</summary>
/// <remarks>
/// Not reentrant: of two colleagues who send the same list, the second must see what the first has added.
/// It stores nothing, because the items themselves say how far an import came.
/// </remarks>
[GrainType("offering-import")]
internal sealed class OfferingImportGrain(TimeProvider clock) : Grain, IOfferingImportGrain
{
    /// <summary>Entries that are sent together share their commits.</summary>
    private const int AtOnce = 50;
    private const int PageSize = 500;

    private OrganisationId CentreId => new(GrainAccess.IdOf(this.GetPrimaryKeyString()));

    private DateOnly Today => Oslo.DayOf(clock.GetUtcNow());

    /// <remarks>Cannot be cancelled: a browser that leaves must not leave half a list behind.</remarks>
    public async Task<ImmutableArray<Refusal?>> ImportOfferings(
        Command command,
        ImmutableArray<ListEntry> list,
        CancellationToken cancellation
    )
    {
        var storedOfferings = await LoadCurrentOfferings(command.By);

        // Before the first write, so that the result does not depend on which entries share a batch.
        var areDuplicates = await ForEachInBatches(list, entry => IsDuplicate(command.By, entry, storedOfferings));
        var duplicates = list.Where((_, index) => areDuplicates[index]).Select(it => it.Id).ToHashSet();
        return await ForEachInBatches(list, async entry =>
            duplicates.Contains(entry.Id) ? null : await Reconcile(command.Step(entry.Id), entry)
        );
    }

    public async Task<Outcome<OfferingView>> AddOffering(
        Command command,
        ListedOffering offering,
        bool publish,
        CancellationToken cancellation
    )
    {
        var (id, facts) = offering;
        var storedOfferings = await LoadCurrentOfferings(command.By);
        var isRepeatedCommand = storedOfferings.Any(it => it.Id == id);
        return !isRepeatedCommand && DuplicateOfferings.Contain(storedOfferings, facts, Today)
            ? OfferingRefusals.Duplicate
            : await GrainFactory.Offering(id).Create(command, CentreId, facts, publish, CancellationToken.None);
    }

    public Task<ImmutableArray<Outcome<ProgrammeComparison>>> PreviewImport(
        Caller by,
        ImmutableArray<ListEntry> list,
        CancellationToken cancellation
    )
    {
        Reconciliation fromList = new(CentreId, ProgrammeSender.List);
        return ForEachInBatches(list, entry =>
            entry.Group is { } group
                ? GrainFactory
                    .Offering(new OfferingId(entry.Id))
                    .PreviewReconciliation(by, fromList, group, cancellation)
                : GrainFactory
                    .Activity(new ActivityId(entry.Id))
                    .PreviewReconciliation(by, fromList, entry.Activity!, cancellation)
        );
    }

    private static async Task<ImmutableArray<T>> ForEachInBatches<T>(
        ImmutableArray<ListEntry> list,
        Func<ListEntry, Task<T>> send
    )
    {
        List<T> results = [];
        foreach (var batch in list.Chunk(AtOnce))
        {
            results.AddRange(await Task.WhenAll(batch.Select(send)));
        }

        return [.. results];
    }

    private async Task<Refusal?> Reconcile(Command command, ListEntry entry)
    {
        Reconciliation fromList = new(CentreId, ProgrammeSender.List) { Ticked = entry.Ticked };
        var outcome = entry.Group is { } group
            ? await GrainFactory
                .Offering(new OfferingId(entry.Id))
                .Reconcile(command, fromList, group, CancellationToken.None)
            : await GrainFactory
                .Activity(new ActivityId(entry.Id))
                .Reconcile(command, fromList, entry.Activity!, CancellationToken.None);
        return outcome.Refusal;
    }

    private async Task<bool> IsDuplicate(Caller by, ListEntry entry, ImmutableArray<OfferingView> storedOfferings) =>
        entry.Group is { } group
            ? DuplicateOfferings.Contain(storedOfferings, group, Today)
            : await HasActivity(by, entry.Activity!);

    /// <summary>True if the centre has an activity with a new one's title, start and place.</summary>
    private async Task<bool> HasActivity(Caller by, WantedActivity wanted)
    {
        if (wanted is not { Title: { } title, Time.Starts.Local: { } local } || !by.MayEditFor(CentreId))
        {
            return false;
        }

        var starts = Oslo.InstantOfLocalTime(local);
        ActivityFilter filter = new(CentreId, Network: null, Kind: null, State: null, starts, starts.AddMinutes(1));
        var found = await GrainFactory.ActivityQueries.List(by, filter, before: null, PageSize, CancellationToken.None);
        return found.Any(it =>
            it.State != ActivityState.Cancelled
            && it.Profile.Title.Equals(title, StringComparison.OrdinalIgnoreCase)
            && (it.Profile.Place ?? "").StartsWith(wanted.Place ?? "", StringComparison.Ordinal)
        );
    }

    /// <summary>Others than its editors are refused by each offering, and learn nothing about duplicates.</summary>
    private async Task<ImmutableArray<OfferingView>> LoadCurrentOfferings(Caller by) =>
        by.MayEditFor(CentreId)
            ? await GrainFactory.OfferingQueries.ListUnended(by, CentreId, CancellationToken.None)
            : [];
}
