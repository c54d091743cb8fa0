using System.Collections.Immutable;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.SignUps;

/// <summary>What the desk says about signing up.</summary>
internal sealed class SignUpMessages : IDeskMessages
{
    public ImmutableArray<DeskMessage> Done =>
    [
        new("pameldt", "Vi har fått påmeldingen din.", "Vi har fått påmeldinga di."),
        new("ny-lenke",
            "Lagret. Siden har fått en ny lenke, og den gamle virker ikke mer.", "Lagra. Sida har fått ei ny lenke, og den gamle verkar ikkje meir."),
        new("enig", "Takk. Du er enig i referatet.", "Takk. Du er samd i referatet."),
    ];

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new("registration.no_contact", "Skriv en e-postadresse eller et telefonnummer.", "Skriv ei e-postadresse eller eit telefonnummer."),
        new("registration.no_name", "Skriv et navn.", "Skriv eit namn."),
        new("registration.seat_only",
            "Det går ikke med denne lenken. Si fra til dem som arrangerer.", "Det går ikkje med denne lenka. Sei frå til dei som arrangerer."),
        new("registration.not_open", "Det er ikke påmelding nå.", "Det er ikkje påmelding no."),
        new("registration.mode_full", "Det er ingen ledig plass der. Du beholder plassen du har.", "Det er ingen ledig plass der. Du beheld plassen du har."),
        new("registration.offer_expired", "Plassen er gitt til en annen. Meld deg på igjen.", "Plassen er gitt til ein annan. Meld deg på att."),
        new("registration.has_begun", "Aktiviteten har begynt.", "Aktiviteten har byrja."),
        new("registration.exists", "Personen er allerede påmeldt.", "Personen er alt påmeld."),
        new("registration.party_too_large", "Det er ikke plass til så mange sammen.", "Det er ikkje plass til så mange saman."),
        new("registration.group_full",
            "Det er ikke ledig plass til flere. Dere beholder plassene dere har.", "Det er ikkje ledig plass til fleire. De beheld plassane de har."),
    ];
}
