using System.Globalization;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Offerings;

/// <summary>The texts about what is on every week.</summary>
internal static class OfferingWords
{
    /// <summary>Monday to Sunday, as people count them.</summary>
    private static readonly ImmutableArray<DayOfWeek> week =
        [DayOfWeek.Monday, DayOfWeek.Tuesday, DayOfWeek.Wednesday, DayOfWeek.Thursday, DayOfWeek.Friday, DayOfWeek.Saturday, DayOfWeek.Sunday];

    extension(SiteWords words)
    {
        public string NextSevenDays => words["De neste 7 dagene", "Dei neste 7 dagane", "Next 7 days"];
        public string SevenDaysFrom => words["7 dager fra", "7 dagar frå", "7 days from"];
        public string WeekAfter => words["Uka etter", "Veka etter", "Following week"];
        public string WeekBefore => words["Uka før", "Veka før", "Previous week"];
        public string MoreThisWeek => words["Vis mer av uka", "Vis meir av veka", "Show more this week"];
        public string AllThatIsOnHere => words["Alt som skjer her", "Alt som skjer her", "See everything that’s on"];
        public string AtCentre => words["hos", "hos", "at"];
        public string GroupsInCalendar => words[
            "Faste tilbud i kalenderen din", "Faste tilbod i kalenderen din", "Add weekly offerings to your calendar"];
        public string OtherWeeks => words["Andre uker", "Andre veker", "Other weeks"];
        public string HereIsEverything => words[
            "Her er alt som skjer i hele landet.",
            "Her er alt som skjer i heile landet.",
            "Here is everything that’s on across the country."];
        public string LaterActivities => words[
            "Kurs, treff og konferanser senere",
            "Kurs, treff og konferansar seinare",
            "Upcoming courses, events and conferences"];
        public string MoreOnDayLabel(int count) => words[
            $"{count} til samme dag",
            $"{count} til same dag",
            $"{count} more on this day"];
        public string Near => words["nær", "nær", "near"];
        public string NothingThen => words["Ingenting på programmet.", "Ingenting på programmet.", "Nothing is planned."];
        public string EmptyWeek => words[
            "Vi vet ikke om noe som skjer da.",
            "Vi veit ikkje om noko som skjer då.",
            "Nothing is listed for those days."];
        public string NothingNear => words[
            "Det er langt til nærmeste senter, og vi vet ikke om noe i nærheten disse dagene.",
            "Det er langt til nærmaste senter, og vi veit ikkje om noko i nærleiken desse dagane.",
            "The nearest centre is some distance away, and nothing is listed nearby on those days."];
        public string OnlineOrByTelephone => words["på nett eller telefon", "på nett eller telefon", "online or by phone"];
        public string FromWhereverYouAre => words["På nett og telefon", "På nett og telefon", "Online and by phone"];
        public string AnyTime => words["Når det passer for deg", "Når det passar for deg", "By appointment"];
        public string WeekLabel(int number) => string.Create(CultureInfo.InvariantCulture, $"{words["Uke", "Veke", "Week"]} {number}");

        public string NeutralTitle => words[
            "Der står det ikke hva det heter, i tilfelle andre ser kalenderen din.",
            "Der står det ikkje kva det heiter, i tilfelle andre ser kalenderen din.",
            "The name is hidden in case anyone else can see your calendar."];
        public string AlsoOn => words["Også", "Òg", "Also on"];
        public string When => words["Når?", "Når?", "When"];
        public string NextDates => words["De neste gangene", "Dei neste gongene", "Upcoming dates"];
        public string AddressOnContact => words[
            "Du får adressen når du tar kontakt.",
            "Du får adressa når du tek kontakt.",
            "Get in touch for the address."];
        public string EasyToUse => words["Lett å komme til", "Lett å kome til", "Accessibility"];
        public string ForWhom => words["Hvem er det for?", "Kven er det for?", "Who is it for?"];
        public string ForEverybody => words["For alle", "For alle", "For everyone"];
        public string Price => words["Pris", "Pris", "Price"];
        public string IsFree => words["Gratis", "Gratis", "Free"];
        public string SpokenThere => words["Språk", "Språk", "Languages"];
        public string TextMessageTo => words["Send SMS", "Send SMS", "Send a text"];
        public string NoMoreDates => words["Ingen flere datoer", "Ingen fleire datoar", "No upcoming dates"];
        public string AskIfItResumes => words[
            "Spør senteret om det begynner igjen.",
            "Spør senteret om det byrjar igjen.",
            "Ask the centre whether there are plans to restart it."];
        public string TakesABreak => words["Tar en pause", "Tek ein pause", "Temporarily paused"];
        public string BreakMeans => words[
            "Ring og spør når det begynner igjen.",
            "Ring og spør når det byrjar igjen.",
            "Call to find out when it restarts."];
        public string MayBeOutdated => words[
            "Noe av det som står her, kan være endret.", "Noko av det som står her, kan vere endra.", "This information may be out of date."];
        public string DoubtMeans => words[
            "Det er lenge siden noen sjekket om dette fortsatt stemmer.",
            "Det er lenge sidan nokon sjekka om dette framleis stemmer.",
            "These details have not been checked recently."];
        public string WhatIsOnThere => words["Det som skjer nær", "Det som skjer nær", "What’s on near"];

