using NetworkBackend.Formats.PersonalDataDetector;
using NetworkBackend.PersonalData;

namespace NetworkBackend.Tests.PersonalData;

/// <summary>
/// Centres announce talks and courses about illnesses every week. A question each time would be clicked away, also when
/// it matters.
/// </summary>
public class ReadingNews
{
    private static readonly string[] announcements =
    [
        "Recovery-dagen: Anne Hansen, erfaringskonsulent, holder foredrag om psykose.",
        "Kurs i angstmestring med Kari Olsen.",
        "Yoga mot depresjon med Lise hver tirsdag kl. 18.",
        "Marit Granlia snakker om recovery og håp.",
        "Velkommen til kafé torsdag. Per lager vafler.",
        "Kjersti Holm leder samtalegruppen for pårørende til mennesker med psykisk sykdom.",
        "Solsiden Recovery feirer 20 år. Leder Tone Larsen ønsker velkommen.",
        "Foredrag av psykolog Arne Thomas Nilsen om traumer.",
        "Kunstutstilling av Eva Berg på senteret.",
        "Bli med på tur med Turid og Geir. Frisk luft gjør godt!",
        "Mental Helse Hamar inviterer til åpent møte om selvmordsforebygging. Innleder: Silje Moen.",
        "Filmkveld: Vinterhuset med Jack Marlowe. Vi snakker om tvang etterpå.",
        "Boklansering: Stormfuglen av Lars Lund handler om bipolar lidelse.",
        "Takk til Kari, som slutter etter ti år som frivillig.",
        "NADA-akupunktur med Hilde hver onsdag. Hjelper mot uro og søvnvansker.",
        "Verdensdagen for psykisk helse: konsert med Ole Myrbakken.",
        "Brukerstyrte plasser: ring Randi for mer om innleggelse.",
        "Nina fra KBT foreleser om medisinfrie tilbud.",
        "Kurs mot angst med Marianne Vik starter 4. februar.",
        "Tirsdag: Samtalegruppe om sorg og depresjon, ledet av Hanne Lie.",
        "Møt forfatteren Karl Emil til en samtale om angst.",
        "Kari Hansen holder innlegg om rus og psykisk helse på Hamar bibliotek.",
        "Påmelding til kurset «Leve med stemmer» hos Trine Dahl.",
        "Webinar: Bedre behandling med Per Olsen fra Napha.",
        "Pårørendekveld med Liv Berg. Hvordan være nær noen som ruser seg?",
        "Senteret får besøk av Arnhild Solbakken, som snakker om håp.",
        "Foredrag om selvskading ved Ingrid Moen.",
        "Torsdag kommer Jonas Strand og forteller om medisinfri behandling.",
        "Brukerutvalget møtes. Leder: Siri Haugen. Tema: tvang i psykisk helsevern.",
        "Musikkterapi med Erik hver fredag.",
        "Åpen kveld: Hege Nilsen om traumer og kropp.",
        "Vi markerer Verdensdagen for psykisk helse sammen med ordfører Einar Furulia.",
        "Vi har foredrag om psykose med Kari Lund.",
        "Tirsdag er det kurs mot angst med Kari Lund.",
        "Her blir det yoga for deg som sliter med søvn, med Eli.",
        "Senteret har fått musikkterapeut: Erik Moe har åpent for alle.",
        "Kari Lund har kurs i angstmestring hver uke.",
        "Kari Lund har bekreftet at hun kommer på torsdag.",
        "Anne Berg leder sangstunden hver fredag.",
        "Ola Vik har malt inngangstrappa.",
        "Nils Moe fikk årets største fangst.",
        "Andre har angst.",
        "Kari Lund fra Sykehuset Innlandet holder foredrag.",
        "Kari har rusletur og film på storskjerm.",
    ];

    private static readonly string[] statements =
    [
        "Kari Hansen fra Hamar har schizofreni.",
        "Kari Navngitt har blitt rusfri.",
        "Ola Nordmann har bipolar lidelse.",
        "Ola Nordmann forteller om sin vei ut av rus.",
        "Erik Dahl har egenerfaring med rus og psykisk uhelse.",
        "Kari Hansen, som har schizofreni, holder foredrag om håp.",
        "Foredrag med Kari Hansen, tidligere rusmisbruker.",
        "Vår venn Per Olsen døde av en overdose.",
        "Gratulerer til Anne, som har vært edru i ett år!",
        "Marte Lie ble innlagt i går, og kommer ikke på kurset om angst.",
        "God bedring til Hans Berg, som er syk.",
        "Eva er tilbake etter en depresjon.",
        "Per Hansen går på avrusning og slutter i styret.",
        "Kari Hansen får behandling for depresjon.",
        "Kari får hjelp mot angsten.",
        "Per Olsen, som har vært i behandling for rus, blir med i styret.",
        "Ola er under tvang på sykehuset.",
        "Tone er innlagt.",
        "Kari ligger på sykehus.",
        "Jon har sprukket.",
        "Siv ligg på sjukehuset.",
        "Odd sprakk i helga.",
        "Liv er sykemeldt.",
        "Per er på legevakta.",
        "Daglig leder Kari er på sykehus.",
        "Olga Pavlova er innlagt.",
        "I fjor fikk Kari sykdommen.",
    ];

    [Fact]
    public void naming_a_speaker_or_a_helper_raises_no_question() =>
        Assert.DoesNotContain(announcements, it => IsAskedAbout(it));

    [Fact]
    public void a_statement_about_a_persons_own_health_raises_a_question() =>
        Assert.All(statements, it => Assert.True(IsAskedAbout(it), it));

    [Fact]
    public void the_news_check_finds_nearly_as_many_health_statements_as_the_response_check() =>
        Assert.InRange(
            Statements.OfPersons.Count(IsAskedAbout),
            Statements.OfPersons.Count(it =>
                PersonalDataCheck
                    .FindPersonalDataPassages(it)
                    .Any(passage => passage.Passage.Kind == FindingKind.HealthOfAPerson)
            ) - 2,
            Statements.OfPersons.Count
        );

    private static bool IsAskedAbout(string text) =>
        PersonalDataCheck
            .FindPersonalDataPassages(text, isNews: true)
            .Any(it => it.Passage.Kind == FindingKind.HealthOfAPerson);
}
