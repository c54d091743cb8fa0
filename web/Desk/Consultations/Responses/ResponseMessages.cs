using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>What the desk says about consultations and joint responses.</summary>
internal sealed class ResponseMessages : IDeskMessages
{
    public static DeskMessage Left { get; } = new(
        "ute-av-teksten",
        "Dere har trukket dere. De andre får beskjed.",
        "De har trekt dykk. Dei andre får beskjed.",
        "You have left this joint text. The others will be notified.");

    public static DeskMessage Asked { get; } = new(
        "tekst-spurt",
        "De andre er spurt. Husk å svare selv også.",
        "Dei andre er spurde. Hugs å svare sjølve òg.",
        "Signatures requested. Remember to submit your own answer too.");

    public static DeskMessage Corrected { get; } = new(
        "tekst-rettet",
        "Teksten er rettet. De som svarte på en annen tekst, må svare på nytt.",
        "Teksten er retta. Dei som svara på ein annan tekst, må svare på nytt.",
        "Text saved. Anyone who replied before this change will need to confirm their answer.");

    public static DeskMessage CommentErased { get; } = new(
        "tekstkommentar-slettet",
        "Kommentaren er slettet for godt.",
        "Kommentaren er sletta for godt.",
        "Comment erased permanently.");

    public static DeskMessage EarlierVersionsErased { get; } = new(
        "tekstversjoner-slettet",
        "De tidligere versjonene er slettet for godt.",
        "Dei tidlegare versjonane er sletta for godt.",
        "Earlier versions erased permanently.");

    public static DeskMessage PartErased { get; } = new(
        "tekstdel-slettet",
        "Det du valgte, er slettet for godt. Gjelder det et navn, så søk etter det en gang til.",
        "Det du valde, er sletta for godt. Gjeld det eit namn, så søk etter det ein gong til.",
        "Erased permanently. If you are removing a name, search for it again.");

    public static DeskMessage StatementErased { get; } = new(
        "uttalelse-slettet",
        "Ordene deres er slettet for godt. Teksten, og om de sa ja eller nei, står igjen.",
        "Orda deira er sletta for godt. Teksten, og om dei sa ja eller nei, står att.",
        "Their statement has been erased permanently. The text and their answer have not changed.");

    public static DeskMessage HeadlineErased { get; } = new(
        "overskrift-slettet",
        "Overskriften er slettet for godt. Teksten står igjen.",
        "Overskrifta er sletta for godt. Teksten står att.",
        "Headline erased permanently. The text has not changed.");

    public static DeskMessage Answered { get; } =
        new("svart", "Svaret er gitt.", "Svaret er gitt.", "Answer submitted.");

    public static DeskMessage SectionMoved { get; } =
        new("del-flyttet", "Delen er flyttet.", "Delen er flytta.", "Section moved.");

    public static DeskMessage SectionDeleted { get; } = new(
        "del-slettet",
        "Delen er slettet. Du kan hente den tilbake nederst i listen.",
        "Delen er sletta. Du kan hente han tilbake nedst i lista.",
        "Section deleted. You can restore it at the bottom of the list.");

    public static DeskMessage Suggested { get; } = new(
        "foreslatt",
        "Forslaget er sendt. Alle som er med, kan lese det.",
        "Forslaget er sendt. Alle som er med, kan lese det.",
        "Suggestion sent. Everyone working on the text can see it.");

    public static DeskMessage SuggestedAsOne { get; } = new(
        "foreslatt-samlet",
        "Forslaget er sendt. Endringene ble ett forslag, fordi de hører sammen eller er svært mange.",
        "Forslaget er sendt. Endringane vart eitt forslag, fordi dei høyrer saman eller er svært mange.",
        "Your changes were sent as one suggestion because they are either related or too numerous to list separately.");

    public static DeskMessage SuggestedSeveral { get; } = new(
        "foreslatt-flere",
        "Forslagene er sendt, ett for hvert avsnitt du endret.",
        "Forslaga er sende, eitt for kvart avsnitt du endra.",
        "Suggestions sent, one for each paragraph you changed.");

    public static DeskMessage SuggestionAccepted { get; } = new(
        "forslag-godtatt",
        "Forslaget er godtatt, og teksten er oppdatert.",
        "Forslaget er godteke, og teksten er oppdatert.",
        "Suggestion accepted. The text is up to date.");

    public static DeskMessage SuggestionRejected { get; } = new(
        "forslag-avvist",
        "Forslaget er avvist.",
        "Forslaget er avvist.",
        "Suggestion rejected.");

    public static DeskMessage AskedForFeedback { get; } = new(
        "tekst-innspill",
        "De andre er bedt om innspill.",
        "Dei andre er bedne om innspel.",
        "Feedback requested.");

