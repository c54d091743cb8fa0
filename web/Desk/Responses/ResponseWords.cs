using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>The texts for leading a joint response.</summary>
internal static class ResponseWords
{
    extension(DeskWords words)
    {
        public KindWords ForKind(JointTextKind kind) => new(words, kind);
        public string WhenIsHearing => words["Når er høringen?", "Når er høyringa?", "When is the hearing?"];
        public string HourOfDeadline => words[
            "Klokkeslett, hvis fristen har et",
            "Klokkeslett, om fristen har eit",
            "Time of day, if the deadline has one"];
        public string HourForNotes => words[
            "Klokkeslett for notatet, hvis fristen har et",
            "Klokkeslett for notatet, om fristen har eit",
            "Time of day for the notes, if the deadline has one"];
        public string GiveDayAndHour => words[
            "Velg en dato og et klokkeslett som 08:00, eller la klokkeslettet stå tomt.",
            "Vel ein dato og eit klokkeslett som 08:00, eller la klokkeslettet stå tomt.",
            "Choose a date and a time such as 08:00, or leave the time empty."];
        public string GiveTimeOrDeadline => words[
            "Skriv når høringen er, eller fristen for å be om å delta.",
            "Skriv når høyringa er, eller fristen for å be om å delta.",
            "Enter when the hearing is, or the deadline for asking to take part."];
        public string CharactersWithSpaces => words["tegn med mellomrom", "teikn med mellomrom", "characters with spaces"];
        public string ResumeWork => words["Ta opp arbeidet igjen", "Ta opp att arbeidet", "Resume the work"];
        public string OnlyPartiesSee => words[
            "Bare de som er med, ser kronikken før den står på trykk. Den nevner bare dem som signerer.",
            "Berre dei som er med, ser kronikken før han står på trykk. Han nemner berre dei som signerer.",
            "Only those who take part see the op-ed before it is printed. It names only those who sign."];
        public string TheseTakePart => words["Disse er med", "Desse er med", "Participating organisations"];
        public string WhoAnswered => words["Hvem har svart", "Kven har svara", "Who has answered"];
        public string TheConsultation => words["Høringen", "Høyringa", "The consultation"];
        public string WhatIsItAbout => words[
            "Hva er det høring om?", "Kva er det høyring om?", "What is the consultation about?"];
        public string WhoAsks => words["Hvem spør?", "Kven spør?", "Who is asking?"];
        public string TheirReference => words[
            "Saksnummer hos avsenderen, hvis det finnes",
            "Saksnummer hos avsendaren, om det finst",
            "Their reference number, if there is one"];
        public string ConsultationAddress => words["Lenke til høringen", "Lenke til høyringa", "Link to the consultation"];
        public string QuestionsAsked => words[
            "Hvilke spørsmål stilles? Ett på hver linje",
            "Kva spørsmål blir stilte? Eitt på kvar linje",
            "What are the questions? One on each line"];
        public string GiveDate => words[
            "Skriv fristen som en dato.", "Skriv fristen som ein dato.", "Enter the deadline as a date."];
        public string OthersHaveAnswered => words[
            "Andre sentre har gjort en felles tekst ferdig.",
            "Andre senter har gjort ein felles tekst ferdig.",
            "Other centres have finished a joint text."];
        public string AnswerTogether => words["Svar sammen", "Svar saman", "Respond together"];
        public string OtherOrganisations => words["Andre organisasjoner", "Andre organisasjonar", "Other organisations"];
        public string WaitsForAnswer => words[
            "venter på svar fra dere", "ventar på svar frå dykk", "waiting for your reply"];
        public string HowManySign => words["Hvor mange må signere?", "Kor mange må signere?", "How many must sign?"];
        public string HalfSigns => words["Minst halvparten", "Minst halvparten", "At least half"];
        public string AllSign => words["Alle", "Alle", "All"];
        public string OneSigns => words["Ett senter er nok", "Eitt senter er nok", "One centre is enough"];
        public string IfTooFew => words["Hvis for få signerer", "Om for få signerer", "If too few sign"];
        public string SendForSigners => words[
            "Send svaret for dem som har signert",
            "Send svaret for dei som har signert",
            "Send the response for those who have signed"];
        public string DoNotSend => words["Ikke send svaret", "Ikkje send svaret", "Do not send the response"];
        public string WrittenIn => words["Språk", "Språk", "Language"];
        public string BeginResponse => words["Begynn å skrive", "Start å skrive", "Start writing"];
        public string TextIsLocked => words["Teksten låses", "Teksten blir låst", "The text is locked on"];
        public string CommentsEnd => words[
            "Siste dag for forslag og kommentarer",
            "Siste dag for forslag og kommentarar",
            "Last day for suggestions and comments"];
        public string SigningEnds => words["Siste dag for å signere", "Siste dag for å signere", "Last day to sign"];
        public string LeadersSign => words[
            "En leder må signere for senteret.",
            "Ein leiar må signere for senteret.",
            "A leader must sign for the centre."];
        public string ChangeAnswer => words["Endre svaret vårt", "Endre svaret vårt", "Change our answer"];
        public string CentresSignNow => words[
            "Sentrene signerer nå. Når alle har svart, kan svaret sendes.",
            "Sentera signerer no. Når alle har svart, kan svaret sendast.",
            "The centres are signing. When all have answered, the response can be sent."];
        public string EnoughSigned => words[
            "Nok har signert, men noen har ikke svart. Dere kan vente på dem, eller avslutte signeringen nå. Da kan de ikke signere lenger.",
            "Nok har signert, men nokon har ikkje svart. De kan vente på dei, eller avslutte signeringa no. Då kan dei ikkje signere lenger.",
            "Enough have signed, but some have not answered. You can wait for them, or end the signing now. Then they can no longer sign."];
        public string EndSigning => words["Avslutt signeringen", "Avslutt signeringa", "End the signing"];
        public string EmptySectionsAreLeftOut(string titles) =>
            $"{words["Disse delene er tomme og kommer ikke med:", "Desse delane er tomme og kjem ikkje med:", "These sections are empty and will be left out:"]} {titles}";
        public string OthersWaitForAnswer(string titles) => words[
            $"Noen venter på svar i {titles}. Svar først: det går ikke når signeringen har begynt.",
            $"Nokon ventar på svar i {titles}. Svar først: det går ikkje når signeringa har byrja.",
            $"Someone is waiting for a reply in {titles}. Reply first: you cannot once signing has started."];
        public string LeadHasSent(string lead) =>
            $"{lead} {words["har sendt det til dem som spurte.", "har sendt det til dei som spurde.", "has sent it to those who asked."]}";
        public string AsLetter => words[
            "Vis som brev, for utskrift eller PDF",
            "Vis som brev, for utskrift eller PDF",
            "Show as a letter, for print or PDF"];
        public string PrintFromMenu => words[
            "Skriv ut, eller lagre som PDF, fra menyen i nettleseren.",
            "Skriv ut, eller lagre som PDF, frå menyen i nettlesaren.",
            "Print, or save as a PDF, from your browser’s menu."];
        public string WhomToAsk => words[
            "Hvem kan de spørre? Det står i brevet, som blir offentlig",
            "Kven kan dei spørje? Det står i brevet, som blir offentleg",
            "Who can they contact? This goes in the letter, which becomes public"];
        public string NoAddress => words[
            "Brevet mangler adressen deres. Skriv den i",
            "Brevet manglar adressa dykkar. Skriv ho i",
            "The letter lacks your address. Enter it under"];
        public string CorrectConsultation => words["Rett høringen", "Rett høyringa", "Edit the consultation"];
        public string NewSection => words["Ny del", "Ny del", "New section"];
        public string AsWordFile => words["Last ned som Word-fil", "Last ned som Word-fil", "Download as a Word file"];
        public string PersonalData => words[
            "Kan dette være personopplysninger?", "Kan dette vere personopplysningar?", "Could this be personal data?"];
        public string PersonalDataLead => words[
            "Teksten blir offentlig. Se på hver av disse. Rett teksten, eller si at det kan stå.",
            "Teksten blir offentleg. Sjå på kvar av desse. Rett teksten, eller sei at det kan stå.",
            "The text becomes public. Look at each of these. Correct the text, or say that it can stay."];
        public string MayBePublished => words["Dette kan stå", "Dette kan stå", "This can stay"];
        public string HasAnswered => words["har svart", "har svart", "has answered"];
        public string HasNotAnswered => words["har ikke svart", "har ikkje svart", "has not answered"];
        public string MissingAnswersLabel(int count) => words[
            $"Mangler svar ({count})", $"Manglar svar ({count})", $"Answers missing ({count})"];
        public string TextChangedSince => words[
            "teksten er endret siden", "teksten er endra sidan", "the text has changed since"];
        public string NextStep => words["Neste steg", "Neste steg", "Next step"];
        public string LockingMeans => words[
            "Når teksten er låst, endres den bare med forslag som dere godtar.",
            "Når teksten er låst, blir han berre endra med forslag som de godtek.",
            "Once the text is locked, it changes only through suggestions that you accept."];
        public string LockText => words["Lås teksten", "Lås teksten", "Lock the text"];
        public string SigningMeans => words[
            "Sentrene får beskjed om at de kan lese og signere. Da kan ikke teksten endres lenger.",
            "Sentera får beskjed om at dei kan lese og signere. Då kan ikkje teksten endrast lenger.",
            "The centres are told that they can read and sign. The text can then no longer be changed."];
        public string AskForSignatures => words["Be sentrene signere", "Be sentera signere", "Ask the centres to sign"];
        public string WriteMore => words["Skriv mer", "Skriv meir", "Write more"];
        public string GiveUp => words["Ikke svar likevel", "Ikkje svar likevel", "Do not respond after all"];
        public string Why => words["Hvorfor?", "Kvifor?", "Why?"];
        public string WhereToRead => words[
            "Hvor står det? Eller hvordan ble det?",
            "Kvar står det? Eller korleis vart det?",
            "Where does it say so? Or how did it turn out?"];
        public string SubmittingMeans => words[
            "Når du trykker, får du en fil med navnene på dem som har signert. Les den, og send den til dem som spør. Ingenting blir offentlig før dere sier at den er sendt.",
            "Når du trykkjer, får du ei fil med namna på dei som har signert. Les ho, og send ho til dei som spør. Ingenting blir offentleg før de seier at ho er send.",
            "This makes a file with the names of those who have signed. Read it, and send it to those who asked. Nothing becomes public until you say that it is sent."];
        public string SentHow => words["Hvordan sender dere det?", "Korleis sender de det?", "How will you send it?"];
        public string Submit => words["Lag det ferdige svaret", "Lag det ferdige svaret", "Finish the response"];
        public string FileToSend => words[
            "Last ned filen som skal sendes", "Last ned fila som skal sendast", "Download the file to send"];
        public string SendItYourselves => words[
            "Fila er ikke sendt ennå. Send den til dem som spurte, og trykk når det er gjort.",
            "Fila er ikkje send enno. Send ho til dei som spurde, og trykk når det er gjort.",
            "The file is not sent yet. Send it to those who asked, and press the button when you have."];
        public string WasSent => words[
            "Dere har sendt svaret til dem som spurte.",
            "De har sendt svaret til dei som spurde.",
            "You have sent the response to those who asked."];
        public string IsSent => words["Vi har sendt svaret", "Vi har sendt svaret", "We have sent the response"];
        public string Receipt => words["Kvittering", "Kvittering", "Receipt"];
        public string WhatTheyAnswered => words["Hva svarte de?", "Kva svarte dei?", "What did they reply?"];
        public string PublishedAt => words[
            "Adressen der de viser svaret", "Adressa der dei viser svaret", "The address where they show the response"];
        public string WhatWeAskedFor => words["Hva ba vi om?", "Kva bad vi om?", "What did we ask for?"];
        public string WhoWrites => words[
            "Hvem skriver denne delen?", "Kven skriv denne delen?", "Who writes this section?"];
        public string SuggestedChange => words["Forslag til endring", "Forslag til endring", "Suggested change"];

