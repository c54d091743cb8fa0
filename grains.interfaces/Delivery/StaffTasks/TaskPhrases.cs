using NetworkBackend.Consultations;
using NetworkBackend.Restores;

namespace NetworkBackend.StaffTasks;

/// <summary>What the desk and its e-mails say about tasks. The wording can change in any release.</summary>
/// <param name="language"><c>nn</c> or <c>en</c>; any other gives Bokmål.</param>
public sealed class TaskPhrases(string language)
{
    /// <summary>Stands in for the deadline of a task that cannot wait.</summary>
    public string DueAtOnce => this["Med en gang", "Med ein gong", "Right away"];

    /// <summary>What the co-publishers of a withdrawn update should do.</summary>
    public string RemoveSharedCopies => this[
        "Har dere delt teksten eller bildene andre steder, bør dere fjerne dem der også.",
        "Har de delt teksten eller bilda andre stader, bør de fjerne dei der òg.",
        "If you have shared its text or photos elsewhere, please remove them there too."];

    /// <summary>Comes before the new time of an oral hearing.</summary>
    public string HearingIsAt => this["Høringen er", "Høyringa er", "The hearing is on"];

    /// <summary>Says that the deadline of an offer is no reason to put off the call.</summary>
    public string CallNow(string deadline) => this[
        $"Ring nå. Plassen er holdt av til {deadline}.",
        $"Ring no. Plassen er halden av til {deadline}.",
        $"Please call now. The place is held until {deadline}."];

    /// <summary>Says who asks about a joint text, and that it can be finished early.</summary>
    public string LeadAsks(string lead) => this[
        $"{lead} spør. Svar så snart dere kan, for de kan gjøre teksten ferdig før fristen.",
        $"{lead} spør. Svar så snart de kan, for dei kan gjere teksten ferdig før fristen.",
        $"{lead} would like your signature. Please reply soon, as they may finalise the text before the deadline."];

