using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Locations;

/// <summary>The texts that ask where something is, and who may come.</summary>
internal static class LocationWords
{
    extension(DeskWords words)
    {
        public string UnclearMeans => words[
            "Åpne hver av disse. Si hvor det er, med by, og hvordan folk blir med. Til da kan de være vanskelige å finne.",
            "Opne kvar av desse. Sei kvar det er, med by, og korleis folk blir med. Til då kan dei vere vanskelege å finne.",
            "Open each one and add the location, the town and how to join. Until then, people may struggle to find them."];
        public string NotChosenYet => words["Ikke valgt", "Ikkje valt", "Not set"];
        public string InOurHouse => words["Hos oss", "Hos oss", "At your centre"];
        public string AtCentreLabel(string centre) => words[$"Hos {centre}", $"Hos {centre}", $"At {centre}"];
        public string AtAnotherPlace => words["Et annet sted", "Ein annan stad", "Somewhere else"];
        public string OnlyOnline => words["Bare på nett", "Berre på nett", "Online only"];
        public string RoomOrAddress => words[
            "Rom, eller adresse og by",
            "Rom, eller adresse og by",
            "Room, or address and town"];
        public string SignUpUntil => words[
            "Siste dag for påmelding. Tomt betyr til det begynner",
            "Siste dag for påmelding. Tomt tyder til det byrjar",
            "Sign-up deadline (leave blank to keep sign-up open until the activity starts)"];
        public string SignUpOnOtherSite => words[
            "Nettadresse, hvis påmeldingen er et annet sted",
            "Nettadresse, om påmeldinga er ein annan stad",
            "Sign-up page on another site (optional)"];
        public string SayWhereAndWho => words[
            "Si hvor det er, og hvem som kan komme",
            "Sei kvar det er, og kven som kan kome",
            "Add missing locations and joining details"];
        public string NothingIsUnclear => words["Alt er avklart.", "Alt er avklart.", "Nothing is missing."];
    }
}
