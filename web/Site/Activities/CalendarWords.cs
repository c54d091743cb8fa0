using NetworkBackend.Activities;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Activities;

/// <summary>The texts about activities.</summary>
internal static class CalendarWords
{
    extension(SiteWords words)
    {
        public string WhatIsOn => words["Det som skjer", "Det som skjer", "What’s on"];
        public string JustComeMeans => words[
            "Står det «Bare kom», er det bare å komme.",
            "Står det «Berre kom», er det berre å kome.",
            "You do not need to book for anything marked ‘Drop in’."];
        public string SeeWhatIsOpen => words[
            "Se hvilke sentre som har åpent", "Sjå kva senter som har ope", "See which centres are open"];
        public string HereItIs => words["Her er det", "Her er det", "Location"];
        public string WhenYouCome => words["Når du kommer", "Når du kjem", "When you arrive"];
        public string TheCentreIsAt => words["Senteret holder til i", "Senteret held til i", "The centre is at"];
        public string WhatHappens => words["Hva skjer?", "Kva skjer?", "What to expect"];
        public string InTheCalendar => words["I kalenderen", "I kalenderen", "In your calendar"];
        public string OnlyAppointment => words[
            "Der står det bare «Avtale» og stedet, i tilfelle andre ser kalenderen din.",
            "Der står det berre «Avtale» og staden, i tilfelle andre ser kalenderen din.",
            "The calendar entry shows only ‘Appointment’ and the location, in case anyone else can see your calendar."];
        public string AnyQuestions => words["Lurer du på noe? Ring.", "Lurer du på noko? Ring.", "Any questions? Call us."];
        public string ThisIsOver => words["Dette er over", "Dette er over", "This activity has ended"];
        public string HowItWent => words["Slik gikk det", "Slik gjekk det", "How it went"];
        public string AttendanceCountText(int people) => people == 1
            ? words["Vi talte 1 deltaker.", "Vi talde 1 deltakar.", "1 person took part."]
            : words[$"Vi talte {people} deltakere.", $"Vi talde {people} deltakarar.", $"{people} people took part."];

        /// <summary>Comes before the title of a news item.</summary>
        public string InTheNews => words["Les saken:", "Les saka:", "Read the story:"];
        public string FromTheInvitation => words["Fra invitasjonen", "Frå invitasjonen", "Original description"];
        public string WereYouSignedUp => words["Var du påmeldt?", "Var du påmeld?", "Did you sign up?"];
        public string AboutTheActivity => words["Mer om aktiviteten", "Meir om aktiviteten", "More about the activity"];
        public string TheReport => words["Last ned rapporten", "Last ned rapporten", "Download the report"];
        public string Activities => words["Aktiviteter", "Aktivitetar", "Activities"];
        public string NextActivities => words["Dette skjer", "Dette skjer", "Coming up"];
        public string AllActivities => words["Alle kurs og treff", "Alle kurs og treff", "All courses and events"];
        public string NoActivities => words[
            "Ingen kurs eller treff her nå.",
            "Ingen kurs eller treff her no.",
            "There are no courses or events at the moment."];
        public string CalendarFeed => words[
            "Aktiviteter i kalenderen din", "Aktivitetar i kalenderen din", "Add activities to your calendar"];
        public string Where => words["Hvor", "Kvar", "Where"];
        public string InCooperationWith => words["I samarbeid med", "I samarbeid med", "In partnership with"];

