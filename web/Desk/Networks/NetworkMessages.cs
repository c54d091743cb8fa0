using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Networks;

internal sealed class NetworkMessages : IDeskMessages
{
    public static DeskMessage Started { get; } =
        new("nettverk-startet", "Nettverket er startet.", "Nettverket er starta.", "The network has started.");

    public static DeskMessage Invited { get; } = new(
        "invitert",
        "De er invitert, og ser det blant oppgavene sine.",
        "Dei er inviterte, og ser det blant oppgåvene sine.",
        "They are invited, and see it among their tasks.");

    public static DeskMessage Removed { get; } =
        new("tatt-ut", "Tatt ut av nettverket.", "Teke ut av nettverket.", "Removed from the network.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "network.name_taken",
            "Navnet er i bruk. Velg et annet.",
            "Namnet er i bruk. Vel eit anna.",
            "This name is in use. Choose another one."),
        new(
            "network.no_end",
            "Et læringsnettverk trenger en siste dag.",
            "Eit læringsnettverk treng ein siste dag.",
            "A learning network needs a last day."),
        new(
            "network.dates",
            "Siste dag er før første dag.",
            "Siste dag er før første dag.",
            "The last day is before the first day."),
        new(
            "network.ends_in_the_past",
            "Siste dag har vært. Velg i dag eller senere.",
            "Siste dag har vore. Vel i dag eller seinare.",
            "The last day has passed. Choose today or later."),
        new(
            "network.not_operator",
            "Dette kan ikke dere endre. Spør koordinatoren eller den som drifter.",
            "Dette kan ikkje de endre. Spør koordinatoren eller den som driftar.",
            "You cannot change this. Ask the coordinator or the operator."),
        new(
            "network.not_a_member",
            "Dere er ikke med i dette nettverket, eller det er avsluttet. Velg et annet, eller ingen.",
            "De er ikkje med i dette nettverket, eller det er avslutta. Vel eit anna, eller ingen.",
            "You do not belong to this network, or it has ended. Choose another one, or none."),
        new(
            "member.name_taken",
            "En annen organisasjon eller et nettverk har dette navnet. Velg et annet.",
            "Ein annan organisasjon eller eit nettverk har dette namnet. Vel eit anna.",
            "Another organisation or a network has this name. Choose another one."),
        new(
            "network.centres_only",
            "Bare sentre kan legge ut i dette nettverket. Spør koordinatoren.",
            "Berre senter kan leggje ut i dette nettverket. Spør koordinatoren.",
            "Only centres can post in this network. Ask its coordinator."),
        new(
            "network.removed",
            "Koordinatoren har tatt dette ut av nettverket for godt.",
            "Koordinatoren har teke dette ut av nettverket for godt.",
            "The coordinator has removed this from the network for good."),
        new("network.closed", "Nettverket er avsluttet.", "Nettverket er avslutta.", "The network has ended."),
        new(
            "update.members_of_nothing",
            "Kryss av for nettverket som skal få lese saken.",
            "Kryss av for nettverket som skal få lese saka.",
            "Tick the network that is to read the update."),
        new(
            "update.audience_fixed",
            "Saken kan ikke få flere lesere nå. Skriv en ny sak til dem.",
            "Saka kan ikkje få fleire lesarar no. Skriv ei ny sak til dei.",
            "The update cannot get more readers now. Write a new one for them."),
        new(
            "member.organisation_number",
            "Organisasjonsnummeret stemmer ikke.",
            "Organisasjonsnummeret stemmer ikkje.",
            "The organisation number is not valid."),
        new(
            "member.number_taken",
            "En annen organisasjon har dette nummeret.",
            "Ein annan organisasjon har dette nummeret.",
            "Another organisation has this number."),
        new(
            "activity.needs_network",
            "Velg et nettverk der dere kan legge ut aktiviteter.",
            "Vel eit nettverk der de kan leggje ut aktivitetar.",
            "Choose a network in which you may post activities."),
        new(
            "activity.house_not_accepted",
            "Spør senteret om å arrangere sammen med dere, og lagre. Publiser når de har sagt ja.",
            "Spør senteret om å arrangere saman med dykk, og lagre. Publiser når dei har sagt ja.",
            "Ask the centre to organise it with you, and save. Publish when it has said yes."),
        new(
            "membership.has_staff",
            "De kan logge inn, så de må svare selv.",
            "Dei kan logge inn, så dei må svare sjølve.",
            "They can sign in, so they have to answer for themselves."),
        new(
            "membership.has_declined",
            "De har sagt nei, så dere kan ikke svare for dem.",
            "Dei har sagt nei, så de kan ikkje svare for dei.",
            "They have said no, so you cannot answer for them."),
        new("network.no_reason", "Skriv hvorfor.", "Skriv kvifor.", "Please say why."),
        new(
            "membership.not_coordinator",
            "Bare en leder hos koordinatoren kan gjøre dette.",
            "Berre ein leiar hos koordinatoren kan gjere dette.",
            "Only a leader of the coordinator can do this."),
        new(
            "membership.last_coordinator",
            "Nettverket må ha en koordinator. Gjør noen andre til koordinator først.",
            "Nettverket må ha ein koordinator. Gjer nokon andre til koordinator først.",
            "The network needs a coordinator. Make someone else a coordinator first."),
        new(
            "member.site",
            "Nettstedet må være en hel adresse.",
            "Nettstaden må vere ei heil adresse.",
            "The website must be a full address."),
        new(
            "update.owner_not_a_centre",
            "Kryss av for nettverket som saken hører til.",
            "Kryss av for nettverket som saka høyrer til.",
            "Tick the network that the update belongs to."),
    ];
}
