using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>What the desk says about activities, their minutes and evaluations.</summary>
internal sealed class ActivityMessages : IDeskMessages
{
    public static DeskMessage Published { get; } =
        new("aktivitet-publisert", "Aktiviteten er publisert.", "Aktiviteten er publisert.", "Activity published.");

    public static DeskMessage DraftSaved { get; } =
        new("aktivitet-utkast", "Utkastet er lagret.", "Utkastet er lagra.", "Draft saved.");

    public static DeskMessage ChangesSaved { get; } =
        new("aktivitet-lagret", "Aktiviteten er oppdatert.", "Aktiviteten er oppdatert.", "Activity updated.");

    public static DeskMessage ProceedingsSaved { get; } =
        new("referat-lagret", "Teksten er lagret.", "Teksten er lagra.", "Text saved.");

    public static DeskMessage DatesSaved { get; } =
        new("aktivitet-datoer", "Datoene er oppdatert.", "Datoane er oppdaterte.", "Dates updated.");

    public static DeskMessage SignUpOpened { get; } =
        new("aktivitet-apnet", "Påmeldingen er åpen.", "Påmeldinga er open.", "Sign-up is now open.");

    public static DeskMessage EndedWithoutReport { get; } = new(
        "avsluttet-uten-rapport",
        "Aktiviteten er avsluttet. Rapporten er ikke publisert.",
        "Aktiviteten er avslutta. Rapporten er ikkje publisert.",
        "Activity marked as ended. The report has not been published yet.");

    public static DeskMessage ReportSaved { get; } = new(
        "rapport-utkast",
        "Utkastet er lagret. Rapporten er ikke publisert.",
        "Utkastet er lagra. Rapporten er ikkje publisert.",
        "Draft saved. The report has not been published yet.");

    public static DeskMessage ReportPublished { get; } =
        new("rapport-publisert", "Rapporten er publisert.", "Rapporten er publisert.", "Report published.");

    public static DeskMessage ReportUpdated { get; } =
        new("rapport-rettet", "Rapporten er oppdatert.", "Rapporten er oppdatert.", "Report updated.");

    public static DeskMessage OnlyReportTextSaved { get; } = new(
        "rapport-for-lavt-tall",
        "Tallet er ikke lagret, for flere er krysset av på deltakerlista. Bare teksten er lagret. "
            + "Skriv minst så mange som er krysset av, eller la feltet stå tomt, og send på nytt.",
        "Talet er ikkje lagra, for fleire er kryssa av på deltakarlista. Berre teksten er lagra. "
            + "Skriv minst så mange som er kryssa av, eller la feltet stå tomt, og send på nytt.",
        "The number was not saved, because more people are ticked off on the participant list. Only the text was saved. "
            + "Enter at least the number ticked off, or leave the field blank, and submit again.") { IsWarning = true };

    public static DeskMessage UpdateDrafted { get; } = new(
        "rapport-til-sak",
        "Her er utkastet. Legg til bilder, og publiser når det er klart.",
        "Her er utkastet. Legg til bilete, og publiser når det er klart.",
        "Draft created. Add photos, and publish it when you are ready.");

    public static DeskMessage ParticipantTold { get; } = new(
        "deltaker-varslet",
        "Personen har fått beskjed.",
        "Personen har fått beskjed.",
        "Marked as notified.");

    public static DeskMessage ListUpdated { get; } =
        new("deltaker-lagret", "Lista er oppdatert.", "Lista er oppdatert.", "List updated.");

    public static DeskMessage ParticipantCorrected { get; } = new(
        "deltaker-rettet",
        "Opplysningene er rettet.",
        "Opplysningane er retta.",
        "Details saved.");

    public static DeskMessage ParticipantErased { get; } = new(
        "deltaker-slettet",
        "Opplysningene om personen er slettet for godt.",
        "Opplysningane om personen er sletta for godt.",
        "Participant’s details erased permanently.");

    public static DeskMessage EvaluationAnswerErased { get; } = new(
        "evaluering-svar-slettet",
        "Svaret er slettet for godt.",
        "Svaret er sletta for godt.",
        "Answer erased permanently.");

    public static DeskMessage WordsRemoved { get; } =
        new("evaluering-ord", "Ordene er fjernet.", "Orda er fjerna.", "Words redacted.");

    public static DeskMessage Cancelled { get; } = new("aktivitet-avlyst", "Avlyst.", "Avlyst.", "Activity cancelled.");

    public static DeskMessage Postponed { get; } =
        new("aktivitet-utsatt", "Utsatt, uten ny dato.", "Utsett, utan ny dato.", "Activity postponed until further notice.");

