using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Sources;

/// <summary>What the desk says about sources.</summary>
internal sealed class SourceMessages : IDeskMessages
{
    public static DeskMessage Moved { get; } = new(
        "kilde-flyttet",
        "Adressen er lagret, men ikke prøvd ennå. Trykk på «Les nå» for å se om den virker.",
        "Adressa er lagra, men ikkje prøvd enno. Trykk på «Les no» for å sjå om ho verkar.",
        "Address saved, but not yet tested. Press ‘Check now’ to see whether it works.");

    public static DeskMessage Removed { get; } = new(
        "kilde-fjernet",
        "Kilden er fjernet. Sakene nedenfor blir stående til dere trekker dem tilbake. Saker dere har slettet, kan komme tilbake med en ny kilde.",
        "Kjelda er fjerna. Sakene nedanfor blir ståande til de trekkjer dei tilbake. Saker de har sletta, kan kome tilbake med ei ny kjelde.",
        "Source removed. The updates below will remain until you withdraw them. If you add the source again, updates you erased may reappear.");

    public static DeskMessage Added { get; } =
        new("kilde-ok", "Kilden er lagt til.", "Kjelda er lagd til.", "Source added.");

    public static DeskMessage Checked { get; } = new(
        "kilde-lest-ok",
        "Statusen til kilden er oppdatert.",
        "Statusen til kjelda er oppdatert.",
        "Source status updated.");

    public static DeskMessage Stopped { get; } = new(
        "kilde-stoppet-ok",
        "Kilden er stoppet. Nye saker blir ikke hentet.",
        "Kjelda er stoppa. Nye saker blir ikkje henta.",
        "Source stopped. New posts will not be imported.");

    public static DeskMessage Resumed { get; } = new(
        "kilde-startet-ok",
        "Nye saker blir hentet fra kilden igjen.",
        "Nye saker blir henta frå kjelda igjen.",
        "Source resumed. New posts will be imported again.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "source.not_http",
            "Skriv hele adressen. Den begynner med https://.",
            "Skriv heile adressa. Ho byrjar med https://.",
            "Enter the full address, starting with https://."),
        new(
            "source.address_taken",
            "Senteret har allerede denne kilden.",
            "Senteret har alt denne kjelda.",
            "You have already added this source."),
        new(
            "source.name_not_found",
            "Det finnes ingen server med dette navnet. Er adressen riktig?",
            "Det finst ingen tenar med dette namnet. Er adressa rett?",
            "We could not find that website. Check the address."),
        new(
            "source.not_found_there",
            "Det er ingen nyhetsstrøm på adressen lenger.",
            "Det er ingen nyheitsstraum på adressa lenger.",
            "There is no longer a feed at this address."),
        new(
            "source.offline",
            "Denne serveren henter ingenting utenfra nå.",
            "Denne tenaren hentar ingenting utanfrå no.",
            "This server is not fetching from other websites at the moment."),
        new(
            "source.timed_out",
            "Serveren svarte ikke i tide. Vi prøver igjen av oss selv.",
            "Tenaren svarte ikkje i tide. Vi prøver att av oss sjølve.",
            "The website took too long to respond. We will try again automatically."),
        new(
            "source.connection_failed",
            "Vi får ikke kontakt med serveren. Vi prøver igjen av oss selv.",
            "Vi får ikkje kontakt med tenaren. Vi prøver att av oss sjølve.",
            "We cannot reach the website. We will try again automatically."),
        new(
            "source.unavailable",
            "Serveren har problemer. Vi prøver igjen av oss selv.",
            "Tenaren har problem. Vi prøver att av oss sjølve.",
            "The website is having problems. We will try again automatically."),
        new(
            "source.access_denied",
            "Serveren slipper oss ikke inn.",
            "Tenaren slepper oss ikkje inn.",
            "The website denied access."),
        new("source.gone", "Kilden er borte for godt.", "Kjelda er borte for godt.", "The feed has been permanently removed."),
        new("source.no_label", "Skriv hva kilden heter.", "Skriv kva kjelda heiter.", "Enter a name for the source."),
        new(
            "source.with_password",
            "Adressen har et passord i seg, som alle ville se. Bruk en adresse uten.",
            "Adressa har eit passord i seg, som alle ville sjå. Bruk ei adresse utan.",
            "This address contains a password, which would be visible to anyone. Use an address without one."),
        new(
            "source.is_stopped",
            "Kilden er stoppet. Trykk på «Les igjen».",
            "Kjelda er stoppa. Trykk på «Les att».",
            "This source is stopped. Press ‘Resume’ to start it again."),
    ];
}
