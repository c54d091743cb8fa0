using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Outages;

/// <summary>The texts of pages that come from a gateway's copy.</summary>
internal static class OutageWords
{
    extension(SiteWords words)
    {
        public string SiteHasAFault => words[
            "Nettstedet har en feil akkurat nå.",
            "Nettstaden har ein feil akkurat no.",
            "The site is having technical problems."];
        public string OnlyDoors => words[
            "Du ser bare adresser, telefon og tider. Grupper og kafeer kan være i gang selv om det står stengt.",
            "Du ser berre adresser, telefon og tider. Grupper og kafear kan vere i gang sjølv om det står stengt.",
            "We can only show addresses, phone numbers and opening hours. Groups and cafés may be running even if a centre is shown as closed."];
        public string RingFirstNow => words["Ring først.", "Ring først.", "Call first."];
        public string NobodyKnowsWhatIsOpen => words[
            "Nettstedet har en feil, så vi vet ikke sikkert hva som er åpent.",
            "Nettstaden har ein feil, så vi veit ikkje sikkert kva som er ope.",
            "The site is having technical problems, so we cannot be sure what is open."];
        public string DataIsFrom => words["Opplysningene er fra", "Opplysningane er frå", "This information was last updated"];
    }
}
