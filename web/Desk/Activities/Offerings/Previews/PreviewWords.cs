using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.Offerings.Previews;

/// <summary>The texts of the preview that lists and calendars share.</summary>
internal static class PreviewWords
{
    extension(DeskWords words)
    {
        public string ReviewProgramme => words["Se over programmet", "Sjå over programmet", "Review your programme"];
        public string NothingChangedYet => words["Ingenting er endret ennå.", "Ingenting er endra enno.", "Nothing has changed yet."];
        public string UpdateProgramme => words["Oppdater programmet", "Oppdater programmet", "Update the programme"];
        public string NeedAnswers => words["Trenger svar", "Treng svar", "Needs your attention"];
        public string ChangedRows => words["Endret", "Endra", "Changed"];
        public string NewRows => words["Nytt", "Nytt", "New"];
        public string UnchangedRows => words["Uendret", "Uendra", "Unchanged"];
        public string DeclinedRows => words["Valgt bort før", "Valt bort før", "Skipped earlier"];
        public string EndMissingRow => words["Avslutt", "Avslutt", "End"];
        public string StayUnlessEnded => words[
            "Dette blir stående hvis du ikke velger «Avslutt».",
            "Dette blir ståande om du ikkje vel «Avslutt».",
            "These stay on the programme unless you tick ‘End’."];
        public string BeforeChange => words["Før:", "Før:", "Before:"];
        public string AfterChange => words["Blir:", "Blir:", "After:"];
        public string PlaceIsInHouse => words["Ja", "Ja", "Yes"];
        public string PlaceIsElsewhere => words["Nei", "Nei", "No"];
        public string BecomesPublicHeading => words["Dette blir offentlig", "Dette blir offentleg", "What will be public"];
        public string NotifiedHeading => words["Disse får beskjed", "Desse får beskjed", "Who needs to know"];
        public string NobodyGetsMail => words["Ingen får e-post", "Ingen får e-post", "No one will be e-mailed"];
        public string OnlySiteTells => words[
            "Dette berører ingen påmeldte, så bare nettsiden sier fra.",
            "Dette gjeld ingen påmelde, så berre nettsida seier frå.",
            "No sign-ups are affected, so the changes only appear on the website."];
        public string ContactThoseWithoutMail => words[
            "De som ikke får e-post, må dere kontakte.",
            "Dei som ikkje får e-post, må de kontakte.",
            "You will need to contact anyone who does not get an e-mail."];
        public string LookOnceMore => words[
            "Noe er annerledes enn da du så siden, så vi har ikke lagret noe ennå. Se over radene, og trykk på knappen en gang til.",
            "Noko er annleis enn då du såg sida, så vi har ikkje lagra noko enno. Sjå over radene, og trykk på knappen ein gong til.",
            "The preview has been updated, and nothing has been saved yet. Check the rows, then press the button again."];

        public string AskIfInHouse(string place) => words[$"{place}: I huset?", $"{place}: I huset?", $"{place}: in your building?"];

        public string AddressOfPlace(string place) => words[$"Adressen til {place}", $"Adressa til {place}", $"Address of {place}"];

        public string AnswerAboutPlace(string place) => words[
            $"Er «{place}» i huset? Svar ja, eller svar nei og skriv adressen. Vi har ikke lagret noe ennå.",
            $"Er «{place}» i huset? Svar ja, eller svar nei og skriv adressa. Vi har ikkje lagra noko enno.",
            $"Is ‘{place}’ in your building? Choose Yes, or choose No and enter the address. Nothing has been saved yet."];

        public string IfRowIsTicked(string title) => words[$"Hvis du krysser av for {title}:", $"Om du kryssar av for {title}:", $"If you tick {title}:"];

        public string SignUpsToNotify(int count) => count == 1
            ? words["Én påmeldt må få beskjed", "Éin påmeld må få beskjed", "1 participant needs to be notified"]
            : words[$"{count} påmeldte må få beskjed", $"{count} påmelde må få beskjed", $"{count} participants need to be notified"];

        /// <summary>For example "20. januar 17–19".</summary>
        public string DescribeDatedTime(DateOnly day, TimeOfDay time, DateOnly today) =>
            $"{NorwegianDates.FormatDateRange(day, day, words, today)} {words.DescribeHoursOfDay(time)}";

        /// <summary>Says all times, e.g. "Torsdager 11–13" or "Annenhver tirsdag 18–20".</summary>
        public string DescribeWeeklyTimes(WeeklyTimes times, SiteWords siteWords)
        {
            var parts = times.Times.Select(time => $"{words.DescribeWeekdays(time, siteWords)} {words.DescribeHoursOfDay(time.TimeOfDay)}");
            return times.Times.IsEmpty ? words.OnRequest : NorwegianDates.Capitalise(string.Join(", ", parts));
        }

        private string DescribeWeekdays(WeeklyTime time, SiteWords siteWords)
        {
            string[] names = [.. time.Days.Select(siteWords.NameOfWeekday)];
            var isEveryWorkingDay = time.Days.Length == 5 && !time.Days.Any(it => it is DayOfWeek.Saturday or DayOfWeek.Sunday);
            return time switch
            {
                { OfMonth: { } week } => $"{words.OrdinalWordOf(week)} {words.JoinWithAnd(names)} {words["i måneden", "i månaden", "of the month"]}",
                { Every: > 1 } => $"{words["annenhver", "annakvar", "every other"]} {words.JoinWithAnd(names)}",
                _ when isEveryWorkingDay => words["hverdager", "kvardagar", "weekdays"],
                _ => words.JoinWithAnd([.. names.Select(name => name + words["er", "ar", "s"])]),
            };
        }

        private string DescribeHoursOfDay(TimeOfDay time)
        {
            var clocks = NorwegianDates.FormatTimeRange(time.Starts, time.Ends, words);
            return time switch
            {
                _ when time.Ends > time.Starts => clocks,
                _ when time.Ends != TimeOnly.MinValue => $"{clocks} {words["neste dag", "neste dag", "the next day"]}",
                _ when time.Starts == time.Ends => words["hele døgnet", "heile døgnet", "24 hours"],
                _ => clocks,
            };
        }
    }
}
