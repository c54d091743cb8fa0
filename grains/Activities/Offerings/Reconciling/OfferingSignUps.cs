using NetworkBackend.Activities;

namespace NetworkBackend.Offerings;

/// <summary>Finds out whether people have signed up for an offering, which they do through activities.</summary>
internal sealed class OfferingSignUps(IReadModel readModel) : ISingleton
{
    public async Task<bool> AnyForComingDates(OfferingId offering, DateTimeOffset now, CancellationToken cancellation)
    {
        var pools = await readModel.Query(
            $"""
            SELECT a.pools AS pools FROM activity_label l JOIN activity_row a ON a.id = l.activity
            WHERE l.kind = 'any.offering' AND l.value = {offering.Value} AND a.ends > {now} AND a.state <> 'cancelled'
            """,
            row => JournalJson.Read<ImmutableArray<PoolView>>(row.Text("pools")),
            cancellation
        );
        return pools.SelectMany(it => it).Any(it => it.Taken + it.Offered + it.Waiting > 0);
    }
}
