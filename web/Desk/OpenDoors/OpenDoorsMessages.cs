using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.OpenDoors;

/// <summary>What the desk says about opening hours.</summary>
internal sealed class OpenDoorsMessages : IDeskMessages
{
    public static DeskMessage Closed { get; } = new(
    "stengt",
    "Lagret. Nettsiden sier at dere har stengt da.",
    "Lagra. Nettsida seier at de har stengt då.",
    "Saved. The site says that you are closed then.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "weekly.ends",
            "Sluttiden må være etter starttiden. Rett tiden, eller kryss av for at det varer til neste dag.",
            "Sluttida må vere etter starttida. Rett tida, eller kryss av for at det varer til neste dag.",
            "The end must be after the start. Correct the time, or tick that it lasts until the next day."),
        new(
            "weekly.exception_ends",
            "Sluttiden må være etter starttiden. Rett tiden, eller svar at det varer til neste dag.",
            "Sluttida må vere etter starttida. Rett tida, eller svar at det varer til neste dag.",
            "The end must be after the start. Correct the time, or answer that it lasts until the next day."),
        new(
            "weekly.exception_days",
            "Siste dag må være etter første dag, og høyst ett år senere.",
            "Siste dag må vere etter første dag, og høgst eitt år seinare.",
            "The last day must be after the first, and at most a year later."),
        new(
            "weekly.exception_past",
            "Disse dagene har vært. Se på årstallet.",
            "Desse dagane har vore. Sjå på årstalet.",
            "These days have passed. Check the year."),
        new(
            "weekly.closed_days",
            "Ikke lagret ennå: Noen av dagene har dere ellers stengt.",
            "Ikkje lagra enno: Nokre av dagane har de elles stengt.",
            "Not saved yet: you are usually closed on some of these days."),
        new(
            "weekly.overlap",
            "Ikke lagret ennå: Det står noe annet om noen av dagene.",
            "Ikkje lagra enno: Det står noko anna om nokre av dagane.",
            "Not saved yet: something else is entered for some of these days."),
    ];
}
