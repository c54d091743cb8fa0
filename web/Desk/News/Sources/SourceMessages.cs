using NetworkBackend.Sources;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Sources;

/// <summary>What the desk says about sources.</summary>
internal sealed class SourceMessages : IDeskMessages
{
    public static DeskMessage Moved { get; } = new(
        "kilde-flyttet",
        "Adressen er lagret. Trykk på «Les nå» for å hente sakene med en gang.",
        "Adressa er lagra. Trykk på «Les no» for å hente sakene med ein gong.",
        "Address saved. Press ‘Check now’ to import its posts at once.");

    public static DeskMessage ExtentChosen { get; } = new(
        "kilde-omfang-ok",
        "Valget er lagret. Sakene endrer seg om litt.",
        "Valet er lagra. Sakene endrar seg om litt.",
        "Choice saved. The updates will change shortly.");

    public static DeskMessage PostsWithdrawn { get; } =
        new("kilde-saker-trukket", "Sakene er trukket tilbake.", "Sakene er trekte tilbake.", "The updates have been withdrawn.");

    public static DeskMessage PostsKept { get; } =
        new("kilde-saker-beholdt", "Sakene blir stående her.", "Sakene blir ståande her.", "The updates will stay here.");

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
        new(
            "source.no_feed",
            "Vi finner ingen nyheter å hente på denne adressen. Prøv forsiden, eller spør den som lager nettsiden, om adressen til nyhetsstrømmen (RSS).",
            "Vi finn ingen nyheiter å hente på denne adressa. Prøv framsida, eller spør den som lagar nettsida, om adressa til nyheitsstraumen (RSS).",
            "We found no news to import at this address. Try the front page, or ask whoever runs the website for the address of its feed (RSS)."),
        new(
            "source.no_such_page",
            "Nettsiden har ingen side med denne adressen. Er den riktig skrevet?",
            "Nettsida har inga side med denne adressa. Er ho rett skriven?",
            "The website has no page at this address. Check the spelling."),
        new(
            "source.no_answer",
            "Nettsiden svarer ikke. Sjekk adressen, eller prøv igjen om litt.",
            "Nettsida svarar ikkje. Sjekk adressa, eller prøv att om litt.",
            "The website is not responding. Check the address, or try again shortly."),
        new(
            SourceView.CommentsCode,
            "Adressen gir kommentarer fra lesere, og de er ikke nyheter. Bruk adressen til forsiden eller til en kategori.",
            "Adressa gir kommentarar frå lesarar, og dei er ikkje nyheiter. Bruk adressa til framsida eller til ein kategori.",
            "This address gives readers’ comments, which are not news. Use the address of the front page or of a category."),
        new(
            "feed.is_a_page",
            "Adressen går til en vanlig nettside. Lagre den på nytt under «Endre adressen», så finner vi nyhetene.",
            "Adressa går til ei vanleg nettside. Lagre henne på nytt under «Endre adressa», så finn vi nyheitene.",
            "This is an ordinary web page. Save it again under ‘Change address’, and we will find its news."),
        new(
            "feed.encoding_wrong",
            "Æ, ø og å ville blitt feil, så ingenting er hentet. Be den som lager nettsiden, sende nyhetene som UTF-8.",
            "Æ, ø og å ville vorte feil, så ingenting er henta. Be den som lagar nettsida, sende nyheitene som UTF-8.",
            "Letters such as æ, ø and å would be garbled, so nothing was fetched. Ask whoever runs the website to send its news as UTF-8."),
        new(
            "feed.not_quite_json",
            "Nyhetene kom fram ufullstendige eller skadet. Si fra til den som lager nettsiden, hvis det varer.",
            "Nyheitene kom fram ufullstendige eller skadde. Sei frå til den som lagar nettsida, om det varer.",
            "The news arrived incomplete or damaged. If this lasts, tell whoever runs the website."),
        new(
            "source.address_not_public",
            "Adressen går til et lukket nettverk. Bruk en adresse som alle kan åpne.",
            "Adressa går til eit lukka nettverk. Bruk ei adresse som alle kan opne.",
            "This address leads to a private network. Use one that anybody can open."),
        new(
            "source.tls_failed",
            "Nettsiden har ikke et gyldig sertifikat. Si fra til den som lager nettsiden.",
            "Nettsida har ikkje eit gyldig sertifikat. Sei frå til den som lagar nettsida.",
            "The website has no valid certificate. Tell whoever runs it."),
        new(
            "source.challenged",
            "Nettsiden slipper bare inn nettlesere. Be den som lager nettsiden, om å slippe inn nyhetslesere også.",
            "Nettsida slepper berre inn nettlesarar. Be den som lagar nettsida, om å sleppe inn nyheitslesarar òg.",
            "The website admits only browsers. Ask whoever runs it to admit feed readers too."),
        new(
            "source.unreadable",
            "Vi får ikke lest nettsiden på denne adressen. Sjekk at den åpner seg i nettleseren din.",
            "Vi får ikkje lese nettsida på denne adressa. Sjekk at ho opnar seg i nettlesaren din.",
            "We cannot read the website at this address. Check that it opens in your browser."),
        new("source.gone", "Kilden er borte for godt.", "Kjelda er borte for godt.", "The feed has been permanently removed."),
        new("source.no_label", "Skriv hva kilden heter.", "Skriv kva kjelda heiter.", "Enter a name for the source."),
        new(
            "source.with_password",
            "Adressen har et passord i seg, som alle ville se. Bruk en adresse uten.",
            "Adressa har eit passord i seg, som alle ville sjå. Bruk ei adresse utan.",
            "This address contains a password, which would be visible to anyone. Use an address without one."),
        new(
            "source.review_changed",
            "Listen er endret, så svaret ditt er ikke lagret. En av sakene er trukket tilbake, eller står på nettsiden igjen. Se over sakene som er igjen.",
            "Lista er endra, så svaret ditt er ikkje lagra. Ei av sakene er trekt tilbake, eller står på nettsida igjen. Sjå over sakene som er att.",
            "The list has changed, so your answer was not saved. One of the updates has been withdrawn, or is back on the website. Check those that remain."),
        new(
            "source.is_stopped",
            "Kilden er stoppet. Trykk på «Les igjen».",
            "Kjelda er stoppa. Trykk på «Les att».",
            "This source is stopped. Press ‘Resume’ to start it again."),
    ];
}
