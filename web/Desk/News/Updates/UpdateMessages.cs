using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>What the desk says about updates.</summary>
internal sealed class UpdateMessages : IDeskMessages
{
    public static DeskMessage Published { get; } =
        new("publisert", "Saken er publisert.", "Saka er publisert.", "Update published.");

    public static DeskMessage Scheduled { get; } = new(
        "planlagt",
        "Saken blir publisert når tiden kommer.",
        "Saka blir publisert når tida kjem.",
        "Update scheduled. It will be published at the time you chose.");

    public static DeskMessage NotScheduled { get; } = new(
        "ikke-planlagt",
        "Lagret, og ikke planlagt. Trykk «Publiser» når saken skal ut, også på et senere tidspunkt.",
        "Lagra, og ikkje planlagt. Trykk «Publiser» når saka skal ut, òg på eit seinare tidspunkt.",
        "Draft saved, but not scheduled. To schedule it or publish it now, press ‘Publish’.");

    public static DeskMessage Erased { get; } = new(
        "sak-slettet",
        "Saken er slettet for godt, med alle tidligere versjoner.",
        "Saka er sletta for godt, med alle tidlegare versjonar.",
        "The update and all its earlier versions have been erased permanently.");

    public static DeskMessage Emptied { get; } = new(
        "sak-uten-tekst",
        "Teksten i saken er slettet. Du kan åpne saken når den er skrevet på nytt.",
        "Teksten i saka er sletta. Du kan opne saka når ho er skriven på nytt.",
        "The text of that update has been erased. You can open the update once it has been rewritten.");

    public static DeskMessage NoAccess { get; } = new(
        "sak-uten-tilgang",
        "Dere har ikke tilgang til saken. Den kan være slettet, eller spørsmålet til dere kan være tatt tilbake.",
        "De har ikkje tilgang til saka. Ho kan vere sletta, eller spørsmålet til dykk kan vere teke tilbake.",
        "You cannot open that update. It may have been deleted, or your invitation may have been withdrawn.");

    public static DeskMessage ActivityAnnouncementErased { get; } = new(
        "aktiviteten-star",
        "Nyheten er slettet. Aktiviteten og siden dens er som før.",
        "Nyheita er sletta. Aktiviteten og sida hans er som før.",
        "Announcement erased. The activity and its page have not changed.");

    public static DeskMessage JointTextAnnouncementErased { get; } = new(
        "teksten-star",
        "Nyheten er slettet. Selve teksten står fortsatt på nettstedet.",
        "Nyheita er sletta. Sjølve teksten står framleis på nettstaden.",
        "Announcement erased. The text itself is still on the site.");

    public static DeskMessage ConsentWithdrawn { get; } = new(
        "navnet-borte",
        "Navnet deres står ikke lenger på saken. Selve teksten er som før.",
        "Namnet dykkar står ikkje lenger på saka. Sjølve teksten er som før.",
        "You are no longer a co-publisher. The text itself has not changed.");

    public static DeskMessage CommentSent { get; } = new(
        "merknad-sendt",
        "Meldingen er sendt. Navnet deres står fortsatt på saken.",
        "Meldinga er send. Namnet dykkar står framleis på saka.",
        "Comment sent. You are still a co-publisher.");

    public static DeskMessage FollowsAgain { get; } = new(
        "folger-igjen",
        "Saken følger nettsiden igjen.",
        "Saka følgjer nettsida att.",
        "The update follows the website again.");

    public static DeskMessage DoesNotFollowAgain { get; } = new(
        "folger-ikke",
        "Ingenting er lagret. Saken eller originalen er endret siden du åpnet siden. Se over på nytt.",
        "Ingenting er lagra. Saka eller originalen er endra sidan du opna sida. Sjå over på nytt.",
        "Nothing was saved. The update or its original has changed since you opened the page. Check it again.");

    public static DeskMessage CommentIsEmpty { get; } = new(
        "merknad-tom",
        "Ingenting er sendt, for feltet var tomt.",
        "Ingenting er sendt, for feltet var tomt.",
        "Nothing was sent, because the box was empty.");

    public static DeskMessage CoPublisherRemoved { get; } = new(
        "fjernet-fra-saken",
        "De er fjernet fra saken. Selve teksten er som før.",
        "Dei er fjerna frå saka. Sjølve teksten er som før.",
        "Co-publisher removed. The text itself has not changed.");

    public static DeskMessage AskedAgain { get; } = new(
        "spurt-igjen",
        "Dere har spurt dem igjen.",
        "De har spurt dei igjen.",
        "Invitation sent again.");

    public static DeskMessage Withdrawn { get; } =
        new("trukket", "Saken er trukket tilbake.", "Saka er trekt tilbake.", "Update withdrawn.");

    public static DeskMessage DraftSaved { get; } =
        new("utkast-ok", "Utkastet er lagret.", "Utkastet er lagra.", "Draft saved.");

    public static DeskMessage ChangesPublished { get; } =
        new("endring-ok", "Endringen er publisert.", "Endringa er publisert.", "Changes published.");

    public static DeskMessage Copied { get; } = new(
        "kopi-ok",
        "Saken er kopiert til et nytt utkast.",
        "Saka er kopiert til eit nytt utkast.",
        "Update copied to a new draft.");

    public static DeskMessage ReasonSaved { get; } =
        new("grunn-ok", "Grunnen er rettet.", "Grunnen er retta.", "Reason updated.");

    public static DeskMessage VersionErased { get; } = new(
        "versjon-slettet-ok",
        "Versjonen er slettet for godt.",
        "Versjonen er sletta for godt.",
        "Version erased permanently.");

