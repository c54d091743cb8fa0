using System.Collections.Immutable;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>What the desk says about activities, their minutes and evaluations.</summary>
internal sealed class ActivityMessages : IDeskMessages
{
    public ImmutableArray<DeskMessage> Done =>
    [
        new("ny-av-denne", "Her er den nye. Se over teksten, og publiser den når den er klar.",
            "Her er den nye. Sjå over teksten, og publiser han når han er klar."),
        new("lenke-byttet",
            "Lagret. Den gamle lenken til personen virker ikke mer. Får ikke personen e-post herfra, så gi hen en ny.",
            "Lagra. Den gamle lenka til personen verkar ikkje meir. Får ikkje personen e-post herifrå, så gi hen ei ny."),
        new("beskjed-sendt", "Beskjeden er på vei til alle med e-post.", "Beskjeden er på veg til alle med e-post."),
    ];

    public ImmutableArray<DeskMessage> Tasks =>
    [
        new("activity.call", "Ring og si at det er en ledig plass", "Ring og sei at det er ein ledig plass"),
        new("activity.unheard", "Ring dem som ikke har fått e-post", "Ring dei som ikkje har fått e-post"),
        new("activity.reshaped", "En aktivitet dere arrangerer, er endret", "Ein aktivitet de arrangerer, er endra"),
        new("activity.invited", "Vil dere være med og arrangere?", "Vil de vere med og arrangere?"),
    ];

    public ImmutableArray<DeskMessage> Refusals =>
    [
        new("activity.not_organiser",
            "Senteret deres arrangerer ikke denne aktiviteten. Svar ja på invitasjonen først.",
            "Senteret dykkar arrangerer ikkje denne aktiviteten. Svar ja på invitasjonen først."),
        new("organiser.has_left",
            "Dere har trukket dere fra aktiviteten. Be dem som arrangerer, om å spørre dere igjen.",
            "De har trekt dykk frå aktiviteten. Be dei som arrangerer, om å spørje dykk igjen."),
        new("activity.is_over", "Aktiviteten er over og kan ikke endres.", "Aktiviteten er over og kan ikkje endrast."),
        new("activity.not_proposed", "Noen har allerede publisert aktiviteten.", "Nokon har alt publisert aktiviteten."),
        new("registration.is_over", "Personen er meldt av. Meld på personen igjen.", "Personen er meld av. Meld på personen igjen."),
        new("registration.no_seat", "Personen er meldt av. Legg til personen nederst på siden.", "Personen er meld av. Legg til personen nedst på sida."),
        new("registration.nothing_offered", "Plassen er ikke tilbudt lenger.", "Plassen er ikkje tilboden lenger."),
        new("evaluation.closed", "Evalueringen er avsluttet.", "Evalueringa er avslutta."),
        new("activity.no_time", "Skriv når den begynner og slutter.", "Skriv når han byrjar og sluttar."),
        new("activity.ends_before", "Sluttiden må være etter starttiden.", "Sluttida må vere etter starttida."),
        new("activity.not_one_line", "Skriv en tittel.", "Skriv ein tittel."),
        new("activity.no_reason", "Skriv hvorfor. Alle kan lese det.", "Skriv kvifor. Alle kan lese det."),
        new("activity.no_message", "Skriv beskjeden først.", "Skriv beskjeden først."),
        new("activity.not_begun", "Aktiviteten har ikke begynt ennå.", "Aktiviteten har ikkje byrja enno."),
        new("shape.no_seats", "Skriv hvor mange plasser det er i lokalet.", "Skriv kor mange plassar det er i lokalet."),
        new("shape.needs_date", "Skriv når den begynner.", "Skriv når han byrjar."),
        new("evaluation.code", "Koden stemmer ikke. Skriv den som den står på lappen.", "Koden stemmer ikkje. Skriv han slik han står på lappen."),
        new("evaluation.answered", "Du har allerede svart. Takk!", "Du har alt svara. Takk!"),
        new("evaluation.answers", "Svar på minst ett spørsmål.", "Svar på minst eitt spørsmål."),
        new("evaluation.not_begun", "Du kan svare når aktiviteten har begynt.", "Du kan svare når aktiviteten har byrja."),
        new("activity.has_begun", "Aktiviteten har begynt, så det er for sent.", "Aktiviteten har byrja, så det er for seint."),
        new("certificate.after", "Beviset kan ikke kreve flere dager enn det er.", "Beviset kan ikkje krevje fleire dagar enn det er."),
        new("registration.not_a_day", "Aktiviteten er ikke den dagen. Velg en av dagene.", "Aktiviteten er ikkje den dagen. Vel ein av dagane."),
        new("activity.session_outside", "Programmet må ligge mellom start og slutt.", "Programmet må liggje mellom start og slutt."),
        new("activity.commissioner_organises",
            "Tjenesten som ba om dette, skal ikke se hvem som deltar. Derfor kan den ikke også arrangere.",
            "Tenesta som bad om dette, skal ikkje sjå kven som deltek. Difor kan ho ikkje òg arrangere."),
        new("activity.commissioner_stays",
            "Folk har meldt seg på og lest at denne tjenesten ikke ser hvem som deltar. La den stå.",
            "Folk har meldt seg på og lese at denne tenesta ikkje ser kven som deltek. La ho stå."),
        new("seats.shares", "Det er holdt av flere plasser enn det er.", "Det er halde av fleire plassar enn det er."),
        new("activity.time_is_public",
            "Folk har fått vite når det er. Flytt den med «Flytt, avlys eller gjør digital», så får de beskjed.",
            "Folk har fått vite når det er. Flytt han med «Flytt, avlys eller gjer digital», så får dei beskjed."),
        new("seats.fewer",
            "Flere enn det har allerede plass. Gjør det med «Flytt, avlys eller gjør digital», så ser du først hvem det gjelder.",
            "Fleire enn det har alt plass. Gjer det med «Flytt, avlys eller gjer digital», så ser du først kven det gjeld."),
        new("time.skipped_hour",
            "Den natta blir klokka stilt fram fra 2 til 3, så dette tidspunktet finnes ikke. Skriv en time senere.",
            "Den natta blir klokka stilt fram frå 2 til 3, så dette tidspunktet finst ikkje. Skriv ein time seinare."),
        new("time.doubled_hour",
            "Den natta blir klokka stilt tilbake fra 3 til 2, så dette tidspunktet kommer to ganger. Skriv et tidspunkt før 2 eller fra 3.",
            "Den natta blir klokka stilt tilbake frå 3 til 2, så dette tidspunktet kjem to gonger. Skriv eit tidspunkt før 2 eller frå 3."),
        new("activity.needs_times", "Skriv først når den begynner og slutter.", "Skriv først når han byrjar og sluttar."),
        new("activity.is_halted",
            "Aktiviteten er utsatt eller avlyst. Velg først hva den skal bli.", "Aktiviteten er utsett eller avlyst. Vel først kva han skal bli."),
        new("activity.not_a_centre", "Bare sentre arrangerer aktiviteter.", "Berre senter arrangerer aktivitetar."),
        new("shape.date_of_nothing",
            "Ta bort tidspunktet. Det som er utsatt eller avlyst, har ingen dato.", "Ta bort tidspunktet. Det som er utsett eller avlyst, har ingen dato."),
        new("proceedings.no_question", "Skriv spørsmålet først.", "Skriv spørsmålet først."),
        new("proceedings.not_one_line", "Skriv en tittel på én linje.", "Skriv ein tittel på éi linje."),
        new("proceedings.too_long", "Teksten er for lang. Del den.", "Teksten er for lang. Del han."),
    ];
}
