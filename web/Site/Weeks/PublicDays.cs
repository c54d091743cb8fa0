using NetworkBackend.Agendas;
using NetworkBackend.OpeningHours;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Offerings;

namespace NetworkBackend.Web.Weeks;

/// <summary>A centre's public programme and hours on some days. It is read as the public, whoever asks.</summary>
/// <param name="Hours">Each day's hours; empty if the centre has none.</param>
public sealed record PublicDays(
    OrganisationId Centre,
    DayRange Range,
    ImmutableArray<WeekRow> Rows,
    ImmutableArray<StatedDay> Hours
)
{
    private const int PageSize = 500;

    internal static async Task<PublicDays> Load(
        IGrainFactory grains,
        SiteContext at,
        OrganisationId centre,
        DayRange range,
        CancellationToken cancellation
    )
    {
        AgendaSelection selection = new(range.First, range.Last) { Centres = [centre], WithDropped = true };
        var occurrences = await ReadAll(grains, selection, cancellation);
        occurrences.RemoveAll(it => it.Day > range.Last || (it.Day < range.First && !it.LastsDays));

        AgendaSelection afterwards = new(range.Last.AddDays(1), range.Last.AddYears(1))
        {
            Centres = [centre],
            WithoutCancelled = true,
            IsFirstOfEach = true,
        };
        var later = occurrences.Any(it => it.IsCancelled) ? await ReadAll(grains, afterwards, cancellation) : [];
        var takingPlace = occurrences.Concat(later).Where(it => !it.IsCancelled).ToLookup(ItemOf);

        var rows =
            from occurrence in occurrences
            let resumption = takingPlace[ItemOf(occurrence)].FirstOrDefault(it => it.Day > occurrence.Day)
            select WeekRow.Of(occurrence, at, centre, range.First, resumption);
        var hours = await grains.OpeningHoursQueries.ListDays(centre, range.First, range.Last, cancellation);
        return new(centre, range, [.. rows], hours);
    }

    internal StatedDay? HoursOn(DateOnly day) => Hours.FirstOrDefault(it => it.Hours.Date == day);

    private static string ItemOf(Occurrence occurrence) =>
        occurrence.Offering?.Id.Value ?? occurrence.Activity!.Id.Value;

    private static async Task<List<Occurrence>> ReadAll(
        IGrainFactory grains,
        AgendaSelection selection,
        CancellationToken cancellation
    )
    {
        List<Occurrence> occurrences = [];
        AgendaCursor? next = null;
        do
        {
            var page = await grains.AgendaQueries.ListOccurrences(selection, next, PageSize, cancellation);
            occurrences.AddRange(page.Items);
            next = page.Next;
        } while (next is not null);

        return occurrences;
    }
}
