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
            "For anyone struggling with mental health or substance use. Run by people who have been there. Free, no referral needed."];
        public string Everything => words["Alt som skjer", "Alt som skjer", "See all"];
        public string FromTheCentres => words["Nytt fra sentrene", "Nytt frå sentera", "News from the centres"];
        public string WeAnswerTogether => words[
            "Når myndighetene spør, svarer vi sammen",
            "Når styresmaktene spør, svarer vi saman",
            "Speaking up together"];
        public string NetworkIntroduction => words[
            "Vi er et nettverk av brukerstyrte sentre som deler kunnskap om recovery og arbeider for bedre tjenester.",
            "Vi er eit nettverk av brukarstyrte senter som deler kunnskap om recovery og arbeider for betre tenester.",
            "We are a network of user-run centres that share what they know about recovery and "
                + "work for better services."];
        public string MoreAboutNetwork => words["Mer om nettverket", "Meir om nettverket", "More about the network"];
        public string TheRegionalCentres => words[
            "De regionale sentrene",
            "Dei regionale sentera",
            "Regional centres"];
        public string AllResponses => words["Alle høringssvar", "Alle høyringssvar", "All responses"];
    }
}
