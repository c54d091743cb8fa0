using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>The model of the page about days on which a centre is closed or has other hours.</summary>
/// <param name="FirstDay">The first day.</param>
/// <param name="LastDay">The last day.</param>
/// <param name="AffectedOfferingDates">The dates of offerings that this changes, or that go on all the same.</param>
/// <param name="Activities">The centre's activities during these days.</param>
public sealed record ShownClosing(
    DateOnly FirstDay,
    DateOnly LastDay,
    ImmutableArray<Occurrence> AffectedOfferingDates,
    ImmutableArray<Occurrence> Activities
)
{
    /// <summary>The longest exception has so many days.</summary>
    private const int MaxDays = 366;

    /// <summary>True if nothing is planned that the days could affect.</summary>
    public bool HasNothingPlanned => AffectedOfferingDates.IsEmpty && Activities.IsEmpty && HostedForOthers.IsEmpty;

    /// <summary>What others hold on the centre's premises, each with only its days in this period.</summary>
    public ImmutableArray<Mention> HostedForOthers { get; init; } = [];

    /// <summary>The path of its page.</summary>
    public static string PagePathFor(DeskContext at, DateOnly from, DateOnly until) =>
        at.Links.Hours.ClosedPeriod(OfferingForm.FormatDateInput(from), OfferingForm.FormatDateInput(until));

    /// <summary>Reads what is affected and not over.</summary>
    internal static async Task<ShownClosing> LoadAffectedItems(
        IGrainFactory grains,
        DeskRequest request,
        DateOnly from,
        DateOnly until,
        CancellationToken cancellation
    )
    {
        var first = from < request.Context.Site.Today ? request.Context.Site.Today : from;
        var isOutOfRange =
            until < first || until > AgendaSelection.Latest || until.DayNumber - first.DayNumber > MaxDays;
        var agenda = isOutOfRange
            ? []
            : await grains.AgendaQueries.OfStaff(request.By, request.Organisation, first, until, cancellation);
        var planned = agenda.RemoveAll(it => it.Ends <= request.Context.Site.Now);
        var mentions = await grains.Mentions.List(request.By, request.Organisation, state: null, cancellation);
        var borrowers = mentions.Select(it => it with { Days = [.. it.Days.Where(IsWithin)] });
        return new(
            from,
            until,
            [
                .. planned.Where(it =>
                    it.Activity is null && it.Day >= first && (IsAffected(it) || TakesPlaceDespiteClosing(it))
                ),
            ],
            [.. planned.Where(it => it is { Activity: not null, Precision: not TimePrecision.Rough })]
        )
        {
            HostedForOthers = [.. borrowers.Where(it => !it.Days.IsEmpty)],
        };

        bool IsWithin(HostedDay day) =>
            !day.IsCancelled && DayOf(day.Starts) <= until && DayOf(day.Ends.AddTicks(-1)) >= first;

        static DateOnly DayOf(DateTimeOffset time) => DateOnly.FromDateTime(NorwegianDates.ToLocal(time));
    }

    internal static bool IsAffected(Occurrence occurrence) =>
        occurrence.Cause is OccurrenceCause.CentreClosed or OccurrenceCause.ShorterHours;

    private static bool TakesPlaceDespiteClosing(Occurrence occurrence) =>
        occurrence.Offering!.Facts.Times.Exceptions.Any(it => it.Covers(occurrence.Day) && it.DespiteClosing);
}

/// <summary>Names what closing a centre affects, and lets staff say what goes on all the same.</summary>
internal sealed class ClosingPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("closingPage", "GET", DeskLinks.Routes.Hours.ClosedPeriod("{from}", "{until}"), Role.Reader,
            renderer.CreateShowPageHandler<ClosingPage, ShownClosing>(LoadClosing)),
        new("goOnInClosedCentre", "POST", DeskLinks.Routes.Hours.ClosedPeriod("{from}", "{until}"), Role.Editor,
            WithRouteItemOrRedirect(LoadClosing, SetOfferingDespiteClosing))
            { ButtonName = "svar", AllowedButtonValues = ClosingButtons.All },
    ];

    /// <summary>
    /// Records that all dates of one offering on the page take place although the centre is closed, or takes that back.
    /// </summary>
    private async Task<DeskResponse> SetOfferingDespiteClosing(
        DeskRequest request,
        ShownClosing closing,
        CancellationToken cancellation
    )
    {
        var here = ShownClosing.PagePathFor(request.Context, closing.FirstDay, closing.LastDay);
        var answer = request.ReadText("svar");
        if (
            answer is not (ClosingButtons.GoAhead or ClosingButtons.Undo)
            || !OfferingId.TryFrom(request.ReadText("tilbud"), out var id)
        )
        {
            return DeskResponse.Redirect(here);
        }

        var days = closing
            .AffectedOfferingDates.Where(occurrence => occurrence.Offering!.Id == id)
            .Select(occurrence => occurrence.Day)
            .Distinct()
            .ToImmutableArray();
        if (days.IsEmpty || request.HasField(PersonalDataQuestion.Correct))
        {
            return DeskResponse.Redirect(here);
        }

        var house = closing
            .AffectedOfferingDates.First(it => it.Offering!.Id == id)
            .Offering!.Facts.Place.Location?.Centre;
        if (
            answer == ClosingButtons.GoAhead
            && await HostQuestion.RenderQuestionIfNeeded(renderer, request, house, here) is { } aboutHost
        )
        {
            return aboutHost;
        }

        PlannedChange planned = new(
            request.Organisation,
            id,
            ClosedDays: days,
            GoesOn: answer == ClosingButtons.GoAhead
        );
        if (await ChangeQuestion.RenderQuestionIfNeeded(renderer, request, planned, cancellation) is { } question)
        {
            return question;
        }

        var done = await grains.Offering(id).GoOn(request.CreateCommand(), days, planned.GoesOn, cancellation);
        return done.Succeeded
            ? DeskResponse.Redirect(
                here,
                answer == ClosingButtons.GoAhead ? OfferingMessages.GoesAhead : OfferingMessages.FollowsClosing
            )
            : await renderer.RenderDeskPage<ClosingPage>(request.Context.WithError(done.Refusal), closing);
    }

    private async Task<ShownClosing?> LoadClosing(DeskRequest request, CancellationToken cancellation) =>
        HoursForm.ParseDate(request.RouteValues["from"]) is { } from
        && HoursForm.ParseDate(request.RouteValues["until"]) is { } until
        && from <= until
            ? await ShownClosing.LoadAffectedItems(grains, request, from, until, cancellation)
            : null;
}
