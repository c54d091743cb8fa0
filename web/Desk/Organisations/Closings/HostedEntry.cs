using NetworkBackend.Agendas;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>Another organisation's activity or group in the centre's house.</summary>
/// <param name="Title">Null if it is unlisted, or only for members.</param>
/// <param name="Days">Its coming times in the period that was asked for, at least one.</param>
public sealed record HostedEntry(OrganisationId Owner, string? Title, ImmutableArray<HostedDay> Days)
{
    internal static async Task<ImmutableArray<HostedEntry>> Load(
        DeskRequest request,
        DateOnly first,
        DateOnly last,
        CancellationToken cancellation
    )
    {
        var mentions = await request.Context.Grains.PartnerConsent.List(
            request.By,
            request.Organisation,
            state: null,
            cancellation
        );
        return
        [
            .. from mention in mentions
            where mention is { IsHost: true, HasLeft: false, IsDeclined: false }
            let days = mention.Days.RemoveAll(it =>
                it.IsCancelled || DayOf(it.Starts) > last || DayOf(it.Ends.AddTicks(-1)) < first
            )
            where !days.IsEmpty
            select new HostedEntry(mention.Owner, mention.Title, days),
        ];
    }

    private static DateOnly DayOf(DateTimeOffset time) => DateOnly.FromDateTime(NorwegianDates.ToLocal(time));
}
