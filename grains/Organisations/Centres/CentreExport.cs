using NetworkBackend.Changes;
using NetworkBackend.OpenDoors;

namespace NetworkBackend.Centres;

/// <summary>
/// The centres in exports. A centre whose name was erased later is left out; the change log has its corrected profile.
/// </summary>
internal sealed class CentreExport(
    HistoricalStates<Centre, CentreEvent> centres,
    IGrainFactory grains,
    TimeProvider clock
) : IExportSource<CentreView>
{
    public async Task<ExportSlice<CentreView>> ReadSlice(ExportRange range, CancellationToken cancellation)
    {
        var slice = await centres.ReadPublicSlice(
            range,
            it => it.Profile is not { Name: "" },
            it => CentreQueries.ToView(new OrganisationId(it.Id), it.Version, it.StateAtPosition, clock),
            cancellation
        );
        if (slice.Items.IsEmpty)
        {
            return slice;
        }

        var hours = await grains.DoorQueries.Summaries(null, clock.GetUtcNow(), cancellation);
        return slice with { Items = [.. slice.Items.Select(it => it.WithComputedHours(hours))] };
    }
}
