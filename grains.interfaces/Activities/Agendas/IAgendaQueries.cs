using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Offerings;
using NetworkBackend.Selections;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>Which part of the agenda is meant.</summary>
public enum AgendaPart
{
    Everything,

    /// <summary>Dates of offerings, also those that an activity gives seats.</summary>
    Offerings,
    Activities,
}

/// <summary>What somebody looks for among all that is on.</summary>
public enum Sought
{
    /// <summary>Where people can just come.</summary>
    JustCome,
    Groups,

    /// <summary>For families and friends.</summary>
    Relatives,
}

/// <summary>
/// Selects the occurrences that touch a period. Offerings that nobody has confirmed for half a year are left out,
/// unless one is named.
/// </summary>
/// <param name="From">The first day, in Norway.</param>
/// <param name="Until">The last day, inclusive.</param>
[GenerateSerializer, Immutable, Alias("agenda-selection")]
public sealed partial record AgendaSelection(DateOnly From, DateOnly Until)
{
    /// <summary>The first day that can be asked for. Times of earlier ones cannot be converted.</summary>
    public static DateOnly Earliest { get; } = new(2, 1, 1);

    /// <summary>The last day that can be asked for.</summary>
    public static DateOnly Latest { get; } = new(9997, 12, 31);

    /// <summary>Which part is meant.</summary>
    [Id(0)]
    public AgendaPart Part { get; init; }

    /// <summary>What is selected within the days.</summary>
    [Id(1)]
    public Selection Selection { get; init; } = Selection.All;

    /// <summary>
    /// The selection's place: what is within its radius, and what is online. An unknown one selects everything.
    /// </summary>
    public string? Place
    {
        get => Selection.Place;
        init => Selection = Selection with { Place = value };
    }

    /// <summary>The selection's centres; empty for all.</summary>
    public ImmutableArray<OrganisationId> Centres
    {
        get => Selection.Centres;
        init => Selection = Selection with { Centres = value };
    }

    /// <summary>Only dates of this offering.</summary>
    [Id(2)]
    public OfferingId? Offering { get; init; }

    /// <summary>Only activities, and only those that <see cref="Place"/> would select.</summary>
    [Id(3)]
    public string? Venue { get; init; }

    /// <summary>Only what somebody looks for.</summary>
    [Id(4)]
    public Sought? Sought { get; init; }

    /// <summary>True to leave out what is over.</summary>
    [Id(5)]
    public bool IsFromNow { get; init; }

    /// <summary>True to leave out what is cancelled.</summary>
    [Id(6)]
    public bool WithoutCancelled { get; init; }

    /// <summary>True to include activities of which only the month or the year is known.</summary>
    [Id(7)]
    public bool WithRoughTimes { get; init; }

    /// <summary>True for only the first occurrence of each offering and activity.</summary>
    [Id(8)]
    public bool IsFirstOfEach { get; init; }

    /// <summary>How many activities after the period follow it, each with its first day.</summary>
    [Id(9)]
    public int LaterActivities { get; init; }

    /// <summary>For a glimpse: at most so many of each day. Null for all.</summary>
    [Id(10)]
    public int? MostOfADay { get; init; }

    /// <summary>True to ask for the offerings without dates too.</summary>
    [Id(11)]
    public bool WithAnyTime { get; init; }

    /// <summary>
    /// True to add dates that have left the schedule, as cancelled, for readers that keep what they once saw.
    /// </summary>
    [Id(12)]
    public bool WithDropped { get; init; }

    /// <summary>
    /// For a glimpse: only the first so many days of the period on which anything happens. The page then counts what
    /// <see cref="MostOfADay"/> omits, names one later activity, and has no cursor. Null for all days.
    /// </summary>
    [Id(13)]
    public int? MaxDays { get; init; }

    /// <summary>True to add the coming days that courses have cancelled, for lists by day.</summary>
    [Id(14)]
    public bool WithCancelledCourseDays { get; init; }

    /// <summary>With <see cref="WithCancelledCourseDays"/>: true to add the days that drop-ins have left.</summary>
    [Id(21)]
    public bool WithVacatedDays { get; init; }

    /// <summary>
    /// With <see cref="IsFirstOfEach"/>: true to follow a cancelled first date with the next one that takes place.
    /// </summary>
    [Id(20)]
    public bool WithResumptions { get; init; }

    /// <summary>Everything that is not over, however far ahead.</summary>
    public static AgendaSelection Coming(DateOnly today) =>
        new(today, Latest) { IsFromNow = true, WithRoughTimes = true };

    /// <summary>The days that the period of a selection touches. By default it begins today, and has no end.</summary>
    public static AgendaSelection Of(Selection selection, DateOnly today)
    {
        var first = selection.From is { } from ? LocalDayOf(from.UtcTicks) : today;
        if (selection.Days is { } days)
        {
            selection = selection with { To = StartOf(first.AddDays(days)) };
        }

        var last = selection.To is { } to ? LocalDayOf(to.UtcTicks - 1) : Latest;
        return new(first, last) { Selection = selection };
    }