        /// <summary>Follows the name of the service.</summary>
        public string DoesNotSeeWhoComes => words[
            "får ikke vite hvem som deltar.", "får ikkje vite kven som deltek.", "will not be told who takes part."];
        public string Organisers => words["Arrangører", "Arrangørar", "Organisers"];
        public string Programme => words["Program", "Program", "Programme"];
        public string Seats => words["Plasser", "Plassar", "Places"];
        public string SeatsLeftOf => words["ledige av", "ledige av", "available out of"];
        public string HeldForOthers => words[
            "holdt av til folk fra arrangørene",
            "haldne av til folk frå arrangørane",
            "reserved for people from the organising centres"];
        public string WaitingList => words["på venteliste", "på venteliste", "on the waiting list"];
        public string AsManyAsCome => words["plass til alle", "plass til alle", "unlimited"];
        public string Subscribe => words["Abonner i kalenderen", "Abonner i kalenderen", "Subscribe in your calendar"];
        public string SubscriptionMeans => words[
            "Et abonnement får med endringer, men kan ligge et døgn etter.",
            "Eit abonnement får med endringar, men kan liggje eit døgn etter.",
            "Subscriptions update automatically, but changes can take up to a day to appear."];
        public string OtherWaysToCalendar => words[
            "På Android, eller som fil", "På Android, eller som fil", "Android and other options"];
        public string SubscribeOnComputer => words[
            "Bruker du Google Kalender, må du abonnere fra en datamaskin. Legg til denne nettadressen:",
            "Bruker du Google Kalender, må du abonnere frå ei datamaskin. Legg til denne nettadressa:",
            "If you use Google Calendar, you have to subscribe on a computer. Add this address:"];
        public string DownloadCalendarFile => words["Last ned som fil", "Last ned som fil", "Download as a file"];
        public string FileIsNotUpdated => words[
            "En fil blir ikke oppdatert hvis noe blir flyttet eller avlyst.",
            "Ei fil blir ikkje oppdatert om noko blir flytta eller avlyst.",
            "A downloaded file will not update if something is moved or cancelled."];
        public string LastDayToSignUp => words["Påmeldingsfrist", "Påmeldingsfrist", "Sign-up deadline"];
        public string SignUpAt => words["Meld deg på hos", "Meld deg på hos", "Sign up at"];
        public string LostYourLink => words["Mistet lenken?", "Mista lenka?", "Lost your link?"];
        public string AlreadySignedUp => words["Allerede påmeldt", "Alt påmeld", "Already signed up"];
        public string MoreAbout => words["Mer om dette hos", "Meir om dette hos", "Find out more at"];
        public string SignUpIfYouLike => words["Meld deg på hvis du vil", "Meld deg på om du vil", "Sign up (optional)"];
        public string SignUpHere => words["Meld deg på", "Meld deg på", "Sign up"];
        public string Online => words["på nett", "på nett", "online"];
        public string AlsoOnline => words["også på nett", "òg på nett", "also online"];
        public string InTheRoom => words["i salen", "i salen", "in person"];
        public string Coming => words["Kommende", "Komande", "Coming up"];
        public string WeekByWeek => words["Uke for uke", "Veke for veke", "Week by week"];
        public string CoursesAndGatherings => words["Kurs og treff", "Kurs og treff", "Courses and events"];
        public string Past => words["Tidligere", "Tidlegare", "Earlier"];
        public string Month => words["Måned", "Månad", "Month"];
        public string Centre => words["Senter", "Senter", "Centre"];
        public string AnyMonth => words["Alle måneder", "Alle månader", "All months"];
        public string AnyCentre => words["Alle sentre", "Alle senter", "All centres"];
        public string Show => words["Vis", "Vis", "Show"];
        public string Later => words["Senere", "Seinare", "Later"];

        public string DisplayName(ActivityKind kind) => kind switch
        {
            ActivityKind.Gathering => words["Treff", "Treff", "Gathering"],
            ActivityKind.Conference => words["Konferanse", "Konferanse", "Conference"],
            ActivityKind.Course => words["Kurs", "Kurs", "Course"],
            ActivityKind.Seminar => words["Fagdag", "Fagdag", "Seminar"],
            ActivityKind.Dialogue => words["Dialogmøte", "Dialogmøte", "Dialogue meeting"],
            _ => words["Debatt", "Debatt", "Debate"],
        };

        /// <summary>
        /// Returns the display name of an activity's state; null for states that readers need not know.
        /// </summary>
        public string? DisplayName(ActivityState state) => state switch
        {
            ActivityState.Open => words["Åpen for påmelding", "Open for påmelding", "Open for sign-up"],
            ActivityState.Full => words[
                "Fullt, men du kan stå på venteliste",
                "Fullt, men du kan stå på venteliste",
                "Full, but you can join the waiting list"],
            ActivityState.Held or ActivityState.Reported => words["Gjennomført", "Gjennomført", "Completed"],
            ActivityState.Postponed => words["Utsatt", "Utsett", "Postponed"],
            ActivityState.Cancelled => words["Avlyst", "Avlyst", "Cancelled"],
            _ => null,
        };
    }
}
