using NetworkBackend.Web.Activities;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Selections;

/// <summary>The texts about showing and following a selection.</summary>
internal static class ShareWords
{
    extension(SiteWords words)
    {
        public string ShowOnYourSite => words["Vis på ditt nettsted", "Vis på din nettstad", "Embed on your website"];
        public string ShareLead => words[
            "Velg hva du vil vise eller følge, og kopier adressen. Du trenger ingen konto.",
            "Vel kva du vil vise eller følgje, og kopier adressa. Du treng ingen konto.",
            "Choose what to show or follow, then copy the link. You do not need an account."];
        public string ShareThisList => words[
            "Vis på ditt nettsted, eller følg med",
            "Vis på din nettstad, eller følg med",
            "Embed or follow this list"];
        public string ChooseWhat => words["1. Velg hva", "1. Vel kva", "1. Choose the content"];
        public string SeeTheResult => words["2. Se resultatet", "2. Sjå resultatet", "2. Preview"];
        public string CopyIt => words["3. Kopier", "3. Kopier", "3. Copy"];
        public string JointItems => words["Felles saker", "Felles saker", "Joint updates"];
        public string AsWritten => words["Slik det er skrevet", "Slik det er skrive", "Original language"];
        public string AllIsOptional => words[
            "Uten valg får du alt som sentrene står bak. Setter du flere kryss under én overskrift, er det nok at ett av dem passer.",
            "Utan val får du alt som sentera står bak. Set du fleire kryss under éi overskrift, er det nok at eitt av dei passar.",
            "Leave everything blank to include everything the centres publish. If you tick several boxes under one heading, an item only needs to match one of them."];
        public string FixedStartWarning => words[
            "Lista begynner alltid på datoen du valgte, også når den er passert. Tøm «Fra og med» for å vise det som kommer.",
            "Lista byrjar alltid på datoen du valde, også når han er passert. Tøm «Frå og med» for å vise det som kjem.",
            "The list will always start on the date you chose, even after that date has passed. Clear ‘Start date’ to show what is coming up."];
        public string PlaceReach => words[
            "Sted eller postnummer, eller flere kommuner med komma mellom. Tar med alt innen 60 km, hvis du ikke velger en annen avstand.",
            "Stad eller postnummer, eller fleire kommunar med komma mellom. Tek med alt innan 60 km, om du ikkje vel ein annan avstand.",
            "Enter a place or postcode, or several municipalities separated by commas. Everything within 60 km is included, unless you choose another distance."];
        public string NextDateOfEach => words["Neste gang for hvert tilbud", "Neste gong for kvart tilbod", "The next date of each item"];
        public string EveryDateWithin(int days) => days == 1
            ? words["Alt som skjer i dag", "Alt som skjer i dag", "Everything today"]
            : words[$"Alt de neste {days} dagene", $"Alt dei neste {days} dagane", $"Everything in the next {days} days"];
        public string OtherTag => words["Et annet emne", "Eit anna emne", "Other tag"];
        public string MoreToChoose => words["Flere valg", "Fleire val", "More options"];
        public string MakeTheAddress => words["Lag adressen", "Lag adressa", "Create link"];
        public string ChangeTheChoice => words["Endre valgene", "Endre vala", "Change your selection"];
        public string NothingSelected => words[
            "Ingenting passer akkurat nå. Adressen virker likevel, og viser det som kommer.",
            "Ingenting passar akkurat no. Adressa verkar likevel, og viser det som kjem.",
            "Nothing matches at the moment. The link still works, and will show new items as they appear."];
        public string EndsBeforeItBegins => words[
            "«Til og med» må være samme dag som «Fra og med», eller senere.",
            "«Til og med» må vere same dag som «Frå og med», eller seinare.",
            "‘End date’ must be the same as or after ‘Start date’."];
        public string WhereToUseIt => words["Hvor skal du bruke det?", "Kvar skal du bruke det?", "Where will you use it?"];
        public string InWordPress => words[
            "Legg til blokka «RSS» på siden, og lim inn denne adressen.",
            "Legg til blokka «RSS» på sida, og lim inn denne adressa.",
            "Add the ‘RSS’ block to your page and paste in this link."];
        public string TurnOnTheExcerpt => words[
            "Slå på «Vis utdrag» i innstillingene til blokka. Ellers ser ikke folk sted, pris eller hvordan de blir med.",
            "Slå på «Vis utdrag» i innstillingane til blokka. Elles ser ikkje folk stad, pris eller korleis dei blir med.",
            "Enable ‘Display excerpt’ in the block’s settings, or people will not see the location, the price or how to join."];
        public string ActivitiesHaveTheirOwnList => words[
            $"På et nettsted viser denne lista ikke aktiviteter. Velg «{words.WhatIsOn}» for å vise dem.",
            $"På ein nettstad viser ikkje denne lista aktivitetar. Vel «{words.WhatIsOn}» for å vise dei.",
            $"When embedded on a website, this list does not include activities. Choose ‘{words.WhatIsOn}’ to show them."];
        public string AnotherSite => words["Et annet nettsted", "Ein annan nettstad", "Another website"];
        public string OnAnotherSite => words[
            "Lim inn dette som HTML der lista skal stå. Det setter ingen informasjonskapsler.",
            "Lim inn dette som HTML der lista skal stå. Det set ingen informasjonskapslar.",
            "Paste this HTML where you want the list to appear. It does not set any cookies."];
        public string InOutlookCalendar => words[
            "Åpne kalenderen, velg «Legg til kalender» og «Abonner fra nettet», og lim inn denne adressen.",
            "Opne kalenderen, vel «Legg til kalender» og «Abonner fra nettet», og lim inn denne adressa.",
            "Open the calendar, choose ‘Add calendar’, then ‘Subscribe from web’, and paste in this link."];
        public string InOutlookFolder => words[
            "I klassisk Outlook: Høyreklikk på mappa for RSS, legg til en ny feed, og lim inn denne adressen.",
            "I klassisk Outlook: Høgreklikk på mappa for RSS, legg til ein ny feed, og lim inn denne adressa.",
            "In classic Outlook, right-click the RSS folder, add a new feed and paste in this link."];
        public string GoogleCalendar => words["Google Kalender", "Google Kalender", "Google Calendar"];
        public string InGoogleCalendar => words[
            "På en datamaskin: Trykk på + ved «Andre kalendere», velg «Fra nettadresse», og lim inn denne adressen.",
            "På ei datamaskin: Trykk på + ved «Andre kalendere», vel «Fra nettadresse», og lim inn denne adressa.",
            "On a computer, click + next to ‘Other calendars’, choose ‘From URL’ and paste in this link."];
        public string RealTitlesWarning => words[
            "Denne kalenderen viser hva gruppene heter. Alle som ser kalenderen din, kan lese det. Går du selv i en gruppe, bruk kalenderen på siden til gruppa: Der står det bare «Gruppe».",
            "Denne kalenderen viser kva gruppene heiter. Alle som ser kalenderen din, kan lese det. Går du sjølv i ei gruppe, bruk kalenderen på sida til gruppa: Der står det berre «Gruppe».",
            "This calendar shows the names of groups, so anyone who can see your calendar can read them. If you go to a group yourself, use the calendar on the group’s page, which just says ‘Group’."];
        public string InTeams => words[
            "Åpne «Arbeidsflyter» i kanalen, søk etter «RSS», og lim inn denne adressen. Da får dere beskjed om nytt.",
            "Opne «Arbeidsflyter» i kanalen, søk etter «RSS», og lim inn denne adressa. Då får de melding om nytt.",
            "Open ‘Workflows’ in the channel, search for ‘RSS’ and paste in this link. You will be notified of new items."];
        public string InTeamsTab => words[
            "Legg denne lenka i kanalen, som festet innlegg. Siden åpnes i nettleseren, og viser alltid det som kommer.",
            "Legg denne lenkja i kanalen, som festa innlegg. Sida opnar seg i nettlesaren, og viser alltid det som kjem.",
            "Pin this link in the channel. It opens in the browser and always shows what is coming up."];
        public string FeedReader => words[
            "Få beskjed i en nyhetsleser", "Få melding i ein nyheitslesar", "Follow in a feed reader"];
        public string InAFeedReader => words[
            "Lim inn denne adressen der appen spør hva du vil følge, for eksempel i Feedly eller Thunderbird.",
            "Lim inn denne adressa der appen spør kva du vil følgje, til dømes i Feedly eller Thunderbird.",
            "Add this link to your feed reader, such as Feedly or Thunderbird."];
        public string YourOwnSystem => words[
            "Få beskjed i eget system", "Få melding i eige system", "Use in your own system"];
        public string InYourOwnSystem => words[
            "Gi denne adressen til utvikleren. Den virker med WebSub, og som «selection» i en webhook.",
            "Gi denne adressa til utviklaren. Ho verkar med WebSub, og som «selection» i ein webhook.",
            "Give this link to your developer. It works with WebSub and as the ‘selection’ in a webhook."];
        public string WordPressLags => words[
            "WordPress henter vanligvis lista hver tolvte time. Så lenge kan noe som er avlyst eller trukket tilbake, bli stående.",
            "WordPress hentar vanlegvis lista kvar tolvte time. Så lenge kan noko som er avlyst eller trekt tilbake, bli ståande.",
            "WordPress usually refreshes the list every 12 hours, so cancelled or withdrawn items may still appear in the meantime."];
        public string SnippetIsCurrent => words[
            "Lista blir hentet herfra når noen åpner siden.",
            "Lista blir henta herifrå når nokon opnar sida.",
            "The list is loaded from this site each time someone opens the page."];
        public string CalendarsLag => words[
            "Kalenderen kan vise en avlysning et døgn for sent, eller mer. Den har bare det som har en dato.",
            "Kalenderen kan vise ei avlysing eit døgn for seint, eller meir. Han har berre det som har ein dato.",
            "A cancellation can take a day or more to reach your calendar. Only items with a date are included."];
        public string ReadersKeepCopies => words[
            "Programmet lagrer kopier. Det som blir rettet eller trukket tilbake, kan bli liggende der til du sletter det.",
            "Programmet lagrar kopiar. Det som blir retta eller trekt tilbake, kan bli liggjande der til du slettar det.",
            "The app keeps its own copies, so corrected or withdrawn items may remain there until you delete them."];
        public string SeeTheWholeList => words["Se hele lista", "Sjå heile lista", "See the full list"];
        public string BeforeYouCopy => words[
            "Vil du kopiere tekst eller bilder?",
            "Vil du kopiere tekst eller bilete?",
            "Want to reuse text or photos?"];
        public string AskTheCentreFirst => words[
            "Spør senteret som står bak saken først. Bilder og historier handler om ekte mennesker, som kan ombestemme seg. Det som blir trukket tilbake, forsvinner fra en liste på nettstedet ditt, men ikke fra en kopi.",
            "Spør senteret som står bak saka først. Bilete og historier handlar om ekte menneske, som kan ombestemme seg. Det som blir trekt tilbake, forsvinn frå ei liste på nettstaden din, men ikkje frå ein kopi.",
            "Ask the centre that published it first. Photos and stories are about real people, who may change their "
            + "minds. A withdrawn update disappears from an embedded list, but not from a copy."];
        public string ContactTheCentres => words["Kontakt sentrene", "Kontakt sentera", "Contact the centres"];
        public string MoreOfTheList => words["Vis flere", "Vis fleire", "Show more"];

