using System.Collections.Immutable;
using NetworkBackend.Agendas;
using NetworkBackend.Callers;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>The model of the page about days on which a centre is closed or has other hours.</summary>
/// <param name="From">The first day.</param>
/// <param name="Until">The last day.</param>
/// <param name="Dates">The dates of offerings that this changes, or that go on all the same.</param>
/// <param name="Activities">The centre's activities during these days.</param>
public sealed record ShownClosing(DateOnly From, DateOnly Until, ImmutableArray<Occurrence> Dates, ImmutableArray<Occurrence> Activities)
{
    /// <summary>The longest exception has so many days.</summary>
    private const int MostDays = 366;

    /// <summary>True if nothing is planned that the days could affect.</summary>
    public bool IsEmpty => Dates.IsEmpty && Activities.IsEmpty;

    /// <summary>The path of its page.</summary>
    public static string AddressOf(DeskContext at, DateOnly from, DateOnly until) =>
        $"{at.Home}/{HoursPages.Path}/stengt/{OfferingForm.Machine(from)}/{OfferingForm.Machine(until)}";

    /// <summary>Reads what is affected and not over.</summary>
    internal static async Task<ShownClosing> Read(IGrainFactory grains, DeskRequest it, DateOnly from, DateOnly until, CancellationToken cancellation)
    {
        var first = from < it.At.Site.Today ? it.At.Site.Today : from;
        var planned = until < first || until > AgendaSelection.Latest || until.DayNumber - first.DayNumber > MostDays ? []
            : (await grains.AgendaQueries.OfStaff(it.By, it.Organisation, first, until, cancellation)).RemoveAll(one => one.Ends <= it.At.Site.Now);
        return new(
            from, until, [.. planned.Where(one => one.Activity is null && one.Day >= first && (IsAffected(one) || GoesOn(one)))],
            [.. planned.Where(one => one is { Activity: not null, Precision: not TimePrecision.Rough })]);
    }

    internal static bool IsAffected(Occurrence date) => date.Cause is OccurrenceCause.CentreClosed or OccurrenceCause.ShorterHours;

    private static bool GoesOn(Occurrence date) => date.Offering!.Facts.Times.Exceptions.Any(it => it.Covers(date.Day) && it.DespiteClosing);
}

/// <summary>Names what closing a centre affects, and lets staff say what goes on all the same.</summary>
internal sealed class ClosingPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
    [
        new("closingPage", "GET", "/desk/{organisation}/apningstider/stengt/{from}/{until}", Role.Reader, Show),
        new("goOnInClosedCentre", "POST", "/desk/{organisation}/apningstider/stengt/{from}/{until}", Role.Editor, GoOn),
    ];

    private async Task<DeskResponse> Show(DeskRequest it, CancellationToken cancellation) =>
        await Read(it, cancellation) is { } closing ? await renderer.Desk<ClosingPage>(it.At, closing) : ToHours(it);

    /// <summary>Says for all dates of one offering on the page that they go on, or takes that back.</summary>
    private async Task<DeskResponse> GoOn(DeskRequest it, CancellationToken cancellation)
    {
        if (await Read(it, cancellation) is not { } closing)
        {
            return ToHours(it);
        }

        var (here, answer) = (ShownClosing.AddressOf(it.At, closing.From, closing.Until), it.Text("svar"));
        if (answer is not ("likevel" or "angre") || !OfferingId.TryFrom(it.Text("tilbud"), out var id)
            || closing.Dates.Where(date => date.Offering!.Id == id).Select(date => date.Day).Distinct().ToImmutableArray() is not { IsEmpty: false } days)
        {
            return DeskResponse.To(here);
        }

        var done = await grains.Offering(id).GoOn(it.Command(), days, answer == "likevel", cancellation);
        return done.Succeeded ? DeskResponse.To(here, answer == "likevel" ? "likevel" : "lagret")
            : await renderer.Desk<ClosingPage>(it.At.With(done.Refusal), closing);
    }

    private async Task<ShownClosing?> Read(DeskRequest it, CancellationToken cancellation) =>
        HoursForm.Day(it.Values["from"]) is { } from && HoursForm.Day(it.Values["until"]) is { } until && from <= until
            ? await ShownClosing.Read(grains, it, from, until, cancellation) : null;

    private static DeskResponse ToHours(DeskRequest it) => DeskResponse.To($"{it.At.Home}/{HoursPages.Path}");
}
