using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>The texts for asking about a joint text, correcting it and finishing it.</summary>
internal static class AskingWords
{
    extension(DeskWords words)
    {
        public string AgreedSignaturesNotice(int count) => words[
            $"Dere har avtalt at minst {count} skal signere.",
            $"De har avtalt at minst {count} skal signere.",
            $"You agreed that at least {count} must sign."];
        public string MustBeAmongSigners(string names) => words[
            $"{names} må være blant dem.",
            $"{names} må vere blant dei.",
            $"The signatories must include {names}."];
        public string FewerSpeakForThemselves => words[
            "Blir det færre, taler teksten bare for dem som har signert.",
            "Blir det færre, talar teksten berre for dei som har signert.",
            "If fewer sign, the text will only represent the signatories."];
        public string AlsoPrinted => words[
            "Dette blir også offentlig:",
            "Dette blir òg offentleg:",
            "The following will also be published:"];
        public string LeftOutLabel(int count) => words[
            $"Kommer ikke med ({count})",
            $"Kjem ikkje med ({count})",
            $"Not named ({count})"];
        public string PasteDraft => words[
            "Lim inn eller skriv utkastet",
            "Lim inn eller skriv utkastet",
            "Paste or write your draft"];
        public string WhomToAskAboutText => words[
            "Hvem vil dere spørre?",
            "Kven vil de spørje?",
            "Who would you like to invite?"];
        public string QuorumAndLanguage => words[
            "Språk, og hvor mange som må signere",
            "Språk, og kor mange som må signere",
            "Language and required signatures"];
        public string WriteBeforeAsking => words[
            "Når teksten er skrevet, kan dere be om signaturer her.",
            "Når teksten er skriven, kan de be om signaturar her.",
            "You can ask for signatures once you have added some text."];

        public string AskingMeans => words[
            "Alle blir spurt om de står bak teksten, også dere selv. Dere kan rette den til dere gjør den ferdig.",
            "Alle blir spurde om dei står bak teksten, også de sjølve. De kan rette han til de gjer han ferdig.",
            "Everyone will be asked to sign, including you. You can keep editing until you finalise the text."];
        public string ReviewSuggestionsLabel(int count) => count == 1
            ? words["Se på forslaget", "Sjå på forslaget", "Review suggestion"]
            : words[$"Se på {count} forslag", $"Sjå på {count} forslag", $"Review {count} suggestions"];
        public string AskForAnswers => words["Be om signaturer", "Be om signaturar", "Ask for signatures"];
        public string AskForFeedback => words["Be om innspill", "Be om innspel", "Ask for feedback"];
        public string TextHasItAlready => words[
            "Dette står allerede i teksten.",
            "Dette står alt i teksten.",
            "The text already includes this change."];
        public string MustAnswerAgain(string parties) => words[
            $"Endrer du teksten, må disse svare på nytt: {parties}. Et ja teller ikke før det er gitt igjen.",
            $"Endrar du teksten, må desse svare på nytt: {parties}. Eit ja tel ikkje før det er gitt igjen.",
            $"If you change the text, {parties} will need to review it again. Existing signatures will not count until they are confirmed."];
        public string LapsedSignatureIsLeftOut => words[
            "Signaturen teller ikke lenger, så navnet deres står ikke på teksten.",
            "Signaturen tel ikkje lenger, så namnet dykkar står ikkje på teksten.",
            "Your signature no longer counts, so the text does not carry your name."];
        public string DeadlineIsOver => words[
            "Fristen er ute. Dere kan fortsatt svare og gjøre teksten ferdig, men spør mottakeren om de tar imot "
            + "den.",
            "Fristen er ute. De kan framleis svare og gjere teksten ferdig, men spør mottakaren om dei tek imot "
            + "han.",
            "The deadline has passed. You can still sign and finalise the text, but check that the recipient will accept it."];
        public string SignaturesToFinishNotice(int count) => words[
            $"Dere kan gjøre teksten ferdig når minst {count} har sagt ja til den slik den er nå.",
            $"De kan gjere teksten ferdig når minst {count} har sagt ja til han slik han er no.",
            $"You can finalise the text once the current version has at least {count} {(count == 1 ? "signature" : "signatures")}."];
        public string TheseHaveSigned(string parties) => words[
            $"Disse står bak teksten nå: {parties}.",
            $"Desse står bak teksten no: {parties}.",
            $"Signed by {parties}."];
        public string SignersHeading(int count) => words[
            $"Disse {count} står bak teksten nå:",
            $"Desse {count} står bak teksten no:",
            $"Signed by {count} organisations:"];
        public string TheseAreLeftOut(string parties) => words[
            $"Disse kommer ikke med: {parties}.",
            $"Desse kjem ikkje med: {parties}.",
            $"The text will not name {parties}."];
        public string QuorumIsMissed => words[
            "Dere har ikke alle signaturene dere ble enige om. Teksten taler bare for dem som har signert.",
            "De har ikkje alle signaturane de vart samde om. Teksten talar berre for dei som har signert.",
            "You have fewer signatures than you agreed on, so the text will only represent those who signed."];
        public string LeadIsNoSender => words[
            "Dere har ikke signert selv. Oppgi noen hos dem som står bak teksten, eller la feltene stå tomme.",
            "De har ikkje signert sjølve. Oppgi nokon hos dei som står bak teksten, eller lat felta stå tomme.",
            "Your centre has not signed. Enter a contact from a centre that has signed, or leave these fields blank."];
        public string SuggestionsAreOpen(string parties) => words[
            $"Forslag fra {parties} er ikke avgjort, og kommer ikke med.",
            $"Forslag frå {parties} er ikkje avgjorde, og kjem ikkje med.",
            $"Unresolved suggestions from {parties} will be disregarded."];
    }
}
