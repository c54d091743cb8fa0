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
                    "Invitations appear in your tasks, where a leader can accept or decline them."],
                words[
                    "En leder kan også trykke *Søk om å bli med*. Da svarer koordinatoren.",
                    "Ein leiar kan òg trykkje *Søk om å bli med*. Då svarar koordinatoren.",
                    "A leader can also press *Apply to join* and wait for the coordinator’s approval."]),
            new(
                words["Legge ut noe i et nettverk", "Leggje ut noko i eit nettverk", "Post in a network"],
                words[
                    "Åpne nettverket og begynn der, så er det valgt for deg.",
                    "Opne nettverket og byrj der, så er det valt for deg.",
                    "If you start from the network’s page, the network is selected automatically."],
                words[
                    "En sak kan være bare for dem som er med. De leser den her, under nettverket.",
                    "Ei sak kan vere berre for dei som er med. Dei les ho her, under nettverket.",
                    "You can make an update members-only. Members can read it on the network’s page in the desk."],
                words[
                    "Det en kommune eller forening legger ut, vises hos den og nettverket. Forsiden viser det når et senter står bak.",
                    "Det ein kommune eller ei foreining legg ut, viser hos dei og nettverket. Framsida viser det når eit senter står bak.",
                    "A member’s post appears on the member’s page and the network’s page. It only appears on the front page if a centre co-publishes it."]),
            new(
                words["Arrangere sammen med en kommune eller forening", "Arrangere saman med ein kommune eller ei foreining", "Co-organise with a member"],
                words[
                    "Kryss av for dem i skjemaet for aktiviteten. De står som arrangør først når de har sagt ja.",
                    "Kryss av for dei i skjemaet for aktiviteten. Dei står som arrangør først når dei har sagt ja.",
                    "Select them on the activity form. They will be listed as an organiser once they accept."],
                words[
                    "De ser bare dem de selv har meldt på. På sine egne aktiviteter ser de alle.",
                    "Dei ser berre dei som dei sjølve har meldt på. På sine eigne aktivitetar ser dei alle.",
                    "They can only see the people they signed up, unless it is their own activity."]),
            new(
                words["Starte og drive et nettverk", "Starte og drive eit nettverk", "Start and run a network"],
                words[
                    "En leder trykker *Start et nettverk*, og krysser av for dem som skal inviteres.",
                    "Ein leiar trykkjer *Start eit nettverk*, og kryssar av for dei som skal inviterast.",
                    "A leader presses *Start a network* and ticks the organisations to invite."],
                words[
                    "Kommuner og foreninger kan først legge ut noe selv når dere åpner for det under *Rett formål, mål og kontakt*. Koordinatoren kan alltid.",
                    "Kommunar og foreiningar kan først leggje ut noko sjølve når de opnar for det under *Rett føremål, mål og kontakt*. Koordinatoren kan alltid.",
                    "Members that are not centres can only post if you allow it under *Edit purpose, goals and contact*. The coordinator can always post."],
                words[
                    "Søknader står blant oppgavene. Mangler en organisasjon i lista, ber du den som drifter, om å legge den til.",
                    "Søknader står blant oppgåvene. Manglar ein organisasjon i lista, ber du den som driftar, om å leggje han til.",
                    "Applications appear in your tasks. If an organisation is not listed, ask the operator to add it."],
                words[
                    "Trykk på et medlem for å endre rollen eller melde det ut. Den siste koordinatoren kan ikke gå ut.",
                    "Trykk på ein medlem for å endre rolla eller melde han ut. Den siste koordinatoren kan ikkje gå ut.",
                    "Select a member to change its role or end its membership. The last coordinator cannot leave."],
                words[
                    "Koordinatorene styrer nettverket. Medlem, observatør og støttespiller har de samme rettighetene. Det de har lagt ut, blir stående når de går ut.",
                    "Koordinatorane styrer nettverket. Medlem, observatør og støttespelar har dei same rettane. Det dei har lagt ut, blir ståande når dei går ut.",
                    "Coordinators manage the network. Members, observers and supporters all have the same rights, and their posts are kept if they leave."],
                words[
                    "Skal andre ta over nettverket? Gjør dem til koordinator, og gå ut etterpå.",
                    "Skal andre ta over nettverket? Gjer dei til koordinator, og gå ut etterpå.",
                    "To hand over the network, make another organisation a coordinator and then leave."],
                words[
                    "Trykk *Ta ut* ved noe som ikke hører hjemme i nettverket, og skriv hvorfor.",
                    "Trykk *Ta ut* ved noko som ikkje høyrer heime i nettverket, og skriv kvifor.",
                    "If something does not belong in the network, press *Remove* next to it and give a reason."],
                words[
                    "Etter siste dag viser nettstedet en sluttrapport, og koordinatoren kan fortsatt skrive saker. Bare den som drifter, kan åpne nettverket igjen.",
                    "Etter siste dag viser nettstaden ein sluttrapport, og koordinatoren kan framleis skrive saker. Berre den som driftar, kan opne nettverket att.",
                    "After the end date, the site shows a final report and the coordinator can still post updates. Only the operator can reopen the network."]),
            new(
                words["Ta med noen som ikke logger inn", "Ta med nokon som ikkje loggar inn", "Include an organisation without an account"],
                words[
                    $"Kan ingen hos dem logge inn og svare, spør dere dem selv. Sier de ja, noterer dere det under **{words.InvitedWithoutStaff}**.",
                    $"Kan ingen hos dei logge inn og svare, spør de dei sjølve. Seier dei ja, noterer de det under **{words.InvitedWithoutStaff}**.",
                    $"If no one there can sign in to respond, ask them directly. Record their acceptance under **{words.InvitedWithoutStaff}**."],
                words[
                    $"Ble det feil? Trykk på navnet, og så **{words.TakeBackYes}**.",
                    $"Vart det feil? Trykk på namnet, og så **{words.TakeBackYes}**.",
                    $"If you made a mistake, select its name and press **{words.TakeBackYes}**."],
                words[
                    "Den som drifter, eller en leder de får senere, kan si nei, også etter siste dag. Da forsvinner navnet fra nettverkets side og sluttrapport for godt.",
                    "Den som driftar, eller ein leiar dei får seinare, kan seie nei, òg etter siste dag. Då forsvinn namnet frå sida og sluttrapporten til nettverket for godt.",
                    "Even after the end date, the invitation can still be declined by the operator or by a leader who joins the organisation later. This permanently removes its name from the network’s page and final report."]),
        ];

        public ImmutableArray<HelpTopic> HelpWithMemberProfile => [new(words.ContactsAndReach, words.ProfileIsPublic)];
    }
}