        public string RingBefore => words["Ring først", "Ring først", "Call first"];

        /// <summary>Says how people come, e.g. "Ring først".</summary>
        public string DescribeHowToAttend(OfferingView offering, DateOnly today) => offering switch
        {
            { State: OfferingState.Paused } => words.TakesABreak,
            { IsHouseDeclined: true } or { IsUnconfirmed: true } => words.RingBefore,
            _ when offering.IsUncheckedFor(OfferingView.DaysUntilDoubt, today) => words.RingBefore,
            _ => words.LabelOf(offering.Way) ?? words.RingBefore,
        };

        /// <summary>Says whom something is for, e.g. "For pårørende og unge"; null if it is for everybody.</summary>
        public string? DescribeAudience(ImmutableArray<ForWhom> people) =>
            people.IsEmpty ? null : $"For {words.JoinWithAnd([.. people.Select(it => words.LabelOf(it).ToLowerInvariant())])}";

        /// <summary>Says what something costs, without a full stop; null if staff have given no price.</summary>
        public string? DescribePrice(string? price) => price is null ? null : $"{words.Price}: {price.TrimEnd('.')}";

        /// <summary>
        /// Says when something returns, e.g. "Hver mandag kl. 18–20" or "Første tirsdag i måneden kl. 12–14".
        /// </summary>
        public string DescribeRecurrence(WeeklyTime time)
        {
            ImmutableArray<int> days = [.. time.Days.Select(it => week.IndexOf(it)).Distinct().Order()];
            string[] names = [.. days.Select(it => words.NameOfWeekday(week[it]))];
            var isRange = days.Length > 2 && days[^1] - days[0] == days.Length - 1;
            var listed = isRange ? $"{names[0]} {words["til", "til", "to"]} {names[^1]}" : words.JoinWithAnd(names);
            var rhythm = time switch
            {
                { OfMonth: { } weekOfMonth } => $"{words.LabelOf(weekOfMonth)} ",
                { Every: 2 } => $"{words["annenhver", "annankvar", "every other"]} ",
                _ when days.Length == 1 => $"{words["hver", "kvar", "every"]} ",
                _ => "",
            };
            var clocks = words["kl. ", "kl. ", ""] + NorwegianDates.FormatTimeRange(time.Starts, time.Ends, words);
            return NorwegianDates.Capitalise($"{rhythm}{listed}{(time.OfMonth is null ? "" : words[" i måneden", " i månaden", " of the month"])} {clocks}");
        }

        /// <summary>Returns the name of a language that is spoken somewhere, within a sentence.</summary>
        public string SpokenLanguageName(string language) =>
            SpokenLanguages.LabelOf(language) is { } label ? words.Translate(label) : SiteWords.NativeLanguageName(language);

        /// <summary>
        /// Says between which days something returns, e.g. "Fra 11. januar til og med 31. mai"; empty if it already
        /// does, and always will.
        /// </summary>
        public string DescribeValidityPeriod(WeeklyTimes times, DateOnly today) =>
            NorwegianDates.Capitalise(words.DescribeDays(times.From, times.Until, today));

        /// <summary>The same for one time, to follow it, e.g. " fra 1. februar"; empty if it has no days of its own.</summary>
        public string DescribeOwnPeriod(WeeklyTime time, DateOnly today) =>
            $" {words.DescribeDays(time.From, time.Until, today)}".TrimEnd();

        private string DescribeDays(DateOnly? first, DateOnly? last, DateOnly today) => string.Join(" ", new[]
        {
            first is { } from && from > today ? $"{words["fra", "frå", "from"]} {NorwegianDates.FormatDateRange(from, from, words, today)}" : null,
            last is { } until ? $"{words["til og med", "til og med", "until"]} {NorwegianDates.FormatDateRange(until, until, words, today)}" : null,
        }.OfType<string>());

        public string LabelOf(OfferingKind kind) => words.Translate(OfferingLabel.Of(kind));

        public string LabelOf(ForWhom whom) => words.Translate(OfferingLabel.Of(whom));

        public string LabelOf(Facility facility) => facility switch
        {
            Facility.StepFree => words["Uten trapper", "Utan trapper", "Step-free"],
            Facility.Toilet => words["Toalett for rullestol", "Toalett for rullestol", "Wheelchair-accessible toilet"],
            Facility.HearingLoop => words["Teleslynge", "Teleslynge", "Hearing loop"],
            _ => words["Stille rom", "Stille rom", "Quiet room"],
        };

        private string Translate(OfferingLabel label) => words[label.Bokmal, label.Nynorsk, label.English];

        private string LabelOf(WeekOfMonth number) => number switch
        {
            WeekOfMonth.First => words["første", "første", "first"],
            WeekOfMonth.Second => words["andre", "andre", "second"],
            WeekOfMonth.Third => words["tredje", "tredje", "third"],
            WeekOfMonth.Fourth => words["fjerde", "fjerde", "fourth"],
            _ => words["siste", "siste", "last"],
        };
    }
}
