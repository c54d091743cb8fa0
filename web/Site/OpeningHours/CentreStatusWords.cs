using NetworkBackend.OpeningHours;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.OpeningHours;

/// <summary>The texts about whether centres are open.</summary>
internal static class CentreStatusWords
{
    extension(SiteWords words)
    {
        public string OpenToday => words["Åpent i dag", "Ope i dag", "Open today"];
        public string HouseIsOpen => words["Huset er åpent:", "Huset er ope:", "Centre open:"];
        public string WhereToGo => words["Steder å gå", "Stader å gå", "Places to go"];

        /// <summary>Promises open centres only if all of them are open.</summary>
        public string HeadingForCentres(IEnumerable<OpeningStatus> doors) =>
            doors.Any() && doors.All(it => it.CanWalkIn) ? words.OpenToday : words.WhereToGo;

        public string WhereAreYou => words[
            "Hvor er du? Skriv sted eller postnummer",
            "Kvar er du? Skriv stad eller postnummer",
            "Enter your town or postcode"];
        public string FindNearest => words["Finn nærmeste", "Finn nærmaste", "Find nearest"];
        public string FindNearestCentre => words[
            "Finn nærmeste senter", "Finn nærmaste senter", "Find your nearest centre"];
        public string MoreCentresNotice(int count) => count == 1
            ? words["Det finnes ett senter til.", "Det finst eitt senter til.", "There is one more centre."]
            : words[
                $"Det finnes {count} sentre til.",
                $"Det finst {count} senter til.",
                $"There are {count} more centres."];
        public string MoreOpenCentresNotice(int count) => count == 1
            ? words["Ett senter til er åpent nå.", "Eitt senter til er ope no.", "One more centre is open now."]
            : words[
                $"{count} andre sentre er åpne nå.",
                $"{count} andre senter er opne no.",
                $"{count} more centres are open now."];
        public string AllCentres => words[
            "Alle sentre og åpningstider", "Alle senter og opningstider", "All centres and opening hours"];
        public string Call => words["Ring", "Ring", "Call"];
        public string RingFirst => words["Ring før du kommer", "Ring før du kjem", "Call before you come"];
        public string AskFirst => words[
            "Spør senteret før du kommer", "Spør senteret før du kjem", "Contact the centre before you come"];
        public string HoursUnknown => words[
            "Vi vet ikke når det er åpent", "Vi veit ikkje når det er ope", "Opening hours not available"];
        public string NoVisits => words["Tar ikke imot besøk", "Tek ikkje imot besøk", "Not open to visitors"];
        public string AnswersNow => words["svarer nå:", "svarer no:", "is taking calls now:"];
        public string Closed => words["Stengt", "Stengt", "Closed"];
        public string ClosedToday => words["Stengt i dag", "Stengt i dag", "Closed today"];
        public string AroundTheClock => words["Åpent hele døgnet", "Ope heile døgnet", "Open 24 hours"];
        public string SeeOpeningHours => words["Se når det er åpent", "Sjå når det er ope", "See opening hours"];
        public string SomebodyToTalkTo => words[
            "Vil du snakke med noen nå?", "Vil du snakke med nokon no?", "Would you like to talk to someone now?"];
        public string AnswersAllDay => words["svarer hele døgnet.", "svarer heile døgnet.", "is open 24 hours."];
        public string DropInToday => words[
            "Vil du innom i dag?", "Vil du innom i dag?", "Would you like to drop in today?"];
        public string ClosedNow => words["Stengt nå", "Stengt no", "Closed now"];

        /// <summary>Says what the opening hours give for a centre now, e.g. "Åpent nå, til 15.30".</summary>
        public string DescribeOpeningStatus(OpeningStatus door, DateTimeOffset now) => door switch
        {
            { State: DoorState.Open, Opening: { } opening } => DescribeOpenUntil(opening.Closes, words, now),
            { State: DoorState.Open } => words["Åpent nå", "Ope no", "Open now"],
            { State: DoorState.OpensLater, Opening: { } opening } => DescribeNextOpening(opening, words, now),
            { State: DoorState.HasClosed or DoorState.ClosedToday, Next: { } next } => $"{words.ClosedNow}. {DescribeNextOpening(next, words, now)}",
            { State: DoorState.HasClosed } => words.ClosedNow,
            { State: DoorState.ClosedToday } => words.ClosedToday,
            { State: DoorState.NoVisits } => words.NoVisits,
            { Staffed: { } staffed } => $"{words.ContactFirstHint(door)}. {DescribeStaffedHours(staffed, words, now)}",
            { Telephone: null } => words.HoursUnknown,
            _ => words.RingFirst,
        };

        /// <summary>Asks people to call only where there is a number.</summary>
        public string ContactFirstHint(OpeningStatus door) => door.Telephone is null ? words.AskFirst : words.RingFirst;

        /// <summary>
        /// Says e.g. "nå, til 21". Everybody knows which day "til 2" means in the evening, but not "til 16".
        /// </summary>
        public string DescribeOngoingUntil(DateTimeOffset ends, DateTimeOffset now)
        {
            var end = HoursFromStartOfToday(ends, now) switch
            {
                < 24 => FormatTime(ends, words),
                24 => words["midnatt", "midnatt", "midnight"],
                <= 30 => $"{FormatTime(ends, words)} {words["i natt", "i natt", "tonight"]}",
                _ => $"{NorwegianDates.FormatRelativeDay(NorwegianDates.ToLocal(ends), words, now)} {words.AtClock}\u00a0{FormatTime(ends, words)}",
            };
            return $"{words["nå, til", "no, til", "now, until"]} {end}";
        }

