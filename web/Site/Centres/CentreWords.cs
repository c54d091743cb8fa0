using NetworkBackend.OpeningHours;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Centres;

/// <summary>The texts about centres.</summary>
internal static class CentreWords
{
    extension(SiteWords words)
    {
        public string FindACentre => words["Finn et senter", "Finn eit senter", "Find a centre"];
        public string Nearest => words["Nærmest", "Nærmast", "Nearest to"];
        public string NearestOpen => words[
            "Nærmeste som er åpent nå", "Nærmaste som er ope no", "Nearest centre open now"];
        public string ToCallOnly => words[
            "Disse kan du ringe, men ikke besøke",
            "Desse kan du ringje, men ikkje besøkje",
            "Phone-only centres"];
        public string FirstTime => words["Første gang?", "Første gong?", "First time?"];
        public string FindTheWay => words["Finn fram", "Finn fram", "How to get there"];
        public string Write => words["Skriv til senteret", "Skriv til senteret", "E-mail the centre"];
        public string OpenMap => words["Åpne i kart", "Opne i kart", "View on a map"];
        public string Checked => words["Tidene ble sjekket", "Tidene vart sjekka", "Opening hours last checked on"];
        public string WhatIsOnHere => words["Dette skjer her", "Dette skjer her", "What’s on here"];
        public string MorePages => words["Flere sider", "Fleire sider", "More pages"];
        public string NewFromHere => words["Nytt herfra", "Nytt herifrå", "Latest news"];
        public string SendingSomebody => words[
            "Skal du sende noen hit?", "Skal du sende nokon hit?", "Recommending us to someone?"];
        public string NoReferral => words[
            "Fastleger, kommuner og pårørende: Ingen trenger henvisning.",
            "Fastlegar, kommunar og pårørande: Ingen treng tilvising.",
            "For GPs, local services and families: no referral is needed."];
        public string RingTogether => words[
            "Ring oss gjerne mens dere sitter sammen.",
            "Ring oss gjerne medan de sit saman.",
            "You are welcome to call us together."];
        public string OneSheet => words[
            "Denne siden kan skrives ut på ett ark.",
            "Denne sida kan skrivast ut på eitt ark.",
            "This page can be printed on a single sheet."];
        public string NoNumber => words[
            "Vi har ikke telefonnummeret til senteret ennå.",
            "Vi har ikkje telefonnummeret til senteret enno.",
            "The centre’s phone number is not available yet."];
        public string OtherCentres => words[
            "Finn andre sentre i nærheten", "Finn andre senter i nærleiken", "Find other centres nearby"];
        public string IsClosedForGood => words[
            "Dette senteret finnes ikke lenger.",
            "Dette senteret finst ikkje lenger.",
            "This centre has closed permanently."];
        public string GoTo => words["Gå til", "Gå til", "Go to"];
        public string NewsFromThen => words["Nytt fra den gang", "Nytt frå den gongen", "Past news"];
        public string SeeAlso => words["Se også", "Sjå òg", "See also"];
        public string Tagline => words[
            "Et sted å gå når livet er vanskelig. Drevet av folk som har vært der selv.",
            "Ein stad å gå når livet er vanskeleg. Driven av folk som har vore der sjølve.",
            "Somewhere to go when life is hard. Run by people who have been there."];
        public string Centres => words["Sentre", "Senter", "Centres"];
        public string Address => words["Adresse", "Adresse", "Address"];
        public string OpeningHours => words["Åpningstider", "Opningstider", "Opening hours"];
        public string OwnSite => words["Nettsted", "Nettstad", "Website"];
        public string Departments => words["Avdelinger", "Avdelingar", "Branches"];
        public string StandsFor => words["Verdiene våre", "Verdiane våre", "Our values"];
        public string JustComeNow => words[
            "Bare kom. Du trenger ingen avtale.", "Berre kom. Du treng ingen avtale.", "Just drop in. You do not need an appointment."];
        public string NoCallInOpeningHours => words[
            "I åpningstiden trenger du ikke å ringe først.",
            "I opningstida treng du ikkje å ringje først.",
            "You do not need to call first during opening hours."];
        public string AtOtherTimes => words["Til andre tider", "Til andre tider", "At other times"];
        public string FreeWithoutReferral => words[
            "Det er gratis, og du trenger ingen henvisning.",
            "Det er gratis, og du treng inga tilvising.",
            "It is free, and you do not need a referral."];
        public string Entrance => words["Inngang", "Inngang", "Entrance"];

        public string DisplayName(StepFreeEntrance answer) => answer switch
        {
            StepFreeEntrance.Yes => words["Trinnfri", "Trinnfri", "Step-free"],
            StepFreeEntrance.No => words["Har trinn", "Har trinn", "Access via steps"],
            _ => words["Ikke oppgitt om den er trinnfri", "Ikkje oppgitt om han er trinnfri", "No information on step-free access"],
        };

        /// <summary>A sentence about the entrance; null if the centre has not answered.</summary>
        public string? EntranceSentence(StepFreeEntrance answer) => answer switch
        {
            StepFreeEntrance.Yes => words["Inngangen er trinnfri.", "Inngangen er trinnfri.", "The entrance is step-free."],
            StepFreeEntrance.No => words["Inngangen har trinn.", "Inngangen har trinn.", "There are steps at the entrance."],
            _ => null,
        };

        /// <summary>What holds at every centre, for one that has not written anything about the first visit.</summary>
        /// <param name="canRing">True if the page has its telephone number.</param>
        public ImmutableArray<string> DefaultFirstVisitLines(bool canRing) =>
        [
            words.FreeWithoutReferral,
            .. canRing ? [words[
                "Du kan ringe først og spørre hvordan det er der.",
                "Du kan ringje først og spørje korleis det er der.",
                "You can call first and ask what to expect."]] : Array.Empty<string>(),
            words["Du kan ta med deg noen.", "Du kan ta med deg nokon.", "You can bring someone with you."],
        ];
    }
}
