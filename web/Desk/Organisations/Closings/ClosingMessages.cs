using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>What the desk says after a question about a closed day.</summary>
internal sealed class ClosingMessages : IDeskMessages
{
    public static DeskMessage RowCancelled { get; } = new(
        "avlyst-i-dag",
        "Avlyst. Nettsiden sier det.",
        "Avlyst. Nettsida seier det.",
        "Cancelled. The site now shows this.");

    public static DeskMessage ChoicesSaved { get; } = new(
        "program-ok",
        "Lagret. Nettsiden viser det dere valgte.",
        "Lagra. Nettsida viser det de valde.",
        "Saved. The site now shows your choices.");

    public static DeskMessage Reopened { get; } = new(
        "apnet",
        "Stengingen er tatt bort for i dag.",
        "Stenginga er teken bort for i dag.",
        "Today’s closure has been removed.");

    public static DeskMessage FinishesByItself { get; } = new(
        "program-snart",
        "Mottatt, men ikke ferdig ennå. Resten blir gjort av seg selv. Se her om litt for å finne dem dere må ringe.",
        "Motteke, men ikkje ferdig enno. Resten blir gjort av seg sjølv. Sjå her om litt for å finne dei de må ringje.",
        "Received, but not finished yet. The rest happens automatically. Check this page shortly for anyone you need to call.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "closing.overtaken",
            "Noen har endret dette siden du åpnet siden, så ingenting av ditt er lagret. Se over valgene, og send på nytt.",
            "Nokon har endra dette sidan du opna sida, så ingenting av ditt er lagra. Sjå over vala, og send på nytt.",
            "Someone has changed this since you opened the page, so nothing of yours has been saved. Check your choices and submit again."),
        new(
            "closing.no_reason",
            "Ingenting er endret ennå. Skriv hvorfor, så de påmeldte får vite det.",
            "Ingenting er endra enno. Skriv kvifor, så dei påmelde får vite det.",
            "Nothing has changed yet. Enter a reason for the participants."),
        new(
            "closing.choice_missing",
            "Ingenting er endret ennå. Velg for hver avlysning om den skal angres.",
            "Ingenting er endra enno. Vel for kvar avlysing om ho skal angrast.",
            "Nothing has changed yet. For each cancellation, choose whether to undo it."),
        new(
            "closing.choice_impossible",
            "Ett av valgene går ikke lenger, så ingenting er endret. Se over, og send på nytt.",
            "Eitt av vala går ikkje lenger, så ingenting er endra. Sjå over, og send på nytt.",
            "One of your choices is no longer possible, so nothing has changed. Check the details and submit again."),
    ];
}
