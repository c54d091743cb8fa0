using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Front;

/// <summary>The texts of the front page.</summary>
internal static class FrontWords
{
    extension(SiteWords words)
    {
        public string SomewhereToGo => words["Et sted å gå.", "Ein stad å gå.", "A place to go."];
        public string FrontLead => words[
            "For deg som strever med psykisk helse eller rus. Drevet av folk som har vært der selv. Gratis, og uten henvisning.",
            "For deg som strevar med psykisk helse eller rus. Driven av folk som har vore der sjølve. Gratis, og utan tilvising.",
            "For anyone struggling with mental health or substance use. Run by people who have been there. Free, with no referral."];
        public string Everything => words["Alt som skjer", "Alt som skjer", "Everything that’s on"];
        public string FromTheCentres => words["Nytt fra sentrene", "Nytt frå sentera", "News from the centres"];
        public string WeAnswerTogether => words[
            "Når myndighetene spør, svarer vi sammen",
            "Når styresmaktene spør, svarer vi saman",
            "When the authorities ask, we respond together"];
        public string MoreAboutNetwork => words["Mer om nettverket", "Meir om nettverket", "More about the network"];
        public string TheRegionalCentres => words[
            "De regionale sentrene",
            "Dei regionale sentera",
            "The regional centres"];
        public string AllResponses => words["Alle høringssvar", "Alle høyringssvar", "All responses"];
        public string ForSomebodyElse => words[
            "Er du her for noen andre?", "Er du her for nokon andre?", "Are you here for someone else?"];
        public string Relative => words["Er du pårørende?", "Er du pårørande?", "Are you family or a friend?"];
        public string RelativeText => words[
            "Du kan også ringe et senter og spørre om råd.",
            "Du kan òg ringje eit senter og spørje om råd.",
            "You can ring a centre and ask for advice too."];
        public string Professional => words[
            "Er du fastlege, eller jobber du i kommunen?",
            "Er du fastlege, eller jobbar du i kommunen?",
            "Are you a GP, or do you work for a municipality?"];
        public string ProfessionalText => words[
            "Ingen trenger henvisning. Siden om hvert senter kan skrives ut på ett ark.",
            "Ingen treng tilvising. Sida om kvart senter kan skrivast ut på eitt ark.",
            "Nobody needs a referral. Each centre’s page prints on one sheet."];
        public string Journalist => words["Er du journalist?", "Er du journalist?", "Are you a journalist?"];
        public string JournalistText => words[
            "Ring et senter, så finner de noen du kan snakke med.",
            "Ring eit senter, så finn dei nokon du kan snakke med.",
            "Ring a centre, and they will find someone for you to talk to."];
        public string WhomToCall => words["Se hvem du kan ringe", "Sjå kven du kan ringje", "See who to ring"];
    }
}
