using System.Collections.Immutable;
using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Networks;

internal static class NetworkHelp
{
    extension(DeskWords words)
    {
        public ImmutableArray<HelpTopic> HelpWithNetworks =>
        [
            new(
                words["Bli med i et nettverk", "Bli med i eit nettverk", "Join a network"],
                words[
                    "En invitasjon står blant oppgavene. En leder svarer ja eller nei.",
                    "Ein invitasjon står blant oppgåvene. Ein leiar svarar ja eller nei.",
                    "An invitation appears among your tasks. A leader says yes or no."],
                words[
                    "En leder kan også trykke *Søk om å bli med*. Da svarer koordinatoren.",
                    "Ein leiar kan òg trykkje *Søk om å bli med*. Då svarar koordinatoren.",
                    "A leader can also press *Apply to join*. The coordinator then answers."]),
            new(
                words["Legge ut noe i et nettverk", "Leggje ut noko i eit nettverk", "Post in a network"],
                words[
                    "Åpne nettverket og begynn der, så er det valgt for deg.",
                    "Opne nettverket og byrj der, så er det valt for deg.",
                    "Open the network and begin there, and it is chosen for you."],
                words[
                    "En sak kan være bare for dem som er med. De leser den her, under nettverket.",
                    "Ei sak kan vere berre for dei som er med. Dei les ho her, under nettverket.",
                    "An update can be for members only. They read it here, under the network."],
                words[
                    "Det en kommune eller forening legger ut, vises hos den og nettverket. Forsiden viser det når et senter står bak.",
                    "Det ein kommune eller ei foreining legg ut, viser hos dei og nettverket. Framsida viser det når eit senter står bak.",
                    "A member’s post appears on its own page and the network’s. The front page shows it when a centre stands behind it."]),
            new(
                words["Starte og drive et nettverk", "Starte og drive eit nettverk", "Start and run a network"],
                words[
                    "En leder trykker *Start et nettverk*, og krysser av for dem som skal inviteres.",
                    "Ein leiar trykkjer *Start eit nettverk*, og kryssar av for dei som skal inviterast.",
                    "A leader presses *Start a network*, and ticks those to invite."],
                words[
                    "Trykk på et medlem for å endre rollen eller melde det ut. Den siste koordinatoren kan ikke gå ut.",
                    "Trykk på ein medlem for å endre rolla eller melde han ut. Den siste koordinatoren kan ikkje gå ut.",
                    "Press a member to change its role or end its membership. The last coordinator cannot leave."],
                words[
                    "Trykk *Ta ut* ved noe som ikke hører hjemme i nettverket, og skriv hvorfor.",
                    "Trykk *Ta ut* ved noko som ikkje høyrer heime i nettverket, og skriv kvifor.",
                    "Press *Remove* beside something that does not belong in the network, and say why."],
                words[
                    "Etter siste dag viser nettstedet en sluttrapport. Bare den som drifter, kan åpne nettverket igjen.",
                    "Etter siste dag viser nettstaden ein sluttrapport. Berre den som driftar, kan opne nettverket att.",
                    "After the last day, the site shows a final report. Only the operator can reopen the network."]),
        ];

        public ImmutableArray<HelpTopic> HelpWithMemberProfile => [new(words.ContactsAndReach, words.ProfileIsPublic)];
    }
}
