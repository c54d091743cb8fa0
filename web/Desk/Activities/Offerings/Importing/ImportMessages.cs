using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>What the desk says after a list is saved.</summary>
internal sealed class ImportMessages : IDeskMessages
{
    public static DeskMessage Updated { get; } = new(
        "liste-lagret", "Programmet er oppdatert.", "Programmet er oppdatert.", "Programme updated.");

    public static DeskMessage UpdatedWithSignUps { get; } = new(
        "liste-pameldte",
        "Programmet er oppdatert. Kontakt de påmeldte som ikke får e-post.",
        "Programmet er oppdatert. Kontakt dei påmelde som ikkje får e-post.",
        "Programme updated. Contact any participants who do not get an e-mail.");

    public static DeskMessage SavedAsDrafts { get; } = new(
        "liste-utkast", "De nye er lagret som utkast.", "Dei nye er lagra som utkast.", "The new items have been saved as drafts.");

    public static DeskMessage NothingChanged { get; } = new(
        "liste-uendret", "Det var ikke noe mer å endre.", "Det var ikkje noko meir å endre.", "There was nothing more to change.");

    public ImmutableArray<DeskMessage> Refusals => [];
}
