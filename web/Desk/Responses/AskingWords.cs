using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>The texts for asking about a joint text, correcting it and finishing it.</summary>
internal static class AskingWords
{
    extension(DeskWords words)
    {
        public string PasteDraft => words[
            "Lim inn eller skriv utkastet",
            "Lim inn eller skriv utkastet",
            "Paste or write the draft"];
        public string WhomToAskAboutText => words[
            "Hvem vil dere spørre?",
            "Kven vil de spørje?",
            "Who do you want to ask?"];
        public string QuorumAndLanguage => words[
            "Språk, og hvor mange som må signere",
            "Språk, og kor mange som må signere",
            "Language, and how many must sign"];
        public string WriteBeforeAsking => words[
            "Når teksten er skrevet, kan dere be om svar her.",
            "Når teksten er skriven, kan de be om svar her.",
            "Once the text is written, you can ask for answers here."];

        public string AskingMeans => words[
            "Alle blir spurt om de står bak teksten, også dere selv. Dere kan rette den til dere gjør den ferdig.",
            "Alle blir spurde om dei står bak teksten, også de sjølve. De kan rette han til de gjer han ferdig.",
            "Everybody is asked whether they stand behind the text, you too. You can correct it until you finish "
            + "it."];
        public string AskForAnswers => words["Be om svar", "Be om svar", "Ask for answers"];
        public string WriteTogetherFirst => words["Skriv sammen først", "Skriv saman først", "Write together first"];
        public string PartiesAreAsked => words[
            "Alle kan svare, kommentere og foreslå endringer.",
            "Alle kan svare, kommentere og føreslå endringar.",
            "Everybody can answer, comment and suggest changes."];
        public string SuggestionsAndComments => words[
            "Forslag og kommentarer",
            "Forslag og kommentarar",
            "Suggestions and comments"];
        public string TextHasItAlready => words[
            "Dette står allerede i teksten.",
            "Dette står alt i teksten.",
            "The text already says this."];
        public string MustAnswerAgain(string parties) => words[
            $"Endrer du teksten, må disse svare på nytt: {parties}. Et ja teller ikke før det er gitt igjen.",
            $"Endrar du teksten, må desse svare på nytt: {parties}. Eit ja tel ikkje før det er gitt igjen.",
            $"If you change the text, these must answer again: {parties}. A yes does not count until it is "
            + "repeated."];
        public string DeadlineIsOver => words[
            "Fristen er ute. Dere kan fortsatt svare og gjøre teksten ferdig, men spør mottakeren om de tar imot "
            + "den.",
            "Fristen er ute. De kan framleis svare og gjere teksten ferdig, men spør mottakaren om dei tek imot "
            + "han.",
            "The deadline has passed. You can still answer and finish the text, but ask whether it will be "
            + "accepted."];
        public string LaterDateResumes => words[
            "Siste dag for å signere er over. Velger de som leder arbeidet en senere dag, kan dere fortsette.",
            "Siste dag for å signere er over. Vel dei som leier arbeidet ein seinare dag, kan de halde fram.",
            "The last day to sign has passed. If the lead centre chooses a later day, you can go on."];
        public string SignaturesToFinish(int count) => words[
            $"Dere kan gjøre teksten ferdig når minst {count} har sagt ja til den slik den er nå.",
            $"De kan gjere teksten ferdig når minst {count} har sagt ja til han slik han er no.",
            $"You can finish the text once its current version has a yes from at least {count}."];
        public string TheseHaveSigned(string parties) => words[
            $"Disse står bak teksten nå: {parties}.",
            $"Desse står bak teksten no: {parties}.",
            $"These stand behind the text now: {parties}."];
        public string TheseAreLeftOut(string parties) => words[
            $"Disse kommer ikke med: {parties}.",
            $"Desse kjem ikkje med: {parties}.",
            $"These will be left out: {parties}."];
        public string QuorumIsMissed => words[
            "Dere har ikke alle signaturene dere ble enige om. Teksten taler bare for dem som har signert.",
            "De har ikkje alle signaturane de vart samde om. Teksten talar berre for dei som har signert.",
            "You do not have all the signatures that you agreed on. The text speaks only for those who have signed."];
        public string LeadIsNoSender => words[
            "Dere har ikke signert selv. Oppgi noen hos dem som står bak teksten, eller la feltene stå tomme.",
            "De har ikkje signert sjølve. Oppgi nokon hos dei som står bak teksten, eller lat felta stå tomme.",
            "You have not signed yourselves. Name somebody from those who have, or leave the fields empty."];
        public string SuggestionsAreOpen(string parties) => words[
            $"Forslag fra {parties} er ikke avgjort, og kommer ikke med.",
            $"Forslag frå {parties} er ikkje avgjorde, og kjem ikkje med.",
            $"Suggestions from {parties} are still open, and will be left out."];
        public string WantToGiveUp => words["Vil dere gi opp?", "Vil de gi opp?", "Do you want to give up?"];
    }
}