    public static DeskMessage Rescheduled { get; } =
        new("aktivitet-flyttet", "Flyttet til ny tid.", "Flytta til ny tid.", "Activity rescheduled.");

    public static DeskMessage DayCancelled { get; } =
        new("dag-avlyst", "Én dag er avlyst.", "Éin dag er avlyst.", "Date cancelled.");

    public static DeskMessage Resumed { get; } = new(
        "aktivitet-gjenopptatt",
        "Den blir noe av likevel.",
        "Han blir noko av likevel.",
        "Activity reinstated.");

    public static DeskMessage Declined { get; } = new(
        "ikke-arrangor",
        "Dere har svart nei, og står ikke som arrangør. Var det feil, så be dem spørre dere igjen.",
        "De har svart nei, og står ikkje som arrangør. Var det feil, så be dei spørje dykk igjen.",
        "You have declined and will not be listed as an organiser. If that was a mistake, ask them to invite you again.");

    public static DeskMessage DeclinedAsHost { get; } = new(
        "ikke-vert",
        "Dere står ikke som arrangør, og vi ber folk ringe først. Kan de låne huset likevel, sier dere ja her.",
        "De står ikkje som arrangør, og vi ber folk ringje først. Kan dei låne huset likevel, seier de ja her.",
        "You are not an organiser, so visitors will be asked to call first. You can still agree to host the activity.");

    public static DeskMessage InvitationTakenBack { get; } = new(
        "arrangor-ikke-spurt",
        "Spørsmålet er tatt tilbake.",
        "Spørsmålet er teke tilbake.",
        "Invitation withdrawn.");

    public static DeskMessage OrganiserAskedAgain { get; } = new(
        "arrangor-spurt",
        "Spurt igjen om å være med og arrangere.",
        "Spurd igjen om å vere med og arrangere.",
        "Invited again to co-organise.");

    public static DeskMessage OrganiserRemoved { get; } = new(
        "arrangor-fjernet",
        "Fjernet som arrangør.",
        "Fjerna som arrangør.",
        "Removed as an organiser.");

    public static DeskMessage AcceptedOnlyAsHostOrPartner { get; } = new(
        "bare-nevnt",
        "Dere er ikke lenger spurt om å arrangere. Dere har bare sagt ja til å stå som sted eller partner, og kan endre det her.",
        "De er ikkje lenger spurde om å arrangere. De har berre sagt ja til å stå som stad eller partnar, og kan endre det her.",
        "You are no longer invited to co-organise. You have only agreed to be listed as the venue or a partner, which you can change here.");

    public static DeskMessage MessageListed { get; } = new(
        "beskjed-ringes",
        "Beskjeden står på ringelista. Ingen får den på e-post.",
        "Beskjeden står på ringjelista. Ingen får han på e-post.",
        "Message added to the call list. It will not be e-mailed.");

    public static DeskMessage Copied { get; } = new(
        "ny-av-denne",
        "Her er den nye. Se over teksten, og publiser den når den er klar.",
        "Her er den nye. Sjå over teksten, og publiser han når han er klar.",
        "Activity copied. Check the text, and publish it when you are ready.");

    public static DeskMessage LinkReplaced { get; } = new(
        "lenke-byttet",
        "Lagret. Den gamle lenken og kalenderadressen til personen virker ikke mer. Får ikke personen e-post herfra, så si fra og gi hen en ny lenke. Der finner hen den nye kalenderadressen.",
        "Lagra. Den gamle lenka og kalenderadressa til personen verkar ikkje meir. Får ikkje personen e-post herifrå, så sei frå og gi hen ei ny lenke. Der finn hen den nye kalenderadressa.",
        "Details saved. Their old link and calendar address no longer work. If they do not receive our e-mails, tell them and give them a new link. It leads to the new calendar address.");

