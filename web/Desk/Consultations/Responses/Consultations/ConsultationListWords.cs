using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Consultations;

/// <summary>The texts about the consultations that can be answered.</summary>
internal static class ConsultationListWords
{
    extension(DeskWords words)
    {
        public string OnlyNetworkChanges => words[
            "Teksten er ferdig og kan ikke endres. Dere kan fortsatt rette lenker, og vise den i et nettverk dere er med i.",
            "Teksten er ferdig og kan ikkje endrast. De kan framleis rette lenker, og vise han i eit nettverk de er med i.",
            "The text is final. You can still correct links, and choose which of your networks it appears in."];
        public string LinkToDocument(string title) => words[$"Lenke til «{title}»", $"Lenke til «{title}»", $"Link to ‘{title}’"];
        public string NewConsultation => words["Ny høring", "Ny høyring", "New consultation"];
        public string NewConsultationLead => words[
            "Har dere funnet en høring dere vil svare på? Skriv den inn her, så kan sentrene svare sammen.",
            "Har de funne ei høyring de vil svare på? Skriv ho inn her, så kan sentera svare saman.",
            "Add a consultation so that the centres can respond to it together."];
        public string ConsultationDetailsArePublic => words[
            "Alle kan lese disse opplysningene på nettstedet når du har lagret. Teksten dere skriver sammen, er ikke offentlig.",
            "Alle kan lese desse opplysningane på nettstaden når du har lagra. Teksten de skriv saman, er ikkje offentleg.",
            "Once you save, anyone can read these details on the site. Your draft is not public."];
        public string IsItThisOne => words["Er det denne?", "Er det denne?", "Is this the same consultation?"];
        public string AnswerThereInstead => words[
            "Høringen er her allerede. Åpne den, så svarer dere på den samme som de andre.",
            "Høyringa er her alt. Opne ho, så svarer de på den same som dei andre.",
            "Someone has already added it. Open it to take part in the joint response."];
        public string ItIsAnother => words[
            "Nei, lagre en ny høring", "Nei, lagre ei ny høyring", "No, add a new one"];
        public string WeDoNotAnswer => words[
            "Vi svarer ikke på denne", "Vi svarer ikkje på denne", "Opt out of this consultation"];
        public string OthersStillCan => words[
            "De andre sentrene kan fortsatt svare, og dere kan ombestemme dere.",
            "Dei andre sentera kan framleis svare, og de kan ombestemme dykk.",
            "Other centres can still respond, and you can change your mind later."];
        public string WeDeclined => words[
            "Dere har sagt at dere ikke svarer på denne.",
            "De har sagt at de ikkje svarer på denne.",
            "You have opted out of this consultation."];
        public string WeAnswerAfterAll => words[
            "Vi vil svare likevel", "Vi vil svare likevel", "Opt back in"];
        public string CentresWillNotRespond(string centres) =>
            $"{centres} {words["svarer ikke på denne.", "svarer ikkje på denne.", "opted out."]}";
        public string NobodyHasBegun => words[
            "Ingen har begynt på et svar ennå.",
            "Ingen har byrja på eit svar enno.",
            "No one has started a response yet."];
        public string AskToBegin => words[
            "Vil dere være med på et svar? Et av disse sentrene kan begynne:",
            "Vil de vere med på eit svar? Eitt av desse sentera kan byrje:",
            "To take part, ask one of these centres to start a response:"];
        public string NetworkOfText => words[
            "Hvilket nettverk skriver dere for?", "Kva nettverk skriv de for?", "Which network are you writing for?"];
        public string TextOfNoNetwork => words["Ikke noe nettverk", "Ikkje noko nettverk", "No network"];
        public string WriteJointText => words["Høring eller kronikk", "Høyring eller kronikk", "Consultation or op-ed"];
        public string OurConsultations => words["Våre høringer", "Våre høyringar", "Your consultations"];
        public string OurOpEds => words["Våre kronikker", "Våre kronikkar", "Your op-eds"];
        public string ClosedJointTexts => words["Avsluttet", "Avslutta", "Closed"];
        public string OtherConsultations => words["Andre åpne høringer", "Andre opne høyringar", "Other open consultations"];
    }
}