    public static DeskMessage Begun { get; } = new(
        "tekst-begynt",
        "Dere er i gang med teksten.",
        "De er i gang med teksten.",
        "Joint text created.");

    public static DeskMessage SavedWithoutHeading { get; } = new(
        "tekst-uten-tittel",
        "Teksten er lagret. Overskriften øverst er tatt bort, fordi tittelen kommer med av seg selv.",
        "Teksten er lagra. Overskrifta øvst er teken bort, fordi tittelen kjem med av seg sjølv.",
        "Text saved. The first heading was removed because the title is added automatically.");

    public static DeskMessage AskedForFeedbackWithoutHeading { get; } = new(
        "tekst-innspill-uten-tittel",
        "De andre er bedt om innspill. Overskriften øverst er tatt bort, fordi tittelen kommer med av seg selv.",
        "Dei andre er bedne om innspel. Overskrifta øvst er teken bort, fordi tittelen kjem med av seg sjølv.",
        "Feedback requested. The first heading was removed because the title is added automatically.");

    public static DeskMessage AskedWithoutHeading { get; } = new(
        "tekst-spurt-uten-tittel",
        "De andre er spurt. Husk å svare selv også. Overskriften øverst er tatt bort, fordi tittelen kommer med av seg selv.",
        "Dei andre er spurde. Hugs å svare sjølve òg. Overskrifta øvst er teken bort, fordi tittelen kjem med av seg sjølv.",
        "Signatures requested. Remember to submit your own answer too. The first heading was removed because the title is added automatically.");

    public static DeskMessage TextSaved { get; } = new(
        "tekst-lagret",
        "Teksten er lagret.",
        "Teksten er lagra.",
        "Text saved.");

    public static DeskMessage DetailsSaved { get; } = new(
        "tekst-opplysninger",
        "Opplysningene er lagret.",
        "Opplysningane er lagra.",
        "Details saved.");

    public static DeskMessage FindingConfirmed { get; } = new(
        "tekst-kan-sta",
        "Du har sagt at dette kan stå.",
        "Du har sagt at dette kan stå.",
        "Passage approved for publication.");

    public static DeskMessage Finished { get; } = new(
        "tekst-ferdig",
        "Dere har gjort teksten ferdig.",
        "De har gjort teksten ferdig.",
        "Text finalised.");

    public static DeskMessage MarkedSent { get; } = new(
        "tekst-sendt",
        "Teksten er merket som sendt.",
        "Teksten er merkt som send.",
        "Marked as sent.");

    public static DeskMessage ReceiptSaved { get; } = new(
        "tekst-kvittering",
        "Kvitteringen og resultatet er lagret.",
        "Kvitteringa og resultatet er lagra.",
        "Receipt and outcome saved.");

    public static DeskMessage Declined { get; } = new(
        "tekst-avstatt",
        "De andre sentrene ser nå at dere står over.",
        "Dei andre sentera ser no at de står over.",
        "The other centres can now see that you are not taking part.");

    public static DeskMessage Reconsidered { get; } = new(
        "tekst-likevel",
        "Dere står ikke over lenger.",
        "De står ikkje over lenger.",
        "You have opted back in.");

    public static DeskMessage Abandoned { get; } = new(
        "tekst-gitt-opp",
        "Dere har lagt bort teksten.",
        "De har lagt bort teksten.",
        "Text abandoned.");

    public static DeskMessage Reopened { get; } = new(
        "tekst-apnet",
        "Dere kan arbeide med teksten igjen.",
        "De kan arbeide med teksten att.",
        "Text reopened.");

    public static DeskMessage PartiesAdded { get; } = new(
        "tekst-flere-med",
        "De du valgte, er med nå, og kan lese teksten.",
        "Dei du valde, er med no, og kan lese teksten.",
        "Organisations invited. They can now read the text.");

    public static DeskMessage HandedOver { get; } = new(
        "tekst-overlatt",
        "Dere har gitt fra dere ledelsen.",
        "De har gitt frå dykk leiinga.",
        "You have handed over the lead.");

    public static DeskMessage SpeakersSaved { get; } = new(
        "tekst-ordet",
        "Du har lagret hvem som har ordet.",
        "Du har lagra kven som har ordet.",
        "Speakers saved.");

    public static DeskMessage PartyRemoved { get; } = new(
        "tekst-tatt-ut",
        "De er tatt ut, og ser ikke teksten lenger.",
        "Dei er tekne ut, og ser ikkje teksten lenger.",
        "Organisation removed. It can no longer see the text.");

