namespace NetworkBackend.Web.Desk.Words;

/// <summary>What the desk says about what several concepts do.</summary>
internal sealed class SharedMessages : IDeskMessages
{
    public static DeskMessage Saved { get; } = new("lagret", "Lagret.", "Lagra.", "Saved.");

    public static DeskMessage Deleted { get; } = new("slettet", "Slettet.", "Sletta.", "Deleted.");

    public static DeskMessage Discarded { get; } = new(
        "kastet",
        "Teksten er kastet. Du kan hente den tilbake i 30 dager.",
        "Teksten er kasta. Du kan hente han tilbake i 30 dagar.",
        "The text is discarded. You can bring it back for 30 days.");

    public static DeskMessage Accepted { get; } =
        new("ja", "Dere har svart ja.", "De har svart ja.", "You have said yes.");

    public static DeskMessage Declined { get; } =
        new("nei", "Dere har svart nei.", "De har svart nei.", "You have said no.");

    public static DeskMessage TooLateToAnswer { get; } = new(
        "endret",
        "Dette kan ikke besvares lenger.",
        "Dette kan ikkje svarast på lenger.",
        "This can no longer be answered.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "text.too_long",
            "En av tekstene eller linjene er for lang. Gjør den kortere.",
            "Ein av tekstane eller linjene er for lang. Gjer han kortare.",
            "One of the texts or lines is too long. Make it shorter."),
        new(
            "text.too_many",
            "En av listene er for lang. Ta bort noe.",
            "Ei av listene er for lang. Ta bort noko.",
            "One of the lists is too long. Remove something."),
        new("precondition.exists", "Dette finnes allerede.", "Dette finst alt.", "This already exists."),
    ];
}