    public static DeskMessage MessageSent { get; } = new(
        "beskjed-sendt",
        "Beskjeden er på vei til alle med e-post.",
        "Beskjeden er på veg til alle med e-post.",
        "Message sent to everyone with an e-mail address.");

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new(
            "activity.sign_up_url",
            "Skriv hele nettadressen til påmeldingen.",
            "Skriv heile nettadressa til påmeldinga.",
            "Enter the full web address of the sign-up page."),
        new(
            "activity.no_such_house",
            "Det senteret er lagt ned. Velg et annet sted.",
            "Det senteret er lagt ned. Vel ein annan stad.",
            "That centre has closed permanently. Choose another location."),
        new(
            "activity.partner_declined",
            "En av partnerne har sagt nei til å bli nevnt. Ta bort krysset, eller be dem si ja først.",
            "Ein av partnarane har sagt nei til å bli nemnd. Ta bort krysset, eller be dei seie ja først.",
            "One of the partners has asked not to be named. Untick them, or ask for their permission first."),
        new(
            "activity.day_was_held",
            "Dager som er holdt, må bli stående. Endre bare dagene som er igjen.",
            "Dagar som er haldne, må bli ståande. Endre berre dagane som er att.",
            "You cannot change dates that have already passed. Edit only the upcoming ones."),
        new(
            "shape.days",
            "Hver dag må ha sin egen dato, og minst én må bli igjen.",
            "Kvar dag må ha sin eigen dato, og minst éin må bli att.",
            "Each session must be on a different date, and you must keep at least one."),
        new(
            "shape.attended",
            "De som har vært med, beholder plassen. Skriv flere plasser, eller meld av noen først.",
            "Dei som har vore med, beheld plassen. Skriv fleire plassar, eller meld av nokon først.",
            "People who have already attended keep their places. Increase the number of places, or cancel some sign-ups first."),
        new(
            "activity.not_organiser",
            "Senteret deres arrangerer ikke denne aktiviteten. Er dere spurt, så svar ja først.",
            "Senteret dykkar arrangerer ikkje denne aktiviteten. Er de spurde, så svar ja først.",
            "Your centre is not an organiser of this activity. If you have an invitation, accept it first."),
        new(
            "organiser.not_invited",
            "Dere er ikke lenger spurt om å være med.",
            "De er ikkje lenger spurde om å vere med.",
            "You are no longer invited."),
        new(
            "organiser.removed",
            "Hovedarrangøren har fjernet dere, og må spørre dere igjen først.",
            "Hovudarrangøren har fjerna dykk, og må spørje dykk igjen først.",
            "The lead organiser has removed you, and would have to invite you again."),
        new(
            "organiser.has_accepted",
            "De har sagt ja i mellomtiden. Velg «Fjern som arrangør» hvis de ikke skal være med.",
            "Dei har sagt ja i mellomtida. Vel «Fjern som arrangør» om dei ikkje skal vere med.",
            "They have accepted in the meantime. Choose ‘Remove as organiser’ if they should not take part."),
        new(
            "organiser.owner_only",
            "Bare hovedarrangøren kan gjøre dette.",
            "Berre hovudarrangøren kan gjere dette.",
            "Only the lead organiser can do this."),
        new(
            "organiser.has_left",
            "Dere har trukket dere fra aktiviteten. Be dem som arrangerer, om å spørre dere igjen.",
            "De har trekt dykk frå aktiviteten. Be dei som arrangerer, om å spørje dykk igjen.",
            "You have withdrawn from the activity. Ask the organisers to invite you again."),
        new(
            "activity.is_over",
            "Aktiviteten er over og kan ikke endres.",
            "Aktiviteten er over og kan ikkje endrast.",
            "This activity has ended and can no longer be changed."),
        new(
            "activity.not_proposed",
            "Noen har allerede publisert aktiviteten.",
            "Nokon har alt publisert aktiviteten.",
            "Someone has already published the activity."),
        new(
            "registration.is_over",
            "Personen er meldt av. Meld på personen igjen.",
            "Personen er meld av. Meld på personen igjen.",
            "This person’s sign-up has been cancelled. Sign them up again."),
        new(
            "registration.no_seat",
            "Personen er meldt av. Legg til personen på nytt.",
            "Personen er meld av. Legg til personen på nytt.",
            "This person’s sign-up has been cancelled. Add them again."),
        new(
            "registration.changed",
            "Ingen er meldt av. Påmeldingen er endret i mellomtiden, og personen kan ha takket ja. Se på lista.",
            "Ingen er meld av. Påmeldinga er endra i mellomtida, og personen kan ha takka ja. Sjå på lista.",
            "Nothing was cancelled. The sign-up has changed, and the person may have accepted. Check the list."),
        new(
            "registration.nothing_offered",
            "Plassen er ikke tilbudt lenger.",
            "Plassen er ikkje tilboden lenger.",
            "That place is no longer available."),
        new("evaluation.closed", "Evalueringen er avsluttet.", "Evalueringa er avslutta.", "The evaluation is closed."),
        new(
            "activity.no_time",
            "Skriv når den begynner og slutter.",
            "Skriv når han byrjar og sluttar.",
            "Enter a start and end time."),
        new(
            "activity.ends_before",
            "Sluttiden må være etter starttiden.",
            "Sluttida må vere etter starttida.",
            "The end time must be after the start time."),
        new("activity.not_one_line", "Skriv en tittel.", "Skriv ein tittel.", "Enter a title."),
        new(
            "activity.no_reason",
            "Skriv hvorfor. Alle kan lese det.",
            "Skriv kvifor. Alle kan lese det.",
            "Enter a reason. It will be shown publicly."),
        new("activity.no_message", "Skriv beskjeden først.", "Skriv beskjeden først.", "Enter a message."),
        new(
            "activity.not_begun",
            "Aktiviteten har ikke begynt ennå.",
            "Aktiviteten har ikkje byrja enno.",
            "The activity has not started yet."),
        new(
            "shape.no_seats",
            "Skriv hvor mange plasser det er i lokalet.",
            "Skriv kor mange plassar det er i lokalet.",
            "Enter the number of places at the venue."),
        new(
            "shape.needs_date",
            "Tiden har allerede vært. Skriv en tid som kommer, og se på årstallet.",
            "Tida har alt vore. Skriv ei tid som kjem, og sjå på årstalet.",
            "That time is in the past. Enter a future time and check the year."),
        new(
            "evaluation.code",
            "Koden stemmer ikke. Skriv den som den står på lappen.",
            "Koden stemmer ikkje. Skriv han slik han står på lappen.",
            "That code is not valid. Enter it exactly as it appears on the slip."),
        new(
            "evaluation.answered",
            "Du har allerede svart. Takk!",
            "Du har alt svara. Takk!",
            "You have already completed this evaluation. Thank you!"),
        new(
            "evaluation.answers",
            "Svar på minst ett spørsmål.",
            "Svar på minst eitt spørsmål.",
            "Answer at least one question."),
        new(
            "evaluation.no_such_words",
            "Ingenting er fjernet. Skriv hele ord, slik de står i svaret.",
            "Ingenting er fjerna. Skriv heile ord, slik dei står i svaret.",
            "Nothing was redacted. Enter whole words, exactly as they appear in the answer."),
        new(
            "evaluation.no_such_answer",
            "Noen har endret svaret i mellomtiden. Se hva som står nå, og prøv igjen.",
            "Nokon har endra svaret i mellomtida. Sjå kva som står no, og prøv igjen.",
            "Someone has just changed this answer. Check it and try again."),
        new(
            "evaluation.not_begun",
            "Du kan svare når aktiviteten har begynt.",
            "Du kan svare når aktiviteten har byrja.",
            "The evaluation opens when the activity starts."),
        new(
            "activity.has_begun",
            "Aktiviteten har begynt, så det er for sent.",
            "Aktiviteten har byrja, så det er for seint.",
            "You can no longer do this because the activity has started."),
        new(
            "certificate.after",
            "Beviset kan ikke kreve flere dager enn det er.",
            "Beviset kan ikkje krevje fleire dagar enn det er.",
            "A certificate cannot require more days of attendance than the activity has."),
        new(
            "registration.not_a_day",
            "Aktiviteten er ikke den dagen. Velg en av dagene.",
            "Aktiviteten er ikkje den dagen. Vel ein av dagane.",
            "The activity does not run on that day. Choose one of its dates."),
        new(
            "activity.session_outside",
            "Programmet må ligge mellom start og slutt. Endre tidene, eller rett programmet lenger nede.",
            "Programmet må liggje mellom start og slutt. Endre tidene, eller rett programmet lenger nede.",
            "The programme must fall between the start and end times. Change the times, or edit the programme below."),
        new(
            "activity.commissioner_organises",
            "Tjenesten som ba om dette, skal ikke se hvem som deltar. Derfor kan den ikke også arrangere.",
            "Tenesta som bad om dette, skal ikkje sjå kven som deltek. Difor kan ho ikkje òg arrangere.",
            "The service being evaluated must not see who takes part, so it cannot be an organiser."),
        new(
            "activity.commissioner_stays",
            "Folk har meldt seg på og lest at denne tjenesten ikke ser hvem som deltar. La den stå.",
            "Folk har meldt seg på og lese at denne tenesta ikkje ser kven som deltek. La ho stå.",
            "Participants were promised that this service would not see who takes part, so you cannot remove it."),
        new(
            "seats.shares",
            "Det er holdt av flere plasser enn det er.",
            "Det er halde av fleire plassar enn det er.",
            "You have reserved more places than are available."),
        new(
            "activity.time_is_public",
            "Folk har fått vite når det er. Flytt den med «Endre eller avlys», så får de beskjed.",
            "Folk har fått vite når det er. Flytt han med «Endre eller avlys», så får dei beskjed.",
            "The time has already been published. Use ‘Change or cancel’ so that participants are notified."),
        new(
            "activity.url",
            "Skriv hele nettadressen til møtet.",
            "Skriv heile nettadressa til møtet.",
            "Enter the full web address of the meeting."),
        new(
            "seats.fewer",
            "Flere enn det har allerede plass. Gjør det med «Endre eller avlys», så ser du først hvem det gjelder.",
            "Fleire enn det har alt plass. Gjer det med «Endre eller avlys», så ser du først kven det gjeld.",
            "That is fewer than the number of places already booked. Use ‘Change or cancel’ to see who would be affected."),
        new("shape.year", "Se på årstallet.", "Sjå på årstalet.", "Check the year."),
        new(
            "time.skipped_hour",
            "Den natta blir klokka stilt fram fra 2 til 3, så dette tidspunktet finnes ikke. Skriv en time senere.",
            "Den natta blir klokka stilt fram frå 2 til 3, så dette tidspunktet finst ikkje. Skriv ein time seinare.",
            "The clocks go forward from 02:00 to 03:00 that night, so this time does not exist. Enter a time one hour later."),
        new(
            "time.doubled_hour",
            "Den natta blir klokka stilt tilbake fra 3 til 2, så dette tidspunktet kommer to ganger. Skriv et tidspunkt før 2 eller fra 3.",
            "Den natta blir klokka stilt tilbake frå 3 til 2, så dette tidspunktet kjem to gonger. Skriv eit tidspunkt før 2 eller frå 3.",
            "The clocks go back from 03:00 to 02:00 that night, so this time occurs twice. Enter a time before 02:00, or 03:00 or later."),
        new(
            "report.findings_open",
            "Rapporten kan ha personopplysninger, som en ansatt må se på. Logg inn med din egen lenke, og prøv igjen.",
            "Rapporten kan ha personopplysningar, som ein tilsett må sjå på. Logg inn med di eiga lenke, og prøv igjen.",
            "A member of staff must check the report for personal data. Sign in with your own link, and try again."),
        new(
            "proceedings.findings_open",
            "Endringen kan ha personopplysninger, som en ansatt må se på. Logg inn med din egen lenke, og prøv igjen.",
            "Endringa kan ha personopplysningar, som ein tilsett må sjå på. Logg inn med di eiga lenke, og prøv igjen.",
            "A member of staff must check this edit for personal data. Sign in with your own link, and try again."),
        new(
            "activity.count_needs_end",
            "Aktiviteten er ikke over, så antallet kan ikke lagres ennå. Vent med det, eller avslutt aktiviteten.",
            "Aktiviteten er ikkje over, så talet kan ikkje lagrast enno. Vent med det, eller avslutt aktiviteten.",
            "You cannot save attendance until the activity is over, so add it later or end the activity now."),
        new(
            "activity.count_below_ticks",
            "Tallet er ikke lagret, for flere enn dette er krysset av på deltakerlista.",
            "Talet er ikkje lagra, for fleire enn dette er kryssa av på deltakarlista.",
            "The number was not saved, because more people are ticked off on the participant list."),
        new(
            "activity.needs_times",
            "Skriv først når den begynner og slutter.",
            "Skriv først når han byrjar og sluttar.",
            "Enter the start and end times first."),
        new(
            "activity.is_halted",
            "Aktiviteten er utsatt eller avlyst. Velg først hva den skal bli.",
            "Aktiviteten er utsett eller avlyst. Vel først kva han skal bli.",
            "This activity has been postponed or cancelled. Reschedule or reinstate it first."),
        new(
            "activity.not_a_centre",
            "Bare sentre arrangerer aktiviteter.",
            "Berre senter arrangerer aktivitetar.",
            "Only centres can organise activities."),
        new(
            "shape.date_of_nothing",
            "Ta bort tidspunktet. Det som er utsatt eller avlyst, har ingen dato.",
            "Ta bort tidspunktet. Det som er utsett eller avlyst, har ingen dato.",
            "Remove the time. A postponed or cancelled activity cannot have a date."),
        new(
            "proceedings.text_redacted",
            "Denne teksten er slettet for godt og kan ikke brukes igjen.",
            "Denne teksten er sletta for godt og kan ikkje brukast att.",
            "This text was permanently erased and cannot be reused."),
        new("proceedings.no_question", "Skriv spørsmålet først.", "Skriv spørsmålet først.", "Enter the question first."),
        new(
            "proceedings.not_one_line",
            "Skriv en tittel på én linje.",
            "Skriv ein tittel på éi linje.",
            "The title must be on one line."),
        new(
            "proceedings.too_long",
            "Teksten er for lang. Del den.",
            "Teksten er for lang. Del han.",
            "The text is too long. Split it into shorter parts."),
    ];
}
