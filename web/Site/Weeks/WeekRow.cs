using NetworkBackend.Agendas;
using NetworkBackend.Web.Activities;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Web.OpeningHours;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Weeks;

/// <summary>One date in a centre's week, in the words that the page, the shared text and the sheet all use.</summary>
/// <param name="Day">The day under which it stands.</param>
/// <param name="Time">For example "12–15"; empty if only the day is known.</param>
public sealed record WeekRow(Occurrence Occurrence, DayEntry Entry, DateOnly Day, string Time)
{
    /// <summary>A longer price is a sentence, and stands among the details.</summary>
    private const int MaxPriceLength = 12;

    /// <summary>"Avlyst" or "Utsatt"; null if it takes place.</summary>
    public string? Cancellation { get; init; }

    public string? Price { get; init; }

    /// <summary>What staff say about this date, or why it is cancelled or in doubt.</summary>
    public string? Remark { get; init; }

    /// <summary>What differs from just coming to the house. How to join comes last.</summary>
    public string? Details { get; init; }

    /// <summary>For the page only, because a sheet or a post would be out of date within hours.</summary>
    public string? SeatsLeft { get; init; }

    /// <param name="firstDay">What began earlier stands under this day.</param>
    /// <param name="resumption">For a cancelled date, the next one that takes place.</param>
    internal static WeekRow Of(
        Occurrence occurrence,
        SiteContext at,
        OrganisationId centre,
        DateOnly firstDay,
        Occurrence? resumption
    )
    {
        var words = at.Words;
        var entry = DayEntry.Of(occurrence, at, centre);
        WeekRow row = new(
            occurrence,
            entry,
            occurrence.DayClampedToFirst(firstDay),
            FormatTime(occurrence, firstDay, at)
        )
        {
            Remark = words.DescribeChangesAndNote(occurrence)?.TrimEnd('.'),
        };
        if (occurrence.MovedTo() is { } newStart)
        {
            var newDay = NorwegianDates.FormatDate(newStart, words, at.Now);
            return row with
            {
                Cancellation = words["Flyttet", "Flytta", "Moved"],
                Details = words[$"Ny dag er {newDay}", $"Ny dag er {newDay}", $"The new date is {newDay}"],
            };
        }

        if (occurrence.IsCancelled)
        {
            var next = resumption is null
                ? null
                : NorwegianDates.FormatDate(resumption.Starts, words, occurrence.Starts);
            return row with { Cancellation = entry.HowToJoin, Details = next is null ? null : words.NextTimeIs(next) };
        }

        // An activity without a price may still cost something. A group without one is free.
        var price = occurrence.Price()?.TrimEnd('.') ?? (occurrence.Offering is null ? null : words.IsFree);
        var isPriceShort = price is { Length: <= MaxPriceLength };
        var takesSignUps = occurrence is { State: OccurrenceState.On, Way: WayToJoin.SignUp };
        var details = SentenceList.Join(
            IsOnlyInHouse(occurrence, centre) ? null : entry.LocationText,
            entry.LastDayText is { } lastDay ? NorwegianDates.Capitalise(lastDay) : null,
            words.DescribeAudience(occurrence.ForWhom()),
            isPriceShort ? null : words.DescribePrice(price),
            takesSignUps ? words.SignUpHere : DescribeHowToJoin(occurrence, at)
        );
        return row with
        {
            Price = isPriceShort ? price : null,
            Details = details,
            SeatsLeft = takesSignUps && occurrence.Activity is { } activity ? words.SeatsLeftText(activity) : null,
        };
    }

    /// <summary>True on the later days of something that lasts several.</summary>
    internal bool ContinuesOn(DateOnly day) =>
        Day < day
        && Occurrence.LastsDays
        && Occurrence.Precision != TimePrecision.Rough
        && day <= DateOnly.FromDateTime(NorwegianDates.ToLocal(Occurrence.LastMoment));

    /// <summary>For example "11–13 Turgruppe, gratis. Vi møtes på stasjonen".</summary>
    internal string ToPlainText(SiteContext at)
    {
        var what = $"{Time} {Entry.Title}".Trim();
        var price = Price == at.Words.IsFree ? Price.ToLowerInvariant() : Price;
        var start = (Cancellation, price) switch
        {
            ({ } cancellation, _) => $"{cancellation.ToUpperInvariant()}: {what}",
            (_, null) => what,
            _ => $"{what}, {price}",
        };
        return SentenceList.Join(start, Remark, Details)!;
    }

    /// <summary>The week says once that people can just come, so every other row has to say something.</summary>
    private static string? DescribeHowToJoin(Occurrence occurrence, SiteContext at) =>
        occurrence is { State: OccurrenceState.On, Way: WayToJoin.WalkIn }
            ? null
            : at.Words.DescribeHowToJoin(occurrence) ?? at.Words.AskFirst;

    private static bool IsOnlyInHouse(Occurrence occurrence, OrganisationId centre)
    {
        var house = occurrence.Activity is null
            ? occurrence.Offering!.Facts.Place.Location?.Centre
            : occurrence.Place.House;
        return house == centre && !occurrence.Place.IsOnline;
    }

    private static string FormatTime(Occurrence occurrence, DateOnly firstDay, SiteContext at) =>
        occurrence switch
        {
            { Precision: not TimePrecision.Exact } => "",
            _ when occurrence.Day < firstDay => at.Words.UnderWayLabel,
            { LastsDays: true } => NorwegianDates.FormatTime(NorwegianDates.ToLocal(occurrence.Starts), at.Words),
            _ => NorwegianDates.FormatTimeRange(occurrence.Starts, occurrence.Ends, at.Words),
        };
}
