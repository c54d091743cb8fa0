using NetworkBackend.Shared.Calendars;

namespace NetworkBackend.Offerings;

/// <summary>Creates a centre's offerings from a list, and leaves out duplicates.</summary>
/// <remarks>
/// Not reentrant: of two colleagues who send the same list, the second must see what the first has added.
/// It stores nothing, because the offerings themselves say how far an import came.
/// </remarks>
[GrainType("offering-import")]
internal sealed class OfferingImportGrain(TimeProvider clock) : Grain, IOfferingImportGrain
{
    private const int AtOnce = 8;
    private const int PageSize = 500;

    private OrganisationId CentreId => new(GrainAccess.IdOf(this.GetPrimaryKeyString()));

    public Task<ImmutableArray<Outcome<OfferingView>>> Import(
        Command command,
        ImmutableArray<ListedOffering> list,
        bool publish,
        CancellationToken cancellation
    ) => CreateMissingOfferings(command.By, list, publish, id => command.Step(id.Value));

    public async Task<Outcome<OfferingView>> Add(
        Command command,
        ListedOffering offering,
        bool publish,
        CancellationToken cancellation
    ) => (await CreateMissingOfferings(command.By, [offering], publish, _ => command))[0];

    public async Task<ImmutableArray<OfferingMatch>> Compare(
        Caller by,
        ImmutableArray<OfferingFacts> list,
        CancellationToken cancellation
    ) => FindDuplicates(list, await LoadStoredOfferings(by, cancellation));

    /// <summary>Cannot be cancelled: a browser that leaves must not leave half a list behind.</summary>
    private async Task<ImmutableArray<Outcome<OfferingView>>> CreateMissingOfferings(
        Caller by,
        ImmutableArray<ListedOffering> list,
        bool publish,
        Func<OfferingId, Command> commandFor
    )
    {
        // Others are refused by each offering, and learn nothing about duplicates.
        var storedOfferings = by.MayEditFor(CentreId) ? await LoadStoredOfferings(by, CancellationToken.None) : [];
        var matches = FindDuplicates([.. list.Select(it => it.Facts)], storedOfferings);
        List<Outcome<OfferingView>> results = [];
        foreach (var batch in list.Zip(matches).Chunk(AtOnce))
        {
            results.AddRange(await Task.WhenAll(batch.Select(it => Create(it.First, it.Second))));
        }

        return [.. results];

        async Task<Outcome<OfferingView>> Create(ListedOffering listed, OfferingMatch match)
        {
            var (id, facts) = listed;
            var isRepeatedCommand = storedOfferings.Exists(it => it.Id == id);
            return match == OfferingMatch.Duplicate && !isRepeatedCommand
                ? OfferingRefusals.Duplicate
                : await GrainFactory
                    .Offering(id)
                    .Create(commandFor(id), CentreId, facts, publish, CancellationToken.None);
        }
    }

    private ImmutableArray<OfferingMatch> FindDuplicates(
        ImmutableArray<OfferingFacts> list,
        List<OfferingView> storedOfferings
    )
    {
        var current = storedOfferings.Where(it => it.State != OfferingState.Ended).Select(it => it.Facts);
        return DuplicateOfferings.Find(list, current, Oslo.DayOf(clock.GetUtcNow()));
    }

    private async Task<List<OfferingView>> LoadStoredOfferings(Caller by, CancellationToken cancellation)
    {
        List<OfferingView> allOfferings = [];
        ImmutableArray<OfferingView> page;
        do
        {
            page = await GrainFactory.OfferingQueries.List(
                by,
                CentreId,
                allOfferings.LastOrDefault()?.Id.Value,
                PageSize,
                cancellation
            );
            allOfferings.AddRange(page);
        } while (page.Length == PageSize);

        return allOfferings;
    }
}
