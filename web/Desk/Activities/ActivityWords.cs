using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Activities.Editing;
using NetworkBackend.Web.Desk.Activities.Schedules;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>The texts for planning an activity.</summary>
internal static class ActivityWords
{
    extension(DeskWords words)
    {
        public string WhatIsOn => words["Det som skjer", "Det som skjer", "What’s on"];
        public string HowOftenIsIt => words[
            "Noe nytt? Hvor ofte skjer det?", "Noko nytt? Kor ofte skjer det?", "Something new? How often is it?"];
        public string Once => words["Én gang", "Éin gong", "Once"];
        public string SeveralTimes => words["Flere ganger", "Fleire gonger", "Several times"];
        public string HowManyTimes => words[
            "Hvor mange ganger, med en uke mellom?",
            "Kor mange gonger, med ei veke mellom?",
            "How many times, a week apart?"];
        public string SessionLabel(int number) => words[$"{number}. gang", $"{number}. gong", $"Session {number}"];
        public string WrongCourseDates => words[
            $"Skriv når første gang begynner og slutter, innenfor ett døgn. De andre datoene må komme etter. Høyst {CourseDates.MostWeeks} ganger.",
            $"Skriv når første gongen byrjar og sluttar, innanfor eitt døgn. Dei andre datoane må kome etter. Høgst {CourseDates.MostWeeks} gonger.",
            $"Enter when the first session starts and ends, within 24 hours. The other dates must be later. At most {CourseDates.MostWeeks} sessions."];
        public string CorrectActivity => words["Rett aktiviteten", "Rett aktiviteten", "Edit the activity"];
        public string NewActivity => words["Ny aktivitet", "Ny aktivitet", "New activity"];
        public string Come => words["kommer", "kjem", "coming"];
        public string WereSignedUp => words["var påmeldt", "var påmelde", "signed up"];
        public string Seats => words["plasser", "plassar", "seats"];
        public string Seat => words["plass", "plass", "seat"];
        public string OlderActivities => words["Eldre aktiviteter", "Eldre aktivitetar", "Older activities"];
        public string WhoComes => words["Hvem kommer?", "Kven kjem?", "Who is coming?"];
        public string ConfirmingMeans => words[
            "Aktiviteten er et forslag som bare arrangørene ser. Når du publiserer den, kommer den på nettstedet med en egen nyhetssak.",
            "Aktiviteten er eit forslag som berre arrangørane ser. Når du publiserer han, kjem han på nettstaden med ei eiga nyheitssak.",
            "The activity is a draft that only the organisers see. When you publish it, it appears on the site with an update of its own."];
        public string CertificateAfter => words[
            "Hvor mange dager må folk være med for å få bevis? La stå tomt hvis én er nok",
            "Kor mange dagar må folk vere med for å få bevis? La stå tomt om éin er nok",
            "How many days must people attend to get a certificate? Leave empty if one is enough"];
        public string WhoMeetsPeople => words[
            "Hvem tar imot folk i døra? Det står på siden, og i påminnelsen dagen før",
            "Kven tek imot folk i døra? Det står på sida, og i påminninga dagen før",
            "Who meets people at the door? This is on the page, and in the reminder the day before"];
        public string WhoFindsIt => words["Hvem skal finne den?", "Kven skal finne han?", "Who should find it?"];
        public string Everybody => words["Alle", "Alle", "Everyone"];
        public string OnlyWithLink => words[
            "Bare de som får lenken eller QR-koden",
            "Berre dei som får lenka eller QR-koden",
            "Only those who get the link or QR code"];
        public string IsUnlisted => words[
            "Bare for dem som har lenken", "Berre for dei som har lenka", "Only for those who have the link"];
        public string ShareTheLink => words[
            "Del lenken eller QR-koden", "Del lenka eller QR-koden", "Share the link or QR code"];
        public string ConfirmingUnlistedMeans => words[
            "Aktiviteten er et forslag som bare arrangørene ser. Når du publiserer den, finner bare de som får lenken, fram til den.",
            "Aktiviteten er eit forslag som berre arrangørane ser. Når du publiserer han, finn berre dei som får lenka, fram til han.",
            "The activity is a draft that only the organisers see. When you publish it, only those who get the link can find it."];
        public string StartAgain => words["Lag en ny av denne", "Lag ein ny av denne", "Make a new one from this"];
        public string StartingAgainMeans => words[
            "Teksten, programmet og plassene blir med, og alle dagene flyttes. De påmeldte blir ikke med.",
            "Teksten, programmet og plassane blir med, og alle dagane blir flytte. Dei påmelde blir ikkje med.",
            "The text, programme and seats are copied, and all the days move. The people who signed up are not copied."];
        public string FirstDayAgain => words["Første dag", "Første dag", "First day"];
        public string MakeIt => words["Lag den", "Lag han", "Create it"];
        public string FindADate => words["Finn en dato sammen", "Finn ein dato saman", "Find a date together"];
        public string FindADateLead => words[
            "Foreslå flere datoer. Sentrene som er med, krysser av for dem som passer.",
            "Føreslå fleire datoar. Sentera som er med, kryssar av for dei som passar.",
            "Suggest several dates. The centres that take part tick those that suit them."];
        public string TheseSuitUs => words["Disse passer for oss", "Desse passar for oss", "These suit us"];
        public string Choose => words["Velg", "Vel", "Choose"];
        public string AddDate => words["Legg til datoen", "Legg til datoen", "Add the date"];
        public string SaveActivity => words["Lagre utkastet", "Lagre utkastet", "Save the draft"];
        public string OpenSignUp => words["Åpne påmeldingen", "Opne påmeldinga", "Open sign-up"];
        public string WasHeld => words[
            "Aktiviteten er gjennomført", "Aktiviteten er gjennomført", "The activity has taken place"];
        public string HeadCountInPerson => words[
            "Hvor mange møtte opp? (valgfritt)", "Kor mange møtte opp? (valfritt)", "How many came in person? (optional)"];
        public string HeadCountOnline => words[
            "Hvor mange var med på nett? (valgfritt)",
            "Kor mange var med på nett? (valfritt)",
            "How many joined online? (optional)"];
        public string HeadCountIsPublic => words[
            "Tallet blir offentlig, og du kan rette det senere. Har dere krysset av flere på lista, gjelder lista.",
            "Talet blir offentleg, og du kan rette det seinare. Har de kryssa av fleire på lista, gjeld lista.",
            "The number becomes public, and you can correct it later. If you ticked off more people, the list counts instead."];
        public string ChangeHeadCount => words[
            "Skriv eller rett hvor mange som kom", "Skriv eller rett kor mange som kom", "Add or correct the head count"];
        public string SaveHeadCount => words["Bruk dette tallet", "Bruk dette talet", "Use this number"];
        public string ReportingMeans => words[
            "Når du publiserer rapporten, kan alle lese referatet og svarene på evalueringen.",
            "Når du publiserer rapporten, kan alle lese referatet og svara på evalueringa.",
            "When you publish the report, anyone can read the minutes and the answers to the evaluation."];
        public string PublishReport => words["Publiser rapporten", "Publiser rapporten", "Publish the report"];
        public string Minutes => words["Referat", "Referat", "Minutes"];
        public string Evaluation => words["Evaluering", "Evaluering", "Evaluation"];
        public string Report => words["Rapport", "Rapport", "Report"];
        public string Begins => words["Begynner", "Byrjar", "Starts"];
        public string Ends => words["Slutter", "Sluttar", "Ends"];
        public string InTheRoom => words["I et lokale", "I eit lokale", "In person"];
        public string OverTheNet => words["På nett", "På nett", "Online"];
        public string HowManySeats => words[
            "Hvor mange plasser? La stå tomt hvis det er plass til alle",
            "Kor mange plassar? La stå tomt om det er plass til alle",
            "How many seats? Leave empty if there is room for everyone"];
        public string WhoContributes => words[
            "Hvem samarbeider dere med?", "Kven samarbeider de med?", "Who are your partners?"];
        public string SeatsOnline => words[
            "Hvor mange plasser på nett?", "Kor mange plassar på nett?", "How many seats online?"];
        public string ProgrammeHint => words[
            "Program, hvis dere har et. En linje for hvert punkt: 10.00–11.00 Velkommen. Flere dager: skriv datoen på en egen linje over",
            "Program, om de har eit. Ei linje for kvart punkt: 10.00–11.00 Velkomen. Fleire dagar: skriv datoen på ei eiga linje over",
            "The programme, if you have one. One line for each item: 10:00–11:00 Welcome. For several days, put the date on a line above"];

