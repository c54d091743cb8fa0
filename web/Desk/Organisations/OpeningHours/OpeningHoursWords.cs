using NetworkBackend.OpeningHours;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.OpeningHours;

/// <summary>The texts about opening hours and help words.</summary>
internal static class OpeningHoursWords
{
    extension(DeskWords words)
    {
        public string HoursLead => words[
            "Folk ser på nettsiden om dere er åpne akkurat nå.",
            "Folk ser på nettsida om de er opne akkurat no.",
            "The site uses your hours to show whether you are open right now."];
        public string StillRight => words["Stemmer dette fortsatt?", "Stemmer dette framleis?", "Is this still correct?"];
        public string StillRightLead => words[
            "Når ingen har sjekket på 60 dager, står det «Ring før du kommer» på nettsiden.",
            "Når ingen har sjekka på 60 dagar, står det «Ring før du kjem» på nettsida.",
            "If no one checks your hours for 60 days, the site shows ‘Call before you come’."];
        public string Yes => words["Ja, alt stemmer", "Ja, alt stemmer", "Yes, still correct"];
        public string LastChecked => words["Sist sjekket", "Sist sjekka", "Last checked"];
        public string SameTime => words[
            "Samme tid hver dag, mandag til fredag",
            "Same tid kvar dag, måndag til fredag",
            "Same hours Monday to Friday"];
        public string OrByDay => words["Eller dag for dag", "Eller dag for dag", "Or set hours for each day"];
        public string EmptyIsClosed => words["En tom dag er stengt.", "Ein tom dag er stengd.", "Leave a day blank if you are closed."];
        public string To => words["til", "til", "to"];
        public string AlsoOpen => words["Også åpent", "Også ope", "Also open"];
        public string OneMore => words[
            "En tid til, som en kveld eller etter lunsj",
            "Ei tid til, som ein kveld eller etter lunsj",
            "Add more hours, such as afternoons or evenings"];
        public string Weekday => words["Dag", "Dag", "Day"];
        public string HowOften => words["Hvor ofte", "Kor ofte", "How often"];
        public string TakeAway => words["Ta bort", "Ta bort", "Remove"];

