using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Offerings;

/// <summary>What the desk says about offerings.</summary>
internal sealed class OfferingMessages : IDeskMessages
{
    public static DeskMessage Published { get; } = new(
        "tilbud-publisert",
        "Publisert. Nå kan folk finne det.",
        "Publisert. No kan folk finne det.",
        "Offering published. It is now listed on the site.");

    public static DeskMessage Paused { get; } = new(
        "tilbud-pause",
        "Tilbudet har pause. Nettsiden sier det.",
        "Tilbodet har pause. Nettsida seier det.",
        "Offering paused. Visitors will see that it is not running at the moment.");

    public static DeskMessage Ended { get; } =
        new("tilbud-avsluttet", "Tilbudet er avsluttet.", "Tilbodet er avslutta.", "Offering marked as ended.");

    public static DeskMessage Confirmed { get; } = new(
        "tilbud-stemmer",
        "Takk! Nå vet folk at det stemmer.",
        "Takk! No veit folk at det stemmer.",
        "Thank you. The offering is marked as up to date.");

    public static DeskMessage NoteSaved { get; } = new(
        "dag-beskjed",
        "Beskjeden står ved datoen på nettsiden.",
        "Beskjeden står ved datoen på nettsida.",
        "Your note is now shown next to the date on the site.");

    public static DeskMessage NoteErased { get; } =
        new("dag-beskjed-slettet", "Beskjeden er slettet.", "Beskjeden er sletta.", "Note erased.");

    public static DeskMessage DateCancelled { get; } = new(
        "avlyst",
        "Avlyst denne gangen. Alle andre dager er som før.",
        "Avlyst denne gongen. Alle andre dagar er som før.",
        "Date cancelled. Other dates are not affected.");

    public static DeskMessage TimeChanged { get; } = new(
        "ny-tid",
        "Tiden er endret for denne ene dagen.",
        "Tida er endra for denne eine dagen.",
        "Time changed for this date only.");

    public static DeskMessage SavedButClosed { get; } = new(
        "lagret-men-stengt",
        "Lagret, men senteret har ikke åpent da.",
        "Lagra, men senteret har ikkje ope då.",
        "Date saved, but the centre is closed at that time.");

    public static DeskMessage GoesAhead { get; } = new(
        "likevel",
        "Lagret. Nettsiden sier at det går som planlagt.",
        "Lagra. Nettsida seier at det går som planlagt.",
        "The site now shows this as going ahead.");

    public static DeskMessage DatesRemoved { get; } = new(
        "datoer-ute",
        "Lagret. Datoer med egen tid som ikke passer med de nye dagene, er tatt ut. Legg dem inn igjen hvis de fortsatt gjelder.",
        "Lagra. Datoar med eiga tid som ikkje passar med dei nye dagane, er tekne ut. Legg dei inn igjen om dei framleis gjeld.",
        "Offering saved. Some dates with special times no longer fit the schedule and have been removed. Add them again if you still need them.");

    public static DeskMessage Undone { get; } = new(
        "angret",
        "Angret. Dagen er som vanlig igjen.",
        "Angra. Dagen er som vanleg igjen.",
        "Change undone. The usual schedule applies on this date.");

    public static DeskMessage DraftSaved { get; } = new(
        "tilbud-utkast-ok",
        "Tilbudet er lagret som utkast.",
        "Tilbodet er lagra som utkast.",
        "Offering saved as a draft.");

    public static DeskMessage ChangesSaved { get; } =
        new("tilbud-ok", "Tilbudet er oppdatert.", "Tilbodet er oppdatert.", "Offering updated.");

    public static DeskMessage Unchanged { get; } = new(
        "tilbud-uendret-ok",
        "Tilbudet er ikke endret.",
        "Tilbodet er ikkje endra.",
        "No changes were made to the offering.");

    public static DeskMessage TextsErased { get; } = new(
        "tilbud-slettet-ok",
        "Tekstene er slettet for godt.",
        "Tekstane er sletta for godt.",
        "Text erased permanently.");

    public static DeskMessage AttendanceSaved { get; } =
        new("oppmote-ok", "Oppmøtet er lagret.", "Oppmøtet er lagra.", "Attendance saved.");

