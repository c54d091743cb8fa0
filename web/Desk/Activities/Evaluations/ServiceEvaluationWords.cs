using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Evaluations;

/// <summary>The texts of the page that begins an evaluation by users.</summary>
internal static class ServiceEvaluationWords
{
    extension(DeskWords words)
    {
        public string UsersEvaluate => words[
            "La brukere evaluere en tjeneste", "La brukarar evaluere ei teneste", "Let users evaluate a service"];
        public string UsersEvaluateLead => words[
            "Brukerne snakker sammen i en gruppe, og dere leder samtalen.",
            "Brukarane snakkar saman i ei gruppe, og de leier samtalen.",
            "The users talk in a group, and you lead the conversation."];
        public string OnlyInvited => words[
            "Bare de som får lenka, finner samtalen.",
            "Berre dei som får lenkja, finn samtalen.",
            "Only those who get the link can find the conversation."];
        public string ServiceSeesNobody => words[
            "Tjenesten får aldri vite hvem som deltar.",
            "Tenesta får aldri vite kven som deltek.",
            "The service is never told who takes part."];
        public string ReportAfterwards => words[
            "Skriv en sak med rapporten etterpå, og velg «Rapport» under «Er dette noe folk kan bruke lenge?». Når den er publisert, gir dere anbefalinger nederst på siden.",
            "Skriv ei sak med rapporten etterpå, og vel «Rapport» under «Er dette noko folk kan bruke lenge?». Når ho er publisert, gir de tilrådingar nedst på sida.",
            "Afterwards, write an update with the report, and choose ‘Report’ under ‘Will people use this for a long "
            + "time?’ Once it is published, add recommendations at the bottom of its page."];
        public string FiveAnswers => words[
            "Svar på spørreskjema vises først når minst fem har svart.",
            "Svar på spørjeskjema blir viste først når minst fem har svara.",
            "Answers to a questionnaire are shown only when at least five have replied."];
        public string WhichServiceAsked => words[
            "Hvilken tjeneste gjelder det?", "Kva teneste gjeld det?", "Which service is it about?"];
        public string ServiceIsMissing => words[
            "Står ikke tjenesten her? Be dem som driver nettstedet, legge den til.",
            "Står ikkje tenesta her? Be dei som driv nettstaden, leggje ho til.",
            "Is the service missing? Ask those who run the site to add it."];
        public string BeginEvaluation => words["Lag samtalen", "Lag samtalen", "Create the conversation"];
        public string GroupInterview => words["Gruppesamtale om", "Gruppesamtale om", "Group conversation about"];
        public string GroupInterviewSummary => words[
            "Hva er bra, og hva bør bli bedre? Fortell det til andre som har brukt tjenesten.",
            "Kva er bra, og kva bør bli betre? Fortel det til andre som har brukt tenesta.",
            "What is good, and what should be better? Tell others who have used the service."];
    }
}