        public string OtherDaysWereChanged => words[
            "Noen har endret dette siden du åpnet siden, så ingenting er tatt bort. Se hva som står nå.",
            "Nokon har endra dette sidan du opna sida, så ingenting er teke bort. Sjå kva som står no.",
            "Someone has changed this since you opened the page, so nothing has been removed. Check what it says now."];
        public string OnHolidays => words[
            "Vi har åpent på helligdager også", "Vi har ope på heilagdagar òg", "We are also open on public holidays"];
        public string CanOneCome => words["Kan folk bare komme?", "Kan folk berre kome?", "Can people drop in?"];
        public string StreetAddress => words["Gateadresse", "Gateadresse", "Street address"];
        public string FirstVisit => words[
            "Hva skjer første gang noen kommer? Ett steg på hver linje",
            "Kva skjer første gong nokon kjem? Eitt steg på kvar linje",
            "What can people expect on their first visit? One step per line"];
        public string FirstVisitExample => words[
            "Bare kom\nNoen tar imot deg\nBli så lenge du vil",
            "Berre kom\nNokon tek imot deg\nBli så lenge du vil",
            "Come straight in\nSomeone will welcome you\nStay as long as you like"];
        public string FirstVisitHint => words[
            "Mange lurer på dette før første besøk: Må jeg si navnet mitt? Er det aldersgrense? Kan jeg komme når jeg har drukket?",
            "Mange lurer på dette før første besøk: Må eg seie namnet mitt? Er det aldersgrense? Kan eg kome når eg har drukke?",
            "First-time visitors often wonder: Do I have to give my name? Is there an age limit? Can I come if I have been drinking?"];
        public string IsEntranceStepFree => words["Er inngangen trinnfri?", "Er inngangen trinnfri?", "Is the entrance step-free?"];
        public string OtherDays => words["Dager som er annerledes", "Dagar som er annleis", "Closures and special hours"];
        public string FirstDay => words["Første dag", "Første dag", "First day"];
        public string LastDay => words[
            "Siste dag, hvis det er flere", "Siste dag, om det er fleire", "Last day (if more than one day)"];
        public string ReasonOfDay => words["Det folk skal lese", "Det folk skal lese", "Message for visitors"];
        public string ReasonExample => words["Stengt i jula", "Stengt i jula", "Closed for Christmas"];
        public string AsUsual => words["Åpent som vanlig", "Ope som vanleg", "Open as usual"];
        public string OpenFromTo => words["Åpent fra og til", "Ope frå og til", "Opening times"];
        public string OpenThen => words["Åpent da", "Ope då", "Save special hours"];
        public string NoSuchTime => words[
            "Skriv når det begynner og slutter, slik: 9.30.",
            "Skriv når det byrjar og sluttar, slik: 9.30.",
            "Enter a start and end time, for example 09:30."];
        public string AboutMidnight => words[
            "Midnatt er 00:00. Hele døgnet er 00:00–00:00.",
            "Midnatt er 00:00. Heile døgnet er 00:00–00:00.",
            "Midnight is 00:00. For 24 hours, enter 00:00–00:00."];
        public string UntilNextDay => words[
            "Ja, det varer til neste dag", "Ja, det varer til neste dag", "Yes, it ends the next day"];
        public string MondayToFriday => words["Mandag til fredag", "Måndag til fredag", "Monday to Friday"];
        public string EveryDayOfWeek => words["Alle dager", "Alle dagar", "Every day"];
        public string AllTheTime => words[
            "La tidene gjelde hele tiden", "La tidene gjelde heile tida", "Use these hours all year round"];
        public string AfterABreak => words[
            "Åpent igjen etter en pause", "Ope igjen etter ein pause", "Reopen after a break"];
        public string SaveTheseDays => words["Legg inn dagene", "Legg inn dagane", "Add these days"];
        public string ClosedWithTimes => words[
            "Du har skrevet klokkeslett. Trykk «Åpent da», eller ta dem bort hvis dere har stengt.",
            "Du har skrive klokkeslett. Trykk «Ope då», eller ta dei bort om de har stengt.",
            "You have entered opening times. Press ‘Save special hours’, or clear the times if you are closed."];
        public string OpenOnClosedDays => words[
            "Har dere åpent alle disse dagene?", "Har de ope alle desse dagane?", "Are you open on all these days?"];
        public string OnAllTheseDays => words["Åpent alle dagene", "Ope alle dagane", "Open on all these days"];
        public string OnlyOnOpenDays => words[
            "Bare dager dere ellers har åpent",
            "Berre dagar de elles har ope",
            "Only on our usual opening days"];
        public string DoTheseStay => words["Gjelder dette fortsatt?", "Gjeld dette framleis?", "Does this still apply?"];
        public string NewOneOnAllDays => words[
            "Nei, det nye gjelder alle dagene",
            "Nei, det nye gjeld alle dagane",
            "No, use the new hours for all these days"];
        public string TheseStay => words["Ja, behold det", "Ja, behald det", "Yes, keep it"];
        public string WhichTelephone => words[
            "Hvilket telefonnummer er riktig?", "Kva telefonnummer er rett?", "Which phone number is correct?"];
        public string WhichAddress => words[
            "Hvilken adresse er riktig?", "Kva adresse er rett?", "Which address is correct?"];
        public string NoSuchDay => words[
            "Skriv hvilken dag det gjelder.", "Skriv kva dag det gjeld.", "Enter a date."];
        public string HelpWords => words[
            "Ord som gir hjelp i søket", "Ord som gir hjelp i søket", "Help words in search"];
        public string HelpWordsLead => words[
            "Når noen søker etter et av disse ordene, står hjelpen under «Flere numre». Alle sentrene deler listen. Alle søk viser 113, 112, 116 117 og 116 123 først.",
            "Når nokon søkjer etter eitt av desse orda, står hjelpa under «Fleire nummer». Alle sentra deler lista. Alle søk viser 113, 112, 116 117 og 116 123 først.",
            "Anyone who searches for one of these words finds this help under ‘More lines’. The list is shared by all centres. Every search begins with 113, 112, 116 117 and 116 123."];
        public string WordsToFind => words[
            "Ord (ett på hver linje)", "Ord (eitt på kvar linje)", "Words (one per line)"];
        public string LeadsTo => words[
            "Telefonnummer, adresse på nettsiden (som /sentre) eller navnet på et senter",
            "Telefonnummer, adresse på nettsida (som /sentre) eller namnet på eit senter",
            "A phone number, a page on the site (such as ‘/sentre’) or the name of a centre"];
        public string Heading => words["Overskrift", "Overskrift", "Heading"];
        public string Explanation => words["En setning til", "Ei setning til", "Short explanation"];
        public string NewWords => words["Nye ord", "Nye ord", "Add words"];
        public string WordsNeedTarget => words[
            "Skriv hva ordene skal føre til. Vil du fjerne dem, tømmer du feltet med ordene.",
            "Skriv kva orda skal føre til. Vil du fjerne dei, tømmer du feltet med orda.",
            "Enter a link for these words. To remove them, clear the list."];
        public string NoSuchTarget => words[
            "Vi fant ikke senteret. Skriv navnet som det står på nettsiden, et telefonnummer eller en adresse.",
            "Vi fann ikkje senteret. Skriv namnet som det står på nettsida, eit telefonnummer eller ei adresse.",
            "We could not find that centre. Enter a phone number, a web address or the centre’s name as it appears on the site."];
        public string EveryWeek => words["Hver uke", "Kvar veke", "Every week"];
        public string OtherWeeks => words["Annenhver uke", "Annakvar veke", "Every other week"];
        public string OtherWeeksWithThis => words[
            "Annenhver uke, også denne", "Annakvar veke, også denne", "Every other week, starting this week"];
        public string OtherWeeksWithoutThis => words[
            "Annenhver uke, fra neste", "Annakvar veke, frå neste", "Every other week, starting next week"];

