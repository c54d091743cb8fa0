using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Recommendations;

/// <summary>The texts of the desk's page about recommendations.</summary>
internal static class RecommendationDeskWords
{
    extension(DeskWords words)
    {
        public string RecommendationsLead => words[
            "Skriv hva tjenesten bør gjøre. Svaret og det dere ser siden, står på rapportens side, der alle kan lese det.",
            "Skriv kva tenesta bør gjere. Svaret og det de ser sidan, står på sida til rapporten, der alle kan lese det.",
            "Say what the service should do. Its response and your follow-up notes will be public on the report’s page."];
        public string AnswersLead => words[
            "Svar på hver anbefaling. Alle kan lese svaret på rapportens side.",
            "Svar på kvar tilråding. Alle kan lese svaret på sida til rapporten.",
            "Respond to each recommendation. Your responses will be public on the report’s page."];
        public string NewRecommendation => words["Ny anbefaling", "Ny tilråding", "New recommendation"];
        public string WhatShouldBeDone => words[
            "Hva bør tjenesten gjøre?", "Kva bør tenesta gjere?", "What should the service do?"];
        public string WhichService => words["Hvilken tjeneste?", "Kva teneste?", "Which service?"];
        public string WhatIsYourAnswer => words["Hva vil dere gjøre?", "Kva vil de gjere?", "What will you do?"];
        public string WhatWasTheAnswer => words[
            "Hva svarte tjenesten?", "Kva svara tenesta?", "How did the service respond?"];
        public string AnswerMeans => words[
            "Ingen ved tjenesten kan svare her, så dere fører inn svaret. Det står på siden at dere gjorde det.",
            "Ingen ved tenesta kan svare her, så de fører inn svaret. Det står på sida at de gjorde det.",
            "No one at the service has an account, so you can record their response for them. The page will show that you recorded it."];
        public string InWords => words["Forklar kort", "Forklar kort", "Brief explanation"];
        public string WhenToLookAgain => words[
            "Når ser dere på det igjen?", "Når ser de på det att?", "When will you review progress?"];
        public string SaveAnswer => words["Lagre svaret", "Lagre svaret", "Save response"];
        public string AnswerAnew => words["Svar på nytt", "Svar på nytt", "Change response"];
        public string WhatDoYouSee => words[
            "Hva er gjort siden sist?", "Kva er gjort sidan sist?", "What has been done since the last review?"];
        public string NextTime => words[
            "Ny dag, hvis dere ser på det en gang til",
            "Ny dag, om de ser på det ein gong til",
            "Next review date (optional)"];
        public string CorrectRecommendation => words["Rett anbefalingen", "Rett tilrådinga", "Edit recommendation"];
        public string AskedAnew => words[
            "Tjenesten blir bedt om å svare på den nye teksten.",
            "Tenesta blir beden om å svare på den nye teksten.",
            "The service will be asked to respond to the new wording."];
        public string EraseEarlier => words[
            "Slett det som sto før, for godt",
            "Slett det som stod før, for godt",
            "Permanently erase the previous wording"];
    }
}
