using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>What the desk says about consultations and joint responses.</summary>
internal sealed class ResponseMessages : IDeskMessages
{
    public static DeskMessage Left { get; } = new(
        "ute-av-teksten",
        "Dere har trukket dere. De andre får beskjed.",
        "De har trekt dykk. Dei andre får beskjed.",
        "You have left. The others will be told.");

    public static DeskMessage Asked { get; } = new(
        "tekst-spurt",
        "De andre er spurt. Husk å svare selv også.",
        "Dei andre er spurde. Hugs å svare sjølve òg.",
        "The others have been asked. Remember to answer, too.");

    public static DeskMessage Corrected { get; } = new(
        "tekst-rettet",
        "Teksten er rettet. De som svarte på en annen tekst, må svare på nytt.",
        "Teksten er retta. Dei som svara på ein annan tekst, må svare på nytt.",
        "The text is corrected. Those who answered another text must answer again.");

    public static DeskMessage PartErased { get; } = new(
        "tekstdel-slettet",
        "Det du valgte, er slettet for godt. Gjelder det et navn, så søk etter det en gang til.",
        "Det du valde, er sletta for godt. Gjeld det eit namn, så søk etter det ein gong til.",
        "The part that you chose is erased for good. If this is about a name, search for it again.");

    public static DeskMessage StatementErased { get; } = new(
        "uttalelse-slettet",
        "Ordene deres er slettet for godt. Teksten, og om de sa ja eller nei, står igjen.",
        "Orda deira er sletta for godt. Teksten, og om dei sa ja eller nei, står att.",
        "Their words are erased for good. The text remains, and so does their yes or no.");

    public static DeskMessage HeadlineErased { get; } = new(
        "overskrift-slettet",
        "Overskriften er slettet for godt. Teksten står igjen.",
        "Overskrifta er sletta for godt. Teksten står att.",
        "The headline is erased for good. The text remains.");

    public static DeskMessage Answered { get; } =
        new("svart", "Svaret er gitt.", "Svaret er gitt.", "Your answer is recorded.");

    public static DeskMessage SectionMoved { get; } =
        new("del-flyttet", "Delen er flyttet.", "Delen er flytta.", "The section is moved.");

    public static DeskMessage SectionDeleted { get; } = new(
        "del-slettet",
        "Delen er slettet. Du kan hente den tilbake nederst i listen.",
        "Delen er sletta. Du kan hente han tilbake nedst i lista.",
        "The section is deleted. You can bring it back at the bottom of the list.");

