using NetworkBackend.Networks;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Networks;

/// <summary>The texts about networks.</summary>
internal static class NetworkWords
{
    extension(SiteWords words)
    {
        public string Networks => words["Nettverk", "Nettverk", "Networks"];
        public string Follow => words["Følg med", "Følg med", "Stay up to date"];
        public string Goals => words["Mål", "Mål", "Goals"];
        public string Members => words["Hvem er med", "Kven er med", "Members"];
        public string ClosedNetwork => words[
            "Nettverket er avsluttet.", "Nettverket er avslutta.", "This network has closed."];
        public string ShowAllLabel(int count) => words[$"Vis alle {count}", $"Vis alle {count}", $"Show all {count}"];
        public string FormerMembers => words["Hvem var med", "Kven var med", "Former members"];
        public string AccordingToCoordinator => words[
            "Med ifølge koordinatoren", "Med ifølgje koordinatoren", "Confirmed by the coordinator"];
        public string DescribeTotalAndRecorded(int all, int recorded) => words[
            $"{all}, av dem {recorded} ifølge koordinatoren",
            $"{all}, av dei {recorded} ifølgje koordinatoren",
            $"{all}, including {recorded} confirmed by the coordinator"];
        public string PastActivities => words["Tidligere aktiviteter", "Tidlegare aktivitetar", "Past activities"];
        public string NetworkReport => words["Sluttrapport", "Sluttrapport", "Final report"];
        public string Organisations => words["Organisasjoner", "Organisasjonar", "Organisations"];
        public string NewsAndMaterials => words["Saker og ressurser", "Saker og ressursar", "Updates and materials"];
        public string ActivitiesOfNetwork => words["Aktiviteter", "Aktivitetar", "Activities"];
        public string NetworkContact => words["Kontakt", "Kontakt", "Contact"];
        public string CoordinatedBy => words["Koordinert av", "Koordinert av", "Coordinated by"];
        public string AllOfItsResponses => words["Alle høringssvar", "Alle høyringssvar", "All responses"];
        public string OnYourSite => words["Vis på eget nettsted", "Vis på eigen nettstad", "Embed on your website"];
        public string MembersSite => words["Nettsted", "Nettstad", "Website"];
        public string RecoveryContacts => words["Recoverykontakter", "Recoverykontaktar", "Recovery contacts"];
        public string LookingForAPlace => words[
            "Trenger du et sted å gå?",
            "Treng du ein stad å gå?",
            "Need somewhere to go?"];
        public string TakesPartIn => words["Med i", "Med i", "Member of"];
        public string PartOf => words["Hører til", "Høyrer til", "Part of"];

        public string NameOfNetworkKind(NetworkKind kind) => kind switch
        {
            NetworkKind.National => words["Nasjonalt nettverk", "Nasjonalt nettverk", "National network"],
            NetworkKind.Learning => words["Læringsnettverk", "Læringsnettverk", "Learning network"],
            _ => words["Regionalt nettverk", "Regionalt nettverk", "Regional network"],
        };

        /// <summary>Returns a sentence such as "Læringsnettverk fra april 2016 til desember 2017."</summary>
        public string KindAndPeriod(NetworkView network)
        {
            var from = Month(words["fra", "frå", "from"], network.Profile.From);
            var to = Month(words["til", "til", "until"], network.Profile.To);
            var sentence = $"{words.NameOfNetworkKind(network.Profile.Kind)}{from}{to}.";
            return network.IsClosed ? $"{sentence} {words.ClosedNetwork}" : sentence;

            string Month(string preposition, DateOnly? day) =>
                day is null ? "" : $" {preposition} {NorwegianDates.FormatMonthAndYear(day.Value.ToDateTime(default), words)}";
        }

        /// <summary>Returns the display name of a member's role in a network.</summary>
        public string RoleLabel(string member) => member switch
        {
            "coordinator" => words["koordinator", "koordinator", "coordinator"],
            "member" => words["medlem", "medlem", "member"],
            "observer" => words["observatør", "observatør", "observer"],
            "supporter" => words["støttespiller", "støttespelar", "supporter"],
            _ => member,
        };
    }
}
