using NetworkBackend.ExternalCalendars;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.ExternalCalendars;

/// <summary>The texts about the calendar that a centre follows.</summary>
internal static class ExternalCalendarWords
{
    extension(DeskWords words)
    {
        public string FollowACalendar => words["Følg en kalender", "Følg ein kalender", "Follow a calendar"];
        public string FollowACalendarLead => words[
            "Planlegger dere i Outlook, Google eller Apple? Lim inn adressen til kalenderen. Ingenting blir publisert før dere krysser av for det.",
            "Planlegg de i Outlook, Google eller Apple? Lim inn adressa til kalenderen. Ingenting blir publisert før de kryssar av for det.",
            "Do you plan in Outlook, Google or Apple Calendar? Paste the calendar’s address. Nothing is published until you tick it."];
        public string UseSeparateCalendar => words[
            "Lag en egen kalender for programmet.", "Lag ein eigen kalender for programmet.", "Use a separate calendar for your programme."];
        public string WhyASeparateCalendar => words[
            "Alle som har adressen, kan lese hele kalenderen, og kollegene dine ser titlene her.",
            "Alle som har adressa, kan lese heile kalenderen, og kollegaene dine ser titlane her.",
            "Anyone with the address can read the whole calendar, and your colleagues will see its titles here."];
        public string CalendarAddress => words["Adressen til kalenderen", "Adressa til kalenderen", "Calendar address"];
        public string ReadTheCalendar => words["Les kalenderen", "Les kalenderen", "Preview calendar"];
        public string WhereIsTheAddress => words["Hvor finner jeg adressen?", "Kvar finn eg adressa?", "Where do I find the address?"];
        public string AddressInOutlook => words[
            "Outlook på nett: Publiser kalenderen under Innstillinger, Kalender, Delte kalendere. Velg å vise titler og steder, og kopier ICS-lenken.",
            "Outlook på nett: Publiser kalenderen under Innstillingar, Kalender, Delte kalendrar. Vel å vise titlar og stader, og kopier ICS-lenkja.",
            "Outlook on the web: publish the calendar under Settings, Calendar, Shared calendars. Show titles and locations, and copy the ICS link."];
        public string AddressInGoogle => words[
            "Google: Åpne innstillingene for kalenderen, og kopier den hemmelige adressen i iCal-format.",
            "Google: Opne innstillingane for kalenderen, og kopier den hemmelege adressa i iCal-format.",
            "Google: open the calendar’s settings, and copy the secret address in iCal format."];
        public string AddressInApple => words[
            "Apple: Del kalenderen som offentlig kalender, og kopier lenken som begynner med webcal://.",
            "Apple: Del kalenderen som offentleg kalender, og kopier lenkja som byrjar med webcal://.",
            "Apple: share it as a public calendar, and copy the link that starts with webcal://."];
        public string CalendarWaitsForTicks => words[
            "Fra kalenderen. Det som er endret eller mangler, står med «Ring før du kommer» til dere svarer.",
            "Frå kalenderen. Det som er endra eller manglar, står med «Ring før du kjem» til de svarar.",
            "From your calendar. Changed or missing entries say ‘Call before you come’ until you answer."];
        public string NothingWaitsInCalendar => words[
            "Ingenting venter på dere. Vi leser kalenderen hver halvtime.",
            "Ingenting ventar på dykk. Vi les kalenderen kvar halvtime.",
            "There is nothing to review. We check your calendar every half hour."];
        public string TickOnlyPublicEntries => words[
            "Kalenderen kan ha private avtaler. Kryss bare av for det alle kan komme på.",
            "Kalenderen kan ha private avtalar. Kryss berre av for det alle kan kome på.",
            "A calendar can contain private appointments. Tick only what is open to everyone."];
        public string NotInCalendar => words["Står ikke i kalenderen", "Står ikkje i kalenderen", "Not in the calendar"];
        public string WhatACalendarPublishes => words[
            "Navn, tid og sted for det du har krysset av, fra i dag. Det som er uten kryss, blir som før. Nye tider og avlysninger følger så av seg selv. Notater og inviterte i kalenderen blir aldri vist.",
            "Namn, tid og stad for det du har kryssa av, frå i dag. Det som er utan kryss, blir som før. Nye tider og avlysingar følgjer så av seg sjølve. Notat og inviterte i kalenderen blir aldri viste.",
            "The name, time and location of what you tick, from today. Anything unticked stays as it is. New times and cancellations then follow automatically. Notes and guests are never shown."];
        public string InOwnHouse => words["I huset", "I huset", "In your building"];
        public string NoPlaceGiven => words["Sted ikke oppgitt", "Stad ikkje oppgitt", "No location given"];
        public string GoesAhead => words["Blir noe av", "Blir noko av", "Going ahead"];
        public string NoComingDates => words["Ingen flere datoer", "Ingen fleire datoar", "No more dates"];
        public string NoDatesDiffer => words["Som vanlig", "Som vanleg", "As usual"];
        public string WouldFollowCalendar => words[
            "Dette har dere fra før. Kryss av, så følger det kalenderen.",
            "Dette har de frå før. Kryss av, så følgjer det kalenderen.",
            "You already have this. Tick it to keep it in step with the calendar."];
        public string TurnedPrivate => words[
            "Dette er nå privat i kalenderen, så vi tok det av listene på nettsiden. De påmeldte beholder plassen hvis du ikke krysser av. Skal alle finne det likevel, velger du det på siden for tilbudet eller aktiviteten. Er det alt holdt, kan du slette navnet der.",
            "Dette er no privat i kalenderen, så vi tok det av listene på nettsida. Dei påmelde har framleis plass om du ikkje kryssar av. Skal alle finne det likevel, vel du det på sida for tilbodet eller aktiviteten. Er det alt halde, kan du slette namnet der.",
            "This is now private in the calendar, so we took it off the website’s lists. Participants keep their seats unless you tick it. To make it public anyway, open its own page. If it has been held, you can erase its name there."];
        public string OneSeriesIsMissing => words[
            "Én av seriene står ikke i kalenderen. Uten kryss blir tidene stående.",
            "Éin av seriane står ikkje i kalenderen. Utan kryss blir tidene ståande.",
            "One of its series is not in the calendar. Leave this unticked to keep its times."];
        public string WaitsUntilTicked => words[
            "Dette venter til du krysser av, eller endrer det tilbake i kalenderen.",
            "Dette ventar til du kryssar av, eller endrar det tilbake i kalenderen.",
            "This waits until you tick it, or change it back in the calendar."];
        public string CalendarNamesakeStays => words[
            "Dere har alt noe med dette navnet. Krysser du av, blir begge stående.",
            "De har alt noko med dette namnet. Kryssar du av, blir begge ståande.",
            "You already have something with this name. If you tick this, both will be listed."];
        public string CalendarPlaceMayReveal => words[
            "Dere holder adressen skjult. Krysser du av, kan alle lese stedet som står her.",
            "De held adressa skjult. Kryssar du av, kan alle lese staden som står her.",
            "You keep this address private. If you tick this, everyone can read the location shown here."];
        public string ChangeOnItsOwnPage => words[
            "Kalenderen har en endring som du må gjøre på aktivitetens egen side.",
            "Kalenderen har ei endring som du må gjere på sida til aktiviteten.",
            "The calendar has a change that you need to make on the activity’s own page."];
        public string WhileCalendarFails => words[
            "Vi prøver igjen hver halvtime. Etter et døgn står det «Ring før du kommer» på alt som følger kalenderen.",
            "Vi prøver att kvar halvtime. Etter eit døgn står det «Ring før du kjem» på alt som følgjer kalenderen.",
            "We try again every half hour. After a day, everything that follows the calendar says ‘Call before you come’."];
        public string CalendarAnswerNotSaved => words[
            "Vi har ikke lagret noe, for vi får ikke lest kalenderen nå.",
            "Vi har ikkje lagra noko, for vi får ikkje lese kalenderen no.",
            "Nothing has been saved, because we cannot read the calendar right now."];
        public string ChangeCalendarAddress => words["Bytt adresse", "Byt adresse", "Change the address"];
        public string SaveCalendarAddress => words["Bruk denne adressen", "Bruk denne adressa", "Use this address"];
        public string StopFollowingCalendar => words["Slutt å følge kalenderen", "Slutt å følgje kalenderen", "Stop following the calendar"];
        public string StopAndEraseAddress => words["Slutt, og slett adressen", "Slutt, og slett adressa", "Stop and erase the address"];
        public string StoppingCalendarMeans => words[
            "Programmet blir stående som det er nå, og dere holder det oppdatert her.",
            "Programmet blir ståande som det er no, og de held det oppdatert her.",
            "Your programme stays as it is now, and you keep it up to date here."];

