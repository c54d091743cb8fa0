using System.Collections.Immutable;
using NetworkBackend.Agendas;
using NetworkBackend.Callers;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Activities;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>The model of the page about days on which a centre is closed or has other hours.</summary>
/// <param name="From">The first day.</param>
/// <param name="Until">The last day.</param>
/// <param name="Dates">The dates of offerings that this changes, or that go on all the same.</param>
/// <param name="Activities">The centre's activities during these days.</param>
public sealed record ShownClosing(
    DateOnly From,
    DateOnly Until,
    ImmutableArray<Occurrence> Dates,
    ImmutableArray<Occurrence> Activities
)
{
    /// <summary>The longest exception has so many days.</summary>
    private const int MostDays = 366;

    /// <summary>True if nothing is planned that the days could affect.</summary>
    public bool IsEmpty => Dates.IsEmpty && Activities.IsEmpty && Borrowers.IsEmpty;

    /// <summary>What others have in the centre's house, each with only its days in this period.</summary>
    public ImmutableArray<Mention> Borrowers { get; init; } = [];

    /// <summary>The path of its page.</summary>
    public static string AddressOf(DeskContext at, DateOnly from, DateOnly until) =>
        at.Links.Hours.Closing(OfferingForm.Machine(from), OfferingForm.Machine(until));

    /// <summary>Reads what is affected and not over.</summary>
    internal static async Task<ShownClosing> Read(
        IGrainFactory grains,
        DeskRequest request,
        DateOnly from,
        DateOnly until,
        CancellationToken cancellation
    )
    {
        var first = from < request.At.Site.Today ? request.At.Site.Today : from;
        var isOutOfRange =
            until < first || until > AgendaSelection.Latest || until.DayNumber - first.DayNumber > MostDays;
        var agenda = isOutOfRange
            ? []
            : await grains.AgendaQueries.OfStaff(request.By, request.Organisation, first, until, cancellation);
        var planned = agenda.RemoveAll(it => it.Ends <= request.At.Site.Now);
        var mentions = await grains.Mentions.List(request.By, request.Organisation, state: null, cancellation);
        var borrowers = mentions.Select(it => it with { Days = [.. it.Days.Where(IsWithin)] });
        return new(
            from,
            until,
            [.. planned.Where(it => it.Activity is null && it.Day >= first && (IsAffected(it) || GoesOn(it)))],
            [.. planned.Where(it => it is { Activity: not null, Precision: not TimePrecision.Rough })]
        )
        {
            Borrowers = [.. borrowers.Where(it => !it.Days.IsEmpty)],
        };

        bool IsWithin(HostedDay day) =>
            !day.IsCancelled && DayOf(day.Starts) <= until && DayOf(day.Ends.AddTicks(-1)) >= first;

        static DateOnly DayOf(DateTimeOffset time) => DateOnly.FromDateTime(NorwegianDates.Local(time));
    }

    internal static bool IsAffected(Occurrence date) =>
        date.Cause is OccurrenceCause.CentreClosed or OccurrenceCause.ShorterHours;

    private static bool GoesOn(Occurrence date) =>
        date.Offering!.Facts.Times.Exceptions.Any(it => it.Covers(date.Day) && it.DespiteClosing);
}

/// <summary>Names what closing a centre affects, and lets staff say what goes on all the same.</summary>
internal sealed class ClosingPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("closingPage", "GET", DeskLinks.Routes.Hours.Closing("{from}", "{until}"), Role.Reader, renderer.Shows<ClosingPage, ShownClosing>(Read)),
        new("goOnInClosedCentre", "POST", DeskLinks.Routes.Hours.Closing("{from}", "{until}"), Role.Editor, With(Read, GoOn))
            { ButtonName = "svar", Buttons = ClosingButtons.All },
    ];

    /// <summary>Says for all dates of one offering on the page that they go on, or takes that back.</summary>
    private async Task<DeskResponse> GoOn(DeskRequest request, ShownClosing closing, CancellationToken cancellation)
    {
        var here = ShownClosing.AddressOf(request.At, closing.From, closing.Until);
        var answer = request.Text("svar");
        if (
            answer is not (ClosingButtons.GoAhead or ClosingButtons.Undo)
            || !OfferingId.TryFrom(request.Text("tilbud"), out var id)
        )
        {
            return DeskResponse.To(here);
        }

        var days = closing
            .Dates.Where(date => date.Offering!.Id == id)
            .Select(date => date.Day)
            .Distinct()
            .ToImmutableArray();
        if (days.IsEmpty || request.Has(PersonalDataQuestion.Correct))
        {
            return DeskResponse.To(here);
        }

        var house = closing.Dates.First(it => it.Offering!.Id == id).Offering!.Facts.Place.Location?.Centre;
        if (answer == ClosingButtons.GoAhead && await HostQuestion.Ask(renderer, request, house, here) is { } aboutHost)
        {
            return aboutHost;
        }

        PlannedChange planned = new(
            request.Organisation,
            id,
            ClosedDays: days,
            GoesOn: answer == ClosingButtons.GoAhead
        );
        if (await ChangeQuestion.Ask(renderer, request, planned, cancellation) is { } question)
        {
            return question;
        }

        var done = await grains.Offering(id).GoOn(request.Command(), days, planned.GoesOn, cancellation);
        return done.Succeeded
            ? DeskResponse.To(
                here,
                answer == ClosingButtons.GoAhead ? OfferingMessages.GoesAhead : SharedMessages.Saved
            )
            : await renderer.Desk<ClosingPage>(request.At.With(done.Refusal), closing);
    }

    private async Task<ShownClosing?> Read(DeskRequest request, CancellationToken cancellation) =>
        HoursForm.Day(request.Values["from"]) is { } from
        && HoursForm.Day(request.Values["until"]) is { } until
        && from <= until
            ? await ShownClosing.Read(grains, request, from, until, cancellation)
            : null;
}
