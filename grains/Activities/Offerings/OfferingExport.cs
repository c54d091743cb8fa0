using NetworkBackend.Changes;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Offerings;

/// <summary>The offerings in exports.</summary>
internal sealed class OfferingExport(
    ExportedStates<Offering, OfferingEvent> offerings,
    IEventStore store,
    TimeProvider clock
) : IExportSource<OfferingView>
{
    public Task<ExportSlice<OfferingView>> ReadSlice(ExportRange range, CancellationToken cancellation) =>
        offerings.ReadPublicSlice(
            range,
            it => it.IsPublic,
            async exported =>
            {
                var texts = await store.ReadTexts(
                    exported.Stream,
                    [.. OfferingTexts.HashesIn(exported.State.Facts!)],
                    cancellation
                );
                return new OfferingView(
                    new(exported.Id),
                    exported.Version,
                    exported.State.Owner,
                    exported.State.State,
                    OfferingTexts.WithTexts(exported.State.Facts!, hash => texts.GetValueOrDefault(hash)),
                    exported.State.Changed,
                    OfferingCounts.PastYearTotals(exported.State.Counts, Oslo.DayOf(clock.GetUtcNow())),
                    Counts: []
                );
            },
            sizeOfTexts: it => it.Facts.Texts.Sum(text => text.Title.Length + text.Body.Length),
            cancellation
        );
}
