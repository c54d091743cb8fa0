using System.Collections.Immutable;
using NetworkBackend.Restores;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Restores;

/// <summary>What the desk says after a restore, and about a doubted clock.</summary>
internal sealed class RestoreMessages : IDeskMessages
{
    public static DeskMessage ClockChanged { get; } = new(
        "annen-tid",
        "Klokka viser en annen tid nå. Se på den en gang til.",
        "Klokka viser ei anna tid no. Sjå på henne ein gong til.",
        "The clock shows another time now. Look at it once more.");

    public ImmutableArray<DeskMessage> Tasks =>
    [
        new(
            RestoreTaskTypes.Check,
            "Endringer har gått tapt. Sjekk tider, påmeldinger og saker",
            "Endringar har gått tapt. Sjekk tider, påmeldingar og saker",
            "Changes were lost. Check times, sign-ups and updates"),
        new(RestoreTaskTypes.Texts, "Skriv disse tekstene på nytt", "Skriv desse tekstane på nytt", "Write these texts again"),
        new(
            RestoreTaskTypes.Contacts,
            "Deltakere mangler lenke eller kontaktopplysninger",
            "Deltakarar manglar lenke eller kontaktopplysningar",
            "Participants lack a link or contact details"),
    ];
}
