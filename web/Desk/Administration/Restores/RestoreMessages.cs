using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Restores;

/// <summary>What the desk says about restores and a doubted clock.</summary>
internal static class RestoreMessages
{
    public static DeskMessage ClockChanged { get; } = new(
        "annen-tid",
        "Klokka viser en annen tid nå. Se på den en gang til.",
        "Klokka viser ei anna tid no. Sjå på henne ein gong til.",
        "The clock has changed again. Check the new time.");

    public static DeskMessage ShownAgain { get; } =
        new("vist-igjen-ok", "Det er satt inn igjen.", "Det er sett inn att.", "It has been put back.");

    public static DeskMessage Checked { get; } =
        new("sjekket-ok", "Oppgaven er merket som gjort.", "Oppgåva er merkt som gjord.", "Task marked as done.");
}