        /// <summary>What to do about a line of the programme that has no time.</summary>
        public string ProgrammeLineError(string line) => words[
            $"Vi forstår ikke «{line}» i programmet. Skriv hvert punkt på en egen linje, slik: 10.00–11.00 Velkommen. Skriv datoer slik: 10. februar",
            $"Vi forstår ikkje «{line}» i programmet. Skriv kvart punkt på ei eiga linje, slik: 10.00–11.00 Velkomen. Skriv datoar slik: 10. februar",
            $"We do not understand ‘{line}’ in the programme. Put each item on its own line, with the 24-hour clock: 13:00–14:00 Welcome. Write dates as 10 February"];
        public string KeepSeats => words[
            "Hold av plasser til folk fra hvert senter. En uke før blir de ledige for alle",
            "Hald av plassar til folk frå kvart senter. Ei veke før blir dei ledige for alle",
            "Keep seats for people from each centre. A week before, they open to everyone"];
        public string WhatKindOfActivity => words["Hva slags aktivitet?", "Kva slags aktivitet?", "What kind of activity?"];
        public string EmailOrTelephone => words["E-post eller telefon", "E-post eller telefon", "E-mail or phone"];
        public string MeetingLink => words[
            "Lenke til møtet på nett. Bare de som er med på nett, ser den",
            "Lenke til møtet på nett. Berre dei som er med på nett, ser ho",
            "Link to the online meeting. Only those who take part online see it"];

