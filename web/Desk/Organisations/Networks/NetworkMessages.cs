using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Networks;

internal sealed class NetworkMessages : IDeskMessages
{
    public static DeskMessage Started { get; } =
        new("nettverk-startet", "Nettverket er startet.", "Nettverket er starta.", "Network started.");

    public static DeskMessage Invited { get; } = new(
        "invitert",
        "De er invitert, og ser det blant oppgavene sine.",
        "Dei er inviterte, og ser det blant oppgåvene sine.",
        "Invitations sent. They will appear in each organisation’s tasks.");

    public static DeskMessage Removed { get; } =
        new("tatt-ut", "Tatt ut av nettverket.", "Teke ut av nettverket.", "Removed from the network.");

    public static DeskMessage DetailsSaved { get; } =
        new("nettverk-ok", "Nettverket er oppdatert.", "Nettverket er oppdatert.", "Network details saved.");

    public static DeskMessage Renamed { get; } =
        new("nytt-navn-ok", "Nettverket har fått nytt navn.", "Nettverket har fått nytt namn.", "Network renamed.");

    public static DeskMessage Joined { get; } =
        new("ble-med-ok", "Dere er nå med i nettverket.", "De er no med i nettverket.", "You have joined the network.");

    public static DeskMessage Applied { get; } =
        new("soknad-ok", "Søknaden er sendt.", "Søknaden er send.", "Application sent.");

    public static DeskMessage Left { get; } = new(
        "ikke-med-ok",
        "Dere står ikke lenger på lista til nettverket.",
        "De står ikkje lenger på lista til nettverket.",
        "You are no longer a member of this network.");

    public static DeskMessage MemberAdded { get; } = new(
        "medlem-ok",
        "Organisasjonen er nå med i nettverket.",
        "Organisasjonen er no med i nettverket.",
        "Member added to the network.");

    public static DeskMessage MemberRemoved { get; } = new(
        "medlem-fjernet-ok",
        "Organisasjonen står ikke lenger på lista til nettverket.",
        "Organisasjonen står ikkje lenger på lista til nettverket.",
        "Organisation removed from the network.");

    public static DeskMessage MembersSaved { get; } =
        new("medlemmer-ok", "Medlemslista er oppdatert.", "Medlemslista er oppdatert.", "Member list updated.");

    public static DeskMessage AcceptanceRecorded { get; } =
        new("ja-notert-ok", "Svaret er notert.", "Svaret er notert.", "Acceptance recorded.");

    public static DeskMessage AcceptanceUndone { get; } =
        new("ja-angret-ok", "Svaret er tatt tilbake.", "Svaret er teke tilbake.", "Acceptance undone.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "network.name_taken",
            "Navnet er i bruk. Velg et annet.",
            "Namnet er i bruk. Vel eit anna.",
            "That name is already taken. Choose another."),
        new(
            "network.no_end",
            "Et læringsnettverk trenger en siste dag.",
            "Eit læringsnettverk treng ein siste dag.",
            "A learning network needs an end date."),
        new(
            "network.dates",
            "Siste dag er før første dag.",
            "Siste dag er før første dag.",
            "The end date cannot be before the start date."),
        new(
            "network.ends_in_the_past",
            "Siste dag har vært. Velg i dag eller senere.",
            "Siste dag har vore. Vel i dag eller seinare.",
            "The end date is in the past. Choose today or a later date."),
        new(
            "network.not_operator",
            "Dette kan ikke dere endre. Spør koordinatoren eller den som drifter.",
            "Dette kan ikkje de endre. Spør koordinatoren eller den som driftar.",
            "You cannot change this. Ask the coordinator or the operator."),
        new(
            "network.not_a_member",
            "Dere er ikke med i dette nettverket, eller det er avsluttet. Velg et annet, eller ingen.",
            "De er ikkje med i dette nettverket, eller det er avslutta. Vel eit anna, eller ingen.",
            "You are not a member of this network, or it has closed. Choose another network, or none."),
        new(
            "member.name_taken",
            "En annen organisasjon eller et nettverk har dette navnet. Velg et annet.",
            "Ein annan organisasjon eller eit nettverk har dette namnet. Vel eit anna.",
            "Another organisation or network already has that name. Choose another."),
        new(
            "network.centres_only",
            "Bare sentre kan legge ut i dette nettverket. Spør koordinatoren.",
            "Berre senter kan leggje ut i dette nettverket. Spør koordinatoren.",
            "Only centres can post in this network. Ask its coordinator."),
        new(
            "network.removed",
            "Koordinatoren har tatt dette ut av nettverket for godt.",
            "Koordinatoren har teke dette ut av nettverket for godt.",
            "The coordinator has permanently removed this from the network."),
        new("network.closed", "Nettverket er avsluttet.", "Nettverket er avslutta.", "This network has closed."),
        new(
            "update.members_of_nothing",
            "Kryss av for nettverket som skal få lese saken.",
            "Kryss av for nettverket som skal få lese saka.",
            "Tick the network whose members should see this update."),
        new(
            "update.audience_fixed",
            "Saken kan ikke få flere lesere nå. Skriv en ny sak til dem.",
            "Saka kan ikkje få fleire lesarar no. Skriv ei ny sak til dei.",
            "This update can no longer be shared more widely. Write a new update instead."),
        new(
            "member.organisation_number",
            "Organisasjonsnummeret stemmer ikke.",
            "Organisasjonsnummeret stemmer ikkje.",
            "The organisation number is not valid."),
        new(
            "member.number_taken",
            "En annen organisasjon har dette nummeret.",
            "Ein annan organisasjon har dette nummeret.",
            "Another organisation already has that number."),
        new(
            "activity.needs_network",
            "Velg et nettverk der dere kan legge ut aktiviteter.",
            "Vel eit nettverk der de kan leggje ut aktivitetar.",
            "Choose a network that allows you to post activities."),
        new(
            "activity.house_not_accepted",
            "Spør senteret om å arrangere sammen med dere, og lagre. Publiser når de har sagt ja.",
            "Spør senteret om å arrangere saman med dykk, og lagre. Publiser når dei har sagt ja.",
            "Invite the centre to co-organise, then save. You can publish once it accepts."),
        new(
            "membership.has_staff",
            "De kan logge inn, så de må svare selv.",
            "Dei kan logge inn, så dei må svare sjølve.",
            "They have their own account, so they need to respond themselves."),
        new(
            "membership.has_declined",
            "De har sagt nei, så dere kan ikke svare for dem.",
            "Dei har sagt nei, så de kan ikkje svare for dei.",
            "They have declined, so you cannot accept on their behalf."),
        new("network.no_reason", "Skriv hvorfor.", "Skriv kvifor.", "Enter a reason."),
        new(
            "membership.not_coordinator",
            "Bare en leder hos koordinatoren kan gjøre dette.",
            "Berre ein leiar hos koordinatoren kan gjere dette.",
            "Only a leader at the coordinating organisation can do this."),
        new(
            "membership.last_coordinator",
            "Nettverket må ha en koordinator. Gjør noen andre til koordinator først.",
            "Nettverket må ha ein koordinator. Gjer nokon andre til koordinator først.",
            "The network needs a coordinator. Make someone else a coordinator first."),
        new(
            "member.site",
            "Nettstedet må være en hel adresse.",
            "Nettstaden må vere ei heil adresse.",
            "Enter the website’s full address."),
        new(
            "update.owner_not_a_centre",
            "Kryss av for nettverket som saken hører til.",
            "Kryss av for nettverket som saka høyrer til.",
            "Tick the network this update belongs to."),
    ];
}