    /// <summary>
    /// Says what to do, or what has happened. It is also an e-mail's subject, so it must make sense without the title.
    /// </summary>
    public string Heading(StaffTask task) => (task.TextKind, task.Type) switch
    {
        (_, TaskTypes.Signature) when task.IsPaused => this[
            "Teksten er gjort ferdig uten signaturen deres",
            "Teksten er gjord ferdig utan signaturen dykkar",
            "The text has been finalised without your signature"],
        _ when task.IsPaused => this[
            "Teksten er gjort ferdig, så dere kan ikke kommentere mer",
            "Teksten er gjord ferdig, så de kan ikkje kommentere meir",
            "The text has been finalised, so comments are closed"],
        (_, TaskTypes.Decided) when task.IsEndOfThread => this[
            "En samtale om den felles teksten er avsluttet",
            "Ein samtale om den felles teksten er avslutta",
            "A thread about the joint text has been resolved"],
        _ when task.IsAskedAgain => this[
            "Teksten er endret. Svar på nytt",
            "Teksten er endra. Svar på nytt",
            "The text has changed. Please confirm your answer"],
        (_, TaskTypes.Answered) when task.TellsOf(TaskEventKind.Objected) => this[
            "Nei til en sak dere publiserer. Les hvorfor",
            "Nei til ei sak de publiserer. Les kvifor",
            "Someone has objected to an update you are publishing"],
        (_, TaskTypes.Answered) when task.TellsOf(TaskEventKind.Declined) => this[
            "Dere har fått nei til saken deres",
            "De har fått nei til saka dykkar",
            "Your invitation to co-publish was declined"],
        (_, TaskTypes.Answered) when task.TellsOf(TaskEventKind.Commented) => this[
            "Dere har fått ja til saken deres, med en kommentar",
            "De har fått ja til saka dykkar, med ein kommentar",
            "Your invitation to co-publish was accepted with a comment"],
        (_, TaskTypes.ResponseAnswered) when task.TellsOf(TaskEventKind.Declined) => this[
            "Dere har fått nei til den felles teksten",
            "De har fått nei til den felles teksten",
            "Your request to sign was declined"],
        (_, TaskTypes.Parties) when task.TellsOf(TaskEventKind.Declined) => this[
            "Noen har trukket seg fra den felles teksten",
            "Nokon har trekt seg frå den felles teksten",
            "A centre has withdrawn from your joint text"],
        (_, TaskTypes.RingFirst) when task.TellsOf(TaskEventKind.Declined) => this[
            "Dere har fått nei til å låne huset. Skriv hvor tilbudet er",
            "De har fått nei til å låne huset. Skriv kvar tilbodet er",
            "The host has declined your offering. Update its location"],
        (_, TaskTypes.Reshaped) when task.TellsOf(TaskEventKind.Cancelled) => this[
            "En aktivitet dere arrangerer, er avlyst",
            "Ein aktivitet de arrangerer, er avlyst",
            "An activity you co-organise has been cancelled"],
        (_, TaskTypes.Reshaped) when task.Events is [.., { Kind: TaskEventKind.Declined }] => this[
            "Dere har fått nei til aktiviteten deres",
            "De har fått nei til aktiviteten dykkar",
            "Your activity invitation was declined"],
        (JointTextKind.OpEd, TaskTypes.Hearing) => this[
            "Velg hvem som skriver kronikken",
            "Vel kven som skriv kronikken",
            "Choose who will write the op-ed"],
        (JointTextKind.OpEd, TaskTypes.Sent) => this["Kronikken er trykt", "Kronikken er trykt", "The op-ed has been printed"],
        (JointTextKind.OpEd, TaskTypes.Section) => this["Skriv på kronikken", "Skriv på kronikken", "Help write the op-ed"],
        (JointTextKind.OpEd, TaskTypes.Signature) => this[
            "Les kronikken og svar", "Les kronikken og svar", "Sign this op-ed?"],
        (JointTextKind.OpEd, TaskTypes.Submission) => this[
            "Send kronikken til avisen, og si fra når den er trykt",
            "Send kronikken til avisa, og sei frå når han er trykt",
            "Send the op-ed to the newspaper, then mark it as printed"],
        (JointTextKind.OralHearing, TaskTypes.Hearing) => this[
            "Vil dere delta i denne muntlige høringen?",
            "Vil de delta i denne munnlege høyringa?",
            "Will you take part in this oral hearing?"],
        (JointTextKind.OralHearing, TaskTypes.Section) => this[
            "Skriv på notatet til høringen",
            "Skriv på notatet til høyringa",
            "Help write the hearing submission"],
        (JointTextKind.OralHearing, TaskTypes.Signature) => this[
            "Les notatet til høringen og svar",
            "Les notatet til høyringa og svar",
            "Sign this hearing submission?"],
        (JointTextKind.OralHearing, TaskTypes.Submission) => this[
            "Lag det ferdige notatet til høringen",
            "Lag det ferdige notatet til høyringa",
            "Finalise the hearing submission"],
        (JointTextKind.OralHearing, TaskTypes.Sending) => this[
            "Notatet er ferdig. Send det, og merk det som sendt",
            "Notatet er ferdig. Send det, og merk det som sendt",
            "Send the final submission, then mark it as sent"],
        _ => Heading(task.Type),
    };