        /// <summary>Comes before a date.</summary>
        public string ErasedOn => words["Alt dette slettes", "Alt dette blir sletta", "All of this will be erased on"];
        public string ForTheOrganisers => words[
            "Beskjed til dem som arrangerer", "Beskjed til dei som arrangerer", "Message to the organisers"];

        public string FormatLabel(ActivityFormat format) =>
            format switch { ActivityFormat.Physical => words.InTheRoom, ActivityFormat.Digital => words.OverTheNet, _ => words.BothWays };

        public string AttendanceListTitle(ActivityState state) =>
            state is ActivityState.Held or ActivityState.Reported ? words["Hvem kom?", "Kven kom?", "Who came?"] : words.WhoComes;

        public string StateLabel(ActivityView activity, DateTimeOffset now) => activity.State switch
        {
            ActivityState.Open or ActivityState.Full when !activity.TakesSignUps(now) => words.SignUpHasClosed,
            ActivityState.Proposed => words["Utkast", "Utkast", "Draft"],
            ActivityState.Confirmed => words["Publisert", "Publisert", "Published"],
            ActivityState.Open => words["Åpen for påmelding", "Open for påmelding", "Open for sign-up"],
            ActivityState.Full => words["Full", "Full", "Full"],
            ActivityState.Held => words["Gjennomført", "Gjennomført", "Has taken place"],
            ActivityState.Reported => words["Rapport publisert", "Rapport publisert", "Report published"],
            ActivityState.Postponed => words["Utsatt", "Utsett", "Postponed"],
            ActivityState.Cancelled => words["Avlyst", "Avlyst", "Cancelled"],
            _ => "",
        };
    }
}
