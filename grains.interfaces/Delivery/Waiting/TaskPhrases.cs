using NetworkBackend.Consultations;
using NetworkBackend.Restores;

namespace NetworkBackend.Waiting;

/// <summary>What the desk and its e-mails say about tasks. The wording can change in any release.</summary>
/// <param name="language"><c>nn</c> or <c>en</c>; any other gives Bokmål.</param>
public sealed class TaskPhrases(string language)
{
    /// <summary>Stands in for the deadline of a task that cannot wait.</summary>
    public string DueAtOnce => this["Med en gang", "Med ein gong", "At once"];

    /// <summary>Comes before the new time of an oral hearing.</summary>
    public string HearingIsAt => this["Høringen er", "Høyringa er", "The hearing is on"];

    /// <summary>Says who asks about a joint text, and that it can be finished early.</summary>
    public string LeadAsks(string lead) => this[
        $"{lead} spør. Svar så snart dere kan, for de kan gjøre teksten ferdig før fristen.",
        $"{lead} spør. Svar så snart de kan, for dei kan gjere teksten ferdig før fristen.",
        $"{lead} is asking. Answer as soon as you can, because they may finish the text before the deadline."];

    /// <summary>
    /// Says what to do, or what has happened. It is also an e-mail's subject, so it must make sense without the title.
    /// </summary>
    public string Heading(WaitingTask task) => (task.TextKind, task.Type) switch
    {
        _ when task.IsAskedAgain => this[
            "Teksten er endret. Svar på nytt",
            "Teksten er endra. Svar på nytt",
            "The text has changed. Answer again"],
        (JointTextKind.OpEd, WaitingTypes.Hearing) => this[
            "Velg hvem som skriver kronikken",
            "Vel kven som skriv kronikken",
            "Choose who writes the op-ed"],
        (JointTextKind.OpEd, WaitingTypes.Sent) => this["Kronikken er trykt", "Kronikken er trykt", "The op-ed is printed"],
        (JointTextKind.OpEd, WaitingTypes.Section) => this["Skriv på kronikken", "Skriv på kronikken", "Help write the op-ed"],
        (JointTextKind.OpEd, WaitingTypes.Signature) => this[
            "Les kronikken og svar", "Les kronikken og svar", "Read the op-ed and answer"],
        (JointTextKind.OpEd, WaitingTypes.Submission) => this[
            "Send kronikken til avisen, og si fra når den er trykt",
            "Send kronikken til avisa, og sei frå når han er trykt",
            "Send the op-ed to the newspaper, and say when it is printed"],
        (JointTextKind.OralHearing, WaitingTypes.Hearing) => this[
            "Vil dere delta i denne muntlige høringen?",
            "Vil de delta i denne munnlege høyringa?",
            "Will you take part in this oral hearing?"],
        (JointTextKind.OralHearing, WaitingTypes.Section) => this[
            "Skriv på notatet til høringen",
            "Skriv på notatet til høyringa",
            "Help write the notes for the hearing"],
        (JointTextKind.OralHearing, WaitingTypes.Signature) => this[
            "Les notatet til høringen og svar",
            "Les notatet til høyringa og svar",
            "Read the notes for the hearing and answer"],
        (JointTextKind.OralHearing, WaitingTypes.Submission) => this[
            "Lag det ferdige notatet til høringen",
            "Lag det ferdige notatet til høyringa",
            "Finish the notes for the hearing"],
        (JointTextKind.OralHearing, WaitingTypes.Sending) => this[
            "Notatet er ferdig. Send det, og merk det som sendt",
            "Notatet er ferdig. Send det, og merk det som sendt",
            "The notes are ready. Send them, and mark them as sent"],
        _ => Heading(task.Type),
    };