        public string OnlySomePlacesUsedNotice(string places) => words[
            $"Lista tar bare utgangspunkt i {places}. Resten av det du skrev, ligger like ved eller er ukjent.",
            $"Lista tek berre utgangspunkt i {places}. Resten av det du skreiv, ligg like ved eller er ukjent.",
            $"The list is only based on {places}. The other places you entered are either close by or were not recognised."];

        public string CentresHaveResponded(string centres, string issuer) =>
            $"{centres} {words["har svart på høringen fra", "har svara på høyringa frå", "responded to the consultation from"]} {issuer}.";

        /// <summary>The label of the field for a parameter.</summary>
        public string FieldLabelOf(string parameter) => parameter switch
        {
            "centre" => words["Sentre", "Senter", "Centres"],
            "member" => words["Medlemmer", "Medlemmer", "Members"],
            "network" => words["Nettverk", "Nettverk", "Networks"],
            "region" => words["Regionen til senteret", "Regionen til senteret", "Centre region"],
            "place" => words["I nærheten av", "I nærleiken av", "Near"],
            "radius" => words["Avstand i kilometer", "Avstand i kilometer", "Distance in kilometres"],
            "days" => words["Datoer", "Datoar", "Dates"],
            "county" => words["Fylker", "Fylke", "Counties"],
            "forWhom" => words["Tilbud og ressurser for", "Tilbod og ressursar for", "Audience for offerings and materials"],
            "join" => words["Slik blir folk med", "Slik blir folk med", "How to join"],
            "online" => words["På nett eller med oppmøte", "På nett eller med oppmøte", "Online or in person"],
            "anyTime" => words.IncludeAnyTime,
            "withActivities" => words["Aktiviteter", "Aktivitetar", "Activities"],
            "placeholder" => "WordPress",
            "topic" => words["Temaer i recovery", "Tema i recovery", "Recovery topics"],
            "tag" => words["Emner", "Emne", "Tags"],
            "kind" => words["Type", "Type", "Type"],
            "q" => words["Ord i teksten", "Ord i teksten", "Keywords"],
            "from" => words["Fra og med", "Frå og med", "Start date"],
            "to" => words["Til og med", "Til og med", "End date"],
            _ => words["Språk, der det finnes", "Språk, der det finst", "Language (where available)"],
        };