        /// <summary>Says when a day is open, e.g. "8–15.30" or "Stengt, julaften".</summary>
        public string DescribeHours(OpeningDay day)
        {
            var hours = day switch
            {
                { IsUncertain: true } => words.RingFirst,
                { Openings.IsEmpty: false } => string.Join($" {words.And} ", day.Openings.Select(it => FormatOpeningRange(it, words))),
                { Reason: { } text } when text.StartsWith(words.Closed, StringComparison.OrdinalIgnoreCase) => null,
                _ => words.Closed,
            };
            var reason = day is { Reason: { } holiday, ReasonInNynorsk: { } nynorsk }
                ? words[Uncapitalise(holiday), Uncapitalise(nynorsk), day.ReasonInEnglish ?? holiday]
                : day.Reason;
            return string.Join(", ", new[] { hours, reason }.OfType<string>());
        }

        /// <summary>Says each period of other hours, and then the days that differ from them or from other weeks.</summary>
        public ImmutableArray<string> DescribeSpecialHours(SpecialHours hours, DateOnly today)
        {
            var closedDays = words[
                " (ikke dager som ellers er stengt)", " (ikkje dagar som elles er stengde)", " (except days when the centre is usually closed)"];
            var periods =
                from period in hours.Periods
                where period.Last >= today
                let dates = NorwegianDates.FormatDateRange(period.First, period.Last, words, today)
                select $"{dates}: {words.DescribeHours(period.Hours)}{(period.KeepsClosedDays ? closedDays : "")}";
            return [.. periods, .. words.DescribeExceptionDays(hours.Days.RemoveAll(it => it.Date < today), today)];
        }

        /// <summary>
        /// Says the announced days that differ from other weeks, e.g. "24.–26. desember: Stengt". Neighbours that say
        /// the same are one.
        /// </summary>
        public ImmutableArray<string> DescribeExceptionDays(ImmutableArray<OpeningDay> days, DateOnly? today = null)
        {
            var lines = ImmutableArray.CreateBuilder<string>();
            for (var first = 0; first < days.Length;)
            {
                var last = first;
                while (last + 1 < days.Length && days[last + 1].Date == days[last].Date.AddDays(1)
                    && words.DescribeHours(days[last + 1]) == words.DescribeHours(days[first]))
                {
                    last++;
                }

                lines.Add($"{NorwegianDates.FormatDateRange(days[first].Date, days[last].Date, words, today)}: {words.DescribeHours(days[first])}");
                first = last + 1;
            }

            return lines.ToImmutable();
        }
    }

    private static string DescribeOpenUntil(DateTimeOffset closes, SiteWords words, DateTimeOffset now) =>
        IsAfterTomorrow(closes, now) ? words.AroundTheClock : $"{words["Åpent", "Ope", "Open"]} {words.DescribeOngoingUntil(closes, now)}";

    /// <summary>Avoids "åpent nå", which on this site means that people can walk in.</summary>
    private static string DescribeStaffedHours(Opening opening, SiteWords words, DateTimeOffset now)
    {
        if (opening.Opens > now)
        {
            return DescribeNextOpening(opening, words, now);
        }

        var time =
            IsAfterTomorrow(opening.Closes, now) ? words["hele døgnet", "heile døgnet", "day and night"] : words.DescribeOngoingUntil(opening.Closes, now);
        return $"{words["Noen er der", "Nokon er der", "Staffed"]} {time}";
    }

    /// <summary>Says e.g. "Åpner i morgen kl. 10".</summary>
    public static string DescribeNextOpening(Opening opening, SiteWords words, DateTimeOffset now)
    {
        var day = $"{words["Åpner", "Opnar", "Opens"]} {NorwegianDates.FormatRelativeDay(NorwegianDates.ToLocal(opening.Opens), words, now)}";
        return IsMidnight(opening.Opens)
            ? day + words[", fra midnatt", ", frå midnatt", ", from midnight"]
            : $"{day} {words.AtClock}\u00a0{FormatTime(opening.Opens, words)}";
    }

    private static bool IsAfterTomorrow(DateTimeOffset at, DateTimeOffset now) => HoursFromStartOfToday(at, now) >= 48;

    private static double HoursFromStartOfToday(DateTimeOffset at, DateTimeOffset now) =>
        (NorwegianDates.ToLocal(at) - NorwegianDates.ToLocal(now).Date).TotalHours;

    private static string FormatOpeningRange(Opening opening, SiteWords words) => IsMidnight(opening.Opens) && IsMidnight(opening.Closes)
        ? words.AroundTheClock
        : $"{FormatTime(opening.Opens, words)}–{NorwegianDates.FormatEndTime(opening.Closes, words)}";

    private static bool IsMidnight(DateTimeOffset at) => NorwegianDates.ToLocal(at) is { Hour: 0, Minute: 0 };

    /// <summary>The name of a holiday within a sentence.</summary>
    private static string Uncapitalise(string name) => $"{char.ToLowerInvariant(name[0])}{name[1..]}";

    private static string FormatTime(DateTimeOffset at, SiteWords words) => NorwegianDates.FormatTime(NorwegianDates.ToLocal(at), words);
}
