using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>The texts for leading a joint response.</summary>
internal static class ResponseWords
{
    extension(DeskWords words)
    {
        public string DraftStep => words["Utkast", "Utkast", "Draft"];
        public string AnswersStep => words["Svar", "Svar", "Answers"];
        public string AbandonedState => words["Gitt opp", "Gitt opp", "Abandoned"];
        public string StepsOfText => words["Trinn", "Steg", "Steps"];
        public string AnswersAndNextStep => words["Svar og neste steg", "Svar og neste steg", "Answers and next step"];
        public string AboutConsultation => words["Om høringen", "Om høyringa", "About the consultation"];
        public string ClosedWithoutResponse => words[
            "Det kan ikke skrives noen felles tekst her nå.",
            "Det kan ikkje skrivast nokon felles tekst her no.",
            "You can no longer start a joint text here."];
        public string AddressedTo(string issuer) => words[$"Til {issuer}", $"Til {issuer}", $"To {issuer}"];
        public string ReferenceLabel(string reference) => words[
            $"Saksnummer {reference}",
            $"Saksnummer {reference}",
            $"Reference {reference}"];
        public string AsLetter => words["Vis som brev", "Vis som brev", "Print"];
        public string AsWordFile => words["Word-fil", "Word-fil", "Word file"];
        public string SentHow => words[
            "Hvordan sendte dere det? Alle kan lese dette.",
            "Korleis sende de det? Alle kan lese dette.",
            "How did you send it? Anyone can read this."];
        public string SendFileYourselvesNotice(string issuer) => words[
            $"Fila er ikke sendt ennå. Send den til {issuer}, og trykk når det er gjort.",
            $"Fila er ikkje send enno. Send ho til {issuer}, og trykk når det er gjort.",
            $"Send the file to {issuer} yourself, then mark it as sent."];
        public string OtherAnswersLabel(int count) => words[
            $"Andre som har svart ({count})",
            $"Andre som har svara ({count})",
            $"Other answers ({count})"];
        public KindWords ForKind(JointTextKind kind) => new(words, kind);
        public string WhenIsHearing => words["Når er høringen?", "Når er høyringa?", "When is the hearing?"];
        public string HourOfDeadline => words[
            "Klokkeslett, hvis fristen har et",
            "Klokkeslett, om fristen har eit",
            "Time (optional)"];
        public string HourForNotes => words[
            "Klokkeslett for notatet, hvis fristen har et",
            "Klokkeslett for notatet, om fristen har eit",
            "Time the submission is due (optional)"];
        public string GiveDayAndHour => words[
            "Velg en dato og et klokkeslett som 08:00, eller la klokkeslettet stå tomt.",
            "Vel ein dato og eit klokkeslett som 08:00, eller la klokkeslettet stå tomt.",
            "Enter a date and a time such as 08:00, or leave the time blank."];
        public string GiveTimeOrDeadline => words[
            "Skriv når høringen er, eller fristen for å be om å delta.",
            "Skriv når høyringa er, eller fristen for å be om å delta.",
            "Enter the time of the hearing or its registration deadline."];
        public string CharactersWithSpaces => words["tegn med mellomrom", "teikn med mellomrom", "characters including spaces"];
        public string ResumeWork => words["Ta opp arbeidet igjen", "Ta opp att arbeidet", "Reopen text"];
        public string OnlyPartiesSee => words[
            "Bare de som er med, og de som drifter nettstedet, kan se kronikken før den står på trykk. Den nevner bare dem som signerer.",
            "Berre dei som er med, og dei som driftar nettstaden, kan sjå kronikken før han står på trykk. Han nemner berre dei som signerer.",
            "Only invited organisations and the site’s operators can see the op-ed before it is printed. Only the signatories will be named."];
        public string TheseTakePart => words["Disse er med", "Desse er med", "Participating organisations"];
        public string TheConsultation => words["Høringen", "Høyringa", "The consultation"];
        public string WhatIsItAbout => words[
            "Hva er det høring om?", "Kva er det høyring om?", "What is the consultation about?"];
        public string WhoAsks => words["Hvem spør?", "Kven spør?", "Who issued it?"];
        public string TheirReference => words[
            "Saksnummer hos avsenderen, hvis det finnes",
            "Saksnummer hos avsendaren, om det finst",
            "Their reference number (optional)"];
        public string ConsultationAddress => words["Lenke til høringen", "Lenke til høyringa", "Link to the consultation"];
        public string QuestionsAsked => words[
            "Hvilke spørsmål stilles? Ett på hver linje",
            "Kva spørsmål blir stilte? Eitt på kvar linje",
            "Questions, one per line"];
        public string GiveDate => words[
            "Skriv fristen som en dato.", "Skriv fristen som ein dato.", "Enter a valid date for the deadline."];
        public string OthersHaveAnswered => words[
            "Andre sentre har gjort en felles tekst ferdig.",
            "Andre senter har gjort ein felles tekst ferdig.",
            "Other centres have already finalised a joint text."];
        public string AnswerTogether => words["Svar sammen", "Svar saman", "Respond together"];
        public string OtherOrganisations => words["Andre organisasjoner", "Andre organisasjonar", "Other organisations"];
        public string HowManySign => words["Hvor mange må signere?", "Kor mange må signere?", "How many signatures do you need?"];
        public string HalfSigns => words["Minst halvparten", "Minst halvparten", "At least half"];
        public string AllSign => words["Alle", "Alle", "All"];
        public string OneSigns => words["Ett senter er nok", "Eitt senter er nok", "At least one centre"];
        public string IfTooFew => words["Hvis for få signerer", "Om for få signerer", "If there are not enough signatures"];
        public string SendForSigners => words[
            "Send svaret for dem som har signert",
            "Send svaret for dei som har signert",
            "Send it on behalf of the signatories"];
        public string DoNotSend => words["Ikke send svaret", "Ikkje send svaret", "Do not send the response"];
        public string WrittenIn => words["Språk", "Språk", "Language"];
        public string BeginResponse => words["Begynn å skrive", "Start å skrive", "Start writing"];
        public string LeadersSign => words[
            "En leder må signere for senteret.",
            "Ein leiar må signere for senteret.",
            "Only a leader can sign on behalf of the centre."];
        public string ChangeAnswer => words["Endre svaret vårt", "Endre svaret vårt", "Change answer"];
        public string EmptySectionsAreLeftOut(string titles) =>
            $"{words["Disse delene er tomme og kommer ikke med:", "Desse delane er tomme og kjem ikkje med:", "These sections are empty and will be left out:"]} {titles}";
        public string LeadHasSent(string lead) =>
            $"{lead} {words["har sendt det til dem som spurte.", "har sendt det til dei som spurde.", "has sent the response."]}";
        public string PrintFromMenu => words[
            "Skriv ut, eller lagre som PDF, fra menyen i nettleseren.",
            "Skriv ut, eller lagre som PDF, frå menyen i nettlesaren.",
            "Use your browser’s menu to print this or save it as a PDF."];
        public string WhomToAsk => words[
            "Hvem kan de spørre? Det står i brevet, som blir offentlig",
            "Kven kan dei spørje? Det står i brevet, som blir offentleg",
            "Contact person (published in the letter)"];
        public string NoAddress => words[
            "Brevet mangler adressen deres. Skriv den i",
            "Brevet manglar adressa dykkar. Skriv ho i",
            "Your address is missing from the letter. Add it under"];
        public string CorrectConsultation => words["Rett høringen", "Rett høyringa", "Edit consultation"];
        public string NewSection => words["Ny del", "Ny del", "Add section"];
        public string PersonalData => words[
            "Kan dette være personopplysninger?", "Kan dette vere personopplysningar?", "Could this be personal data?"];
        public string PersonalDataLead => words[
            "Teksten blir offentlig. Se på hver av disse. Rett teksten, eller si at det kan stå.",
            "Teksten blir offentleg. Sjå på kvar av desse. Rett teksten, eller sei at det kan stå.",
            "This text will be made public. Edit each passage, or confirm that it can be published."];
        public string MayBePublished => words["Dette kan stå", "Dette kan stå", "OK to publish"];
        public string HasNotAnswered => words["har ikke svart", "har ikkje svart", "no answer"];
        public string MissingAnswersLabel(int count) => words[
            $"Mangler svar ({count})", $"Manglar svar ({count})", $"No answer ({count})"];
        public string TextChangedSince => words[
            "teksten er endret siden", "teksten er endra sidan", "before the last edit"];
        public string FinishedWithoutYou => words[
            "Dere står ikke blant dem som har signert den ferdige teksten.",
            "De står ikkje blant dei som har signert den ferdige teksten.",
            "You are not among the signatories of the final text."];
        public string SignatureHasLapsed => words[
            "Teksten er endret siden, så signaturen teller ikke.",
            "Teksten er endra sidan, så signaturen tel ikkje.",
            "The text has changed since, so this signature does not count."];
        public string AskForSignatures => words["Be sentrene signere", "Be sentera signere", "Ask for signatures"];
        public string GiveUp => words["Ikke svar likevel", "Ikkje svar likevel", "Abandon this response"];
        public string Why => words["Hvorfor?", "Kvifor?", "Reason"];
        public string WhereToRead => words[
            "Hvor står det? Eller hvordan ble det?",
            "Kvar står det? Eller korleis vart det?",
            "Source or details"];
        public string SubmittingMeans => words[
            "Når du trykker, får du en fil med navnene på dem som har signert. Les den, og send den til dem som spør. Teksten blir ikke offentlig før dere sier at den er sendt.",
            "Når du trykkjer, får du ei fil med namna på dei som har signert. Les ho, og send ho til dei som spør. Teksten blir ikkje offentleg før de seier at han er send.",
            "This creates a file for you to send. The text is not made public until you mark it as sent."];
        public string Submit => words["Lag det ferdige svaret", "Lag det ferdige svaret", "Finalise the response"];
        public string FileToSend => words[
            "Last ned fila som skal sendes", "Last ned fila som skal sendast", "Download file"];
        public string WasSent => words[
            "Dere har sendt svaret til dem som spurte.",
            "De har sendt svaret til dei som spurde.",
            "You have sent the response."];
        public string IsSent => words["Vi har sendt svaret", "Vi har sendt svaret", "Mark as sent"];
        public string Receipt => words["Kvittering", "Kvittering", "Receipt"];
        public string WhatTheyAnswered => words["Hva svarte de?", "Kva svarte dei?", "Their reply"];
        public string PublishedAt => words[
            "Adressen der de viser svaret", "Adressa der dei viser svaret", "Link to the response on their website"];
        public string WhatWeAskedFor => words["Hva ba vi om?", "Kva bad vi om?", "What did you ask for?"];