        public string DescribeResponseState(ResponseState state) => state switch
        {
            ResponseState.Drafting => words["Teksten skrives.", "Teksten blir skriven.", "The text is being written."],
            ResponseState.Frozen => words["Teksten er låst.", "Teksten er låst.", "The text is locked."],
            ResponseState.Signing => words["Sentrene signerer.", "Sentera signerer.", "The centres are signing."],
            ResponseState.Ready => words[
                "Nok sentre har signert. Svaret kan sendes.",
                "Nok senter har signert. Svaret kan sendast.",
                "Enough centres have signed. The response can be sent."],
            ResponseState.Submitted => words[
                "Svaret er ferdig og offentlig.",
                "Svaret er ferdig og offentleg.",
                "The response is finished and public."],
            ResponseState.Abandoned => words[
                "Det blir ikke noe svar.", "Det blir ikkje noko svar.", "There will be no response."],
            _ => "",
        };

        private string DaysLeftLabel(int days) => days switch
        {
            0 => words["siste dag", "siste dag", "last day"],
            1 => words["1 dag igjen", "1 dag att", "1 day left"],
            _ => words[$"{days} dager igjen", $"{days} dagar att", $"{days} days left"],
        };

        /// <summary>
        /// Returns the progress of sign-off, e.g. "3 av 5 har signert, 2 dager igjen"; empty outside of it.
        /// </summary>
        public string SignOffProgress(ConsultationView consultation) =>
            consultation is { Response: ResponseState.Signing or ResponseState.Ready, Forecast: { Signatures: { } signatures } forecast }
                ? $"{signatures} {words["av", "av", "of"]} {forecast.Centres} {words["har signert", "har signert", "signed"]}"
                    + (ShowsSignOffCountdown(consultation) ? $", {words.DaysLeftLabel(forecast.DaysLeft)}." : ".")
                : "";
    }

    /// <summary>The days until the end of the sign-off would mislead if written notes are due before it.</summary>
    private static bool ShowsSignOffCountdown(ConsultationView consultation) =>
        consultation is { Response: ResponseState.Signing, State: ConsultationState.Open }
        && consultation.Profile.Kind != JointTextKind.OpEd
        && (consultation.Profile.NotesDue is null || consultation.Profile.NotesDue >= consultation.Plan.SignOffStop);
}
