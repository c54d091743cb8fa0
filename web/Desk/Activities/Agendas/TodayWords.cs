using System.Globalization;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.OpeningHours;
using NetworkBackend.Web.Words;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.Agendas;

/// <summary>The texts of today's hours and programme.</summary>
internal static class TodayWords
{
    extension(DeskWords words)
    {
        public string TodayLabel => words["I dag", "I dag", "Today"];

        public string TodaysProgrammeHeading => words["Dagens program", "Programmet i dag", "Today’s programme"];

        public string NothingOnToday => words[
            "Ingenting på programmet i dag.",
            "Ingenting på programmet i dag.",
            "Nothing is planned for today."];

        public string NextOnProgramme => words["Det neste er", "Det neste er", "Next up is"];

        public string ChooseWhatGoesAhead => words[
            "Velg hva som går likevel",
            "Vel kva som går likevel",
            "Choose what goes ahead"];

        public string OrganisesAtYourHouse(string owner) => words[
            $"{owner} arrangerer hos dere",
            $"{owner} arrangerer hos dykk",
            $"Organised by {owner} at your centre"];

        public string TogetherWithOwner(string owner) => words[
            $"Sammen med {owner}",
            $"Saman med {owner}",
            $"With {owner}"];

        public string PlanWeeklyGroupInstead => words[
            "Skjer det hver uke? Legg inn en fast gruppe",
            "Skjer det kvar veke? Legg inn ei fast gruppe",
            "Does it happen every week? Add a weekly group"];
        public string CancelTodaysRow => words["Avlys i dag", "Avlys i dag", "Cancel today"];
        public string DidNotHappen => words["Ble ikke noe av", "Vart ikkje noko av", "Did not happen"];
        public string HowManyCameToRow => words["Hvor mange kom?", "Kor mange kom?", "How many came?"];

        public string FigureIsMissing => words["Mangler tall", "Manglar tal", "No figure yet"];

        public string SessionNumber(int number) => words[$"{number}. gang", $"{number}. gong", $"Session {number}"];

        public string CameCountText(int people) => words[$"{people} kom", $"{people} kom", $"{people} came"];

        public string TodayHeading(SiteContext site) => $"{words.TodayLabel}, {words.DayInSentence(site.Today, site)}";

        /// <summary>For example "torsdag 14. januar".</summary>
        public string DayInSentence(DateOnly day, SiteContext site) =>
            $"{site.Words.NameOfWeekday(day.DayOfWeek)} {NorwegianDates.FormatDateRange(day, day, words, site.Today)}";

        /// <summary>For example "Åpent 10–15". Null stands for hours that nobody has entered.</summary>
        public string DescribeHours(ImmutableArray<TimeOfDay>? hours, SiteWords site)
        {
            if (hours is not { IsEmpty: false } times)
            {
                return hours is null ? words["Ring før du kommer", "Ring før du kjem", "Call before you come"] : site.ClosedToday;
            }

            var ranges = times.Select(it => NorwegianDates.FormatTimeRange(it.Starts, it.Ends, words));
            return $"{words["Åpent", "Ope", "Open"]} {words.JoinWithAnd([.. ranges])}";
        }

        /// <summary>The hour, or a word for what began on an earlier day.</summary>
        public string StartOnProgramme(DateTimeOffset starts, DateOnly today)
        {
            var local = NorwegianDates.ToLocal(starts);
            return DateOnly.FromDateTime(local) < today
                ? words.TodayLabel
                : local.ToString(words.IsEnglish ? "HH:mm" : "HH.mm", CultureInfo.InvariantCulture);
        }

        public string PastDayOnProgramme(DateOnly day, SiteContext site) =>
            day.AddDays(1) == site.Today
                ? words["I går", "I går", "Yesterday"]
                : NorwegianDates.FormatDateWithoutYear(day.ToDateTime(default), words);
    }
}
