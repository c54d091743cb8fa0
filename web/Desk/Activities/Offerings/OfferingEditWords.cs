using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Web.Words;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.Offerings;

/// <summary>The texts about offerings.</summary>
internal static class OfferingEditWords
{
    extension(DeskWords words)
    {
        public string Offerings => words["Tilbud", "Tilbod", "Offerings"];
        public string NewOffering => words["Nytt tilbud", "Nytt tilbod", "New offering"];
        public string Drafts => words["Utkast", "Utkast", "Drafts"];
        public string TakesABreak => words["Har pause", "Har pause", "Paused"];
        public string HasEnded => words["Avsluttet", "Avslutta", "Ended"];
        public string OnRequest => words[
            "Folk avtaler når det passer", "Folk avtalar når det passar", "By appointment"];
        public string CheckLastDay => words[
            "Skal det fortsette, så se på siste dag og årstallet.",
            "Skal det halde fram, så sjå på siste dag og årstalet.",
            "If it is still running, check its end date, including the year."];
        public string NextTime => words["Neste gang", "Neste gong", "Next"];
        public string LaterTimes => words["Senere", "Seinare", "Later dates"];
        public string NextTimes => words["De neste gangene", "Dei neste gongene", "Upcoming dates"];
        public string Cancelled => words["Avlyst", "Avlyst", "Cancelled"];
        public string CancelThisTime => words["Avlys denne gangen", "Avlys denne gongen", "Cancel this date"];
        public string ChooseDateToChange => words[
            "Velg en dag for å avlyse, endre tiden eller gi en beskjed.",
            "Vel ein dag for å avlyse, endre tida eller gi ein beskjed.",
            "Choose a date to cancel it, change its time or add a note."];
        public string EditorsChangeDates => words[
            "Du kan lese, men ikke endre.",
            "Du kan lese, men ikkje endre.",
            "You have read-only access."];
        public string HasNewTime => words["Ny tid", "Ny tid", "New time"];
        public string CancelOn => words["Avlys", "Avlys", "Cancel for"];
        public string WhyOptional => words[
            "Hvorfor? Folk kan lese det. Du kan la det stå tomt.",
            "Kvifor? Folk kan lese det. Du kan la det stå tomt.",
            "Reason (optional, shown publicly)"];
        public string OtherTimeThen => words[
            "Annen tid denne gangen", "Anna tid denne gongen", "New time for this date"];
        public string ChangeTime => words["Endre tiden", "Endre tida", "Change time"];
        public string LimitSeats => words[
            "Begrens plassene, og la folk melde seg på",
            "Avgrens plassane, og lat folk melde seg på",
            "Limit places and take sign-ups"];
        public string Undo => words["Angre", "Angre", "Undo"];
        public string ExtraDate => words["En ekstra dag", "Ein ekstra dag", "Add an extra date"];
        public string HowManyCame => words["Hvor mange kom?", "Kor mange kom?", "How many people came?"];
        public string CountWasSavedMeanwhile(string subject, int people) => words[
            $"Noen har nettopp lagret {people} for {subject}, så tallet ditt er ikke lagret.",
            $"Nokon har nettopp lagra {people} for {subject}, så talet ditt er ikkje lagra.",
            $"Someone has just saved {people} for {subject}, so your figure was not saved."];

        public string OtherCountsAreNotSaved => words[
            "De andre tallene dine er heller ikke lagret.",
            "Dei andre tala dine er heller ikkje lagra.",
            "Your other figures were not saved either."];

        public string SaveAgainToReplace => words[
            "Er ditt riktig, så lagre på nytt.",
            "Er ditt rett, så lagre på nytt.",
            "If yours is correct, save again."];

        public string OpenItToCorrectCount => words[
            "Er ditt riktig, så trykk på navnet og rett det der.",
            "Er ditt rett, så trykk på namnet og rett det der.",
            "If yours is correct, open the item and change it there."];

        public string OpenGroupToCorrectCount(string day) => words[
            $"Er ditt riktig, så åpne tilbudet og rett tallet for {day}.",
            $"Er ditt rett, så opne tilbodet og rett talet for {day}.",
            $"If yours is correct, open the group and change the figure for {day}."];