    /// <summary>The usual heading for one of <see cref="WaitingTypes"/>; the type itself if it is unknown.</summary>
    public string Heading(string type) => type switch
    {
        WaitingTypes.Untold => this[
            "Ring og si fra om en endring",
            "Ring og sei frå om ei endring",
            "Ring to tell people about a change"],
        WaitingTypes.Duplicate => this[
            "Påmeldt to ganger? Snakk med personen før dere melder av",
            "Påmeld to gonger? Snakk med personen før de melder av",
            "Signed up twice? Talk to them before you cancel either"],
        WaitingTypes.RingFirst => this[
            "Nettsiden ber folk ringe først. Skriv om det blir noe av, og hvor",
            "Nettsida ber folk ringje først. Skriv om det blir noko av, og kvar",
            "The website tells people to ring first. Say whether it goes ahead, and where"],
        WaitingTypes.NamedPartner => this[
            "Dere står som partner. Er det greit?",
            "De står som partnar. Er det greitt?",
            "You are named as a partner. Is that all right?"],
        WaitingTypes.NamedHost => this[
            "Andre inviterer folk til huset deres. Er det greit?",
            "Andre inviterer folk til huset dykkar. Er det greitt?",
            "Others invite people to your centre. Is that all right?"],
        WaitingTypes.HouseNotNeeded => this[
            "Dette blir ikke hos dere som planlagt",
            "Dette blir ikkje hos dykk som planlagt",
            "This will not be at your centre as planned"],
        WaitingTypes.Unclear => this[
            "Si hvor det er, og hvem som kan komme",
            "Sei kvar det er, og kven som kan kome",
            "Say where it is, and who can come"],
        WaitingTypes.Call => this[
            "Ring og si at det er en ledig plass",
            "Ring og sei at det er ein ledig plass",
            "Ring to say that a seat is free"],
        WaitingTypes.Unheard => this[
            "Ring dem som ikke har fått e-post",
            "Ring dei som ikkje har fått e-post",
            "Ring those who did not get the e-mail"],
        WaitingTypes.Reshaped => this[
            "En aktivitet dere arrangerer, er endret",
            "Ein aktivitet de arrangerer, er endra",
            "An activity that you organise has changed"],
        WaitingTypes.Invitation => this[
            "Vil dere være med og arrangere?",
            "Vil de vere med og arrangere?",
            "Will you help to organise this?"],
        WaitingTypes.PlaceUnknown => this[
            "Vi finner ikke stedet, så folk ser ikke at dere er nær",
            "Vi finn ikkje staden, så folk ser ikkje at de er nær",
            "We cannot find the place, so people do not see that you are near"],
        WaitingTypes.PlaceAmbiguous => this[
            "Flere steder heter det samme som deres",
            "Fleire stader heiter det same som dykkar",
            "Several places have the same name as yours"],
        WaitingTypes.Membership => this[
            "Vil dere være med i nettverket?",
            "Vil de vere med i nettverket?",
            "Will you join the network?"],
        WaitingTypes.Application => this[
            "Noen søker om å bli med i nettverket",
            "Nokon søkjer om å bli med i nettverket",
            "Someone has applied to join the network"],
        WaitingTypes.NetworkRemoved => this[
            "Noe dere har delt, er tatt ut av et nettverk",
            "Noko de har delt, er teke ut av eit nettverk",
            "Something that you shared was removed from a network"],
        WaitingTypes.OfferingUnchecked => this[
            "Stemmer dette tilbudet fortsatt?",
            "Stemmer dette tilbodet framleis?",
            "Are this offering’s details still right?"],
        WaitingTypes.HoursInSeason => this[
            "Er dere åpne disse dagene?",
            "Er de opne desse dagane?",
            "Are you open on these days?"],
        WaitingTypes.HoursUnchecked => this[
            "Åpningstidene bør sjekkes",
            "Opningstidene bør sjekkast",
            "The opening hours need checking"],
        WaitingTypes.HoursContact => this[
            "Hvilke kontaktopplysninger er riktige?",
            "Kva kontaktopplysningar er rette?",
            "Which contact details are right?"],
        WaitingTypes.Recommendation => this[
            "Hva vil dere gjøre med anbefalingene?",
            "Kva vil de gjere med tilrådingane?",
            "What will you do about the recommendations?"],
        WaitingTypes.LookAgain => this[
            "Skriv hvordan det har gått med anbefalingene",
            "Skriv korleis det har gått med tilrådingane",
            "Record what became of the recommendations"],
        WaitingTypes.Parties => this[
            "Se hvem som er med nå på den felles teksten",
            "Sjå kven som er med no på den felles teksten",
            "See who takes part in the joint text now"],
        WaitingTypes.Joined => this[
            "Dere er tatt med på en felles tekst. Les den",
            "De er tekne med på ein felles tekst. Les han",
            "You have been added to a joint text. Read it"],
        WaitingTypes.Sent => this[
            "Den felles teksten er sendt",
            "Den felles teksten er send",
            "The joint text has been sent"],
        WaitingTypes.GivenUp => this[
            "Arbeidet med den felles teksten er gitt opp",
            "Arbeidet med den felles teksten er gitt opp",
            "Work on the joint text was given up"],
        WaitingTypes.Resumed => this[
            "Arbeidet med den felles teksten er i gang igjen",
            "Arbeidet med den felles teksten er i gang att",
            "Work on the joint text has resumed"],
        WaitingTypes.HearingCancelled => this["Høringen er avlyst", "Høyringa er avlyst", "The hearing is cancelled"],
        WaitingTypes.HearingMoved => this[
            "Høringen har fått ny tid",
            "Høyringa har fått ny tid",
            "The hearing has a new time"],
        WaitingTypes.Reading => this[
            "Les utkastet, og si hva dere mener",
            "Les utkastet, og sei kva de meiner",
            "Read the draft, and say what you think"],
        WaitingTypes.Finishing => this[
            "Se hvem som står bak teksten, og gjør den ferdig eller gi opp",
            "Sjå kven som står bak teksten, og gjer han ferdig eller gi opp",
            "See who stands behind the text, and finish it or give up"],
        WaitingTypes.Signature => this[
            "Les høringssvaret og svar",
            "Les høyringssvaret og svar",
            "Read the joint response and answer"],
        WaitingTypes.Section => this[
            "Skriv deres del av høringssvaret",
            "Skriv dykkar del av høyringssvaret",
            "Write your section of the joint response"],
        WaitingTypes.Replaced => this[
            "Noen valgte en annen tekst enn deres. Se over den",
            "Nokon valde ein annan tekst enn dykkar. Sjå over han",
            "Someone chose another text over yours. Look it over"],
        WaitingTypes.Discussion => this[
            "Svar på forslag og kommentarer",
            "Svar på forslag og kommentarar",
            "Reply to suggestions and comments"],
        WaitingTypes.Signing => this[
            "Når teksten er klar, spør de andre om de står bak den",
            "Når teksten er klar, spør dei andre om dei står bak han",
            "When the text is ready, ask the others whether they stand behind it"],
        WaitingTypes.Findings => this[
            "Sjekk om den felles teksten har personopplysninger",
            "Sjekk om den felles teksten har personopplysningar",
            "Check the joint text for personal data"],
        WaitingTypes.Sending => this[
            "Svaret er ferdig. Send det, og merk det som sendt",
            "Svaret er ferdig. Send det, og merk det som sendt",
            "The response is ready. Send it, and mark it as sent"],
        WaitingTypes.Submission => this["Lag det ferdige svaret", "Lag det ferdige svaret", "Finish the response"],
        WaitingTypes.Hearing => this[
            "Vil dere svare på denne høringen?",
            "Vil de svare på denne høyringa?",
            "Will you respond to this consultation?"],
        WaitingTypes.Decided => this[
            "Dere har fått svar på et forslag eller en kommentar",
            "De har fått svar på eit forslag eller ein kommentar",
            "Your suggestion or comment has been answered"],
        RestoreTaskTypes.Check => this[
            "Endringer har gått tapt. Sjekk tider, påmeldinger og saker",
            "Endringar har gått tapt. Sjekk tider, påmeldingar og saker",
            "Changes were lost. Check times, sign-ups and updates"],
        RestoreTaskTypes.Texts => this[
            "Noen tekster har gått tapt. Skriv dem på nytt",
            "Nokre tekstar har gått tapt. Skriv dei på nytt",
            "Some texts were lost. Write them again"],
        RestoreTaskTypes.Contacts => this[
            "Deltakere mangler lenke eller kontaktopplysninger. Snakk med dem",
            "Deltakarar manglar lenke eller kontaktopplysningar. Snakk med dei",
            "Participants lack a link or contact details. Talk to them"],
        WaitingTypes.HeldItem => this[
            "En importert sak venter. Publiser den, eller slett den",
            "Ei importert sak ventar. Publiser henne, eller slett henne",
            "An imported update is waiting. Publish it or delete it"],
        WaitingTypes.Failing => this[
            "Vi får ikke hentet nyheter fra en kilde. Sjekk adressen",
            "Vi får ikkje henta nyheiter frå ei kjelde. Sjekk adressa",
            "We cannot fetch news from a source. Check its address"],
        WaitingTypes.Silent => this[
            "En nyhetskilde har vært stille lenge. Sjekk at den virker",
            "Ei nyheitskjelde har vore stille lenge. Sjekk at ho verkar",
            "A news source has been quiet for a long time. Check that it works"],
        WaitingTypes.Stopped => this[
            "En nyhetskilde er borte. Bytt den ut, eller fjern den",
            "Ei nyheitskjelde er borte. Byt henne ut, eller fjern henne",
            "A news source is gone. Replace it or remove it"],
        WaitingTypes.Consent => this["Står dere bak dette?", "Står de bak dette?", "Do you stand behind this?"],
        WaitingTypes.Changed => this[
            "Nytt innhold. Står dere bak det også?",
            "Nytt innhald. Står de bak det òg?",
            "New content. Do you stand behind that too?"],
        WaitingTypes.Answered => this[
            "Dere har fått svar om saken deres",
            "De har fått svar om saka dykkar",
            "You have an answer about your update"],
        WaitingTypes.Corrected => this[
            "Rettet sak med navnet deres",
            "Retta sak med namnet dykkar",
            "A corrected update with your name on it"],
        WaitingTypes.Draft => this[
            "Utkast til en sak. Publiser det, eller slett det",
            "Utkast til ei sak. Publiser det, eller slett det",
            "A draft update. Publish it or delete it"],
        _ => type,
    };

    private string this[string bokmal, string nynorsk, string english] => language switch
    {
        "nn" => nynorsk,
        "en" => english,
        _ => bokmal,
    };
}
