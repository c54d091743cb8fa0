namespace NetworkBackend.Web.Desk.Words;

/// <summary>What the desk says about what several concepts do.</summary>
internal sealed class SharedMessages : IDeskMessages
{
    public static DeskMessage Discarded { get; } = new(
        "kastet",
        "Teksten er kastet. Du kan hente den tilbake i 30 dager.",
        "Teksten er kasta. Du kan hente han tilbake i 30 dagar.",
        "Text discarded. You can restore it for 30 days.");

    public static DeskMessage Accepted { get; } =
        new("ja", "Dere har svart ja.", "De har svart ja.", "You have accepted.");

    public static DeskMessage Declined { get; } =
        new("nei", "Dere har svart nei.", "De har svart nei.", "You have declined.");

    public static DeskMessage TooLateToAnswer { get; } = new(
        "endret",
        "Dette kan ikke besvares lenger.",
        "Dette kan ikkje svarast på lenger.",
        "You can no longer respond to this.");

    public static DeskMessage NotPublished { get; } = new(
        "ikke-publisert",
        "Ingenting er publisert. Noen andre har endret utkastet mens du hadde det åpent. Her står både ditt og deres. Les over, og publiser på nytt.",
        "Ingenting er publisert. Nokon andre har endra utkastet medan du hadde det ope. Her står både ditt og deira. Les over, og publiser på nytt.",
        "Nothing has been published. Someone else changed the draft while you had it open. It now has their changes and yours. Check it, then publish again.") { IsWarning = true };

    public static DeskMessage VersionRestored { get; } =
        new("versjon-ok", "Versjonen er tatt tilbake.", "Versjonen er teken tilbake.", "Version restored.");

    public static DeskMessage PictureErased { get; } = new(
        "bilde-slettet-ok",
        "Bildet er slettet overalt.",
        "Bildet er sletta overalt.",
        "Photo erased everywhere.");

    public static DeskMessage UnsavedTextErased { get; } = new(
        "tekst-slettet-ok",
        "Teksten er slettet for godt.",
        "Teksten er sletta for godt.",
        "Text erased permanently.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "text.too_long",
            "En av tekstene eller linjene er for lang. Gjør den kortere.",
            "Ein av tekstane eller linjene er for lang. Gjer han kortare.",
            "One of the fields or lines is too long. Please shorten it."),
        new(
            "text.too_many",
            "En av listene er for lang. Ta bort noe.",
            "Ei av listene er for lang. Ta bort noko.",
            "One of the lists is too long. Remove some items."),
        new("precondition.exists", "Dette finnes allerede.", "Dette finst alt.", "This already exists."),
    ];
}
