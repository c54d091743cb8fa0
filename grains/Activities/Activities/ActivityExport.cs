using NetworkBackend.Changes;

namespace NetworkBackend.Activities;

/// <summary>The activities in exports.</summary>
internal sealed class ActivityExport(ExportedStates<Activity, ActivityEvent> activities, IEventStore store)
    : IExportSource<ActivityView>
{
    public Task<ExportSlice<ActivityView>> ReadSlice(ExportRange range, CancellationToken cancellation) =>
        activities.ReadPublicSlice(
            range,
            it => it.IsListed,
            async exported =>
                ActivityViews.Of(
                    new ActivityId(exported.Id),
                    exported.State,
                    exported.State.ReasonHash is { } reason
                        ? (await store.ReadTexts(exported.Stream, [reason], cancellation))
                            .GetValueOrDefault(reason)
                            ?.Body
                        : null,
                    Caller.Public
                ),
            _ => 0,
            cancellation
        );
}
