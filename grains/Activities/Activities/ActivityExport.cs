using NetworkBackend.Changes;

namespace NetworkBackend.Activities;

/// <summary>
/// The activities in exports. One without a title had it erased after the position: the change log has the correction.
/// </summary>
internal sealed class ActivityExport(HistoricalStates<Activity, ActivityEvent> activities, IEventStore store)
    : IExportSource<ActivityView>
{
    public Task<ExportSlice<ActivityView>> ReadSlice(ExportRange range, CancellationToken cancellation) =>
        activities.ReadPublicSlice(
            range,
            it => it.IsListed && it.Facts is not { Profile.Title: "" },
            async past =>
                ActivityViews.Of(
                    new ActivityId(past.Id),
                    past.StateAtPosition,
                    past.StateAtPosition.ReasonHash is { } reason
                        ? (await store.ReadTexts(past.Stream, [reason], cancellation)).GetValueOrDefault(reason)?.Body
                        : null,
                    Caller.Public
                ),
            _ => 0,
            cancellation
        );
}
