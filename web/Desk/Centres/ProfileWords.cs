using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Centres;

/// <summary>The texts about a centre's profile.</summary>
internal static class ProfileWords
{
    extension(DeskWords words)
    {
        public string WeWriteIn => words["Vi skriver på", "Vi skriv på"];
        public string WeWriteInLead => words["Nye saker begynner på dette språket.", "Nye saker byrjar på dette språket."];
        public string Centre => words["Senteret", "Senteret"];
        public string WhatYouDo => words["Hva gjør dere?", "Kva gjer de?"];
        public string ChangeOpeningHours => words["Endre åpningstidene", "Endre opningstidene"];
        public string TextIsNotShown => words[
            "Nettsiden viser tidene dag for dag, ikke denne teksten. Slett den, så får andre nettsteder også de riktige tidene.",
            "Nettsida viser tidene dag for dag, ikkje denne teksten. Slett han, så får andre nettstader òg dei rette tidene."];
        public string Region => words["Region", "Region"];
        public string OnePerLine => words["én på hver linje", "éin på kvar linje"];
    }
}