        public string AboutCounting => words[
            "Tallet for hver dag er ikke offentlig. Tøm feltet for å ta bort et tall.",
            "Talet for kvar dag er ikkje offentleg. Tøm feltet for å ta bort eit tal.",
            "The daily figures are not public. Clear a field to remove its figure."];
        public string MonthlyTotalsAreElsewhere => words[
            "Et tall for en hel måned står bare i «Årets tall». Der gjelder det i stedet for dagene.",
            "Eit tal for ein heil månad står berre i «Tala for året». Der gjeld det i staden for dagane.",
            "A total for a whole month appears only in ‘Annual figures’, where it replaces that month's days."];
        public string NotANumberOfPeople => words[
            "Skriv antallet som et tall, for eksempel 12.",
            "Skriv talet på folk som eit tal, til dømes 12.",
            "Enter a number, such as 12."];
        public string DescribeAttendanceInYear(int year, int visits, int days) => words[
            $"{year}: {visits} besøk på {days} {(days == 1 ? "dag" : "dager")} med telling.",
            $"{year}: {visits} besøk på {days} {(days == 1 ? "dag" : "dagar")} med teljing.",
            $"{year}: {visits} {(visits == 1 ? "visit" : "visits")} over {days} recorded {(days == 1 ? "day" : "days")}."];
        public string WhatIsItCalled => words["Hva heter det?", "Kva heiter det?", "What is it called?"];
        public string TitleExample => words["Kafé for alle", "Kafé for alle", "Café for everyone"];
        public string WhenIsIt => words["Når er det?", "Når er det?", "When is it?"];
        public string WhatKind => words[
            "Hva slags tilbud er det?", "Kva slags tilbod er det?", "Type of offering"];
        public string KindFromTitle => words[
            "Velger du ingenting, går vi ut fra navnet.",
            "Vel du ingenting, går vi ut frå namnet.",
            "Leave this blank and we will choose a type based on the name."];
        public string WhatHappens => words["Hva skjer der?", "Kva skjer der?", "What does it involve?"];
        public string InAnotherLanguage => words["På et annet språk", "På eit anna språk", "Other languages"];
        public string AnotherTime => words[
            "En dag til, med annen tid", "Ein dag til, med anna tid", "Add a day with different times"];
        public string NoFixedTimes => words[
            "Ingen faste tider. Folk avtaler når det passer.",
            "Ingen faste tider. Folk avtalar når det passar.",
            "No regular times (by appointment)"];
        public string FirstTimeOn => words[
            "Første gang, hvis det ikke har begynt",
            "Første gong, om det ikkje har byrja",
            "Start date (if in the future)"];
        public string LastTimeOn => words[
            "Siste gang, hvis det slutter", "Siste gong, om det sluttar", "End date (if any)"];
        public string AlsoOnHolidays => words["Også på helligdager", "Også på heilagdagar", "Also runs on public holidays"];
        public string ForWhomIsIt => words["Hvem er det for?", "Kven er det for?", "Who is it for?"];
        public string ForEverybody => words[
            "Uten kryss er det for alle.", "Utan kryss er det for alle.", "Leave blank if it is for everyone."];
        public string WhatItCosts => words[
            "Pris. Tomt betyr gratis.", "Pris. Tomt tyder gratis.", "Price (leave blank if free)"];
        public string HowToCome => words["Hvordan kommer folk?", "Korleis kjem folk?", "How do people join?"];
        public string WhoAndHow => words[
            "Hvem kan komme, og hvordan?", "Kven kan kome, og korleis?", "Who can come and how to join"];
        public string Free => words["Gratis", "Gratis", "Free"];
        public string ForAll => words["For alle", "For alle", "For everyone"];
        public string WhereIsIt => words["Hvor er det?", "Kvar er det?", "Where is it?"];
        public string OnlineOrByTelephone => words["På nett eller telefon", "På nett eller telefon", "Online or by phone"];
        public string TownOf => words["By eller kommune", "By eller kommune", "Town or municipality"];
        public string HouseOrRoom => words["Hus eller rom", "Hus eller rom", "Building or room"];
        public string AddressOnContact => words[
            "Adressen får folk når de tar kontakt",
            "Adressa får folk når dei tek kontakt",
            "Only share the address on request"];
        public string AddressOnContactMeans => words[
            $"Da lagrer vi ikke gateadressen, så ta vare på den selv. Alle kan fortsatt lese byen og det som står i «{words.HouseOrRoom}».",
            $"Då lagrar vi ikkje gateadressa, så ta vare på henne sjølv. Alle kan framleis lese byen og det som står i «{words.HouseOrRoom}».",
            $"The street address will not be saved, so keep your own note of it. The town and anything under ‘{words.HouseOrRoom}’ stay public."];
        public string EasyToUse => words["Tilgjengelighet", "Tilgjenge", "Accessibility"];
        public string SpokenThere => words["Vi snakker også", "Vi snakkar også", "Other languages spoken"];
        public string TheFirstTime => words[
            "Hva skjer første gang noen kommer?",
            "Kva skjer første gong nokon kjem?",
            "What can people expect on their first visit?"];
        public string TheFirstTimeExample => words[
            "Kari møter deg i døra.", "Kari møter deg i døra.", "Kari will meet you at the door."];
        public string JoiningLabel => words["Oppmøte", "Oppmøte", "How to join"];
        public string SkipsHolidays => words["Ikke på helligdager", "Ikkje på heilagdagar", "Not on public holidays"];
        public string VisitsAndOptions => words["Besøk og valg", "Besøk og val", "Visits and options"];
        public string OtherCountedDates => words["Andre dager", "Andre dagar", "Other dates"];
        public string AboutThisOffering => words["Om tilbudet", "Om tilbodet", "About the offering"];
        public string AllOfferingDetails => words["Alle opplysninger", "Alle opplysningar", "All details"];
        public string EditOfferingDetails => words[
            "Endre navn, tider eller annet",
            "Endre namn, tider eller anna",
            "Edit the name, times or details"];
        public string EditEndedOffering => words[
            "Rett eller slett tekst",
            "Rett eller slett tekst",
            "Edit or erase the text"];
        public string PauseOrEnd => words["Ta pause eller avslutt", "Ta pause eller avslutt", "Pause or end"];
        public string PausingOrEndingMeans => words[
            "Etter en pause kan dere starte igjen når som helst. Avslutter dere, kan dere ikke angre.",
            "Etter ein pause kan de starte igjen når som helst. Avsluttar de, kan de ikkje angre.",
            "You can resume a paused offering at any time. Ending it cannot be undone."];
        public string TakeABreak => words["Ta en pause", "Ta ein pause", "Pause offering"];
        public string PublishAgain => words["Publiser igjen", "Publiser igjen", "Resume offering"];
        public string EndForGood => words["Avslutt tilbudet", "Avslutt tilbodet", "End offering"];
        public string EndingMeans => words[
            "Tilbudet forsvinner fra nettsiden, og kan ikke startes igjen. Er det bare borte en stund, kan det heller ta en pause.",
            "Tilbodet forsvinn frå nettsida, og kan ikkje startast igjen. Er det berre borte ei stund, kan det heller ta ein pause.",
            "The offering will be removed from the site and cannot be reinstated. To stop it temporarily, pause it instead."];
        public string EndedButCorrectable => words[
            "Du kan rette tekstene. Det som sto før, blir slettet, og tilbudet er fortsatt avsluttet.",
            "Du kan rette tekstane. Det som stod før, blir sletta, og tilbodet er framleis avslutta.",
            "You can still edit the text. This erases the previous wording but does not reinstate the offering."];
        public string TextsLostInRestore => words[
            "Tilbudet er hentet fra en sikkerhetskopi, og noe tekst mangler. Se over alt og lagre, så vises det i listene igjen.",
            "Tilbodet er henta frå ein tryggleikskopi, og noko tekst manglar. Sjå over alt og lagre, så blir det vist i listene igjen.",
            "This offering was restored from a backup and some text is missing. Check the details and save to list it again."];
        public string StillRightOffering => words[
            "Ingen har sjekket dette på 90 dager. Etter 180 dager vises det ikke i listene på nettsiden.",
            "Ingen har sjekka dette på 90 dagar. Etter 180 dagar blir det ikkje vist i listene på nettsida.",
            "These details have not been checked for 90 days. After 180 days, the offering will be hidden from the site’s listings."];
        public string OpenOnChristmasEve => words[
            "Det er julaften. Er det åpent?", "Det er julaftan. Er det ope?", "Are you open on Christmas Eve?"];
        public string OpenOnNewYearsEve => words[
            "Det er nyttårsaften. Er det åpent?",
            "Det er nyttårsaftan. Er det ope?",
            "Are you open on New Year’s Eve?"];
        public string WeAreOpen => words["Ja, som vanlig", "Ja, som vanleg", "Yes, as usual"];
        public string NoDayOrTime => words[
            "Velg en dag, og skriv når det begynner og slutter.",
            "Vel ein dag, og skriv når det byrjar og sluttar.",
            "Choose a day and enter a start and end time."];
        public string NoDayYet => words[
            "Velg en dag, og skriv når det begynner og slutter. Er det ingen faste tider, krysser du av for det under «Flere valg».",
            "Vel ein dag, og skriv når det byrjar og sluttar. Er det ingen faste tider, kryssar du av for det under «Fleire val».",
            "Choose a day and enter a start and end time. If there are no regular times, tick the box under ‘More options’."];
        public string NoTownYet => words[
            "Skriv hvilken by eller kommune det er i, eller kryss av for nett eller telefon.",
            "Skriv kva by eller kommune det er i, eller kryss av for nett eller telefon.",
            "Enter a town or municipality, or tick ‘Online or by phone’."];