    public static DeskMessage EarlierVersionsErased { get; } = new(
        "versjoner-slettet-ok",
        "De tidligere versjonene er slettet for godt.",
        "Dei tidlegare versjonane er sletta for godt.",
        "Earlier versions erased permanently.");

    public static DeskMessage SimilarErased { get; } = new(
        "like-slettet-ok",
        "Sakene du krysset av for, er slettet for godt.",
        "Sakene du kryssa av for, er sletta for godt.",
        "The updates you ticked were erased permanently.");

    public static DeskMessage SimilarKept { get; } = new(
        "like-beholdt-ok",
        "Sakene blir stående.",
        "Sakene blir ståande.",
        "The updates have been kept.");

    public static DeskMessage StillHidden { get; } = new(
        "fortsatt-skjult-ok",
        "Endringen er lagret. Saken er fortsatt skjult.",
        "Endringa er lagra. Saka er framleis skjult.",
        "Changes saved. The update is still hidden.");

    public static DeskMessage CommentErased { get; } = new(
        "kommentar-slettet-ok",
        "Det som var skrevet, er slettet for godt.",
        "Det som var skrive, er sletta for godt.",
        "Comment erased permanently.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "update.deleted",
            "Noen har slettet dette utkastet. Det du skrev, står her fortsatt. Du kan hente utkastet tilbake under Saker, Slettet.",
            "Nokon har sletta dette utkastet. Det du skreiv, står her framleis. Du kan hente utkastet tilbake under Saker, Sletta.",
            "Someone has deleted this draft, but your text is still here. You can restore the draft from Updates."),
        new(
            "update.too_many_pictures",
            "En sak kan ha opptil 30 bilder. Ta bort noen først.",
            "Ei sak kan ha opptil 30 bilde. Ta bort nokre først.",
            "An update can have up to 30 photos. Remove some first."),
        new(
            "update.no_body",
            "Skriv litt tekst før du publiserer.",
            "Skriv litt tekst før du publiserer.",
            "Add some text before you publish."),
        new(
            "update.original_changed",
            "Originalen er endret igjen. Sammenlign på nytt.",
            "Originalen er endra att. Samanlikn på nytt.",
            "The original has changed again. Compare the two once more."),
        new(
            "update.follows_original",
            "Ingenting er lagret, fordi saken følger nettsiden deres. Rett den der, eller kryss av for «Overta saken, og rett den her» i saken.",
            "Ingenting er lagra, fordi saka følgjer nettsida dykkar. Rett henne der, eller kryss av for «Ta over saka, og rett henne her» i saka.",
            "Nothing was saved because this update follows your website. Edit it there, or tick ‘Take this update over and edit it here’ in its form."),
        new(
            "update.awaits_comparison",
            "Saken er skjult til dere har sammenlignet den med originalen.",
            "Saka er skjult til de har samanlikna henne med originalen.",
            "This update is hidden until you have compared it with the original."),
        new(
            "update.change_kind_required",
            "Si om dette bare er en retting, eller nytt innhold. Andre sentre har navnet sitt på saken.",
            "Sei om dette berre er ei retting, eller nytt innhald. Andre senter har namnet sitt på saka.",
            "This update has co-publishers, so choose whether this is a minor correction or new content."),
        new("update.no_title", "Saken trenger en tittel.", "Saka treng ein tittel.", "Enter a title."),
        new("update.no_text", "Skriv en tittel først.", "Skriv ein tittel først.", "Enter a title first."),
        new(
            "update.schedule_past",
            "Tidspunktet er allerede over.",
            "Tidspunktet er alt over.",
            "That time is in the past. Choose a later one."),
        new(
            "update.original_url",
            "Skriv hele lenken til originalen. Den begynner med https://.",
            "Skriv heile lenka til originalen. Ho byrjar med https://.",
            "Enter the full link to the original, starting with https://."),
        new(
            "update.original_date",
            "Den opprinnelige datoen må være mellom 1990 og i dag.",
            "Den opphavlege datoen må vere mellom 1990 og i dag.",
            "The original date must be between 1990 and today."),
        new("update.withdrawn", "Saken er trukket tilbake.", "Saka er trekt tilbake.", "This update has been withdrawn."),
        new(
            "update.text_redacted",
            "Denne teksten er slettet for godt og kan ikke brukes igjen.",
            "Denne teksten er sletta for godt og kan ikkje brukast att.",
            "This text has been erased permanently and cannot be reused."),
        new(
            "update.not_a_member",
            "Senteret er ikke medlem av nettverket.",
            "Senteret er ikkje medlem av nettverket.",
            "Your centre is not a member of that network."),
        new(
            "update.is_withdrawn",
            "Saken er trukket tilbake. Skriv en ny.",
            "Saka er trekt tilbake. Skriv ei ny.",
            "This update has been withdrawn. Write a new one instead."),
        new(
            "update.is_merged",
            "Saken er slått sammen med en annen. Rett den andre.",
            "Saka er slått saman med ei anna. Rett den andre.",
            "This update has been merged with another. Edit that one instead."),
        new(
            "update.is_published",
            "Saken er allerede publisert.",
            "Saka er alt publisert.",
            "This update has already been published."),
        new(
            "update.title_of_several_lines",
            "Tittelen må stå på én linje.",
            "Tittelen må stå på éi linje.",
            "The title must be on one line."),
        new(
            "update.text_still_stands",
            "Teksten står fortsatt i saken. Ta den ut der først.",
            "Teksten står framleis i saka. Ta han ut der først.",
            "This text still appears in the update. Remove it first."),
        new("update.no_reason", "Skriv hvorfor.", "Skriv kvifor.", "Enter a reason."),
    ];
}
