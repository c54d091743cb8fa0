using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>What the desk says about updates.</summary>
internal sealed class UpdateMessages : IDeskMessages
{
    public static DeskMessage Published { get; } =
        new("publisert", "Saken er publisert.", "Saka er publisert.", "The update is published.");

    public static DeskMessage Scheduled { get; } = new(
        "planlagt",
        "Saken blir publisert når tiden kommer.",
        "Saka blir publisert når tida kjem.",
        "The update will be published when the time comes.");

    public static DeskMessage NotScheduled { get; } = new(
        "ikke-planlagt",
        "Lagret, og ikke planlagt. Trykk «Publiser» når saken skal ut, også på et senere tidspunkt.",
        "Lagra, og ikkje planlagt. Trykk «Publiser» når saka skal ut, òg på eit seinare tidspunkt.",
        "Saved, and not scheduled. Press ‘Publish’ when it should go out, also for a later time.");

    public static DeskMessage Erased { get; } = new(
        "sak-slettet",
        "Saken er slettet for godt, med alle tidligere versjoner.",
        "Saka er sletta for godt, med alle tidlegare versjonar.",
        "The update is erased for good, with all its earlier versions.");

    public static DeskMessage ActivityAnnouncementErased { get; } = new(
        "aktiviteten-star",
        "Nyheten er slettet. Aktiviteten og siden dens er som før.",
        "Nyheita er sletta. Aktiviteten og sida hans er som før.",
        "The news is erased. The activity and its page are unchanged.");

    public static DeskMessage JointTextAnnouncementErased { get; } = new(
        "teksten-star",
        "Nyheten er slettet. Selve teksten står fortsatt på nettstedet.",
        "Nyheita er sletta. Sjølve teksten står framleis på nettstaden.",
        "The news is erased. The text itself is still on the site.");

    public static DeskMessage ConsentWithdrawn { get; } = new(
        "navnet-borte",
        "Navnet deres står ikke lenger på saken. Selve teksten er som før.",
        "Namnet dykkar står ikkje lenger på saka. Sjølve teksten er som før.",
        "Your name is no longer on the update. The text itself is unchanged.");

    public static DeskMessage AskedAgain { get; } = new(
        "spurt-igjen",
        "Dere har spurt dem igjen.",
        "De har spurt dei igjen.",
        "You have asked them again.");

    public static DeskMessage Withdrawn { get; } =
        new("trukket", "Saken er trukket tilbake.", "Saka er trekt tilbake.", "The update is withdrawn.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "update.deleted",
            "Noen har slettet dette utkastet. Det du skrev, står her fortsatt. Du kan hente utkastet tilbake under Saker, Slettet.",
            "Nokon har sletta dette utkastet. Det du skreiv, står her framleis. Du kan hente utkastet tilbake under Saker, Sletta.",
            "Someone has deleted this draft. What you wrote is still here. You can bring the draft back under Updates, Deleted."),
        new(
            "update.too_many_pictures",
            "En sak kan ha opptil 30 bilder. Ta bort noen først.",
            "Ei sak kan ha opptil 30 bilde. Ta bort nokre først.",
            "An update can have up to 30 pictures. Remove some first."),
        new(
            "update.no_body",
            "Skriv litt tekst før du publiserer.",
            "Skriv litt tekst før du publiserer.",
            "Write some text before you publish."),
        new(
            "update.change_kind_required",
            "Si om dette bare er en retting, eller nytt innhold. Andre sentre har navnet sitt på saken.",
            "Sei om dette berre er ei retting, eller nytt innhald. Andre senter har namnet sitt på saka.",
            "Say whether this is only a correction, or new content. Other centres have their names on the update."),
        new("update.no_title", "Saken trenger en tittel.", "Saka treng ein tittel.", "The update needs a title."),
        new("update.no_text", "Skriv en tittel først.", "Skriv ein tittel først.", "Enter a title first."),
        new(
            "update.schedule_past",
            "Tidspunktet er allerede over.",
            "Tidspunktet er alt over.",
            "That time has already passed."),
        new(
            "update.original_url",
            "Skriv hele lenken til originalen. Den begynner med https://.",
            "Skriv heile lenka til originalen. Ho byrjar med https://.",
            "Enter the full link to the original. It starts with https://."),
        new(
            "update.original_date",
            "Den opprinnelige datoen må være mellom 1990 og i dag.",
            "Den opphavlege datoen må vere mellom 1990 og i dag.",
            "The original date must be between 1990 and today."),
        new("update.withdrawn", "Saken er trukket tilbake.", "Saka er trekt tilbake.", "The update is withdrawn."),
        new(
            "update.text_redacted",
            "Denne teksten er slettet for godt og kan ikke brukes igjen.",
            "Denne teksten er sletta for godt og kan ikkje brukast att.",
            "This text is erased for good and cannot be used again."),
        new(
            "update.not_a_member",
            "Senteret er ikke medlem av nettverket.",
            "Senteret er ikkje medlem av nettverket.",
            "The centre is not a member of the network."),
        new(
            "update.is_withdrawn",
            "Saken er trukket tilbake. Skriv en ny.",
            "Saka er trekt tilbake. Skriv ei ny.",
            "The update is withdrawn. Write a new one."),
        new(
            "update.is_merged",
            "Saken er slått sammen med en annen. Rett den andre.",
            "Saka er slått saman med ei anna. Rett den andre.",
            "The update has been merged with another. Edit that one."),
        new(
            "update.is_published",
            "Saken er allerede publisert.",
            "Saka er alt publisert.",
            "The update is already published."),
        new(
            "update.title_of_several_lines",
            "Tittelen må stå på én linje.",
            "Tittelen må stå på éi linje.",
            "The title must be on one line."),
        new(
            "update.text_still_stands",
            "Teksten står fortsatt i saken. Ta den ut der først.",
            "Teksten står framleis i saka. Ta han ut der først.",
            "The text is still in the update. Take it out there first."),
        new("update.no_reason", "Skriv hvorfor.", "Skriv kvifor.", "Say why."),
    ];
}
