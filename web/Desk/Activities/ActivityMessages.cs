using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>What the desk says about activities, their minutes and evaluations.</summary>
internal sealed class ActivityMessages : IDeskMessages
{
    public static DeskMessage Published { get; } =
        new("aktivitet-publisert", "Aktiviteten er publisert.", "Aktiviteten er publisert.", "The activity is published.");

    public static DeskMessage Cancelled { get; } = new("aktivitet-avlyst", "Avlyst.", "Avlyst.", "Cancelled.");

    public static DeskMessage Postponed { get; } =
        new("aktivitet-utsatt", "Utsatt, uten ny dato.", "Utsett, utan ny dato.", "Postponed, with no new date.");

    public static DeskMessage Rescheduled { get; } =
        new("aktivitet-flyttet", "Flyttet til ny tid.", "Flytta til ny tid.", "Moved to the new time.");

    public static DeskMessage DayCancelled { get; } =
        new("dag-avlyst", "Én dag er avlyst.", "Éin dag er avlyst.", "One day is cancelled.");

    public static DeskMessage Resumed { get; } = new(
        "aktivitet-gjenopptatt",
        "Den blir noe av likevel.",
        "Han blir noko av likevel.",
        "It takes place after all.");

    public static DeskMessage Declined { get; } = new(
        "ikke-arrangor",
        "Dere har svart nei, og står ikke som arrangør.",
        "De har svart nei, og står ikkje som arrangør.",
        "You have said no, and are not shown as an organiser.");

    public static DeskMessage DeclinedAsHost { get; } = new(
        "ikke-vert",
        "Dere står ikke som arrangør, og vi ber folk ringe først. Kan de låne huset likevel, sier dere ja her.",
        "De står ikkje som arrangør, og vi ber folk ringje først. Kan dei låne huset likevel, seier de ja her.",
        "You are not an organiser, and we ask people to ring first. To lend your centre anyway, agree here.");

    public static DeskMessage Copied { get; } = new(
        "ny-av-denne",
        "Her er den nye. Se over teksten, og publiser den når den er klar.",
        "Her er den nye. Sjå over teksten, og publiser han når han er klar.",
        "Here is the new one. Check the text, and publish it when it is ready.");

    public static DeskMessage LinkReplaced { get; } = new(
        "lenke-byttet",
        "Lagret. Den gamle lenken til personen virker ikke mer. Får ikke personen e-post herfra, så gi hen en ny.",
        "Lagra. Den gamle lenka til personen verkar ikkje meir. Får ikkje personen e-post herifrå, så gi hen ei ny.",
        "Saved. The person’s old link no longer works. If they get no e-mail from here, give them a new one.");