        public string DescribeResponseState(ResponseState state) => state switch
        {
            ResponseState.Drafting => words["Teksten skrives.", "Teksten blir skriven.", "Drafting"],
            ResponseState.Signing => words["Sentrene signerer.", "Sentera signerer.", "Signing is open"],
            ResponseState.Ready => words[
                "Nok sentre har signert. Svaret kan sendes.",
                "Nok senter har signert. Svaret kan sendast.",
                "You have enough signatures to send the response."],
            ResponseState.Submitted => words[
                "Svaret er ferdig og offentlig.",
                "Svaret er ferdig og offentleg.",
                "The response has been published"],
            ResponseState.Abandoned => words[
                "Det blir ikke noe svar.", "Det blir ikkje noko svar.", "This response was abandoned"],
            _ => "",
        };

        private string DaysLeftLabel(int days) => days switch
        {
            0 => words["siste dag", "siste dag", "last day"],
            1 => words["1 dag igjen", "1 dag att", "1 day left"],
            _ => words[$"{days} dager igjen", $"{days} dagar att", $"{days} days left"],
        };

        /// <summary>
        /// For example "3 av 5 har signert"; null outside the sign-off.
        /// </summary>
        public string? SignatureCountLabel(ConsultationView consultation) =>
            consultation is { Response: ResponseState.Signing or ResponseState.Ready, Forecast: { Signatures: var count } forecast }
                ? words[
                    $"{count} av {forecast.Centres} har signert",
                    $"{count} av {forecast.Centres} har signert",
                    $"{count} of {forecast.Centres} {(count == 1 ? "has" : "have")} signed"]
                : null;

        /// <summary>For example "2 dager igjen"; null outside the sign-off.</summary>
        public string? DaysLeftToSignLabel(ConsultationView consultation) =>
            consultation.Forecast is { } forecast && ShowsSignOffCountdown(consultation)
                ? words.DaysLeftLabel(forecast.DaysLeft)
                : null;
    }

    /// <summary>The days until the hearing would mislead if written notes are due before it.</summary>
    private static bool ShowsSignOffCountdown(ConsultationView consultation) =>
        consultation is { Response: ResponseState.Signing, State: ConsultationState.Open }
        && consultation.Profile.Kind != JointTextKind.OpEd
        && (consultation.Profile.NotesDue is null || consultation.Profile.NotesDue >= consultation.ReadyBy);
}
