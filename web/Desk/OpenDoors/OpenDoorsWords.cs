using NetworkBackend.OpenDoors;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.OpenDoors;

/// <summary>The texts about opening hours and help words.</summary>
internal static class OpenDoorsWords
{
    extension(DeskWords words)
    {
        public string HoursLead => words["Folk ser på nettsiden om dere er åpne akkurat nå.", "Folk ser på nettsida om de er opne akkurat no."];
        public string StillRight => words["Stemmer dette fortsatt?", "Stemmer dette framleis?"];
        public string StillRightLead => words[
            "Når ingen har sjekket på 60 dager, står det «Ring før du kommer» på nettsiden.",
            "Når ingen har sjekka på 60 dagar, står det «Ring før du kjem» på nettsida."];
        public string Yes => words["Ja, alt stemmer", "Ja, alt stemmer"];
        public string LastChecked => words["Sist sjekket", "Sist sjekka"];
        public string SameTime => words["Samme tid hver dag, mandag til fredag", "Same tid kvar dag, måndag til fredag"];
        public string OrByDay => words["Eller dag for dag", "Eller dag for dag"];
        public string EmptyIsClosed => words["En tom dag er stengt.", "Ein tom dag er stengd."];
        public string To => words["til", "til"];
        public string AlsoOpen => words["Også åpent", "Også ope"];
        public string OneMore => words["En tid til, som en kveld eller etter lunsj", "Ei tid til, som ein kveld eller etter lunsj"];
        public string Weekday => words["Dag", "Dag"];
        public string HowOften => words["Hvor ofte", "Kor ofte"];
        public string TakeAway => words["Ta bort", "Ta bort"];
        public string OnHolidays => words["Vi har åpent på helligdager også", "Vi har ope på heilagdagar òg"];
        public string CanOneCome => words["Kan folk bare komme?", "Kan folk berre kome?"];
        public string StreetAddress => words["Gateadresse", "Gateadresse"];
        public string FirstVisit => words[
            "Hva skjer første gang noen kommer? Ett steg på hver linje", "Kva skjer første gong nokon kjem? Eitt steg på kvar linje"];
        public string FirstVisitExample => words["Bare kom\nNoen tar imot deg\nBli så lenge du vil", "Berre kom\nNokon tek imot deg\nBli så lenge du vil"];
        public string OtherDays => words["Dager som er annerledes", "Dagar som er annleis"];
        public string FirstDay => words["Første dag", "Første dag"];
        public string LastDay => words["Siste dag, hvis det er flere", "Siste dag, om det er fleire"];
        public string ReasonOfDay => words["Det folk skal lese", "Det folk skal lese"];
        public string ReasonExample => words["Stengt i jula", "Stengt i jula"];
        public string AsUsual => words["Åpent som vanlig", "Ope som vanleg"];
        public string OpenFromTo => words["Åpent fra og til", "Ope frå og til"];
        public string OpenThen => words["Åpent da", "Ope då"];
        public string NoSuchTime => words["Skriv når det begynner og slutter, slik: 9.30.", "Skriv når det byrjar og sluttar, slik: 9.30."];
        public string AboutMidnight => words["Midnatt er 00:00. Hele døgnet er 00:00–00:00.", "Midnatt er 00:00. Heile døgnet er 00:00–00:00."];
        public string UntilNextDay => words["Ja, det varer til neste dag", "Ja, det varer til neste dag"];
        public string MondayToFriday => words["Mandag til fredag", "Måndag til fredag"];
        public string EveryDayOfWeek => words["Alle dager", "Alle dagar"];
        public string AllTheTime => words["La tidene gjelde hele tiden", "La tidene gjelde heile tida"];
        public string AfterABreak => words["Åpent igjen etter en pause", "Ope igjen etter ein pause"];
        public string SaveTheseDays => words["Legg inn dagene", "Legg inn dagane"];
        public string ClosedWithTimes => words[
            "Du har skrevet klokkeslett. Trykk «Åpent da», eller ta dem bort hvis dere har stengt.",
            "Du har skrive klokkeslett. Trykk «Ope då», eller ta dei bort om de har stengt."];
        public string OpenOnClosedDays => words["Har dere åpent alle disse dagene?", "Har de ope alle desse dagane?"];
        public string OnAllTheseDays => words["Åpent alle dagene", "Ope alle dagane"];
        public string OnlyOnOpenDays => words["Bare dager dere ellers har åpent", "Berre dagar de elles har ope"];
        public string DoTheseStay => words["Gjelder dette fortsatt?", "Gjeld dette framleis?"];
        public string NewOneOnAllDays => words["Nei, det nye gjelder alle dagene", "Nei, det nye gjeld alle dagane"];
        public string TheseStay => words["Ja, behold det", "Ja, behald det"];
        public string WhichTelephone => words["Hvilket telefonnummer er riktig?", "Kva telefonnummer er rett?"];
        public string WhichAddress => words["Hvilken adresse er riktig?", "Kva adresse er rett?"];
        public string NoSuchDay => words["Skriv hvilken dag det gjelder.", "Skriv kva dag det gjeld."];
        public string HelpWords => words["Ord som gir hjelp i søket", "Ord som gir hjelp i søket"];
        public string HelpWordsLead => words[
            "Når noen søker etter et av disse ordene, ser de hjelpen først. Alle sentrene deler listen. Ord om krise gir alltid 113, 116 117 og 116 123.",
            "Når nokon søkjer etter eitt av desse orda, ser dei hjelpa først. Alle sentra deler lista. Ord om krise gir alltid 113, 116 117 og 116 123."];
        public string WordsToFind => words["Ord (ett på hver linje)", "Ord (eitt på kvar linje)"];
        public string LeadsTo => words[
            "Telefonnummer, adresse på nettsiden (som /sentre) eller navnet på et senter",
            "Telefonnummer, adresse på nettsida (som /sentre) eller namnet på eit senter"];
        public string Heading => words["Overskrift", "Overskrift"];
        public string Explanation => words["En setning til", "Ei setning til"];
        public string NewWords => words["Nye ord", "Nye ord"];
        public string NoSuchTarget => words[
            "Vi fant ikke senteret. Skriv navnet som det står på nettsiden, et telefonnummer eller en adresse.",
            "Vi fann ikkje senteret. Skriv namnet som det står på nettsida, eit telefonnummer eller ei adresse."];
        public string EveryWeek => words["Hver uke", "Kvar veke"];
        public string OtherWeeks => words["Annenhver uke", "Annakvar veke"];
        public string OtherWeeksWithThis => words["Annenhver uke, også denne", "Annakvar veke, også denne"];
        public string OtherWeeksWithoutThis => words["Annenhver uke, fra neste", "Annakvar veke, frå neste"];

