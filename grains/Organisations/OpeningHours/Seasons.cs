using NetworkBackend.Deadlines;
using NetworkBackend.Weekly;

namespace NetworkBackend.OpeningHours;

/// <summary>The seasons in which centres often close, and from when on the desk asks about them.</summary>
internal static class Seasons
{
    private const int WeeksBeforeEaster = 4;

    /// <summary>The question that a centre has not answered; null if there is none today.</summary>
    public static SeasonQuestion? FindUnansweredSeasonQuestion(CentreHours hours, DateOnly today)
    {
        if (hours.Visits == Visits.NoVisits || hours.Week.Times.IsEmpty)
        {
            return null;
        }

        return QuestionAskedOn(today) is { } question && !IsAnswered(hours.Week, question) ? question : null;
    }

    /// <summary>The season that the desk asks about on a day; null for none.</summary>
    public static SeasonQuestion? QuestionAskedOn(DateOnly today)
    {
        var easter = PublicHolidays.EasterOf(today.Year);
        var isBeforeEaster = today >= easter.AddDays(-7 * WeeksBeforeEaster) && today < easter;
        return today.Month switch
        {
            12 => new(Season.Christmas, new DateOnly(today.Year, 12, 24), new DateOnly(today.Year + 1, 1, 1)),
            6 or 7 => new(Season.Summer, new DateOnly(today.Year, 7, 1), new DateOnly(today.Year, 7, 31)),
            _ when isBeforeEaster => new(Season.Easter, easter.AddDays(-6), easter.AddDays(1)),
            _ => null,
        };
    }

    /// <summary>True if the centre has said something about the season, and no day of it is left open.</summary>
    private static bool IsAnswered(WeeklyTimes week, SeasonQuestion question) =>
        week.Exceptions.Any(it => it.Date <= question.Until && it.Last >= question.From)
        && !Enumerable
            .Range(question.From.DayNumber, question.Until.DayNumber - question.From.DayNumber + 1)
            .Any(it => OpeningDays.IsHolidayEveWithUnknownHours(week, DateOnly.FromDayNumber(it)));
}
