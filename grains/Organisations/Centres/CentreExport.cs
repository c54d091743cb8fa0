using NetworkBackend.Changes;
using NetworkBackend.OpenDoors;

namespace NetworkBackend.Centres;

/// <summary>The centres in exports. A centre whose name was erased later is left out; the change log has its corrected profile.</summary>
internal sealed class CentreExport(
    HistoricalStates<Centre, CentreEvent> centres,
    IGrainFactory grains,
    TimeProvider clock
) : IExported<CentreView>
{
    public async Task<ExportSlice<CentreView>> Read(ExportRange range, CancellationToken cancellation)
    {
        var slice = await centres.Slice(
            range,
            it => it.Profile is not { Name: "" },
            it => CentreQueries.View(new(it.Id), it.Version, it.Then, clock),
            cancellation
        );
        if (slice.Items.IsEmpty)
        {
            return slice;
        }

        var hours = await grains.DoorQueries.Summaries(null, clock.GetUtcNow(), cancellation);
        return slice with { Items = [.. slice.Items.Select(it => it.With(hours))] };
    }
}
