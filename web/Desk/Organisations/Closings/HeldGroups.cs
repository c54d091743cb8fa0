using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>A closing covers the whole day, so it would also cancel the groups that have met before it was saved.</summary>
internal static class HeldGroups
{
    /// <summary>Exempts today's groups that have met, so that they stay in calendars and can be counted.</summary>
    public static async Task<Refusal?> ExemptFrom(
        WeeklyException hours,
        DeskRequest request,
        CancellationToken cancellation
    )
    {
        var today = request.Context.Site.Today;
        if (!hours.IsClosing || !hours.Covers(today))
        {
            return null;
        }

        var grains = request.Context.Grains;
        var stored = await grains.ProgrammeQueries.Read(
            request.By,
            new(request.Organisation, today, today),
            cancellation
        );
        var dates = stored
            .OrEmpty()
            .Where(it => it is { IsInHouse: true, Occurrence.Activity: null } && it.Occurrence.Day == today);

        // An exemption is for a day, so a group that would meet again today gets none.
        var held = ProgrammeRow
            .GroupEntries(dates)
            .Where(row => row.Entries.All(it => HasMet(it, request.Context.Site.Now)));
        return await ClosingSteps.RunEach(held, row => Exempt(row.Group!));

        async Task<Refusal?> Exempt(OfferingView group)
        {
            var command = ClosingSteps.CreateCommand(request, $"held:{group.Id}", group.Version);
            var exempted = await grains.Offering(group.Id).GoOn(command, [today], goesOn: true, cancellation);
            return exempted.Refusal;
        }
    }

    private static bool HasMet(ProgrammeEntry entry, DateTimeOffset now) =>
        !entry.Occurrence.IsCancelled && (entry.Occurrence.Ends <= now || entry.Day.Attended > 0);
}
