using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Agendas;

/// <summary>The texts of a year's figures, on the page and in the spreadsheet.</summary>
internal static class YearWords
{
    extension(DeskWords words)
    {
        public string YearsFigures => words["Årets tall", "Tala for året", "Annual figures"];

        public string YearsFiguresFor(int year) => words[
            $"Årets tall for {year}",
            $"Tala for {year}",
            $"Figures for {year}"];

        public string WhatYearIncludes => words[
            "Et kurs står på året da det begynte.",
            "Eit kurs står på året då det byrja.",
            "A course is listed under the year in which it began."];

        public string DownloadFigures => words["Last ned for Excel", "Last ned for Excel", "Download for Excel"];

        public string ShowYear(int year) => words[$"Vis {year}", $"Vis {year}", $"Show {year}"];

        public string NothingInYear => words[
            "Ingen grupper eller aktiviteter er lagt inn for dette året, eller de har ikke begynt.",
            "Ingen grupper eller aktivitetar er lagde inn for dette året, eller dei har ikkje byrja.",
            "No groups or activities have been entered for this year, or none has begun."];

        public string VisitsAreNotPeople => words[
            "Den som kom ti ganger, teller som ti besøk. Ganger uten tall er ukjente, ikke null. Slike datoer nevnes bare for de siste fire ukene.",
            "Den som kom ti gonger, tel som ti besøk. Gonger utan tal er ukjende, ikkje null. Slike datoar er berre nemnde for dei siste fire vekene.",
            "Someone who came ten times counts as ten visits. Dates without a figure are unknown, not zero. They are listed only for the last four weeks."];

        public string ActivitiesAreNotSummed => words[
            "Samme person kan ha vært med på flere aktiviteter, så tallene er ikke lagt sammen.",
            "Same person kan ha vore med på fleire aktivitetar, så tala er ikkje lagde saman.",
            "One person may have attended several activities, so these figures are not added up."];

        public string JointFiguresHeading => words[
            "Felles: tallet gjelder alle arrangørene",
            "Felles: talet gjeld alle arrangørane",
            "Joint: the figure covers all organisers"];

        public string UnknownFigure => words["Ukjent", "Ukjent", "Unknown"];

        public string KindColumn => words["Type", "Type", "Type"];

        public string NameColumn => words["Navn", "Namn", "Name"];

        public string CountedDatesColumn => words["Ganger talt", "Gonger talde", "Dates counted"];

        public string VisitsColumn => words["Besøk", "Besøk", "Visits"];

        public string ParticipantsColumn => words["Deltakere", "Deltakarar", "Participants"];

        public string RemarkColumn => words["Merknad", "Merknad", "Note"];

        public string WeeklyGroupKind => words["Hver uke", "Kvar veke", "Weekly"];

        public string OwnActivityKind => words["Egen aktivitet", "Eigen aktivitet", "Own activity"];

        public string WeeklyVisitsHeading(int? visits) => visits is null
            ? words["Faste grupper: ukjent antall besøk", "Faste grupper: ukjent tal på besøk", "Weekly groups: visits unknown"]
            : words[$"Faste grupper: minst {visits} besøk", $"Faste grupper: minst {visits} besøk", $"Weekly groups: at least {visits} visits"];

        public string ActivityCountHeading(int all, int joint)
        {
            var count = all == 1
                ? words["1 aktivitet", "1 aktivitet", "1 activity"]
                : words[$"{all} aktiviteter", $"{all} aktivitetar", $"{all} activities"];
            return joint == 0 ? count : $"{count}, {joint} {words["felles", "felles", "joint"]}";
        }

        /// <summary>Null if no month has a typed total.</summary>
        public string? DescribeTotalledMonths(GroupFigures group)
        {
            var names = group.TotalledMonths.Select(it => NorwegianDates.MonthName(new DateTime(YearModel.FirstYear, it, 1), words));
            var months = words.JoinWithAnd([.. names]);
            return group.TotalledMonths.IsEmpty ? null : words[
                $"Sum for hele måneden i stedet for ganger: {months}",
                $"Sum for heile månaden i staden for gonger: {months}",
                $"Monthly total instead of dates: {months}"];
        }

        /// <summary>Null unless people were ticked off on the days of a course.</summary>
        public string? DescribeCourseVisits(ActivityFigures figures) => figures.Visits is { } visits
            ? words[$"{visits} besøk til sammen", $"{visits} besøk til saman", visits == 1 ? "1 visit in total" : $"{visits} visits in total"]
            : null;

        /// <summary>For example "Ukjent for januar–april og 30. desember"; null if no gap is known.</summary>
        public string? DescribeGaps(GroupFigures group)
        {
            if (group.Visits is null)
            {
                return words["Ikke talt dette året", "Ikkje talt dette året", "Not counted this year"];
            }

            var runs = group.UnknownMonths.Index().GroupBy(it => it.Item - it.Index, it => it.Item);
            string[] gaps =
            [
                .. runs.Select(run => string.Join('–', new[] { run.First(), run.Last() }.Distinct().Select(NameOfMonth))),
                .. group.UnknownDays.Select(it => NorwegianDates.FormatDateRange(it, it, words)),
                .. group.UnknownBefore is { } first ? [DescribeTimeBefore(first)] : Array.Empty<string>(),
            ];
            return gaps is [] ? null : $"{words["Ukjent for", "Ukjent for", "Unknown for"]} {words.JoinWithAnd(gaps)}";

            string DescribeTimeBefore(DateOnly day) =>
                $"{words["tiden før", "tida før", "the time before"]} {NorwegianDates.FormatDateRange(day, day, words)}";

            string NameOfMonth(int month) => NorwegianDates.MonthName(new DateTime(YearModel.FirstYear, month, 1), words);
        }

        /// <summary>For example "5 ganger fra 12. november, med Elvehuset".</summary>
        public string DescribeDatesAndPartners(ActivityFigures figures, DeskContext at)
        {
            var activity = figures.Activity;
            var first = activity is { Starts: null, Period: { } period }
                ? NorwegianDates.FormatPeriod(period, words)
                : NorwegianDates.FormatDateWithoutYear(NorwegianDates.ToLocal(activity.Dated), words);
            var count = activity.CourseDays.Length;
            var others = words.JoinWithAnd([.. figures.OtherOrganisers.Select(at.ShortNameOf)]);
            string?[] parts =
            [
                count == 0 ? first : words[$"{count} ganger fra {first}", $"{count} gonger frå {first}", $"{count} sessions from {first}"],
                figures.OtherOrganisers.IsEmpty ? null : $"{words["med", "med", "with"]} {others}",
                activity.State is ActivityState.Cancelled or ActivityState.Postponed ? words["avbrutt", "avbroten", "discontinued"] : null,
            ];
            return string.Join(", ", parts.OfType<string>());
        }
    }
}
