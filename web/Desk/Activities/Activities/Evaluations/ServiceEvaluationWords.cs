using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Evaluations;

/// <summary>The texts of the page that begins an evaluation by users.</summary>
internal static class ServiceEvaluationWords
{
    extension(DeskWords words)
    {
        public string UsersEvaluate => words[
            "La brukere evaluere en tjeneste", "La brukarar evaluere ei teneste", "Run a user-led evaluation"];
        public string UsersEvaluateLead => words[
            "Brukerne snakker sammen i en gruppe, og dere leder samtalen.",
            "Brukarane snakkar saman i ei gruppe, og de leier samtalen.",
            "People who have used the service share their experiences in a group discussion, led by you."];
        public string OnlyInvited => words[
            "Bare de som får lenka, finner samtalen.",
            "Berre dei som får lenkja, finn samtalen.",
            "Only people with the link can see the discussion page."];
        public string ServiceSeesNobody => words[
            "Tjenesten får aldri vite hvem som deltar.",
            "Tenesta får aldri vite kven som deltek.",
            "The service is never told who takes part."];
        public string ReportAfterwards => words[
            "Skriv en sak med rapporten etterpå, og velg «Rapport» under «Er dette noe folk kan bruke lenge?». Når den er publisert, gir dere anbefalinger nederst på siden.",
            "Skriv ei sak med rapporten etterpå, og vel «Rapport» under «Er dette noko folk kan bruke lenge?». Når ho er publisert, gir de tilrådingar nedst på sida.",
            "Afterwards, write up the report as an update and choose ‘Report’ under ‘Is this a lasting resource?’ Once it is published, you can add recommendations at the bottom of the page."];
        public string FiveAnswers => words[
            "Svar på spørreskjema vises først når minst fem har svart.",
            "Svar på spørjeskjema blir viste først når minst fem har svara.",
            "Questionnaire results are only shown once at least five people have responded."];
        public string WhichServiceAsked => words[
            "Hvilken tjeneste gjelder det?", "Kva teneste gjeld det?", "Which service are you evaluating?"];
        public string ServiceIsMissing => words[
            "Står ikke tjenesten her? Be dem som driver nettstedet, legge den til.",
            "Står ikkje tenesta her? Be dei som driv nettstaden, leggje ho til.",
            "If the service is not listed, ask the operator to add it."];
        public string BeginEvaluation => words["Lag samtalen", "Lag samtalen", "Create discussion"];
        public string GroupInterview => words["Gruppesamtale om", "Gruppesamtale om", "Group discussion about"];
        public string GroupInterviewSummary => words[
            "Hva er bra, og hva bør bli bedre? Fortell det til andre som har brukt tjenesten.",
            "Kva er bra, og kva bør bli betre? Fortel det til andre som har brukt tenesta.",
            "What works well, and what could be better? Talk it through with others who have used the service."];
    }
}
