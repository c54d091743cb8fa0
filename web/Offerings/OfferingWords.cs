using System.Collections.Immutable;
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
        public string ThisWeek => words["Denne uka", "Denne veka"];
        public string NextWeek => words["Neste uke", "Neste veke"];
        public string WeekBefore => words["Uka før", "Veka før"];
        public string MoreThisWeek => words["Vis mer av uka", "Vis meir av veka"];
        public string AllThatIsOnHere => words["Alt som skjer her", "Alt som skjer her"];
        public string AtCentre => words["hos", "hos"];
        public string GroupsInCalendar => words["Faste tilbud i kalenderen din", "Faste tilbod i kalenderen din"];
        public string OtherWeeks => words["Andre uker", "Andre veker"];
        public string HereIsEverything => words["Her er alt som skjer i hele landet.", "Her er alt som skjer i heile landet."];
        public string LaterActivities => words["Kurs, treff og konferanser senere", "Kurs, treff og konferansar seinare"];
        public string Near => words["nær", "nær"];
        public string NothingThen => words["Ingenting på programmet.", "Ingenting på programmet."];
        public string EmptyWeek => words["Vi vet ikke om noe som skjer da.", "Vi veit ikkje om noko som skjer då."];
        public string NothingNear => words[
            "Det er langt til nærmeste senter, og vi vet ikke om noe i nærheten disse dagene.",
            "Det er langt til nærmaste senter, og vi veit ikkje om noko i nærleiken desse dagane."];
        public string OnlineOrByTelephone => words["på nett eller telefon", "på nett eller telefon"];
        public string FromWhereverYouAre => words["På nett og telefon", "På nett og telefon"];
        public string AnyTime => words["Når det passer for deg", "Når det passar for deg"];
        public string Week(int number) => string.Create(CultureInfo.InvariantCulture, $"{words["Uke", "Veke"]} {number}");

        public string NeutralTitle => words[
            "Der står det ikke hva det heter, så andre kan se kalenderen din.", "Der står det ikkje kva det heiter, så andre kan sjå kalenderen din."];
        public string When => words["Når?", "Når?"];
        public string NextDates => words["De neste gangene", "Dei neste gongene"];
        public string AddressOnContact => words["Du får adressen når du tar kontakt.", "Du får adressa når du tek kontakt."];
        public string EasyToUse => words["Lett å komme til", "Lett å kome til"];
        public string ForWhom => words["Hvem er det for?", "Kven er det for?"];
        public string ForEverybody => words["For alle", "For alle"];
        public string HowManyCome => words["Hvor mange kommer?", "Kor mange kjem?"];
        public string CameThen(int year, int people) => words[
            string.Create(CultureInfo.InvariantCulture, $"Folk kom hit {people} ganger i {year}."),
            string.Create(CultureInfo.InvariantCulture, $"Folk kom hit {people} gonger i {year}.")];
        public string Price => words["Pris", "Pris"];
        public string IsFree => words["Gratis", "Gratis"];
        public string SpokenThere => words["Språk", "Språk"];
        public string TextMessageTo => words["Send SMS", "Send SMS"];
        public string TakesABreak => words["Tar en pause", "Tek ein pause"];
        public string BreakMeans => words["Ring og spør når det begynner igjen.", "Ring og spør når det byrjar igjen."];
        public string DoubtMeans => words[
            "Det er lenge siden noen sjekket om dette fortsatt stemmer.", "Det er lenge sidan nokon sjekka om dette framleis stemmer."];
        public string WhatIsOnThere => words["Denne uka nær", "Denne veka nær"];

        public string RingBefore => words["Ring først", "Ring først"];

        /// <summary>Says how people come, e.g. "Ring først".</summary>
        public string HowToCome(OfferingView it, DateOnly today) => it switch
        {
            { State: OfferingState.Paused } => words.TakesABreak,
            _ when it.IsUncheckedFor(OfferingView.DaysUntilDoubt, today) => words.RingBefore,
            _ => words.Of(it.Way) ?? words.RingBefore,
        };

        /// <summary>Says when something returns, e.g. "Hver mandag kl. 18–20" or "Første tirsdag i måneden kl. 12–14".</summary>
        public string Rhythm(WeeklyTime time)
        {
            ImmutableArray<int> days = [.. time.Days.Select(it => week.IndexOf(it)).Distinct().Order()];
            string[] names = [.. days.Select(it => words.Of(week[it]))];
            var listed = days.Length > 2 && days[^1] - days[0] == days.Length - 1 ? $"{names[0]} til {names[^1]}" : SiteContext.InARow(names);
            var rhythm = time.OfMonth is { } of ? $"{words.Of(of)} "
                : time.Every == 2 ? $"{words["annenhver", "annankvar"]} "
                : days.Length == 1 ? $"{words["hver", "kvar"]} "
                : "";
            var clocks = $"{Clock(time.Starts)}–{(time.Ends == TimeOnly.MinValue ? "24" : Clock(time.Ends))}";
            return NorwegianDates.Capital($"{rhythm}{listed}{(time.OfMonth is null ? "" : words[" i måneden", " i månaden"])} kl. {clocks}");
        }

        /// <summary>Returns the name of a language that is spoken somewhere, within a sentence.</summary>
        public string Spoken(string language) => language switch
        {
            "en" => words["engelsk", "engelsk"],
            "se" => words["nordsamisk", "nordsamisk"],
            "ar" => words["arabisk", "arabisk"],
            "fa" => words["persisk", "persisk"],
            "pl" => words["polsk", "polsk"],
            "ru" => words["russisk", "russisk"],
            "so" => words["somali", "somali"],
            "ti" => words["tigrinja", "tigrinja"],
            "uk" => words["ukrainsk", "ukrainsk"],
            "nsl" => words["norsk tegnspråk", "norsk teiknspråk"],
            _ => SiteWords.NameOf(language),
        };

        /// <summary>Says between which days something returns, e.g. "Fra 11. januar til og med 31. mai"; empty if it already does, and always will.</summary>
        public string Season(WeeklyTimes times, DateOnly today) => NorwegianDates.Capital(string.Join(" ", new[]
        {
            times.From is { } from && from > today ? $"{words["fra", "frå"]} {NorwegianDates.Days(from, from)}" : null,
            times.Until is { } until ? $"til og med {NorwegianDates.Days(until, until)}" : null,
        }.OfType<string>()));

        public string Of(OfferingKind kind) => kind switch
        {
            OfferingKind.SelfHelpGroup => words["Selvhjelpsgruppe", "Sjølvhjelpsgruppe"],
            OfferingKind.DropIn => words["Åpent for alle", "Ope for alle"],
            OfferingKind.OpenGroup => words["Åpen gruppe", "Open gruppe"],
            OfferingKind.PeerSupport => words["Snakk med en som har vært der", "Snakk med ein som har vore der"],
            OfferingKind.RecoveryContact => words["En som blir med deg", "Ein som blir med deg"],
            _ => words["Kurs", "Kurs"],
        };

        public string Of(ForWhom whom) => whom switch
        {
            ForWhom.Users => words["Deg som har det vanskelig selv", "Deg som har det vanskeleg sjølv"],
            ForWhom.Relatives => words["Pårørende", "Pårørande"],
            ForWhom.YoungPeople => words["Unge", "Unge"],
            _ => words["Ansatte", "Tilsette"],
        };

        public string Of(Facility facility) => facility switch
        {
            Facility.StepFree => words["Uten trapper", "Utan trapper"],
            Facility.Toilet => words["Toalett for rullestol", "Toalett for rullestol"],
            Facility.HearingLoop => words["Teleslynge", "Teleslynge"],
            _ => words["Stille rom", "Stille rom"],
        };

        private string Of(WeekOfMonth number) => number switch
        {
            WeekOfMonth.First => words["første", "første"],
            WeekOfMonth.Second => words["andre", "andre"],
            WeekOfMonth.Third => words["tredje", "tredje"],
            WeekOfMonth.Fourth => words["fjerde", "fjerde"],
            _ => words["siste", "siste"],
        };
    }

    private static string Clock(TimeOnly time) => time.ToString(time.Minute == 0 ? "%H" : "H.mm", CultureInfo.InvariantCulture);
}
