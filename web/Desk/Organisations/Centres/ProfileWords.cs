using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Centres;

/// <summary>The texts about a centre's profile.</summary>
internal static class ProfileWords
{
    extension(DeskWords words)
    {
        public string AboutCentre => words[
            "Telefon, adresse og hva dere gjør", "Telefon, adresse og kva de gjer", "Contact details and description"];
        public string MoreAboutCentre => words[
            "Navn, e-post, logo, bilde og mer", "Namn, e-post, logo, bilde og meir", "Name, e-mail, logo, photo and more"];
        public string AddressWithTown => words[
            "Adresse, med postnummer og sted", "Adresse, med postnummer og stad", "Address, including town and postcode"];
        public string HoursAsText => words[
            "Når dere er å treffe, hvis dere ikke har faste tider",
            "Når de er å treffe, om de ikkje har faste tider",
            "When to contact you (if you have no regular opening hours)"];
        public string AddOtherDays => words[
            "Steng noen dager, eller gi dem andre tider",
            "Steng nokre dagar, eller gi dei andre tider",
            "Add a closure or special hours"];
        public string AboutVisits => words["Om å komme innom", "Om å kome innom", "Visitor information"];
        public string WeWriteIn => words["Vi skriver på", "Vi skriv på", "Written language"];
        public string Centre => words["Senteret", "Senteret", "Centre"];
        public string WhatYouDo => words["Hva gjør dere?", "Kva gjer de?", "What do you do?"];
        public string ChangeOpeningHours => words["Endre åpningstidene", "Endre opningstidene", "Edit opening hours"];
        public string TextIsNotShown => words[
            "Nettsiden viser tidene dag for dag, ikke denne teksten. Slett den, så får andre nettsteder også de riktige tidene.",
            "Nettsida viser tidene dag for dag, ikkje denne teksten. Slett han, så får andre nettstader òg dei rette tidene.",
            "The site shows your daily hours instead of this text. Delete the text so that other websites also show the correct hours."];
        public string Region => words["Region", "Region", "Region"];
        public string OnePerLine => words["én på hver linje", "éin på kvar linje", "one per line"];
    }
}
