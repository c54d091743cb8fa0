using System.Collections.Immutable;
using NetworkBackend.OpenDoors;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.OpenDoors;

/// <summary>The texts about the centres' doors.</summary>
internal static class DoorWords
{
    extension(SiteWords words)
    {
        public string OpenToday => words["Åpent i dag", "Ope i dag"];
        public string WhereToGo => words["Steder å gå", "Stader å gå"];
        public string WhereAreYou => words["Hvor er du? Skriv sted eller postnummer", "Kvar er du? Skriv stad eller postnummer"];
        public string FindNearest => words["Finn nærmeste", "Finn nærmaste"];
        public string FindNearestCentre => words["Finn nærmeste senter", "Finn nærmaste senter"];
        public string AllCentres => words["Alle sentre og åpningstider", "Alle senter og opningstider"];
        public string Call => words["Ring", "Ring"];
        public string RingFirst => words["Ring før du kommer", "Ring før du kjem"];
        public string AskFirst => words["Spør senteret før du kommer", "Spør senteret før du kjem"];
        public string NoVisits => words["Tar ikke imot besøk", "Tek ikkje imot besøk"];
        public string Examples => words[
            "Eksempelsentrene finnes ikke. De viser bare hvordan nettstedet ser ut.",
            "Eksempelsentera finst ikkje. Dei viser berre korleis nettstaden ser ut."];
        public string AnswersNow => words["svarer nå:", "svarer no:"];
        public string Closed => words["Stengt", "Stengt"];
        public string ClosedToday => words["Stengt i dag", "Stengt i dag"];
        public string AroundTheClock => words["Åpent hele døgnet", "Ope heile døgnet"];
        public string SeeOpeningHours => words["Se når det er åpent", "Sjå når det er ope"];
        public string SomebodyToTalkTo => words["Vil du snakke med noen nå?", "Vil du snakke med nokon no?"];
        public string AnswersAllDay => words["svarer hele døgnet.", "svarer heile døgnet."];
        public string DropInToday => words["Vil du innom i dag?", "Vil du innom i dag?"];

        /// <summary>Says what holds about a door now, e.g. "Åpent nå, til 15.30".</summary>
        public string StateOf(Door door, DateTimeOffset now) => door switch
        {
            { State: DoorState.Open, Opening: { } opening } => OpenUntil(opening.Closes, words, now),
            { State: DoorState.Open } => words["Åpent nå", "Ope no"],
            { State: DoorState.OpensLater, Opening: { } opening } => $"{words["Åpner i dag kl.", "Opnar i dag kl."]}\u00a0{Clock(opening.Opens)}",
            { State: DoorState.HasClosed or DoorState.ClosedToday, Next: { } next } when Clock(next.Opens) == "0" =>
                $"{words["Stengt nå. Åpner", "Stengt no. Opnar"]} {NorwegianDates.Soon(NorwegianDates.Local(next.Opens), words, now)}"
                + words[", fra midnatt", ", frå midnatt"],
            { State: DoorState.HasClosed or DoorState.ClosedToday, Next: { } next } =>
                $"{words["Stengt nå. Åpner", "Stengt no. Opnar"]} {NorwegianDates.Soon(NorwegianDates.Local(next.Opens), words, now)} kl.\u00a0{Clock(next.Opens)}",
            { State: DoorState.HasClosed } => words["Stengt nå", "Stengt no"],
            { State: DoorState.ClosedToday } => words.ClosedToday,
            { State: DoorState.NoVisits } => words.NoVisits,
            { Telephone: null } => words.AskFirst,
            _ => words.RingFirst,
        };

        /// <summary>Says when a day is open, e.g. "8–15.30" or "Stengt, julaften".</summary>
        public string HoursOf(DoorDay day) => string.Join(", ", new[]
        {
            day.IsUncertain ? words.RingFirst
                : day.Openings.IsEmpty ? (day.Reason?.StartsWith(words.Closed, StringComparison.OrdinalIgnoreCase) == true ? null : words.Closed)
                : string.Join(" og ", day.Openings.Select(it => FromTo(it, words))),
            day is { Reason: { } holiday, ReasonInNynorsk: { } nynorsk } ? Lower(words[holiday, nynorsk]) : day.Reason,
        }.OfType<string>());

        /// <summary>Says the announced days that differ from other weeks, e.g. "24.–26. desember: Stengt". Neighbours that say the same are one.</summary>
        public ImmutableArray<string> Exceptions(ImmutableArray<DoorDay> days)
        {
            var lines = ImmutableArray.CreateBuilder<string>();
            for (var first = 0; first < days.Length;)
            {
                var last = first;
                while (last + 1 < days.Length && days[last + 1].Date == days[last].Date.AddDays(1)
                    && words.HoursOf(days[last + 1]) == words.HoursOf(days[first]))
                {
                    last++;
                }

                lines.Add($"{NorwegianDates.Days(days[first].Date, days[last].Date)}: {words.HoursOf(days[first])}");
                first = last + 1;
            }

            return lines.ToImmutable();
        }
    }

    /// <summary>Says until when a door is open. Everybody knows which day "til 2" means in the evening, but not "til 16".</summary>
    private static string OpenUntil(DateTimeOffset closes, SiteWords words, DateTimeOffset now)
    {
        var (open, local) = (words["Åpent nå, til", "Ope no, til"], NorwegianDates.Local(closes));
        return (local - NorwegianDates.Local(now).Date).TotalHours switch
        {
            < 24 => $"{open} {Clock(closes)}",
            24 => $"{open} midnatt",
            <= 30 => $"{open} {Clock(closes)} i natt",
            < 48 => $"{open} {NorwegianDates.Soon(local, words, now)} kl.\u00a0{Clock(closes)}",
            _ => words.AroundTheClock,
        };
    }

    private static string FromTo(Opening opening, SiteWords words) => (Clock(opening.Opens), Clock(opening.Closes)) switch
    {
        ("0", "0") => words.AroundTheClock,
        (var opens, "0") => $"{opens}–24",
        var (opens, closes) => $"{opens}–{closes}",
    };

    /// <summary>The name of a holiday within a sentence.</summary>
    private static string Lower(string name) => $"{char.ToLowerInvariant(name[0])}{name[1..]}";

    private static string Clock(DateTimeOffset at) => NorwegianDates.Clock(NorwegianDates.Local(at));
}