    public static DeskMessage MessageSent { get; } = new(
        "beskjed-sendt",
        "Beskjeden er på vei til alle med e-post.",
        "Beskjeden er på veg til alle med e-post.",
        "The message is on its way to everyone with an e-mail address.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "activity.sign_up_url",
            "Skriv hele nettadressen til påmeldingen.",
            "Skriv heile nettadressa til påmeldinga.",
            "Enter the whole web address for signing up."),
        new(
            "activity.no_such_house",
            "Det senteret er lagt ned. Velg et annet sted.",
            "Det senteret er lagt ned. Vel ein annan stad.",
            "That centre has closed down. Choose another place."),
        new(
            "activity.partner_declined",
            "En av partnerne har sagt nei til å bli nevnt. Ta bort krysset, eller be dem si ja først.",
            "Ein av partnarane har sagt nei til å bli nemnd. Ta bort krysset, eller be dei seie ja først.",
            "One of the partners has said no to being named. Untick them, or ask them to agree first."),
        new(
            "activity.day_was_held",
            "Dager som er holdt, må bli stående. Endre bare dagene som er igjen.",
            "Dagar som er haldne, må bli ståande. Endre berre dagane som er att.",
            "Days that were held have to stay. Change only the days that remain."),
        new(
            "shape.days",
            "Hver dag må ha sin egen dato, og minst én må bli igjen.",
            "Kvar dag må ha sin eigen dato, og minst éin må bli att.",
            "Each day needs its own date, and at least one must stay."),
        new(
            "shape.attended",
            "De som har vært med, beholder plassen. Skriv flere plasser, eller meld av noen først.",
            "Dei som har vore med, beheld plassen. Skriv fleire plassar, eller meld av nokon først.",
            "Those who have attended keep their seats. Enter more seats, or cancel some sign-ups first."),
        new(
            "activity.not_organiser",
            "Senteret deres arrangerer ikke denne aktiviteten. Svar ja på invitasjonen først.",
            "Senteret dykkar arrangerer ikkje denne aktiviteten. Svar ja på invitasjonen først.",
            "Your centre does not organise this activity. Accept the invitation first."),
        new(
            "organiser.has_left",
            "Dere har trukket dere fra aktiviteten. Be dem som arrangerer, om å spørre dere igjen.",
            "De har trekt dykk frå aktiviteten. Be dei som arrangerer, om å spørje dykk igjen.",
            "You have withdrawn from the activity. Ask the organisers to invite you again."),
        new(
            "activity.is_over",
            "Aktiviteten er over og kan ikke endres.",
            "Aktiviteten er over og kan ikkje endrast.",
            "The activity is over and cannot be changed."),
        new(
            "activity.not_proposed",
            "Noen har allerede publisert aktiviteten.",
            "Nokon har alt publisert aktiviteten.",
            "Someone has already published the activity."),
        new(
            "registration.is_over",
            "Personen er meldt av. Meld på personen igjen.",
            "Personen er meld av. Meld på personen igjen.",
            "This person’s sign-up is cancelled. Sign them up again."),
        new(
            "registration.no_seat",
            "Personen er meldt av. Legg til personen nederst på siden.",
            "Personen er meld av. Legg til personen nedst på sida.",
            "This person’s sign-up is cancelled. Add them at the bottom of the page."),
        new(
            "registration.nothing_offered",
            "Plassen er ikke tilbudt lenger.",
            "Plassen er ikkje tilboden lenger.",
            "The seat is no longer on offer."),
        new("evaluation.closed", "Evalueringen er avsluttet.", "Evalueringa er avslutta.", "The evaluation is closed."),
        new(
            "activity.no_time",
            "Skriv når den begynner og slutter.",
            "Skriv når han byrjar og sluttar.",
            "Enter when it starts and ends."),
        new(
            "activity.ends_before",
            "Sluttiden må være etter starttiden.",
            "Sluttida må vere etter starttida.",
            "The end must be after the start."),
        new("activity.not_one_line", "Skriv en tittel.", "Skriv ein tittel.", "Enter a title."),
        new(
            "activity.no_reason",
            "Skriv hvorfor. Alle kan lese det.",
            "Skriv kvifor. Alle kan lese det.",
            "Say why. Anyone can read it."),
        new("activity.no_message", "Skriv beskjeden først.", "Skriv beskjeden først.", "Write the message first."),
        new(
            "activity.not_begun",
            "Aktiviteten har ikke begynt ennå.",
            "Aktiviteten har ikkje byrja enno.",
            "The activity has not started yet."),
        new(
            "shape.no_seats",
            "Skriv hvor mange plasser det er i lokalet.",
            "Skriv kor mange plassar det er i lokalet.",
            "Enter how many seats the room has."),
        new(
            "shape.needs_date",
            "Tiden har allerede vært. Skriv en tid som kommer, og se på årstallet.",
            "Tida har alt vore. Skriv ei tid som kjem, og sjå på årstalet.",
            "That time has passed. Enter one that is to come, and check the year."),
        new(
            "evaluation.code",
            "Koden stemmer ikke. Skriv den som den står på lappen.",
            "Koden stemmer ikkje. Skriv han slik han står på lappen.",
            "That code is not right. Type it as it is on the slip."),
        new(
            "evaluation.answered",
            "Du har allerede svart. Takk!",
            "Du har alt svara. Takk!",
            "You have already answered. Thank you!"),
        new(
            "evaluation.answers",
            "Svar på minst ett spørsmål.",
            "Svar på minst eitt spørsmål.",
            "Answer at least one question."),
        new(
            "evaluation.no_such_words",
            "Ingenting er fjernet. Skriv hele ord, slik de står i svaret.",
            "Ingenting er fjerna. Skriv heile ord, slik dei står i svaret.",
            "Nothing was removed. Type whole words, as the answer has them."),
        new(
            "evaluation.no_such_answer",
            "Noen har endret svaret i mellomtiden. Se hva som står nå, og prøv igjen.",
            "Nokon har endra svaret i mellomtida. Sjå kva som står no, og prøv igjen.",
            "Somebody has changed the answer meanwhile. See what it says now, and try again."),
        new(
            "evaluation.not_begun",
            "Du kan svare når aktiviteten har begynt.",
            "Du kan svare når aktiviteten har byrja.",
            "You can answer once the activity has started."),
        new(
            "activity.has_begun",
            "Aktiviteten har begynt, så det er for sent.",
            "Aktiviteten har byrja, så det er for seint.",
            "The activity has started, so it is too late."),
        new(
            "certificate.after",
            "Beviset kan ikke kreve flere dager enn det er.",
            "Beviset kan ikkje krevje fleire dagar enn det er.",
            "The certificate cannot require more days than there are."),
        new(
            "registration.not_a_day",
            "Aktiviteten er ikke den dagen. Velg en av dagene.",
            "Aktiviteten er ikkje den dagen. Vel ein av dagane.",
            "The activity is not on that day. Choose one of its days."),
        new(
            "activity.session_outside",
            "Programmet må ligge mellom start og slutt. Endre tidene, eller rett programmet lenger nede.",
            "Programmet må liggje mellom start og slutt. Endre tidene, eller rett programmet lenger nede.",
            "The programme must be between the start and the end. Change the times, or correct the programme further down."),
        new(
            "activity.commissioner_organises",
            "Tjenesten som ba om dette, skal ikke se hvem som deltar. Derfor kan den ikke også arrangere.",
            "Tenesta som bad om dette, skal ikkje sjå kven som deltek. Difor kan ho ikkje òg arrangere.",
            "The service that asked for this must not see who takes part, so it cannot also be an organiser."),
        new(
            "activity.commissioner_stays",
            "Folk har meldt seg på og lest at denne tjenesten ikke ser hvem som deltar. La den stå.",
            "Folk har meldt seg på og lese at denne tenesta ikkje ser kven som deltek. La ho stå.",
            "People signed up after reading that this service does not see who takes part. Leave it as it is."),
        new(
            "seats.shares",
            "Det er holdt av flere plasser enn det er.",
            "Det er halde av fleire plassar enn det er.",
            "More seats are set aside than there are."),
        new(
            "activity.time_is_public",
            "Folk har fått vite når det er. Flytt den med «Endre eller avlys», så får de beskjed.",
            "Folk har fått vite når det er. Flytt han med «Endre eller avlys», så får dei beskjed.",
            "People have been told when it is. Use ‘Change or cancel’, and they will hear of the change."),
        new(
            "activity.url",
            "Skriv hele nettadressen til møtet.",
            "Skriv heile nettadressa til møtet.",
            "Enter the whole web address of the meeting."),
        new(
            "seats.fewer",
            "Flere enn det har allerede plass. Gjør det med «Endre eller avlys», så ser du først hvem det gjelder.",
            "Fleire enn det har alt plass. Gjer det med «Endre eller avlys», så ser du først kven det gjeld.",
            "More people than that already have seats. Use ‘Change or cancel’ to see first who is affected."),
        new("shape.year", "Se på årstallet.", "Sjå på årstalet.", "Check the year."),
        new(
            "time.skipped_hour",
            "Den natta blir klokka stilt fram fra 2 til 3, så dette tidspunktet finnes ikke. Skriv en time senere.",
            "Den natta blir klokka stilt fram frå 2 til 3, så dette tidspunktet finst ikkje. Skriv ein time seinare.",
            "The clocks go forward from 02:00 to 03:00 that night, so this time does not exist. Enter an hour later."),
        new(
            "time.doubled_hour",
            "Den natta blir klokka stilt tilbake fra 3 til 2, så dette tidspunktet kommer to ganger. Skriv et tidspunkt før 2 eller fra 3.",
            "Den natta blir klokka stilt tilbake frå 3 til 2, så dette tidspunktet kjem to gonger. Skriv eit tidspunkt før 2 eller frå 3.",
            "The clocks go back from 03:00 to 02:00 that night, so this time comes twice. Enter a time before 02:00 or from 03:00."),
        new(
            "activity.needs_times",
            "Skriv først når den begynner og slutter.",
            "Skriv først når han byrjar og sluttar.",
            "First enter when it starts and ends."),
        new(
            "activity.is_halted",
            "Aktiviteten er utsatt eller avlyst. Velg først hva den skal bli.",
            "Aktiviteten er utsett eller avlyst. Vel først kva han skal bli.",
            "The activity is postponed or cancelled. First choose what should happen to it."),
        new(
            "activity.not_a_centre",
            "Bare sentre arrangerer aktiviteter.",
            "Berre senter arrangerer aktivitetar.",
            "Only centres organise activities."),
        new(
            "shape.date_of_nothing",
            "Ta bort tidspunktet. Det som er utsatt eller avlyst, har ingen dato.",
            "Ta bort tidspunktet. Det som er utsett eller avlyst, har ingen dato.",
            "Remove the time. Something that is postponed or cancelled has no date."),
        new(
            "proceedings.text_redacted",
            "Denne teksten er slettet for godt og kan ikke brukes igjen.",
            "Denne teksten er sletta for godt og kan ikkje brukast att.",
            "This text is erased for good and cannot be used again."),
        new("proceedings.no_question", "Skriv spørsmålet først.", "Skriv spørsmålet først.", "Write the question first."),
        new(
            "proceedings.not_one_line",
            "Skriv en tittel på én linje.",
            "Skriv ein tittel på éi linje.",
            "Enter a title on one line."),
        new(
            "proceedings.too_long",
            "Teksten er for lang. Del den.",
            "Teksten er for lang. Del han.",
            "The text is too long. Split it up."),
    ];
}