    public static DeskMessage Suggested { get; } = new(
        "foreslatt",
        "Forslaget er sendt. Alle som er med, kan lese det.",
        "Forslaget er sendt. Alle som er med, kan lese det.",
        "The suggestion is sent. Everybody who takes part can read it.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "response.not_a_party",
            "De er ikke med lenger. Velg noen andre.",
            "Dei er ikkje med lenger. Vel nokon andre.",
            "They no longer take part. Choose someone else."),
        new(
            "response.file_fixed",
            "Fila er ferdig og skal sendes. Senteret som leder, må åpne teksten igjen først.",
            "Fila er ferdig og skal sendast. Senteret som leier, må opne teksten att først.",
            "The file is finished and is going to be sent. The lead centre must open the text again first."),
        new(
            "submission.file_discarded",
            "Teksten er åpnet igjen siden du hentet fila, så den fila gjelder ikke lenger. Se over teksten, og send den nye fila.",
            "Teksten er opna att sidan du henta fila, så den fila gjeld ikkje lenger. Sjå over teksten, og send den nye fila.",
            "The text was opened again since you got the file, so that file no longer counts. Check the text, and send the new file."),
        new(
            "response.lead_cannot_leave",
            "Dere leder arbeidet. Gi fra dere ledelsen først.",
            "De leier arbeidet. Gi frå dykk leiinga først.",
            "You lead the work. Hand over the lead first."),
        new(
            "consultation.not_your_network",
            "Dere er ikke med i dette nettverket, eller det er avsluttet.",
            "De er ikkje med i dette nettverket, eller det er avslutta.",
            "You are not in this network, or it has ended."),
        new(
            "consultation.deadline_after_hearing",
            "Fristen for å be om å delta må være før høringen. Rett den, eller la feltet stå tomt.",
            "Fristen for å be om å delta må vere før høyringa. Rett han, eller lat feltet stå tomt.",
            "The deadline for asking to take part must be before the hearing. Correct it, or leave it empty."),
        new("consultation.deadline_past", "Fristen har gått ut.", "Fristen har gått ut.", "The deadline has passed."),
        new(
            "consultation.plan_out_of_order",
            "Datoene må komme i rekkefølge: først låses teksten, så er det siste dag for forslag og kommentarer, så siste dag for å signere, og til slutt fristen.",
            "Datoane må kome i rekkjefølgje: først blir teksten låst, så er det siste dag for forslag og kommentarar, så siste dag for å signere, og til slutt fristen.",
            "The dates must be in order: first the text is locked, then comes the last day for suggestions and "
            + "comments, then the last day to sign, and finally the deadline."),
        new(
            "consultation.no_title",
            "Skriv hva det er høring om.",
            "Skriv kva det er høyring om.",
            "Enter what the consultation is about."),
        new("consultation.no_issuer", "Skriv hvem som spør.", "Skriv kven som spør.", "Enter who is asking."),
        new(
            "consultation.document",
            "Adressen må begynne med https://.",
            "Adressa må byrje med https://.",
            "The address must start with https://."),
        new(
            "response.amendments_open",
            "Godta eller avvis alle forslagene først.",
            "Godta eller avvis alle forslaga først.",
            "Accept or reject all suggestions first."),
        new(
            "response.findings_open",
            "Se først på det som kan være personopplysninger.",
            "Sjå først på det som kan vere personopplysningar.",
            "First look at what may be personal data."),
        new(
            "response.not_discussed",
            "Teksten tar ikke imot forslag og kommentarer nå. Det du skrev, står her fortsatt.",
            "Teksten tek ikkje imot forslag og kommentarar no. Det du skreiv, står her framleis.",
            "The text takes no suggestions or comments now. What you wrote is still here."),
        new(
            "response.not_signing",
            "Dere kan ikke signere nå. Se på svaret hvorfor.",
            "De kan ikkje signere no. Sjå på svaret kvifor.",
            "You cannot sign just now. The response’s page says why."),
        new(
            "response.not_frozen",
            "Teksten er åpnet igjen. Lås den først.",
            "Teksten er opna igjen. Lås han først.",
            "The text has been reopened. Lock it first."),
        new(
            "response.is_submitted",
            "Teksten er ferdig og kan ikke endres.",
            "Teksten er ferdig og kan ikkje endrast.",
            "The text is finished and cannot be changed."),
        new(
            "response.not_under_way",
            "Arbeidet med teksten er avsluttet.",
            "Arbeidet med teksten er avslutta.",
            "Work on the text has ended."),
        new(
            "response.not_your_party",
            "Bare de som leder arbeidet, kan ta ut andre. De som har svart eller skrevet noe, må trekke seg selv.",
            "Berre dei som leier arbeidet, kan ta ut andre. Dei som har svart eller skrive noko, må trekkje seg sjølve.",
            "Only the lead centre can take others off. Those who have answered or written something have to leave by themselves."),
        new(
            "response.contributed_meanwhile",
            "Noen skrev noe akkurat nå. Prøv igjen.",
            "Nokon skreiv noko akkurat no. Prøv igjen.",
            "Somebody wrote something just now. Try again."),
        new(
            "response.exists",
            "Noen har allerede begynt på et svar. Åpne høringen på nytt.",
            "Nokon har alt byrja på eit svar. Opne høyringa på nytt.",
            "Someone has already started a response. Open the consultation again."),
        new(
            "consultation.deadline_passed",
            "Fristen har gått ut. Har dere fått lengre frist, retter dere den i høringen først.",
            "Fristen har gått ut. Har de fått lengre frist, rettar de han i høyringa først.",
            "The deadline has passed. If you have been given longer, change it in the consultation first."),
        new("consultation.is_closed", "Høringen er avsluttet.", "Høyringa er avslutta.", "The consultation is closed."),
        new(
            "consultation.being_signed",
            "Sentrene signerer nå, så dette kan ikke endres. Dere kan fortsatt endre fristen.",
            "Sentera signerer no, så dette kan ikkje endrast. De kan framleis endre fristen.",
            "The centres are signing, so this cannot be changed. You can still change the deadline."),
        new(
            "comment.no_open_thread",
            "Noen har avsluttet samtalen. Skriv en ny kommentar.",
            "Nokon har avslutta samtalen. Skriv ein ny kommentar.",
            "Someone has closed this discussion. Write a new comment."),
        new(
            "role.leader_required",
            "Bare ledere kan gjøre dette.",
            "Berre leiarar kan gjere dette.",
            "Only leaders can do this."),
        new("response.no_reason", "Skriv hvorfor.", "Skriv kvifor.", "Say why."),
        new(
            "response.nothing_written",
            "Det er ikke skrevet noe ennå.",
            "Det er ikkje skrive noko enno.",
            "Nothing is written yet."),
        new(
            "response.not_ready",
            "Ikke nok har signert ennå.",
            "Ikkje nok har signert enno.",
            "Not enough have signed yet."),
        new(
            "response.sign_off_over",
            "Tiden for å signere er over.",
            "Tida for å signere er over.",
            "The time for signing is over."),
        new(
            "response.comments_over",
            "Tiden for kommentarer og endringer er over.",
            "Tida for kommentarar og endringar er over.",
            "The time for comments and changes is over."),
        new("section.no_title", "Delen trenger en tittel.", "Delen treng ein tittel.", "The section needs a title."),
        new(
            "verdict.text_changed",
            "Teksten er endret mens du leste. Les den igjen, og svar så.",
            "Teksten er endra medan du las. Les han att, og svar så.",
            "The text changed while you were reading. Read it again, and then answer."),
        new(
            "verdict.no_exception",
            "Skriv hva forbeholdet er.",
            "Skriv kva atterhaldet er.",
            "Say what your reservation is."),
        new(
            "verdict.all_excepted",
            "Dere har unntatt alle delene. Ta bort et kryss, eller svar nei.",
            "De har unnateke alle delane. Ta bort eit kryss, eller svar nei.",
            "You have excepted every section. Untick one, or answer no."),
        new(
            "verdict.words_of_nothing",
            "Du har skrevet et forbehold. Velg «Ja, med et forbehold», eller tøm feltet.",
            "Du har skrive eit atterhald. Vel «Ja, med eit atterhald», eller tøm feltet.",
            "You have written a reservation. Choose ‘Yes, with a reservation’, or empty the field."),
        new(
            "finding.person_required",
            "Dette må en person se på. Logg inn med din egen lenke.",
            "Dette må ein person sjå på. Logg inn med di eiga lenke.",
            "A person needs to look at this. Sign in with your own link."),
        new(
            "finding.others_words",
            "Det står i ordene til et annet senter. De ser på det selv.",
            "Det står i orda til eit anna senter. Dei ser på det sjølve.",
            "It is in another centre’s own words. They will look at it themselves."),
        new(
            "section.too_long",
            "Teksten er for lang. Del den i to.",
            "Teksten er for lang. Del han i to.",
            "The text is too long. Split it in two."),
        new(
            "section.not_contributor",
            "Andre sentre skriver denne delen. Foreslå en endring i stedet.",
            "Andre senter skriv denne delen. Føreslå ei endring i staden.",
            "Other centres write this section. Suggest a change instead."),
        new(
            "response.not_drafting",
            "Teksten er låst. Foreslå en endring i stedet.",
            "Teksten er låst. Føreslå ei endring i staden.",
            "The text is locked. Suggest a change instead."),
        new(
            "response.not_lead",
            "Dette gjør senteret som leder arbeidet.",
            "Dette gjer senteret som leier arbeidet.",
            "The lead centre does this."),
        new(
            "amendment.collides",
            "Noen har endret dette stedet siden. Avvis forslaget, eller vent til det blir foreslått på nytt.",
            "Nokon har endra denne staden sidan. Avvis forslaget, eller vent til det blir føreslått på nytt.",
            "Someone has changed this passage since. Reject the suggestion, or wait until it is suggested again."),
        new(
            "amendment.decided",
            "Noen har allerede svart på forslaget.",
            "Nokon har alt svara på forslaget.",
            "Someone has already answered the suggestion."),
        new(
            "verdict.exceptions_of_nothing",
            "Du har krysset av for deler dere ikke står bak. Velg «Ja, med et forbehold», eller ta bort kryssene.",
            "Du har kryssa av for delar de ikkje står bak. Vel «Ja, med eit atterhald», eller ta bort kryssa.",
            "You have ticked sections that you do not stand behind. Choose ‘Yes, with a reservation’, or untick "
            + "them."),
        new(
            "submission.changed_meanwhile",
            "Svarene, forslagene eller teksten er endret mens du leste. Se over hvem som er med, og prøv igjen.",
            "Svara, forslaga eller teksten er endra medan du las. Sjå over kven som er med, og prøv igjen.",
            "The answers, the suggestions or the text changed while you were reading. Check who is included, and "
            + "try again."),
        new("verdict.none", "Velg hva dere sier.", "Vel kva de seier.", "Choose your answer."),
        new(
            "submission.no_outcome",
            "Velg hva det ble av hvert punkt.",
            "Vel kva det vart av kvart punkt.",
            "Choose what came of each point."),
        new("submission.nothing_asked", "Skriv hva dere ba om.", "Skriv kva de bad om.", "Enter what you asked for."),
        new(
            "submission.published_url",
            "Adressen må begynne med https://.",
            "Adressa må byrje med https://.",
            "The address must start with https://."),
    ];
}