        public string OtherWeeksFrom(string monday) => words[$"Annenhver uke, fra {monday}", $"Annakvar veke, frå {monday}"];

        public string TwoAreStored(string? shown) => words[
            $"Vi har to ulike. Nettsiden viser {shown} til dere har valgt.", $"Vi har to ulike. Nettsida viser {shown} til de har valt."];

        /// <summary>Says from which day and until which the times apply.</summary>
        public string OnlyInPeriod(string? first, string? last)
        {
            var days = $"{(first is null ? "" : words[$" fra {first}", $" frå {first}"])}{(last is null ? "" : $" til {last}")}";
            return words[
                $"Tidene gjelder bare{days}. Ellers står det «Ring før du kommer».", $"Tidene gjeld berre{days}. Elles står det «Ring før du kjem»."];
        }

        public string Of(Visits visits) => visits switch
        {
            Visits.WalkIn => words["Ja, bare kom", "Ja, berre kom"],
            Visits.RingFirst => words["Ring før du kommer", "Ring før du kjem"],
            _ => words["Nei, vi tar ikke imot besøk", "Nei, vi tek ikkje imot besøk"],
        };

        /// <summary>The question about a season.</summary>
        public string Of(Season season) => season switch
        {
            Season.Christmas => words["Har dere åpent i jula?", "Har de ope i jula?"],
            Season.Easter => words["Har dere åpent i påsken?", "Har de ope i påska?"],
            _ => words["Har dere åpent i juli?", "Har de ope i juli?"],
        };

        /// <summary>What a closed season says on the site.</summary>
        public string ClosedIn(Season season) => season switch
        {
            Season.Christmas => words["Stengt i jula", "Stengt i jula"],
            Season.Easter => words["Stengt i påsken", "Stengt i påska"],
            _ => words["Sommerstengt", "Sommarstengt"],
        };

        public string Of(WeekOfMonth week) => week switch
        {
            WeekOfMonth.First => words["Første i måneden", "Første i månaden"],
            WeekOfMonth.Second => words["Andre i måneden", "Andre i månaden"],
            WeekOfMonth.Third => words["Tredje i måneden", "Tredje i månaden"],
            WeekOfMonth.Fourth => words["Fjerde i måneden", "Fjerde i månaden"],
            _ => words["Siste i måneden", "Siste i månaden"],
        };
    }
}
