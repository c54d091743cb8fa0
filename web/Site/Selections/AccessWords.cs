using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Selections;

/// <summary>The texts for selecting by who takes part, and how.</summary>
internal static class AccessWords
{
    extension(SiteWords words)
    {
        public string OnlineAndInPerson => words["Begge deler", "Begge delar", "Both"];
        public string IncludeAnyTime => words[
            "Ta med tilbud uten faste tider",
            "Ta med tilbod utan faste tider",
            "Include offerings without fixed times"];
        public string AnyTimeIsLeftOut => words[
            "Noen tilbud som passer, har ingen faste tider, og er ikke med.",
            "Nokre tilbod som passar, har ingen faste tider, og er ikkje med.",
            "Some matching offerings are not shown because they have no fixed times."];

        public string NameOf(ForWhom people) => OfferingWords.LabelOf(words, people);

        public string NameOf(WayToJoin way) => way switch
        {
            WayToJoin.WalkIn => words["Bare kom", "Berre kom", "Drop in"],
            WayToJoin.Call => words["Bare ring", "Berre ring", "Just call"],
            WayToJoin.ContactFirst => words["Ta kontakt først", "Ta kontakt først", "Get in touch first"],
            WayToJoin.Referral => words["Henvisning", "Tilvising", "Referral"],
            _ => words["Påmelding", "Påmelding", "Sign-up"],
        };

        public string OnlineOrInPersonLabel(bool isOnline) => isOnline
            ? words["På nett eller telefon", "På nett eller telefon", "Online or by phone"]
            : words["Med oppmøte", "Med oppmøte", "In person"];
    }
}