        public string LabelOf(OfferingState state) => state switch
        {
            OfferingState.Draft => words["Utkast", "Utkast", "Draft"],
            OfferingState.Paused => words.TakesABreak,
            OfferingState.Ended => words.HasEnded,
            _ => words["Publisert", "Publisert", "Published"],
        };

        public string LabelOf(OfferingKind kind) => kind switch
        {
            OfferingKind.SelfHelpGroup => words["Selvhjelpsgruppe", "Sjølvhjelpsgruppe", "Self-help group"],
            OfferingKind.DropIn => words[
                "Åpent for alle som vil innom", "Ope for alle som vil innom", "Drop-in, open to all"],
            OfferingKind.OpenGroup => words[
                "Gruppe som tar imot nye", "Gruppe som tek imot nye", "Group open to newcomers"],
            OfferingKind.PeerSupport => words[
                "Samtale med en likeperson", "Samtale med ein likeperson", "One-to-one peer support"],
            OfferingKind.RecoveryContact => words[
                "Noen som blir med deg", "Nokon som blir med deg", "Someone to go with you"],
            _ => words["Kurs", "Kurs", "Course"],
        };

        public string LabelOf(OfferingAccess access) => access switch
        {
            OfferingAccess.WalkIn => words["Bare kom", "Berre kom", "Drop in"],
            OfferingAccess.ContactFirst => words["Ring eller skriv først", "Ring eller skriv først", "Get in touch first"],
            OfferingAccess.SignUp => words["Meld deg på", "Meld deg på", "Sign up"],
            _ => words["Med henvisning", "Med tilvising", "By referral"],
        };