    /// <summary>
    /// What feeds show, by default from now on: every date if the selection has a number of days, and otherwise the
    /// next date of each offering and activity.
    /// </summary>
    public static AgendaSelection ForFeed(Selection selection, DateOnly today) =>
        Of(selection, today) with
        {
            IsFirstOfEach = selection.Days is null,
            WithResumptions = true,
            IsFromNow = selection.From is null,
            WithRoughTimes = selection.Days is null,
            WithDropped = true,
        };

    private static DateTimeOffset StartOf(DateOnly day)
    {
        var midnight = day.ToDateTime(TimeOnly.MinValue);
        return TimeZoneInfo.ConvertTimeToUtc(midnight, TimeZoneInfo.FindSystemTimeZoneById("Europe/Oslo"));
    }

    private static DateOnly LocalDayOf(long ticks)
    {
        var local = TimeZoneInfo.ConvertTimeBySystemTimeZoneId(
            new DateTime(Math.Max(0, ticks), DateTimeKind.Utc),
            "Europe/Oslo"
        );
        return DateOnly.FromDayNumber(
            Math.Clamp(DateOnly.FromDateTime(local).DayNumber, Earliest.DayNumber, Latest.DayNumber)
        );
    }
}

/// <summary>A position in the agenda, which is ordered by start and id.</summary>
/// <param name="Starts">The start of an occurrence.</param>
[GenerateSerializer, Immutable, Alias("agenda-cursor")]
public sealed partial record AgendaCursor(DateTimeOffset Starts, string Id)
{
    private const int MaxIdLength = 100;

    /// <summary>Reads what <see cref="Write"/> returns; null for any other text.</summary>
    public static AgendaCursor? Read(string? text)
    {
        if (text?.Split('_') is not [var start, { Length: > 0 and <= MaxIdLength } id])
        {
            return null;
        }

        var isValidId = id.All(it => char.IsAsciiLetterOrDigit(it) || it == '-');
        if (!isValidId || !long.TryParse(start, NumberStyles.None, CultureInfo.InvariantCulture, out var ticks))
        {
            return null;
        }

        return ticks <= DateTime.MaxValue.Ticks ? new(new DateTimeOffset(ticks, TimeSpan.Zero), id) : null;
    }

    /// <summary>Returns it as a text that is safe in a URL.</summary>
    public string Write() => string.Create(CultureInfo.InvariantCulture, $"{Starts.UtcTicks}_{Id}");
}

/// <summary>The place that a selection names.</summary>
/// <param name="Name">As the public register writes it; with its county if others may be meant.</param>
/// <param name="Others">Other places that may be meant, to ask which.</param>
/// <param name="IsGuess">True if no place has the name that was typed, but this one nearly has it.</param>
[GenerateSerializer, Immutable, Alias("agenda-place")]
public sealed partial record AgendaPlace(string Name, ImmutableArray<string> Others, bool IsGuess);

/// <summary>A page of the agenda.</summary>
/// <param name="Items">The occurrences.</param>
/// <param name="Next">The cursor of the next page; null on the last.</param>
/// <param name="Place">The place that was asked for; null if none was, or if it is none in Norway.</param>
/// <param name="AnyTime">The offerings without dates, nearest first, if they were asked for.</param>
[GenerateSerializer, Immutable, Alias("agenda-page")]
public sealed partial record AgendaPage(
    ImmutableArray<Occurrence> Items,
    AgendaCursor? Next,
    AgendaPlace? Place,
    ImmutableArray<OfferingView> AnyTime
)
{
    /// <summary>With <see cref="AgendaSelection.MaxDays"/>: the days that have more than the page shows.</summary>
    [Id(0)]
    public ImmutableArray<ShortenedDay> ShortenedDays { get; init; } = [];

    /// <summary>With <see cref="AgendaSelection.MaxDays"/>: the next activity after those days, if any.</summary>
    [Id(1)]
    public Occurrence? LaterActivity { get; init; }

    /// <summary>
    /// Kilometres to each of <see cref="AnyTime"/> from the place that was asked for; null without a place.
    /// </summary>
    [Id(2)]
    public ImmutableDictionary<OfferingId, int?>? AnyTimeDistances { get; init; }
}

/// <summary>A day of which a page shows only some occurrences.</summary>
/// <param name="Day">The day in Norway.</param>
/// <param name="Omitted">The number of its other occurrences.</param>
[GenerateSerializer, Immutable, Alias("shortened-day")]
public sealed partial record ShortenedDay(DateOnly Day, int Omitted);

/// <summary>
/// A time that returns, as calendars have it: a first date with a rule, and the dates on which the agenda says
/// something else.
/// </summary>
/// <param name="Number">Its position among the times of the offering.</param>
/// <param name="Time">The rule.</param>
/// <param name="Starts">The start of the first date.</param>
/// <param name="Ends">The end of the first date.</param>
/// <param name="Until">
/// The end of the day of the last date; null if there is no last one. Some programs lose the last date if this is its
/// start.
/// </param>
/// <param name="Without">
/// Starts of the rule for which the agenda has no occurrence: public holidays, and days with other times.
/// </param>
/// <param name="Differing">Occurrences of the rule with a note, or with another state than the series.</param>
[GenerateSerializer, Immutable, Alias("offering-series")]
public sealed partial record OfferingSeries(
    int Number,
    WeeklyTime Time,
    DateTimeOffset Starts,
    DateTimeOffset Ends,
    DateTimeOffset? Until,
    ImmutableArray<DateTimeOffset> Without,
    ImmutableArray<Occurrence> Differing
);

