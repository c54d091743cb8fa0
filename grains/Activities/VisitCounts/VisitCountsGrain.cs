using NetworkBackend.Agendas;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.VisitCounts;

/// <summary>Holds how many visited a centre's house, and the monthly totals of its groups.</summary>
[GrainType("visit-counts")]
internal sealed class VisitCountsGrain(
    IJournal<VisitBook, VisitEvent> journal,
    ProgrammeRows programme,
    TimeProvider clock
) : EventSourcedGrain<VisitBook, VisitEvent>(journal), IVisitCountsGrain
{
    private OrganisationId Id => new(IdText);

    public async Task<Outcome<VisitYear>> RecordCounts(
        Command command,
        ImmutableArray<VisitCountChange> changes,
        CancellationToken cancellation
    )
    {
        var context = await LoadContext(command.By, cancellation);
        if (changes.Any(it => it.Tally.Offering is not null))
        {
            var groups = await programme.LoadOfferings(command.By, Id, cancellation);
            context = context with { OwnGroups = [.. groups.Select(it => it.Id)] };
        }

        var year = changes.Select(it => it.Tally.First.Year).DefaultIfEmpty(context.Today.Year).Max();
        return await Execute(
            command,
            it => it.Count(context, changes),
            after => after.State.SumYear(year, context.Today),
            cancellation
        );
    }

    public async Task<Outcome<VisitYear>> Get(Caller by, int? year, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        var context = await LoadContext(by, cancellation);
        return current.State.ReadYear(context, year ?? context.Today.Year);
    }

    private async Task<VisitContext> LoadContext(Caller by, CancellationToken cancellation)
    {
        var isCentre = Exists || (await GrainFactory.CentreQueries.ListUnknownIds([Id], cancellation)).IsEmpty;
        return new(by, Id, isCentre, Oslo.DayOf(clock.GetUtcNow()));
    }
}
