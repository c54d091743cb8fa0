using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.OpeningHours;

/// <summary>What the desk says about opening hours.</summary>
internal sealed class OpeningHoursMessages : IDeskMessages
{
    public static DeskMessage Closed { get; } = new(
    "stengt",
    "Lagret. Nettsiden sier at dere har stengt da.",
    "Lagra. Nettsida seier at de har stengt då.",
    "Closure added. The site now shows you as closed on those days.");

    public static DeskMessage HoursSaved { get; } =
        new("apningstider-ok", "Åpningstidene er lagret.", "Opningstidene er lagra.", "Opening hours saved.");

    public static DeskMessage HoursConfirmed { get; } = new(
        "tider-stemmer-ok",
        "Takk! Åpningstidene er bekreftet.",
        "Takk! Opningstidene er stadfesta.",
        "Thank you. Your opening hours are marked as up to date.");

    public static DeskMessage ContactSaved { get; } = new(
        "kontakt-ok",
        "Kontaktopplysningene er lagret.",
        "Kontaktopplysningane er lagra.",
        "Contact details saved.");

    public static DeskMessage HelpWordsSaved { get; } =
        new("hjelpeord-ok", "Søkeordene er lagret.", "Søkjeorda er lagra.", "Help words saved.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "weekly.ends",
            "Sluttiden må være etter starttiden. Rett tiden, eller kryss av for at det varer til neste dag.",
            "Sluttida må vere etter starttida. Rett tida, eller kryss av for at det varer til neste dag.",
            "The end time must be after the start time. Change it, or tick the box if it ends the next day."),
        new(
            "weekly.exception_ends",
            "Sluttiden må være etter starttiden. Rett tiden, eller svar at det varer til neste dag.",
            "Sluttida må vere etter starttida. Rett tida, eller svar at det varer til neste dag.",
            "The end time must be after the start time. Change it, or confirm that it ends the next day."),
        new(
            "weekly.exception_days",
            "Siste dag må være etter første dag, og høyst ett år senere.",
            "Siste dag må vere etter første dag, og høgst eitt år seinare.",
            "The last day must be after the first, and no more than a year later."),
        new(
            "weekly.exception_past",
            "Disse dagene har vært. Se på årstallet.",
            "Desse dagane har vore. Sjå på årstalet.",
            "These dates are in the past. Check the year."),
        new(
            "weekly.closed_days",
            "Ikke lagret ennå: Noen av dagene har dere ellers stengt.",
            "Ikkje lagra enno: Nokre av dagane har de elles stengt.",
            "Not saved yet: you are usually closed on some of these days."),
        new(
            "weekly.overlap",
            "Ikke lagret ennå: Det står noe annet om noen av dagene.",
            "Ikkje lagra enno: Det står noko anna om nokre av dagane.",
            "Not saved yet: some of these days already have special hours or a closure."),
    ];
}
