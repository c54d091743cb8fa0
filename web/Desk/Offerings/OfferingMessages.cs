using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Offerings;

/// <summary>What the desk says about offerings.</summary>
internal sealed class OfferingMessages : IDeskMessages
{
    public static DeskMessage Published { get; } = new(
        "tilbud-publisert",
        "Publisert. Nå kan folk finne det.",
        "Publisert. No kan folk finne det.",
        "Published. People can find it now.");

    public static DeskMessage Paused { get; } = new(
        "tilbud-pause",
        "Tilbudet har pause. Nettsiden sier det.",
        "Tilbodet har pause. Nettsida seier det.",
        "The offering is on a break. The site says so.");

    public static DeskMessage Ended { get; } =
        new("tilbud-avsluttet", "Tilbudet er avsluttet.", "Tilbodet er avslutta.", "The offering has ended.");

    public static DeskMessage Confirmed { get; } = new(
        "tilbud-stemmer",
        "Takk! Nå vet folk at det stemmer.",
        "Takk! No veit folk at det stemmer.",
        "Thank you! Now people know that it is right.");

    public static DeskMessage DateCancelled { get; } = new(
        "avlyst",
        "Avlyst denne gangen. Alle andre dager er som før.",
        "Avlyst denne gongen. Alle andre dagar er som før.",
        "This date is cancelled. All other days are as before.");

    public static DeskMessage TimeChanged { get; } = new(
        "ny-tid",
        "Tiden er endret for denne ene dagen.",
        "Tida er endra for denne eine dagen.",
        "The time is changed for this one day.");

    public static DeskMessage SavedButClosed { get; } = new(
        "lagret-men-stengt",
        "Lagret, men senteret har ikke åpent da.",
        "Lagra, men senteret har ikkje ope då.",
        "Saved, but the centre is not open then.");

    public static DeskMessage GoesAhead { get; } = new(
        "likevel",
        "Lagret. Nettsiden sier at det går som planlagt.",
        "Lagra. Nettsida seier at det går som planlagt.",
        "Saved. The site says that it goes ahead as planned.");

    public static DeskMessage DatesRemoved { get; } = new(
        "datoer-ute",
        "Lagret. Datoer med egen tid som ikke passer med de nye dagene, er tatt ut. Legg dem inn igjen hvis de fortsatt gjelder.",
        "Lagra. Datoar med eiga tid som ikkje passar med dei nye dagane, er tekne ut. Legg dei inn igjen om dei framleis gjeld.",
        "Saved. Dates with their own time that do not fit the new days were removed. Add them again if they still apply.");

    public static DeskMessage Undone { get; } = new(
        "angret",
        "Angret. Dagen er som vanlig igjen.",
        "Angra. Dagen er som vanleg igjen.",
        "Undone. The day is back to normal.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new("offering.not_the_host", "Tilbudet er ikke hos dere.", "Tilbodet er ikkje hos dykk.", "It is not at your centre."),
        new(
            "offering.not_in_house",
            "Adressen passer ikke med senteret du valgte. Velg «Et annet sted», eller rett adressen.",
            "Adressa passar ikkje med senteret du valde. Vel «Ein annan stad», eller rett adressa.",
            "The address is not that of the centre you chose. Choose ‘Somewhere else’, or correct the address."),
        new(
            "offering.not_found",
            "Tilbudet finnes ikke lenger.",
            "Tilbodet finst ikkje lenger.",
            "The offering no longer exists."),
        new(
            "offering.ended",
            "Tilbudet er avsluttet. Du kan rette tekstene, eller lage et nytt.",
            "Tilbodet er avslutta. Du kan rette tekstane, eller lage eit nytt.",
            "The offering has ended. You can correct its texts, or create a new one."),
        new("offering.exists", "Tilbudet er lagret allerede.", "Tilbodet er alt lagra.", "The offering is already saved."),
        new(
            "offering.not_editor",
            "Bare de som skriver for senteret, kan endre tilbudet.",
            "Berre dei som skriv for senteret, kan endre tilbodet.",
            "Only those who write for the centre can change the offering."),
        new("offering.no_text", "Skriv hva det heter.", "Skriv kva det heiter.", "Enter what it is called."),
        new(
            "offering.language_twice",
            "Det er to tekster på samme språk. Ta bort den ene.",
            "Det er to tekstar på same språk. Ta bort den eine.",
            "There are two texts in the same language. Remove one."),
        new(
            "offering.not_one_line",
            "Navnet må stå på én linje.",
            "Namnet må stå på éi linje.",
            "The name must be on one line."),
        new(
            "offering.no_such_place",
            "Vi finner ikke stedet. Skriv en by eller kommune i Norge, eller kryss av for nett eller telefon.",
            "Vi finn ikkje staden. Skriv ein by eller kommune i Noreg, eller kryss av for nett eller telefon.",
            "We cannot find the place. Enter a town or municipality in Norway, or tick online or by phone."),
        new(
            "offering.not_from_here",
            "Bare det som er publisert, kan ta en pause.",
            "Berre det som er publisert, kan ta ein pause.",
            "Only something that is published can take a break."),
        new(
            "offering.no_date",
            "Det er ikke noe denne dagen. Skriv når det begynner og slutter.",
            "Det er ikkje noko denne dagen. Skriv når det byrjar og sluttar.",
            "There is nothing on this day. Enter when it starts and ends."),
        new(
            "offering.counted_early",
            "Dagen har ikke vært ennå.",
            "Dagen har ikkje vore enno.",
            "That day has not come yet."),
        new(
            "offering.no_network",
            "Velg et nettverk som skal se det.",
            "Vel eit nettverk som skal sjå det.",
            "Choose a network that should see it."),
        new(
            "offering.not_a_member",
            "Senteret er ikke med i et av nettverkene som skal se dette.",
            "Senteret er ikkje med i eitt av nettverka som skal sjå dette.",
            "The centre is not in one of the networks that should see this."),
        new(
            "weekly.period",
            "Siste gang er før første gang.",
            "Siste gong er før første gong.",
            "The last date is before the first."),
        new(
            "weekly.no_date",
            "Det blir ingen datoer av dette. Se på dagene, og på første og siste gang.",
            "Det blir ingen datoar av dette. Sjå på dagane, og på første og siste gong.",
            "This gives no dates. Check the days, and the first and last date."),
    ];
}