/// <summary>An offering for a calendar.</summary>
/// <param name="State">The state of its series: people should ring first if nobody has confirmed it for long.</param>
/// <param name="Series">Its times.</param>
/// <param name="Others">Occurrences that no rule gives.</param>
/// <param name="Modified">When something last changed that its dates follow from.</param>
[GenerateSerializer, Immutable, Alias("offering-calendar")]
public sealed partial record OfferingCalendar(
    OfferingView Offering,
    OccurrenceState State,
    ImmutableArray<OfferingSeries> Series,
    ImmutableArray<Occurrence> Others,
    DateTimeOffset Modified
);

/// <summary>What a centre has coming without having said where it is, or who may come.</summary>
[GenerateSerializer, Immutable, Alias("unclear-items")]
public sealed partial record UnclearItems(
    ImmutableArray<ActivityView> Activities,
    ImmutableArray<OfferingView> Offerings
)
{
    /// <summary>Of each of its activities that asks people to ring first, the first such day.</summary>
    [Id(0)]
    public ImmutableArray<Occurrence> InDoubt { get; init; } = [];
}

/// <summary>Answers what is on. Every page, feed and calendar shows what it says. Stateless; any key works.</summary>
[Alias("agenda-queries"), GrainKey('q', "agenda")]
public interface IAgendaQueries : IGrainWithStringKey
{
    /// <summary>
    /// Returns the public occurrences of a selection after a cursor, earliest first, at most <paramref name="limit"/>.
    /// </summary>
    [Alias("read")]
    Task<AgendaPage> ListOccurrences(
        AgendaSelection selection,
        AgendaCursor? after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the activities that were held, each once, latest first. Of the selection, only its centres and its venue
    /// count.
    /// </summary>
    [Alias("held")]
    Task<AgendaPage> ListHeldActivities(
        AgendaSelection selection,
        AgendaCursor? before,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns what is listed in a centre's house during some days, whoever organises it, earliest first. What is
    /// cancelled or over is left out.
    /// </summary>
    [Alias("in-house")]
    Task<ImmutableArray<Occurrence>> ListAtVenue(
        OrganisationId centre,
        DateOnly from,
        DateOnly until,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns all occurrences of an activity, at least one, also of an unlisted one; or <c>activity.not_found</c>.
    /// </summary>
    [Alias("of-activity")]
    Task<Outcome<ImmutableArray<Occurrence>>> ListActivityOccurrences(ActivityId id, CancellationToken cancellation);

    /// <summary>
    /// Returns the coming days that have left the schedules of a selection's activities, as cancelled. Calendars list
    /// them, because a program that imports events keeps those that merely disappear.
    /// </summary>
    [Alias("former-days")]
    Task<ImmutableArray<Occurrence>> ListFormerDays(AgendaSelection selection, CancellationToken cancellation);

    /// <summary>Returns what <see cref="ListActivityOccurrences"/> does, followed by the activity's former days.</summary>
    [Alias("calendar-of-activity")]
    Task<Outcome<ImmutableArray<Occurrence>>> ListActivityCalendarOccurrences(
        ActivityId id,
        CancellationToken cancellation
    );

    /// <summary>Returns the days of these activities about which people should ring first.</summary>
    [Alias("in-doubt")]
    Task<ImmutableArray<Occurrence>> ListUncertainOccurrences(
        ImmutableArray<ActivityView> activities,
        CancellationToken cancellation
    );

    /// <summary>Returns a centre's offerings for calendars, without those that nobody has confirmed lately.</summary>
    [Alias("calendar")]
    Task<ImmutableArray<OfferingCalendar>> GetOfferingCalendar(OrganisationId centre, CancellationToken cancellation);

    /// <summary>Returns an offering for calendars, or <c>offering.not_found</c>.</summary>
    [Alias("calendar-of")]
    Task<Outcome<OfferingCalendar>> GetOfferingCalendar(OfferingId id, CancellationToken cancellation);

    /// <summary>Says whether people would find an activity at this place.</summary>
    [Alias("check-place")]
    Task<PlaceDoubt> GetPlaceWarning(Location location, string? place, CancellationToken cancellation);

    /// <summary>Returns what a centre should say more about. Empty for others than its staff.</summary>
    [Alias("unclear")]
    Task<UnclearItems> ListUnclearItems(Caller by, OrganisationId centre, CancellationToken cancellation);

    /// <summary>
    /// Returns whom a change would touch, earliest activity first. Empty for others than the centre's editors.
    /// </summary>
    [Alias("affected-by")]
    Task<ImmutableArray<AffectedActivity>> PreviewAffectedActivities(
        Caller by,
        PlannedChange planned,
        CancellationToken cancellation
    );
}