    /// <summary>The usual heading for one of <see cref="TaskTypes"/>; the type itself if it is unknown.</summary>
    public string Heading(string type) => type switch
    {
        TaskTypes.Untold => this[
            "Ring og si fra om en endring eller beskjed",
            "Ring og sei frå om ei endring eller ein beskjed",
            "Call participants to tell them about a change or message"],
        TaskTypes.ReportFindings => this[
            "Sjekk om rapporten har personopplysninger, og publiser den",
            "Sjekk om rapporten har personopplysningar, og publiser han",
            "Check the report for personal data, then publish it"],
        TaskTypes.OrganiserRemoved => this[
            "Dere er fjernet som arrangør av en aktivitet",
            "De er fjerna som arrangør av ein aktivitet",
            "You have been removed as an organiser of an activity"],
        TaskTypes.Duplicate => this[
            "Påmeldt to ganger? Snakk med personen før dere melder av",
            "Påmeld to gonger? Snakk med personen før de melder av",
            "Possible duplicate sign-up. Check with the participant before cancelling"],
        TaskTypes.NeedsChanged => this[
            "Les nye opplysninger fra en deltaker",
            "Les nye opplysningar frå ein deltakar",
            "Read a participant’s updated details"],
        TaskTypes.RingFirst => this[
            "Nettsiden ber folk ringe først. Skriv om det blir noe av, og hvor",
            "Nettsida ber folk ringje først. Skriv om det blir noko av, og kvar",
            "The website says ‘Call first’. Confirm whether this is going ahead, and where"],
        TaskTypes.NamedPartner => this[
            "Dere står som partner. Er det greit?",
            "De står som partnar. Er det greitt?",
            "You are listed as a partner. Do you agree?"],
        TaskTypes.NamedHost => this[
            "Andre inviterer folk til huset deres. Er det greit?",
            "Andre inviterer folk til huset dykkar. Er det greitt?",
            "Your centre is listed as the venue. Do you agree?"],
        TaskTypes.HouseNotNeeded => this[
            "Dette blir ikke hos dere som planlagt",
            "Dette blir ikkje hos dykk som planlagt",
            "This event is no longer being held at your centre"],
        TaskTypes.Unclear => this[
            "Si hvor det er, og hvem som kan komme",
            "Sei kvar det er, og kven som kan kome",
            "Add the location and joining details"],
        TaskTypes.Call => this[
            "Ring og si at det er en ledig plass",
            "Ring og sei at det er ein ledig plass",
            "Call to offer a place"],
        TaskTypes.Unheard => this[
            "Ring dem som ikke har fått e-post",
            "Ring dei som ikkje har fått e-post",
            "Call participants we could not reach by e-mail"],
        TaskTypes.Reshaped => this[
            "En aktivitet dere arrangerer, er endret",
            "Ein aktivitet de arrangerer, er endra",
            "An activity you co-organise has changed"],
        TaskTypes.Invitation => this[
            "Vil dere være med og arrangere?",
            "Vil de vere med og arrangere?",
            "Co-organise this activity?"],
        TaskTypes.PlaceUnknown => this[
            "Vi finner ikke stedet, så folk ser ikke at dere er nær",
            "Vi finn ikkje staden, så folk ser ikkje at de er nær",
            "Add your postcode so that people nearby can find you"],
        TaskTypes.PlaceAmbiguous => this[
            "Flere steder heter det samme som deres",
            "Fleire stader heiter det same som dykkar",
            "There is more than one town with this name. Add your postcode"],
        TaskTypes.Membership => this[
            "Vil dere være med i nettverket?",
            "Vil de vere med i nettverket?",
            "Will you join this network?"],
        TaskTypes.Application => this[
            "Noen søker om å bli med i nettverket",
            "Nokon søkjer om å bli med i nettverket",
            "New application to join your network"],
        TaskTypes.ReplaceKey => this[
            "Bytt API-nøkkelen som en tidligere leder har laget",
            "Byt API-nøkkelen som ein tidlegare leiar har laga",
            "Replace an API key created by a former leader"],
        TaskTypes.ServerTrouble => this[
            "Serveren trenger tilsyn. Kontakt den som drifter den",
            "Tenaren treng tilsyn. Kontakt den som driftar han",
            "The server needs attention. Please contact its operator"],
        TaskTypes.NetworkRemoved => this[
            "Noe dere har delt, er tatt ut av et nettverk",
            "Noko de har delt, er teke ut av eit nettverk",
            "One of your items was removed from a network"],
        TaskTypes.OfferingUnchecked => this[
            "Stemmer dette tilbudet fortsatt?",
            "Stemmer dette tilbodet framleis?",
            "Is this offering still up to date?"],
        TaskTypes.CalendarReview => this[
            "Se over det som er nytt i kalenderen",
            "Sjå over det som er nytt i kalenderen",
            "Review the changes in your calendar"],
        TaskTypes.CalendarFailing => this[
            "Vi får ikke lest kalenderen",
            "Vi får ikkje lese kalenderen",
            "We cannot read your calendar"],
        TaskTypes.HoursInSeason => this[
            "Er dere åpne disse dagene?",
            "Er de opne desse dagane?",
            "Are you open on these days?"],
        TaskTypes.HoursUnchecked => this[
            "Åpningstidene bør sjekkes",
            "Opningstidene bør sjekkast",
            "Check your opening hours"],
        TaskTypes.HoursContact => this[
            "Hvilke kontaktopplysninger er riktige?",
            "Kva kontaktopplysningar er rette?",
            "Which contact details are correct?"],
        TaskTypes.Recommendation => this[
            "Hva vil dere gjøre med anbefalingene?",
            "Kva vil de gjere med tilrådingane?",
            "Respond to the recommendations"],
        TaskTypes.LookAgain => this[
            "Skriv hvordan det har gått med anbefalingene",
            "Skriv korleis det har gått med tilrådingane",
            "Report progress on the recommendations"],
        TaskTypes.Parties => this[
            "Se hvem som er med nå på den felles teksten",
            "Sjå kven som er med no på den felles teksten",
            "The list of centres working on the joint text has changed"],
        TaskTypes.Joined => this[
            "Dere er tatt med på en felles tekst. Les den",
            "De er tekne med på ein felles tekst. Les han",
            "You have been added to a joint text"],
        TaskTypes.Sent => this[
            "Den felles teksten er sendt",
            "Den felles teksten er send",
            "The joint text has been sent"],
        TaskTypes.GivenUp => this[
            "Arbeidet med den felles teksten er gitt opp",
            "Arbeidet med den felles teksten er gitt opp",
            "The joint text has been abandoned"],
        TaskTypes.StatementErased => this[
            "Forbeholdet eller begrunnelsen deres er slettet fra den felles teksten",
            "Atterhaldet eller grunngjevinga dykkar er sletta frå den felles teksten",
            "Your reservation or reasons have been erased from the joint text"],
        TaskTypes.Resumed => this[
            "Arbeidet med den felles teksten er i gang igjen",
            "Arbeidet med den felles teksten er i gang att",
            "Work on the joint text has resumed"],
        TaskTypes.HearingCancelled => this["Høringen er avlyst", "Høyringa er avlyst", "The hearing has been cancelled"],
        TaskTypes.HearingMoved => this[
            "Høringen har fått ny tid",
            "Høyringa har fått ny tid",
            "The hearing has been rescheduled"],
        TaskTypes.Reading => this[
            "Les utkastet, og si hva dere mener",
            "Les utkastet, og sei kva de meiner",
            "Read and comment on the draft"],
        TaskTypes.Finishing => this[
            "Se hvem som står bak teksten, og gjør den ferdig eller gi opp",
            "Sjå kven som står bak teksten, og gjer han ferdig eller gi opp",
            "Review the signatures, then finalise or abandon the text"],
        TaskTypes.Signature => this[
            "Les høringssvaret og svar",
            "Les høyringssvaret og svar",
            "Sign this joint response?"],
        TaskTypes.Section => this[
            "Skriv deres del av høringssvaret",
            "Skriv dykkar del av høyringssvaret",
            "Write your section"],
        TaskTypes.Replaced => this[
            "Noen valgte en annen tekst enn deres. Se over den",
            "Nokon valde ein annan tekst enn dykkar. Sjå over han",
            "Your text was replaced. Review the new version"],
        TaskTypes.Message => this[
            "Ny melding om den felles teksten",
            "Ny melding om den felles teksten",
            "New message about the joint text"],
        TaskTypes.Discussion => this[
            "Svar på forslag og kommentarer",
            "Svar på forslag og kommentarar",
            "Review the feedback"],
        TaskTypes.Signing => this[
            "Når teksten er klar, spør de andre om de står bak den",
            "Når teksten er klar, spør dei andre om dei står bak han",
            "Ask the others to sign when the text is ready"],
        TaskTypes.Findings => this[
            "Sjekk om den felles teksten har personopplysninger",
            "Sjekk om den felles teksten har personopplysningar",
            "Check the joint text for personal data"],
        TaskTypes.Sending => this[
            "Svaret er ferdig. Send det, og merk det som sendt",
            "Svaret er ferdig. Send det, og merk det som sendt",
            "Send the final response, then mark it as sent"],
        TaskTypes.Submission => this["Lag det ferdige svaret", "Lag det ferdige svaret", "Finalise the response"],
        TaskTypes.Hearing => this[
            "Vil dere svare på denne høringen?",
            "Vil de svare på denne høyringa?",
            "Will you respond to this consultation?"],
        TaskTypes.Decided => this[
            "Dere har fått svar på et forslag eller en kommentar",
            "De har fått svar på eit forslag eller ein kommentar",
            "Someone has replied to your suggestion or comment"],
        TaskTypes.ResponseAnswered => this[
            "Dere har fått ja til den felles teksten, med forbehold",
            "De har fått ja til den felles teksten, med atterhald",
            "Your joint text was signed with reservations"],
        RestoreTaskTypes.Check => this[
            "Endringer har gått tapt. Sjekk tider, påmeldinger og saker",
            "Endringar har gått tapt. Sjekk tider, påmeldingar og saker",
            "Recent changes were lost. Check your times, sign-ups and updates"],
        RestoreTaskTypes.Texts => this[
            "Tekst, bilder eller filer er tatt bort. Se over dem",
            "Tekst, bilete eller filer er tekne bort. Sjå over dei",
            "Check the text, photos and files that were taken down"],
        RestoreTaskTypes.ErasedWords => this[
            "Et navn som dere slettet, kan være tilbake. Les saken, og slett teksten",
            "Eit namn som de sletta, kan vere tilbake. Les saka, og slett teksten",
            "A name that you erased may be back. Read the update, and erase its text"],
        RestoreTaskTypes.Contacts => this[
            "Deltakere mangler lenke eller kontaktopplysninger. Snakk med dem",
            "Deltakarar manglar lenke eller kontaktopplysningar. Snakk med dei",
            "Contact participants whose link or contact details were lost"],
        TaskTypes.HeldItem => this[
            "En importert sak venter. Publiser den, eller slett den",
            "Ei importert sak ventar. Publiser henne, eller slett henne",
            "Publish or delete an imported update"],
        TaskTypes.OriginalChanged => this[
            "En sak har noe som mangler i originalen. Sammenlign de to",
            "Ei sak har noko som manglar i originalen. Samanlikn dei to",
            "Compare an update with its changed original"],
        TaskTypes.TranslationOutdated => this[
            "En sak er endret på nettsiden deres. Rett oversettelsen",
            "Ei sak er endra på nettsida dykkar. Rett omsetjinga",
            "An update has changed on your website. Correct its translation"],
        TaskTypes.SimilarUpdates => this[
            "Noe dere har tatt bort, kan stå i andre saker. Se over dem",
            "Noko de har teke bort, kan stå i andre saker. Sjå over dei",
            "Check other updates that may have something you removed"],
        TaskTypes.Failing => this[
            "Vi får ikke hentet nyheter fra en kilde. Sjekk adressen",
            "Vi får ikkje henta nyheiter frå ei kjelde. Sjekk adressa",
            "A news source is not responding. Check its URL"],
        TaskTypes.Silent => this[
            "En nyhetskilde gir ingen nye saker. Sjekk at den virker",
            "Ei nyheitskjelde gjev ingen nye saker. Sjekk at ho verkar",
            "A news source has no new posts. Check that it works"],
        TaskTypes.Stopped => this[
            "En nyhetskilde er borte. Bytt den ut, eller fjern den",
            "Ei nyheitskjelde er borte. Byt henne ut, eller fjern henne",
            "A news source no longer exists. Replace or remove it"],
        TaskTypes.MissingPosts => this[
            "Saker er borte fra nettsiden deres. Skal de bort her også?",
            "Saker er borte frå nettsida dykkar. Skal dei bort her òg?",
            "Posts are missing from your website. Withdraw them here too?"],
        TaskTypes.OnlyComments => this[
            "En nyhetskilde ga kommentarer fra lesere. Trekk dem tilbake, og bytt adressen",
            "Ei nyheitskjelde gav kommentarar frå lesarar. Trekk dei tilbake, og byt adressa",
            "A news source contained readers’ comments. Withdraw them and change its address"],
        TaskTypes.Consent => this["Står dere bak dette?", "Står de bak dette?", "Co-publish this update?"],
        TaskTypes.Changed => this[
            "Nytt innhold. Står dere bak det også?",
            "Nytt innhald. Står de bak det òg?",
            "The update has been revised. Do you still want to co-publish it?"],
        TaskTypes.Answered => this[
            "Dere har fått svar om saken deres",
            "De har fått svar om saka dykkar",
            "New replies to your invitation to co-publish"],
        TaskTypes.Corrected => this[
            "Rettet sak med navnet deres",
            "Retta sak med namnet dykkar",
            "An update you co-publish has been corrected"],
        TaskTypes.Withdrawal => this[
            "En sak dere sto bak, er trukket tilbake",
            "Ei sak de stod bak, er trekt tilbake",
            "An update you co-published has been withdrawn"],
        TaskTypes.CoPublisherRemoved => this[
            "Navnet deres er fjernet fra en sak",
            "Namnet dykkar er fjerna frå ei sak",
            "You have been removed as a co-publisher of an update"],
        TaskTypes.Erasure => this[
            "Bilde eller tekst er slettet fra en sak med navnet deres",
            "Bilde eller tekst er sletta frå ei sak med namnet dykkar",
            "A photo or text has been erased from an update you co-published"],
        TaskTypes.Draft => this[
            "Utkast til en sak. Publiser det, eller slett det",
            "Utkast til ei sak. Publiser det, eller slett det",
            "Publish or delete your draft"],
        _ => type,
    };

    private string this[string bokmal, string nynorsk, string english] => language switch
    {
        "nn" => nynorsk,
        "en" => english,
        _ => bokmal,
    };
}