        public string LabelOf(ForWhom people) => people switch
        {
            ForWhom.Users => words["Folk med egen erfaring", "Folk med eiga erfaring", "People with lived experience"],
            ForWhom.Relatives => words["Pårørende", "Pårørande", "Family and friends"],
            ForWhom.YoungPeople => words["Unge", "Unge", "Young people"],
            _ => words["Ansatte i tjenestene", "Tilsette i tenestene", "Professionals"],
        };

        public string LabelOf(Facility facility) => facility switch
        {
            Facility.StepFree => words["Uten trapper", "Utan trapper", "Step-free"],
            Facility.Toilet => words["Tilpasset toalett", "Tilpassa toalett", "Accessible toilet"],
            Facility.HearingLoop => words["Teleslynge", "Teleslynge", "Hearing loop"],
            _ => words["Et stille rom", "Eit stille rom", "Quiet room"],
        };

        public string AppliesFrom => words["Gjelder fra", "Gjeld frå", "Applies from"];
        public string AppliesUntil => words["Gjelder til og med", "Gjeld til og med", "Applies until"];

        /// <summary>How often a time returns, as the form has it.</summary>
        public string RecurrenceLabelOf(WeeklyTime? time) =>
            time switch
            {
                { OfMonth: { } week } => words.LabelOf(week),
                { Every: 2 } => words.OtherWeeks,
                _ => words.EveryWeek,
            };

