using NetworkBackend.Changes;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Offerings;

/// <summary>The offerings in exports, with their current texts, because earlier ones are erased.</summary>
internal sealed class OfferingExport(
    HistoricalStates<Offering, OfferingEvent> offerings,
    IEventStore store,
    TimeProvider clock
) : IExported<OfferingView>
{
    public Task<ExportSlice<OfferingView>> Read(ExportRange range, CancellationToken cancellation) =>
        offerings.Slice(
            range,
            it => it.IsPublic,
            async past =>
            {
                var texts = await store.ReadTexts(past.Stream, [.. OfferingTexts.In(past.Now.Facts!)], cancellation);
                return new OfferingView(
                    new(past.Id),
                    past.Version,
                    past.Then.Owner,
                    past.Then.State,
                    OfferingTexts.Whole(past.Now.Facts!, hash => texts.GetValueOrDefault(hash)),
                    past.Then.Changed,
                    OfferingCounts.Years(past.Then.Counts, Oslo.DayOf(clock.GetUtcNow())),
                    Counts: []
                );
            },
            sizeOfTexts: it => it.Facts.Texts.Sum(text => text.Title.Length + text.Body.Length),
            cancellation
        );
}