    public static DeskMessage Dismissed { get; } = new(
        "tekst-sett",
        "Beskjeden er fjernet.",
        "Beskjeden er fjerna.",
        "Notice dismissed.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "response.not_a_party",
            "De er ikke med lenger. Velg noen andre.",
            "Dei er ikkje med lenger. Vel nokon andre.",
            "That organisation has withdrawn. Choose another one."),
        new(
            "response.file_fixed",
            "Fila er ferdig og skal sendes. Senteret som leder, må åpne teksten igjen først.",
            "Fila er ferdig og skal sendast. Senteret som leier, må opne teksten att først.",
            "The file has been finalised and is about to be sent. The lead needs to reopen the text first."),
        new(
            "submission.file_discarded",
            "Teksten er åpnet igjen siden du hentet fila, så den fila gjelder ikke lenger. Se over teksten, og send den nye fila.",
            "Teksten er opna att sidan du henta fila, så den fila gjeld ikkje lenger. Sjå over teksten, og send den nye fila.",
            "The text has been reopened since you downloaded that file. Check the text and send the new file."),
        new(
            "response.lead_cannot_leave",
            "Dere leder arbeidet. Gi fra dere ledelsen først.",
            "De leier arbeidet. Gi frå dykk leiinga først.",
            "You are the lead. Hand over to another centre before you leave."),
        new(
            "consultation.not_your_network",
            "Dere er ikke med i dette nettverket, eller det er avsluttet.",
            "De er ikkje med i dette nettverket, eller det er avslutta.",
            "You are not a member of this network, or it has closed."),
        new(
            "consultation.deadline_after_hearing",
            "Fristen for å be om å delta må være før høringen. Rett den, eller la feltet stå tomt.",
            "Fristen for å be om å delta må vere før høyringa. Rett han, eller lat feltet stå tomt.",
            "The registration deadline must be before the hearing. Change it or leave it blank."),
        new("consultation.deadline_past", "Fristen har gått ut.", "Fristen har gått ut.", "The deadline has passed."),
        new(
            "consultation.no_title",
            "Skriv hva det er høring om.",
            "Skriv kva det er høyring om.",
            "Enter the subject of the consultation."),
        new("consultation.no_issuer", "Skriv hvem som spør.", "Skriv kven som spør.", "Enter the name of the body that issued the consultation."),
        new(
            "consultation.document",
            "Adressen må begynne med https://.",
            "Adressa må byrje med https://.",
            "The address must start with https://."),
        new(
            "response.findings_open",
            "Se først på det som kan være personopplysninger.",
            "Sjå først på det som kan vere personopplysningar.",
            "Review the flagged personal data first."),
        new(
            "response.not_discussed",
            "Teksten tar ikke imot forslag og kommentarer nå. Det du skrev, står her fortsatt.",
            "Teksten tek ikkje imot forslag og kommentarar no. Det du skreiv, står her framleis.",
            "Suggestions and comments are now closed. Your text has been kept."),
        new(
            "response.not_signing",
            "Dere kan ikke signere nå. Se på svaret hvorfor.",
            "De kan ikkje signere no. Sjå på svaret kvifor.",
            "Signing is not open. The status panel shows why."),
        new(
            "response.is_submitted",
            "Teksten er ferdig og kan ikke endres.",
            "Teksten er ferdig og kan ikkje endrast.",
            "The text has been finalised and cannot be changed."),
        new(
            "response.not_under_way",
            "Arbeidet med teksten er avsluttet.",
            "Arbeidet med teksten er avslutta.",
            "Work on this text has ended."),
        new(
            "response.not_your_party",
            "Bare de som leder arbeidet, kan ta ut andre. De som har svart eller skrevet noe, må trekke seg selv.",
            "Berre dei som leier arbeidet, kan ta ut andre. Dei som har svart eller skrive noko, må trekkje seg sjølve.",
            "Only the lead can remove an organisation, and only if it has not replied or contributed."),
        new(
            "response.contributed_meanwhile",
            "Noen skrev noe akkurat nå. Prøv igjen.",
            "Nokon skreiv noko akkurat no. Prøv igjen.",
            "Someone has just made a change. Try again."),
        new(
            "response.exists",
            "Noen har allerede begynt på et svar. Åpne høringen på nytt.",
            "Nokon har alt byrja på eit svar. Opne høyringa på nytt.",
            "Someone has already started a response. Reload the page."),
        new(
            "consultation.deadline_passed",
            "Fristen har gått ut. Har dere fått lengre frist, retter dere den i høringen først.",
            "Fristen har gått ut. Har de fått lengre frist, rettar de han i høyringa først.",
            "The deadline has passed. If you have an extension, edit the consultation first."),
        new("consultation.is_closed", "Høringen er avsluttet.", "Høyringa er avslutta.", "The consultation is closed."),
        new(
            "comment.no_open_thread",
            "Noen har allerede avsluttet samtalen. Et svar åpner den igjen.",
            "Nokon har alt avslutta samtalen. Eit svar opnar han att.",
            "Someone has already resolved this thread. A reply will reopen it."),
        new(
            "role.leader_required",
            "Bare ledere kan gjøre dette.",
            "Berre leiarar kan gjere dette.",
            "Only leaders can do this."),
        new("response.no_reason", "Skriv hvorfor.", "Skriv kvifor.", "Enter a reason."),
        new(
            "response.nothing_written",
            "Det er ikke skrevet noe ennå.",
            "Det er ikkje skrive noko enno.",
            "Nothing has been written yet."),
        new(
            "response.not_ready",
            "Ikke nok har signert ennå.",
            "Ikkje nok har signert enno.",
            "There are not enough signatures yet."),
        new("section.no_title", "Delen trenger en tittel.", "Delen treng ein tittel.", "The section needs a title."),
        new(
            "verdict.text_changed",
            "Teksten er endret mens du leste. Les den igjen, og svar så.",
            "Teksten er endra medan du las. Les han att, og svar så.",
            "The text changed while you were reading it. Review it before you submit your answer."),
        new(
            "verdict.no_exception",
            "Skriv hva forbeholdet er.",
            "Skriv kva atterhaldet er.",
            "Explain your reservations."),
        new(
            "verdict.all_excepted",
            "Dere har unntatt alle delene. Ta bort et kryss, eller svar nei.",
            "De har unnateke alle delane. Ta bort eit kryss, eller svar nei.",
            "You have excluded every section. Untick one, or choose ‘No’."),
        new(
            "verdict.words_of_nothing",
            "Du har skrevet et forbehold. Velg «Ja, med et forbehold», eller tøm feltet.",
            "Du har skrive eit atterhald. Vel «Ja, med eit atterhald», eller tøm feltet.",
            "You have described your reservations. Choose ‘Yes, with reservations’, or clear the field."),
        new(
            "finding.person_required",
            "Dette må en person se på. Logg inn med din egen lenke.",
            "Dette må ein person sjå på. Logg inn med di eiga lenke.",
            "This needs to be reviewed by a member of staff. Sign in with your own link."),
        new(
            "finding.others_words",
            "Det står i ordene til et annet senter. De ser på det selv.",
            "Det står i orda til eit anna senter. Dei ser på det sjølve.",
            "This is part of another centre’s statement, so they need to review it."),
        new(
            "section.too_long",
            "Teksten er for lang. Del den i to.",
            "Teksten er for lang. Del han i to.",
            "The text is too long. Split it in two."),
        new(
            "section.not_contributor",
            "Andre sentre skriver denne delen. Foreslå en endring i stedet.",
            "Andre senter skriv denne delen. Føreslå ei endring i staden.",
            "Only this section’s authors can edit it. Suggest a change instead."),
        new(
            "response.not_drafting",
            "Teksten er låst. Foreslå en endring i stedet.",
            "Teksten er låst. Føreslå ei endring i staden.",
            "The text is locked. Suggest a change instead."),
        new(
            "response.not_lead",
            "Dette gjør senteret som leder arbeidet.",
            "Dette gjer senteret som leier arbeidet.",
            "Only the lead can do this."),
        new(
            "amendment.collides",
            "Noen har endret dette stedet siden. Skriv ordlyden du vil ha under forslaget, eller avvis det.",
            "Nokon har endra denne staden sidan. Skriv ordlyden du vil ha under forslaget, eller avvis det.",
            "This passage has changed since the suggestion was made. Enter your wording below the suggestion, or reject it."),
        new(
            "amendment.decided",
            "Forslaget er allerede avgjort eller trukket.",
            "Forslaget er alt avgjort eller trekt.",
            "This suggestion has already been accepted, rejected or withdrawn."),
        new(
            "verdict.exceptions_of_nothing",
            "Du har krysset av for deler dere ikke står bak. Velg «Ja, med et forbehold», eller ta bort kryssene.",
            "Du har kryssa av for delar de ikkje står bak. Vel «Ja, med eit atterhald», eller ta bort kryssa.",
            "You have ticked sections to exclude. Choose ‘Yes, with reservations’, or untick them."),
        new(
            "submission.changed_meanwhile",
            "Svarene, forslagene eller teksten er endret mens du leste. Se over hvem som er med, og prøv igjen.",
            "Svara, forslaga eller teksten er endra medan du las. Sjå over kven som er med, og prøv igjen.",
            "The answers, suggestions or text changed while you were viewing this page. Check the summary and try again."),
        new("verdict.none", "Velg hva dere sier.", "Vel kva de seier.", "Choose your answer."),
        new(
            "submission.no_outcome",
            "Velg hva det ble av hvert punkt.",
            "Vel kva det vart av kvart punkt.",
            "Choose an outcome for each point."),
        new("submission.nothing_asked", "Skriv hva dere ba om.", "Skriv kva de bad om.", "Enter what you asked for."),
        new(
            "submission.published_url",
            "Adressen må begynne med https://.",
            "Adressa må byrje med https://.",
            "The address must start with https://."),
    ];
}