        public string AskAboutUnreadable(bool isFollowed) => isFollowed
            ? words[
                "Vi forstår ikke tidene lenger, så det står «Ring før du kommer». Se at hver dato har navn og klokkeslett for start og slutt i kalenderen.",
                "Vi forstår ikkje tidene lenger, så det står «Ring før du kjem». Sjå at kvar dato har namn og klokkeslett for start og slutt i kalenderen.",
                "We can no longer read its times, so it says ‘Call before you come’. Check that each date has a name, and a start and end time."]
            : words[
                "Vi forstår ikke tidene. Skal det på programmet? Gi det navn, start og slutt i kalenderen, høyst én gang om dagen.",
                "Vi forstår ikkje tidene. Skal det på programmet? Gi det namn, start og slutt i kalenderen, høgst éin gong om dagen.",
                "We cannot read its times. To publish it, give it a name, a start and an end in the calendar, at most once a day."];

        public string SeriesBegins(string day) => words[$"fra {day}", $"frå {day}", $"from {day}"];

        public string SeriesEnds(string day) => words[$"til og med {day}", $"til og med {day}", $"until {day}"];

        public string AndMoreDates(string listed, int count) => words[$"{listed} og {count} til", $"{listed} og {count} til", $"{listed} and {count} more"];

        public string MoreRowsFollow(int count) => words[
            $"{count} rader til får ikke plass her. En egen kalender for programmet gir en kortere liste.",
            $"{count} rader til får ikkje plass her. Ein eigen kalender for programmet gir ei kortare liste.",
            $"{count} more rows do not fit here. A separate calendar for your programme gives a shorter list."];

        public string DescribeRefusedRows(ImmutableArray<RefusedCalendarRow> rows)
        {
            var reasons = string.Join(' ', rows.Select(it => $"{it.Title}: {words.RefusalMessageFor(it.Refusal)}"));
            return words[
                $"Noe ble ikke lagret. {reasons} Resten er lagret.",
                $"Noko vart ikkje lagra. {reasons} Resten er lagra.",
                $"Some rows were not saved. {reasons} The rest have been saved."];
        }

        /// <summary>
        /// The messages of sources speak of news and of trying again, so most failures get a general one.
        /// </summary>
        public string DescribeCalendarFailure(Refusal refusal) => refusal.Code switch
        {
            "source.name_not_found" or "source.offline" or "source.address_not_public" => words.RefusalMessageFor(refusal),
            _ when refusal.Code.StartsWith("source.", StringComparison.Ordinal) => words[
                "Vi får ikke hentet kalenderen nå. Sjekk adressen, eller prøv igjen om litt.",
                "Vi får ikkje henta kalenderen no. Sjekk adressa, eller prøv att om litt.",
                "We cannot fetch the calendar right now. Check the address, or try again shortly."],
            _ => words.RefusalMessageFor(refusal),
        };
    }
}