        public string EveryOtherWeekFrom(string monday) => words[
            $"Annenhver uke, fra {monday}", $"Annakvar veke, frå {monday}", $"Every other week, starting {monday}"];

        public string ConflictingValuesNotice(string? shown) => words[
            $"Vi har to ulike. Nettsiden viser {shown} til dere har valgt.",
            $"Vi har to ulike. Nettsida viser {shown} til de har valt.",
            $"We have two on record. The site will show {shown} until you choose one."];

        /// <summary>Says from which day and until which the times apply.</summary>
        public string DescribeValidityPeriod(string? first, string? last)
        {
            var from = first is null ? "" : $" {words.From} {first}";
            var days = last is null ? from : $"{from} {words["til", "til", "until"]} {last}";
            return words[
                $"Tidene gjelder bare{days}. Ellers står det «Ring før du kommer».",
                $"Tidene gjeld berre{days}. Elles står det «Ring før du kjem».",
                $"These hours only apply{days}. At other times, the site shows ‘Call before you come’."];
        }

        public string LabelOf(StepFreeEntrance answer) => answer switch
        {
            StepFreeEntrance.Yes => words["Ja, trinnfri", "Ja, trinnfri", "Yes, step-free"],
            StepFreeEntrance.No => words["Nei, den har trinn", "Nei, han har trinn", "No, there are steps"],
            _ => words["Ikke oppgitt", "Ikkje oppgitt", "Not stated"],
        };

        public string LabelOf(Visits visits) => visits switch
        {
            Visits.WalkIn => words["Ja, bare kom", "Ja, berre kom", "Yes, drop in"],
            Visits.RingFirst => words["Ring før du kommer", "Ring før du kjem", "Call before you come"],
            _ => words["Nei, vi tar ikke imot besøk", "Nei, vi tek ikkje imot besøk", "No, we are not open to visitors"],
        };

        /// <summary>The question about a season.</summary>
        public string LabelOf(Season season) => season switch
        {
            Season.Christmas => words["Har dere åpent i jula?", "Har de ope i jula?", "Are you open over Christmas?"],
            Season.Easter => words["Har dere åpent i påsken?", "Har de ope i påska?", "Are you open over Easter?"],
            _ => words["Har dere åpent i juli?", "Har de ope i juli?", "Are you open in July?"],
        };

        /// <summary>What a closed season says on the site.</summary>
        public string ClosedSeasonReason(Season season) => season switch
        {
            Season.Christmas => words["Stengt i jula", "Stengt i jula", "Closed for Christmas"],
            Season.Easter => words["Stengt i påsken", "Stengt i påska", "Closed for Easter"],
            _ => words["Sommerstengt", "Sommarstengt", "Closed for the summer"],
        };

        public string LabelOf(WeekOfMonth week) => week switch
        {
            WeekOfMonth.First => words["Første i måneden", "Første i månaden", "First week of the month"],
            WeekOfMonth.Second => words["Andre i måneden", "Andre i månaden", "Second week of the month"],
            WeekOfMonth.Third => words["Tredje i måneden", "Tredje i månaden", "Third week of the month"],
            WeekOfMonth.Fourth => words["Fjerde i måneden", "Fjerde i månaden", "Fourth week of the month"],
            _ => words["Siste i måneden", "Siste i månaden", "Last week of the month"],
        };

        public string NewHoursApplyAtOnce => words[
            "En endring gjelder med en gang. Skal tidene endres senere, lagrer du dem den dagen.",
            "Ei endring gjeld med ein gong. Skal tidene endrast seinare, lagrar du dei den dagen.",
            "Changes apply at once. If your hours change on a later date, save them on that day."];
    }
}
