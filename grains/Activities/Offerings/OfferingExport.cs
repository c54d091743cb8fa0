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
            async it =>
            {
                var texts = await store.ReadTexts(it.Stream, [.. OfferingTexts.In(it.Now.Facts!)], cancellation);
                return new OfferingView(
                    new(it.Id),
                    it.Version,
                    it.Then.Owner,
                    it.Then.State,
                    OfferingTexts.Whole(it.Now.Facts!, hash => texts.GetValueOrDefault(hash)),
                    it.Then.Changed,
                    OfferingCounts.Years(it.Then.Counts, Oslo.DayOf(clock.GetUtcNow())),
                    []
                );
            },
            it => it.Facts.Texts.Sum(text => text.Title.Length + text.Body.Length),
            cancellation
        );
}