    public static DeskMessage OpenAsUsual { get; } = new(
        "som-vanlig-ok",
        "Tilbudet går som vanlig denne dagen.",
        "Tilbodet går som vanleg denne dagen.",
        "This date is confirmed as going ahead.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new("offering.not_the_host", "Tilbudet er ikke hos dere.", "Tilbodet er ikkje hos dykk.", "This offering is not held at your centre."),
        new(
            "offering.not_in_house",
            "Adressen passer ikke med senteret du valgte. Velg «Et annet sted», eller rett adressen.",
            "Adressa passar ikkje med senteret du valde. Vel «Ein annan stad», eller rett adressa.",
            "The address does not match the centre you chose. Change the address or choose ‘Somewhere else’."),
        new(
            "offering.not_found",
            "Tilbudet finnes ikke lenger.",
            "Tilbodet finst ikkje lenger.",
            "This offering no longer exists."),
        new(
            "offering.ended",
            "Tilbudet er avsluttet. Du kan rette tekstene, eller lage et nytt.",
            "Tilbodet er avslutta. Du kan rette tekstane, eller lage eit nytt.",
            "This offering has ended. You can edit its text or create a new one."),
        new("offering.exists", "Tilbudet er lagret allerede.", "Tilbodet er alt lagra.", "This offering has already been saved."),
        new(
            "offering.not_editor",
            "Bare de som skriver for senteret, kan endre tilbudet.",
            "Berre dei som skriv for senteret, kan endre tilbodet.",
            "Only the centre’s editors and leaders can change this offering."),
        new("offering.no_text", "Skriv hva det heter.", "Skriv kva det heiter.", "Enter a name."),
        new(
            "offering.language_twice",
            "Det er to tekster på samme språk. Ta bort den ene.",
            "Det er to tekstar på same språk. Ta bort den eine.",
            "There are two versions in the same language. Remove one."),
        new(
            "offering.not_one_line",
            "Navnet må stå på én linje.",
            "Namnet må stå på éi linje.",
            "The name must be on one line."),
        new(
            "offering.no_such_place",
            "Vi finner ikke stedet. Skriv en by eller kommune i Norge, eller kryss av for nett eller telefon.",
            "Vi finn ikkje staden. Skriv ein by eller kommune i Noreg, eller kryss av for nett eller telefon.",
            "We could not find that place. Enter a town or municipality in Norway, or tick ‘Online or by phone’."),
        new(
            "offering.not_from_here",
            "Bare det som er publisert, kan ta en pause.",
            "Berre det som er publisert, kan ta ein pause.",
            "Only a published offering can be paused."),
        new(
            "offering.no_date",
            "Det er ikke noe denne dagen. Skriv når det begynner og slutter.",
            "Det er ikkje noko denne dagen. Skriv når det byrjar og sluttar.",
            "Nothing is scheduled for this day. Enter a start and end time."),
        new(
            "offering.no_date_for_note",
            "Beskjeden må gjelde en dag dere møtes det neste året.",
            "Beskjeden må gjelde ein dag de møtest det neste året.",
            "A note must be for a date on which the offering takes place within the next year."),
        new(
            "offering.counted_early",
            "Dagen har ikke vært ennå.",
            "Dagen har ikkje vore enno.",
            "That date is in the future."),
        new(
            "offering.no_network",
            "Velg et nettverk som skal se det.",
            "Vel eit nettverk som skal sjå det.",
            "Choose a network to share it with."),
        new(
            "offering.not_a_member",
            "Senteret er ikke med i et av nettverkene som skal se dette.",
            "Senteret er ikkje med i eitt av nettverka som skal sjå dette.",
            "Your centre is not a member of one of the selected networks."),
        new(
            "weekly.period",
            "Siste gang er før første gang.",
            "Siste gong er før første gong.",
            "The end date cannot be before the start date."),
        new(
            "weekly.no_date",
            "Det blir ingen datoer av dette. Se på dagene, og på første og siste gang.",
            "Det blir ingen datoar av dette. Sjå på dagane, og på første og siste gong.",
            "No dates fall within this period. Check the days, the start date and the end date."),
    ];

    public static DeskMessage ReasonErased { get; } =
        new("dagens-grunn-slettet", "Grunnen er slettet.", "Grunnen er sletta.", "Reason erased.");
}