        /// <summary>
        /// Says what matters to people who want to come, e.g. "Bare kom · Gratis · For alle · Storgata 1, 2317 Hamar".
        /// </summary>
        public string SummaryForVisitors(OfferingFacts facts) => string.Join(" · ", new[]
        {
            words.LabelOf(facts.Access), words.DescribePriceAndAudience(facts),
            facts.Place.Town is null ? words.OnlineOrByTelephone : facts.Place.Address ?? $"{facts.Place.Town}. {words.AddressOnContact}",
        });

        public string DescribePriceAndAudience(OfferingFacts facts)
        {
            var audience = string.Join(", ", facts.ForWhom.Select(words.LabelOf).DefaultIfEmpty(words.ForAll));
            return $"{facts.Price ?? words.Free} · {audience}";
        }

        /// <summary>
        /// Says when a time returns, e.g. "mandager og torsdager 18–20" or "første mandag i måneden 18–20".
        /// </summary>
        public string DescribeTimes(WeeklyTime time, SiteWords siteWords)
        {
            var isPlain = time is { Every: 1, OfMonth: null };
            var days = words.JoinWithAnd([.. time.Days.Select(day => $"{siteWords.NameOfWeekday(day)}{(isPlain ? words["er", "ar", "s"] : "")}")]);
            var when = time.OfMonth switch
            {
                null => time.Every == 1 ? days : $"{words["annenhver", "annankvar", "every other"]} {days}",
                { } week => $"{words.OrdinalWordOf(week)} {days} {words["i måneden", "i månaden", "of the month"]}",
            };
            return $"{when} {NorwegianDates.FormatTimeRange(time.Starts, time.Ends, words)}";
        }

        /// <summary>Says the times that have not ended, e.g. "Mandager 18–20, torsdager 12–14 fra 1. februar".</summary>
        public string DescribeTimes(WeeklyTimes times, SiteContext site)
        {
            var shown = times.NotEndedOn(site.Today);
            var described = shown.Select(it => words.DescribeTimes(it, site.Words) + site.Words.DescribeOwnPeriod(it, site.Today));
            return shown.IsEmpty ? words.OnRequest : NorwegianDates.Capitalise(string.Join(", ", described));
        }

        public string OrdinalWordOf(WeekOfMonth week) => week switch
        {
            WeekOfMonth.First => words["første", "første", "first"],
            WeekOfMonth.Second => words["andre", "andre", "second"],
            WeekOfMonth.Third => words["tredje", "tredje", "third"],
            WeekOfMonth.Fourth => words["fjerde", "fjerde", "fourth"],
            _ => words["siste", "siste", "last"],
        };

        public string DatesWillDisappear => words[
            "Disse gangene faller bort",
            "Desse gongene fell bort",
            "These dates will be removed"];

        public string NewTimesApplyAtOnce => words[
            "Ingenting er lagret ennå. De nye dagene gjelder med en gang, så dette forsvinner fra nettsiden:",
            "Ingenting er lagra enno. Dei nye dagane gjeld med ein gong, så dette forsvinn frå nettsida:",
            "Nothing has been saved yet. The new days apply at once, so these dates will disappear from the site:"];

        public string FurtherLostDates(int count) => words[
            $"{count} til det neste året",
            $"{count} til det neste året",
            $"{count} more in the coming year"];

        public string HowToKeepDates => words[
            "Skal noen av dem gå som før, venter du med å lagre til de har vært.",
            "Skal nokre av dei gå som før, ventar du med å lagre til dei har vore.",
            "To keep any of them, save this change after they have taken place."];

        public string SaveAndRemoveDates => words[
            "Lagre, og ta dem bort",
            "Lagre, og ta dei bort",
            "Save and remove them"];
    }
}
