using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Colleagues;

/// <summary>What the desk says about colleagues.</summary>
internal sealed class ColleagueMessages : IDeskMessages
{
    public static DeskMessage SignedOutEverywhere { get; } = new(
        "ute-overalt",
        "Kollegaen er logget ut overalt.",
        "Kollegaen er logga ut overalt.",
        "Your colleague is signed out everywhere.");

    public static DeskMessage SignedOutElsewhere { get; } = new(
        "ute-ellers",
        "Nå er du bare logget inn i denne nettleseren.",
        "No er du berre logga inn i denne nettlesaren.",
        "You are now signed in only in this browser.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "staff.last_leader",
            "Senteret må ha en leder. Gjør en annen til leder først.",
            "Senteret må ha ein leiar. Gjer ein annan til leiar først.",
            "The centre must have a leader. Make someone else a leader first."),
        new(
            "person.sign_in_again",
            "Logg inn på nytt, og prøv en gang til.",
            "Logg inn på nytt, og prøv ein gong til.",
            "Sign in again, and try once more."),
        new("person.email", "Skriv én e-postadresse.", "Skriv éi e-postadresse.", "Enter one e-mail address."),
        new("person.no_name", "Skriv et navn.", "Skriv eit namn.", "Enter a name."),
        new(
            "person.erased",
            "Denne personen er slettet. Legg til kollegaen på nytt.",
            "Denne personen er sletta. Legg til kollegaen på nytt.",
            "This person has been erased. Add the colleague again."),
    ];
}
