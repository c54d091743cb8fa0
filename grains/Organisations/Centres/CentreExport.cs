using NetworkBackend.Changes;
using NetworkBackend.OpeningHours;

namespace NetworkBackend.Centres;

/// <summary>The centres in exports.</summary>
internal sealed class CentreExport(
    ExportedStates<Centre, CentreEvent> centres,
    IGrainFactory grains,
    TimeProvider clock
) : IExportSource<CentreView>
{
    public async Task<ExportSlice<CentreView>> ReadSlice(ExportRange range, CancellationToken cancellation)
    {
        var slice = await centres.ReadPublicSlice(
            range,
            isPublic: _ => true,
            it => CentreQueries.ToView(new OrganisationId(it.Id), it.Version, it.State, clock),
            cancellation
        );
        if (slice.Items.IsEmpty)
        {
            return slice;
        }

        var hours = await grains.OpeningHoursQueries.ListSummaries(null, clock.GetUtcNow(), cancellation);
        return slice with { Items = [.. slice.Items.Select(it => it.WithComputedHours(hours))] };
    }
}