        public string InvalidFieldMessage(string parameter) => $"{words.InQuotationMarks(words.FieldLabelOf(parameter))}: " + parameter switch
        {
            "from" or "to" => words[
                "Skriv datoen som 2027-01-31.", "Skriv datoen som 2027-01-31.", "Enter the date in the format 2027-01-31."],
            "radius" => words[
                "Skriv et sted, og et helt tall fra 1 til 500.",
                "Skriv ein stad, og eit heilt tal frå 1 til 500.",
                "Enter a place, and a whole number from 1 to 500."],
            "days" => words[
                "Velg et antall dager eller «Til og med», ikke begge.",
                "Vel eit tal på dagar eller «Til og med», ikkje begge.",
                "Choose a number of days or an end date, not both."],
            "q" or "place" => words["Skriv noen få ord.", "Skriv nokre få ord.", "Enter a few keywords."],
            _ => words["Velg på nytt, og høyst 50.", "Vel på nytt, og høgst 50.", "Change your selection. You can choose up to 50."],
        };

        public string UnknownNameMessage(UnknownName name) =>
            $"{words["Vi finner ikke", "Vi finn ikkje", "We could not find"]} {words.InQuotationMarks(name.RequestedValue)}. " + name.ParameterName switch
        {
            "place" => words[
                "Prøv kommunen eller postnummeret.",
                "Prøv kommunen eller postnummeret.",
                "Try a municipality or postcode instead."],
            _ => $"{words["Velg på nytt under", "Vel på nytt under", "Choose again under"]} {words.InQuotationMarks(words.FieldLabelOf(name.ParameterName))}.",
        };
    }
}
