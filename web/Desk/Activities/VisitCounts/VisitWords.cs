using NetworkBackend.VisitCounts;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.VisitCounts;

/// <summary>The texts about visits to the house.</summary>
internal static class VisitWords
{
    extension(DeskWords words)
    {
        public string HowManyVisited => words["Hvor mange var innom?", "Kor mange var innom?", "How many visited?"];
        public string CountEarlierDates => words["Tall fra tidligere", "Tal frå tidlegare", "Earlier figures"];
        public string EarlierDateToCount => words["En dato i år eller i fjor", "Ein dato i år eller i fjor", "A date this year or last year"];
        public string ShowEarlierDate => words["Vis datoen", "Vis datoen", "Show this date"];
        public string ChooseCountableDate => words[
            "Velg en dato som har vært, i år eller i fjor.", "Vel ein dato som har vore, i år eller i fjor.", "Choose a past date from this year or last year."];
        public string TheHouse => words["Huset", "Huset", "The centre"];
        public string MonthColumn => words["Måned", "Månad", "Month"];
        public string CountedDaysColumn => words["Dager talt", "Dagar talde", "Days counted"];
        public string HouseVisitsColumn => words["Besøk i huset", "Besøk i huset", "Visits to the centre"];
        public string HouseVisitsStandAlone => words[
            "Ikke legg dette sammen med gruppene, for de samme folkene kan være talt begge steder. Dager uten tall er ukjente, ikke null.",
            "Ikkje legg dette saman med gruppene, for dei same folka kan vere talde begge stader. Dagar utan tal er ukjende, ikkje null.",
            "Do not add this to the groups, as the same people may be counted in both. Days without a figure are unknown, not zero."];
        public string OpenMonthToCorrect => words[
            "Trykk på en måned for å skrive inn eller rette tall.",
            "Trykk på ein månad for å skrive inn eller rette tal.",
            "Open a month to enter or correct figures."];
        public string AboutVisitFields => words[
            "Tallene er ikke offentlige. Et tomt felt betyr ukjent. Dere kan endre i år og i fjor.",
            "Tala er ikkje offentlege. Eit tomt felt tyder ukjent. De kan endre i år og i fjor.",
            "These figures are not public. An empty field means unknown. You can change this year and last year."];
        public string WholeMonthHeading => words["Hele måneden", "Heile månaden", "The whole month"];
        public string TotalReplacesDays => words[
            "Har dere talt på papir? Skriv summen. Den gjelder da i stedet for dagene i måneden.",
            "Har de talt på papir? Skriv summen. Han gjeld då i staden for dagane i månaden.",
            "If you counted on paper, enter the total. It is then used instead of the month’s daily figures."];
        public string DayByDayHeading => words["Huset, dag for dag", "Huset, dag for dag", "The centre, day by day"];
        public string DaysAreReplaced => words[
            "Disse teller ikke med så lenge huset har en sum for hele måneden.",
            "Desse tel ikkje med så lenge huset har ein sum for heile månaden.",
            "These are not used while the centre has a total for the whole month."];
        public string SaveVisitsAgain => words[
            "Besøkene du skrev, er ikke lagret. Lagre en gang til for å bruke ditt tall.",
            "Besøka du skreiv, er ikkje lagra. Lagre ein gong til for å bruke ditt tal.",
            "The visits that you entered have not been saved. Save again to use your figure."];

        public string VisitsInMonthHeading(string month) => words[$"Besøk i {month}", $"Besøk i {month}", $"Visits in {month}"];

        public string HouseVisitsHeading(int? visits) => visits is null
            ? words["Huset: ukjent antall besøk", "Huset: ukjent tal på besøk", "The centre: visits unknown"]
            : words[$"Huset: minst {visits} besøk", $"Huset: minst {visits} besøk", $"The centre: at least {visits} visits"];

        public string NameOfVisitMonth(VisitMonth month) => NorwegianDates.Capitalise(NorwegianDates.MonthName(month.First.ToDateTime(default), words));

        /// <summary>Null for a month that is the sum of its days.</summary>
        public string? DescribeMonthsTotal(VisitMonth month) => month switch
        {
            { IsTotal: false } => null,
            { CountedDays: 0 } => words["Sum for hele måneden", "Sum for heile månaden", "Total for the whole month"],
            _ => words[
                "Sum for hele måneden, i stedet for dagene som er talt",
                "Sum for heile månaden, i staden for dagane som er talde",
                "Total for the whole month, instead of the days counted"],
        };

        /// <param name="visits">Null if the colleague has removed the number.</param>
        public string VisitsWereSavedMeanwhile(VisitTally tally, int? visits)
        {
            var period = NorwegianDates.FormatPeriod(tally.FormatPeriod(), words);
            return visits is null
                ? words[$"Noen har tatt bort tallet for {period}.", $"Nokon har teke bort talet for {period}.", $"Someone has removed the figure for {period}."]
                : words[$"Noen har lagret {visits} for {period}.", $"Nokon har lagra {visits} for {period}.", $"Someone has saved {visits} for {period}."];
        }
    }
}
