using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Colleagues;

/// <summary>What the desk says about colleagues.</summary>
internal sealed class ColleagueMessages : IDeskMessages
{
    public static DeskMessage SignedOutEverywhere { get; } = new(
        "ute-overalt",
        "Kollegaen er logget ut overalt.",
        "Kollegaen er logga ut overalt.",
        "Your colleague has been signed out everywhere.");

    public static DeskMessage SignedOutElsewhere { get; } = new(
        "ute-ellers",
        "Nå er du bare logget inn i denne nettleseren.",
        "No er du berre logga inn i denne nettlesaren.",
        "You have been signed out everywhere except this browser.");

    public static DeskMessage RoleChanged { get; } =
        new("rolle-ok", "Rollen er endret.", "Rolla er endra.", "Role changed.");

    public static DeskMessage Removed { get; } =
        new("kollega-fjernet-ok", "Kollegaen er fjernet.", "Kollegaen er fjerna.", "Colleague removed.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "staff.last_leader",
            "Senteret må ha en leder. Gjør en annen til leder først.",
            "Senteret må ha ein leiar. Gjer ein annan til leiar først.",
            "The centre needs at least one leader. Make someone else a leader first."),
        new(
            "person.sign_in_again",
            "Logg inn på nytt, og prøv en gang til.",
            "Logg inn på nytt, og prøv ein gong til.",
            "Sign in again to continue."),
        new("person.email", "Skriv én e-postadresse.", "Skriv éi e-postadresse.", "Enter a single e-mail address."),
        new("person.no_name", "Skriv et navn.", "Skriv eit namn.", "Enter a name."),
        new(
            "person.erased",
            "Denne personen er slettet. Legg til kollegaen på nytt.",
            "Denne personen er sletta. Legg til kollegaen på nytt.",
            "This person’s details have been erased. Add them again as a new colleague."),
    ];
}
