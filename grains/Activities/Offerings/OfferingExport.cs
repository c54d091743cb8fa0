using NetworkBackend.Changes;
using NetworkBackend.Shared.Calendars;

namespace NetworkBackend.Offerings;

/// <summary>The offerings in exports, with their current texts, because earlier ones are erased.</summary>
internal sealed class OfferingExport(
    HistoricalStates<Offering, OfferingEvent> offerings,
    IEventStore store,
    TimeProvider clock
) : IExportSource<OfferingView>
{
    public Task<ExportSlice<OfferingView>> ReadSlice(ExportRange range, CancellationToken cancellation) =>
        offerings.ReadPublicSlice(
            range,
            it => it.IsPublic,
            async past =>
            {
                var texts = await store.ReadTexts(
                    past.Stream,
                    [.. OfferingTexts.HashesIn(past.CurrentState.Facts!)],
                    cancellation
                );
                return new OfferingView(
                    new(past.Id),
                    past.Version,
                    past.StateAtPosition.Owner,
                    past.StateAtPosition.State,
                    OfferingTexts.WithTexts(past.CurrentState.Facts!, hash => texts.GetValueOrDefault(hash)),
                    past.StateAtPosition.Changed,
                    OfferingCounts.PastYearTotals(past.StateAtPosition.Counts, Oslo.DayOf(clock.GetUtcNow())),
                    Counts: []
                );
            },
            sizeOfTexts: it => it.Facts.Texts.Sum(text => text.Title.Length + text.Body.Length),
            cancellation
        );
}
