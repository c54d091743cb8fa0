using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.SignUps;

/// <summary>What the desk says about signing up.</summary>
internal sealed class SignUpMessages : IDeskMessages
{
    public static DeskMessage SignedUp { get; } =
        new("pameldt", "Vi har fått påmeldingen din.", "Vi har fått påmeldinga di.", "We have received your sign-up.");

    public static DeskMessage LinkReplaced { get; } = new(
        "ny-lenke",
        "Lagret. Siden har fått en ny lenke, og den gamle virker ikke mer.",
        "Lagra. Sida har fått ei ny lenke, og den gamle verkar ikkje meir.",
        "Your sign-up has been updated. This page has a new link, and the old one no longer works.");

    public static DeskMessage AgreedToMinutes { get; } = new(
        "enig",
        "Takk. Du er enig i referatet.",
        "Takk. Du er samd i referatet.",
        "Thank you for approving the minutes.");

    public static DeskMessage Updated { get; } = new(
        "oppdatert-ok",
        "Påmeldingen din er oppdatert.",
        "Påmeldinga di er oppdatert.",
        "Your sign-up has been updated.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "registration.no_contact",
            "Skriv en e-postadresse eller et telefonnummer.",
            "Skriv ei e-postadresse eller eit telefonnummer.",
            "Enter an e-mail address or a phone number."),
        new("registration.no_name", "Skriv et navn.", "Skriv eit namn.", "Enter a name."),
        new(
            "registration.seat_only",
            "Det går ikke med denne lenken. Si fra til dem som arrangerer.",
            "Det går ikkje med denne lenka. Sei frå til dei som arrangerer.",
            "You cannot do that with this link. Please contact the organisers."),
        new(
            "registration.not_open",
            "Det er ikke påmelding nå.",
            "Det er ikkje påmelding no.",
            "Sign-up is not open at the moment."),
        new(
            "registration.mode_full",
            "Det er ingen ledig plass der. Du beholder plassen du har.",
            "Det er ingen ledig plass der. Du beheld plassen du har.",
            "That option is full. Your current place is not affected."),
        new(
            "registration.offer_expired",
            "Plassen er gitt til en annen. Meld deg på igjen.",
            "Plassen er gitt til ein annan. Meld deg på att.",
            "The place has been offered to someone else. Please sign up again."),
        new("registration.has_begun", "Aktiviteten har begynt.", "Aktiviteten har byrja.", "This activity has already started."),
        new(
            "registration.exists",
            "Personen er allerede påmeldt.",
            "Personen er alt påmeld.",
            "This person is already signed up."),
        new(
            "registration.party_too_large",
            "Det er ikke plass til så mange sammen.",
            "Det er ikkje plass til så mange saman.",
            "There are not enough places for a group of that size."),
        new(
            "registration.group_full",
            "Det er ikke ledig plass til flere. Dere beholder plassene dere har.",
            "Det er ikkje ledig plass til fleire. De beheld plassane de har.",
            "There are not enough places for any more people. Your current places are not affected."),
    ];
}
