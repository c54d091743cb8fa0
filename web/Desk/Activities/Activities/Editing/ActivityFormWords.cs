using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Activities.Locations;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Editing;

/// <summary>The questions of an activity's form, and what it says about the answers.</summary>
internal static class ActivityFormWords
{
    extension(DeskWords words)
    {
        public string SayFirstDay => words["Velg første dag.", "Vel første dag.", "Choose a start date."];
        public string WhenIsTheActivity => words["Når er det?", "Når er det?", "When is it?"];
        public string WhenIsFirstTime => words[
            "Når er første gang?",
            "Når er første gongen?",
            "When is the first session?"];
        public string LaterDaysFollow => words[
            "Når jeg endrer en dag, skal dagene etter endres på samme måte",
            "Når eg endrar ein dag, skal dagane etter endrast på same måten",
            "Apply this change to all later dates too"];
        public string DateOfDay => words["Dato", "Dato", "Date"];
        public string DaysThatAreOver => words["Dager som har vært", "Dagar som har vore", "Past dates"];
        public string HoursOfAddedDay => words[
            "Uten klokkeslett blir det som siste gang",
            "Utan klokkeslett blir det som siste gongen",
            "Leave the times blank to reuse the previous session’s times"];
        public string UnnumberedDay => words["Samling", "Samling", "Session"];
        public string HowToRemoveDay => words[
            "Tøm datoen for å ta bort en dag.",
            "Tøm datoen for å ta bort ein dag.",
            "To remove a session, clear its date."];
        public string HowToCancelDay => words[
            $"Skal dagen utgå, så la den stå og trykk «{words.CallItOff}».",
            $"Skal dagen gå ut, så la han stå og trykk «{words.CallItOff}».",
            $"To cancel this session, leave it as it is and press ‘{words.CallItOff}’."];
        public string MeetsOnHolidaysWarning(string days) => words[
            $"Dere møtes når mange har fri eller holder stengt: {days}.",
            $"De møtest når mange har fri eller held stengt: {days}.",
            $"Some sessions fall on a holiday: {days}."];
        public string SkipHolidays =>
            words["Nei, hopp over fridagene", "Nei, hopp over fridagane", "No, skip the holidays"];
        public string EmptyEndFollows => words[
            "Tom slutt betyr to timer",
            "Tom slutt tyder to timar",
            "If I leave the end time blank, assume two hours"];
        public string UnchangedEndFollows => words[
            "Flytt slutten med, hvis jeg ikke endrer den",
            "Flytt slutten med, om eg ikkje endrar han",
            "Keep the same duration unless I enter a new end time"];
        public string OrSecondDate => words[
            "Eller velg datoene selv: 2. gang",
            "Eller vel datoane sjølv: 2. gong",
            "Or choose the dates yourself, starting with session 2"];
        public string OneMoreDate => words["Én dato til", "Éin dato til", "Add another date"];
        public string AtAnotherCentre => words["Hos et annet senter", "Hos eit anna senter", "At another centre"];
        public string InACentresHouse => words["Hos et senter", "Hos eit senter", "At a centre"];
        public string WhoseHouse => words["Hvilket senter?", "Kva senter?", "Which centre?"];
        public string HouseSaidNo => words["har sagt nei", "har sagt nei", "declined"];
        public string CanPeopleJoinOnline => words[
            "Kan folk være med på nett?",
            "Kan folk vere med på nett?",
            "Can people join online?"];
        public string OnlineToo => words["Ja, også på nett", "Ja, òg på nett", "Yes, online as well"];
        public string BothWays => words[
            "Både i et lokale og på nett",
            "Både i eit lokale og på nett",
            "Both in person and online"];
        public string HowToJoin => words["Hvordan blir folk med?", "Korleis blir folk med?", "How do people join?"];
        public string OpenSignUpLater => words[
            "Vi åpner påmeldingen senere",
            "Vi opnar påmeldinga seinare",
            "We will open sign-up later"];
        public string WithWhom => words[
            "Arrangerer dere sammen med noen?",
            "Arrangerer de saman med nokon?",
            "Invite co-organisers"];
        public string OnlyNameMembers => words[
            "De som ikke er sentre, skal bare nevnes som samarbeidspartnere",
            "Dei som ikkje er senter, skal berre nemnast som samarbeidspartnarar",
            "List organisations that are not centres as partners only"];
        public string PartnerOnlyLabel(string member) => words[
            $"{member} skal bare nevnes som samarbeidspartner",
            $"{member} skal berre nemnast som samarbeidspartnar",
            $"List {member} as a partner only"];
        public string SayWhen => words[
            "Skriv når den begynner og slutter.",
            "Skriv når han byrjar og sluttar.",
            "Enter a start and end time."];
        public string SayDateAndHours => words[
            "Skriv dato og klokkeslett.",
            "Skriv dato og klokkeslett.",
            "Enter the date and times."];
        public string DaysChangedMeanwhile => words[
            "Ingenting er lagret, for lista over dager er endret. Se over den, og skriv den nye tiden igjen.",
            "Ingenting er lagra, for lista over dagar er endra. Sjå over ho, og skriv den nye tida igjen.",
            "Nothing was saved because someone else has changed the dates. Check them and enter the new time again."];
        public string SayWhere => words["Velg hvor det er.", "Vel kvar det er.", "Choose a location."];
        public string SayTown => words[
            "Hvilken by eller kommune er det i? Skriv den sist, slik: Biblioteket, Hamar.",
            "Kva by eller kommune er det i? Skriv namnet sist, slik: Biblioteket, Hamar.",
            "Which town or municipality is it in? Add it at the end, for example: The library, Hamar."];
        public string PlaceIsOutsideHouse => words[
            $"Adressen er ikke senterets. Velg «{words.AtAnotherPlace}», eller skriv bare rommet.",
            $"Adressa er ikkje senteret si. Vel «{words.AtAnotherPlace}», eller skriv berre rommet.",
            $"That is not the centre’s address. Choose ‘{words.AtAnotherPlace}’, or enter only the room."];
        public string SayHowToJoin => words[
            "Velg hvordan folk blir med.",
            "Vel korleis folk blir med.",
            "Choose how people join."];
        public string OnlineNeedsLink => words[
            "På nett kan ikke folk bare komme, for de trenger lenken. Velg «Meld deg på».",
            "På nett kan ikkje folk berre kome, for dei treng lenka. Vel «Meld deg på».",
            "An online activity cannot be a drop-in, because people need the link. Choose ‘Sign up’."];
        public string WalkInHasSignUp => words[
            "«Bare kom» har ingen påmelding. Velg «Meld deg på», eller tøm feltene under.",
            "«Berre kom» har inga påmelding. Vel «Meld deg på», eller tøm felta under.",
            "People do not sign up for a drop-in. Choose ‘Sign up’, or clear the fields below it."];
        public string SignUpStaysOpen => words[
            "Noen har allerede meldt seg på. Påmeldingene gjelder fortsatt, og andre kan også melde seg på.",
            "Nokon har alt meldt seg på. Påmeldingane gjeld framleis, og andre kan òg melde seg på.",
            "Some people have already signed up. Their sign-ups are still valid, and others can sign up too."];
        public string PublishedMeanwhile => words[
            "Aktiviteten er publisert i mellomtiden, med et annet tidspunkt. Lagrer du nå, flytter du den.",
            "Aktiviteten er publisert i mellomtida, med eit anna tidspunkt. Lagrar du no, flyttar du han.",
            "Someone has just published this activity with a different time. Saving now will reschedule it."];
        public string IsThisMeant => words["Stemmer dette?", "Stemmer dette?", "Is this right?"];
        public string YesItIsMeant => words["Ja, det stemmer", "Ja, det stemmer", "Yes, continue"];
        public string TimeIsOver => words[
            "Starten har allerede vært, så ingen kan melde seg på.",
            "Starten har alt vore, så ingen kan melde seg på.",
            "The start time has already passed, so no one can sign up."];
        public string UnknownTownWarning(string place) => words[
            $"Vi kjenner ingen norsk by i «{place}». Folk som søker på sted, finner ikke aktiviteten.",
            $"Vi kjenner ingen norsk by i «{place}». Folk som søkjer på stad, finn ikkje aktiviteten.",
            $"We could not match ‘{place}’ to a town in Norway, so the activity will not appear when people search by location."];
    }
}
