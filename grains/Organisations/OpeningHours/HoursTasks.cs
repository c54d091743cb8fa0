using System.Globalization;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.StaffTasks;

namespace NetworkBackend.OpeningHours;

/// <summary>
/// What a centre has to say about its opening hours. The titles are the same in Bokmål and Nynorsk, because they are
/// also in e-mails.
/// </summary>
internal static class HoursTasks
{
    private const string Unchecked = "Stemmer tidene?";

    public static IEnumerable<StaffTask> WaitingTasksFor(HoursView hours)
    {
        if (hours.Question is { } question)
        {
            yield return new(TaskTypes.HoursInSeason, NorwegianSeasonTitle(question), NoonOf(question.From.AddDays(-1)))
            {
                EnglishTitle = EnglishSeasonTitle(question),
            };
        }

        if (hours.InProfile is { } other)
        {
            yield return new(TaskTypes.HoursContact, other.Telephone is null ? "To adresser" : "To telefonnummer", null)
            {
                EnglishTitle = other.Telephone is null ? "Two addresses" : "Two phone numbers",
            };
        }

        if (hours.NeedsCheck)
        {
            yield return new(
                TaskTypes.HoursUnchecked,
                Unchecked,
                hours.Hours.Checked is { } on ? NoonOf(on.AddDays(OpeningDays.DaysUntilUnchecked - 1)) : null
            )
            {
                EnglishTitle = "Are the hours still correct?",
            };
        }
    }

    /// <summary>A deadline at which people are at work; midnight would be read as the next day.</summary>
    private static DateTimeOffset NoonOf(DateOnly day) => Oslo.InstantOfLocalTime(day.ToDateTime(new TimeOnly(12, 0)));

    private static string NorwegianSeasonTitle(SeasonQuestion question)
    {
        var name = question.Season switch
        {
            Season.Christmas => "Jul",
            Season.Easter => "Påske",
            _ => "Juli",
        };
        return string.Create(CultureInfo.InvariantCulture, $"{name}: {question.From:d.M.}–{question.Until:d.M.}");
    }

    private static string EnglishSeasonTitle(SeasonQuestion question)
    {
        var name = question.Season switch
        {
            Season.Christmas => "Christmas",
            Season.Easter => "Easter",
            _ => "Summer",
        };
        return string.Create(CultureInfo.InvariantCulture, $"{name}: {question.From:d MMMM} – {question.Until:d MMMM}");
    }
}
