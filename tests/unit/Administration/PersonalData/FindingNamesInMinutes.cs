using System.Text.RegularExpressions;
using NetworkBackend.Formats.PersonalDataDetector;

namespace NetworkBackend.Tests.PersonalData;

/// <summary>Invented minutes in Bokmål and Nynorsk. Brackets mark the people that they name.</summary>
public partial class FindingNamesInMinutes
{
    private static readonly string[] minutes =
    [
        "Til stede: [Torunn Vikesland] og [Geir Aslaksen].\nVi ble enige om å møtes igjen i mars.",
        "**Til stede:** [Kari], [Ola], [Amina] og [Per]\n\nSak 1: Turen til Sjusjøen er flyttet.",
        "## Deltakere\n\n- [Liv Berg]\n- [Hamid Rahimi]\n- [Tone]\n\n## Saker\n\nVi planla sommerfesten.",
        "Tilstede: [anne], [jon] og [siri]\nReferent: [Marit Holm]",
        "Møte i brukerrådet 4. mars. Til stede var [Eva Lund], [Knut] og [Zahra]. Vi gikk gjennom budsjettet.",
        "Deltakere: 14 personer fra tre sentre.\n\nVi snakket om bolig og arbeid.",
        "Vi var tolv rundt bålet. Suppa var god, og alle kom seg hjem før det ble mørkt.",
        "Etter lunsj fortalte [Solveig Nygård] om tiden uten bolig. Mange kjente seg igjen.",
        "[Bjørn Tveit] ønsket velkommen. Så tok [Ingrid] over og ledet gruppene.",
        "Til stede:\n[Nils Moen]\n[Åse Strand]\n[Yusuf]\n\nMøtet begynte klokka seks.",
        "Til stede: [Per Olsen] (leder), [Randi Vik] (referent)\nForfall: [Trond]",
        "Samlingen var på Sagatun Brukerstyrt Senter. NAV Hamar og Mental Helse hadde stand.",
        "Vi så filmen Veien Hjem og gikk tur langs Mjøsa. Neste gang drar vi til Domkirkeodden.",
        "Deltagere: [K. Hansen], [M. Lie] og [T. Ås]",
        "Takk til [Oddny Brattli] for vaflene, og til [Wiktor Kowalczyk] som kjørte bussen.",
        "[Gunnhild Rønningen] leste dikt. Etterpå sang vi sammen.",
        "Frammøtte: [Line]; [Stian]; [Mona]. Ingen saker til eventuelt.",
        "Gruppe 1 ([Hege], [Tor] og [Ali]) ønsket lengre åpningstid. Gruppe 2 ville ha flere turer.",
        "Til stades: [Sigrid Hovland] og [Olav Myklebust].\nMe vart samde om å møtast att i mai.",
        "**Deltakarar**\n\n1. [Brita Sæle]\n2. [Jostein]\n3. [Fatima Noor]\n\nSak 1: Haustturen",
        "Til stades var [Gro], [Håvard] og [Eli]. Me drøfta opningstidene.",
        "Me var ni stykke på tur til Skåla. Vêret var godt, og ingen datt.",
        "Etter kaffien fortalde [Ragnhild Fjørtoft] om vegen tilbake til arbeid.",
        "Deltakarar: 20 personar.\n\nHelse Førde og Sunnfjord kommune orienterte om tilbodet.",
        "Til stades på møtet: [Arne Kvamme], [Turid],\n[Leif Øen] og [Sunniva]\n\nSakene vart utsette.",
        "[Kjersti Aarset] opna samlinga. Ordførar [Jan Erik Dale] helsa frå kommunen.",
        "Desse var med: [Aud], [Magne] og [Samira]. Me laga middag saman.",
        "Tilstades: [Oddvar] / [Guri] / [Njål]\nMeldt forfall: [Vigdis Eide]",
        "Kurset Mitt Liv held fram til våren. Me møtest på Gamle Posten i Volda.",
        "Referat frå dialogmøtet\n\nTil stades:\n\n* [Tordis Haugen], brukarrepresentant\n* [Dawit Tesfay]\n\nMe snakka om pårørande.",
        "Referat fra husmøte 12. januar\n\nTil stede (7): [Rune], [Wenche], [Abdi], [May-Britt] og tre til\nReferent: [Sissel]\n\n1. Ny kaffemaskin\n2. Påsketur",
        "**Deltakere**\n\nFra Bikuben: [Terje], [Gunn Helen]\n\nFra kommunen: [Nasrin Ahmadi] (ruskonsulent)\n\nVi gikk gjennom avtalen punkt for punkt.",
        "Turgruppa gikk til Hedmarkstoppen. Med på turen var [Odd], [Lillian] og hunden Tassen.",
        "TIL STEDE\n[Roar] – styreleder\n[Bente] – kasserer\n[Mohammed] – vara\n\nSAK 1/27 Årsmelding\nGodkjent uten merknader.",
        "Deltakerne var fornøyde med dagen. [Espen] fra Kirkens Bymisjon holdt innlegg, og [Tuva Lien] sang.",
        "Til stades:\n\n[Målfrid]\n\n[Sjur]\n\n[Ingebjørg T.]\n\nIkkje til stades: [Eirik]\n\nMe byrja med ein runde rundt bordet.",
        "Deltakarar – [Torstein], [Gunvor] (på Teams), [Olena] og [Petro]\n\nØkonomi\n\nMe har pengar att til ein tur.",
        "| Til stades | [Asbjørn], [Reidun] |\n| Stad | Kulturhuset |\n\nMøtet vart halde etter planen.",
        "[Signe] og [Halvard] var til stades heile dagen. Til saman kom det 18 personar innom.",
        "### Til stades\n\n#### Brukarrådet\n\n- [Kjellaug]\n- [Vebjørn] (kom seint)\n\n#### Tilsette\n\n- [Anne Grete Flø]\n\n### Vedtak\n\n- Ope på laurdagar",
    ];

    private static readonly string[] minutesWithNamesFromManyCountries =
    [
        "[Yonas Tesfay] ønsket velkommen. [Olena Kovalenko] fortalte om det første året i Norge.",
        "Disse kom: [Hodan], [Mustafe], [Agnieszka] og [Thuy]\n\nVi laget vårruller.",
        "Oppmøte:\n- [Rasa]\n- [Mindaugas]\n- [Senait]\n\nSak 1: Sommerturen",
        "Oppmøte: Gjøvik stasjon\n\nToget var i rute. [Snefrid Hansen] hadde med kaffe til alle.",
        "Med på turen:\n\n- [Nguyen Van Minh]\n- [Farzaneh Hosseini]\n- [Amund Olsen]\n- [Chinedu]",
        "## Desse kom\n\n[Áile Somby]\n[Mikkel]\n[Oksana]\n\n## Saker\n\nMe snakka om ope hus.",
        "[Sivakumar Rajaratnam] viste bilder. Etterpå spilte [Joaquín] gitar. På Sjusjøen var det sol.",
        "1. [Małgorzata Wójcik] la fram regnskapet.\n2. [Özlem Yıldız] blir ny kasserer.",
        "**Oppmøte:** [Bashir], [Iryna] og [Somchai]\n\nVi malte gangen.",
        "Anonyme Alkoholikere låner stua på mandager. [Dragan Petrović] har nøkkelen.",
        "Oppmøte kl. 10.00 ved Kiwi. Vi gikk til Frognerseteren. [Maricel] bakte boller.",
        "[Khaled al-Masri] lagde middag. [Zainab Al-Hashimi] og [Li Wei] tok oppvasken.",
        "Frammøte: 9 personar\n\n[Guðrún Jónsdóttir] leia samtalen. Temaet var einsemd.",
        "«Det hjelper å komme hit», sa [Tigist]. [Jean-Baptiste Mukendi] var enig.",
        "Kafé Varmestua stenger i påsken. Røde Kors holder åpent. [Shabana Akhtar] lager plakat.",
        "Oppmøte\n\n[Arben Krasniqi], [Besa], [Tuula]\n\nVedtak: Vi kjøper ny sofa.",
        "[Priya Nair] opened the meeting. [Seán O'Brien] read a poem. Next Tuesday we meet at six.",
        "Godt oppmøte i dag! [Wahidullah] og [Ionuț] reparerte syklene. [Eyerusalem G.] tok bilder.",
        "Disse kom på kurset:\n\n* [João da Silva]\n* [Min-jun]\n* [Fadumo]\n\nNeste gang er 4. mai.",
        "**[Pieter van Dijk]:** Vi trenger flere frivillige.\n\n**[Nasra Warsame]:** Jeg kan spørre på skolen.",
    ];

    [Fact]
    public void among_names_from_many_countries_only_the_known_ones_are_missed_or_false_alarms()
    {
        var texts = minutesWithNamesFromManyCountries;
        var missed = texts.SelectMany(it => NamesIn(it).Where(name => !FindIn(it).Any(name.Overlaps)));
        var alarms = texts.SelectMany(it => FindIn(it).Where(found => !NamesIn(it).Any(found.Overlaps)));
        Assert.Equal(
            "Chinedu, Joaquín, Maricel, Khaled al-Masri, Tigist, Wahidullah, Ionuț",
            string.Join(", ", missed.Select(it => it.Text))
        );
        Assert.Equal(
            "Anonyme Alkoholikere, Kafé Varmestua, Next Tuesday",
            string.Join(", ", alarms.Select(it => it.Text))
        );
    }

    [Theory]
    [InlineData("Oppmøte: Gjøvik stasjon"), InlineData("Oppmøte: Moelv stasjon kl. 10:00")]
    [InlineData("**Oppmøte:**\n\nRutebilstasjonen"), InlineData("Oppmøte kl. 10: Storgata 4")]
    [InlineData("Oppmøte: utenfor Kiwi"), InlineData("Oppmøte: Godt"), InlineData("Oppmøte 10:00 Sjusjøen")]
    [InlineData("Oppmøte: [Oddny], [Dawit]"), InlineData("## Oppmøte\n\n- [Oddny]\n- [Dawit]")]
    [InlineData("Oppmøte: 2 personer ([Oddny] og [Dawit])"), InlineData("Oppmøte:\nFra Sagatun: [Dawit]")]
    [InlineData("Oppmøte: [Dawit Nyhus], [Njål]"), InlineData("Oppmøte – [Dawit] og [Njål]")]
    [InlineData("Disse kom: [Oddny] og [Dawit]"), InlineData("Desse kom\n[Njål]")]
    [InlineData("Oppmøte:\nPå huset: [Hodan], [Yonas]\nDigitalt: [Senait]")]
    [InlineData("Oppmøte: I alt 3: [Hodan], [Yonas], [Senait]")]
    [InlineData("Oppmøte: kl. 18\n\n- [Hodan]\n- [Yonas]"), InlineData("Oppmøte:\n- [Agate]\n- [Hodan]\n- [Yonas]")]
    [InlineData("Oppmøte: [Agate], [Hodan]")]
    public void a_list_of_those_who_came_is_told_apart_from_a_meeting_point(string marked) =>
        Assert.Equal(NamesIn(marked), FindIn(marked));

    [Fact]
    public void only_the_known_names_are_missed()
    {
        var missed = minutes.SelectMany(it => NamesIn(it).Where(name => !FindIn(it).Any(name.Overlaps)));

        Assert.Equal("Lillian", string.Join(", ", missed.Select(it => it.Text)));
    }

    [Fact]
    public void only_the_known_false_alarms_are_raised()
    {
        var alarms = minutes.SelectMany(it => FindIn(it).Where(found => !NamesIn(it).Any(found.Overlaps)));

        Assert.Equal(
            "Helse Førde, Sunnfjord, Kurset Mitt Liv, Økonomi",
            string.Join(", ", alarms.Select(it => it.Text))
        );
    }

    [Theory]
    [InlineData("Til stede:\nFra Sagatun: [Oddny], [Dawit]\nFra Bikuben: [Njål]\nSak 1: Turen")]
    [InlineData("Til stede: Brukere: [Oddny] og [Dawit]. Ansatte: [Njål]. Vi spiste suppe.")]
    [InlineData("## Deltakere\n\n**Fra Sagatun**\n\n- [Oddny]\n\n### Ansatte\n\n- [Njål]\n\n## Planer\n\n- Tur")]
    [InlineData("Til stede (3): [Oddny], [Dawit], [Njål]"), InlineData("Deltakere ([Oddny] og [Dawit])")]
    [InlineData("| Til stede | • [Oddny]<br>• [Dawit] |"), InlineData("| Til stede | [Oddny]<br>[Dawit] |")]
    [InlineData("Deltakere: 3 personer ([Oddny], [Dawit] og [Njål])")]
    [InlineData("Til stede – [Oddny], [Dawit]"), InlineData("Deltakere - [Oddny] - [Dawit]")]
    [InlineData("Til stede [Oddny] og [Dawit]"), InlineData("Til stede på møtet 4. mars: [Oddny]")]
    [InlineData("Til stede: [Oddny]\r\n[Dawit] – leder\r\n[Njål] fra Sagatun\r\n\r\nVi spiste suppe.")]
    [InlineData("Til stede:\n\n[Oddny]\n\n[Dawit]\n\n[Njål]\n\nSaker\n\nTuren")]
    [InlineData("Deltakere\n[oddny]\n[dawit]"), InlineData("| Til stede | [Oddny], [Dawit] |")]
    [InlineData("Til stede:\n- [Oddny]\n- en som ikke ville oppgi navn\n- [Dawit]")]
    [InlineData("Til stede: [Oddny], [Dawit]\n\n1. Økonomi\n2. Turen")]
    [InlineData("Til stede:\n\n**[Kari]**\n\n**[Ola]**")]
    [InlineData("Deltakerne var glade og fornøyde."), InlineData("Deltakere fikk servert suppe på Hamar.")]
    public void a_list_of_those_present_is_found_in_any_layout(string marked) =>
        Assert.Equal(NamesIn(marked), FindIn(marked));

    [Theory]
    [InlineData("Til stede:\n\n[Kari], [Ola] og to gjester fra kommunen.")]
    [InlineData("Til stades:\n\n[Dawit], [Njål] og to som ikkje ville seie namnet.")]
    [InlineData("## Deltakere\n\n[Dawit] og en venn av ham.")]
    [InlineData("**Til stede:**\r\n\r\n[Dawit] kom sammen med en venn.")]
    [InlineData("Til stede:\n\n[Kari]\n\n[Dawit] og to gjester fra kommunen.")]
    [InlineData("Til stede: [Kari]\n\nForfall:\n\n[Dawit] er på ferie denne uka.")]
    public void a_list_after_a_blank_line_can_be_a_sentence(string marked) =>
        Assert.Equal(NamesIn(marked), FindIn(marked));

    [Theory]
    [InlineData("Til stede:\nDaglig leder [Kari], [Ola] og [Dawit].")]
    [InlineData("Til stede:\n- [Kari] som er ny her\n- [Ola]")]
    [InlineData("Til stades:\nDagleg leiar [Dawit].")]
    [InlineData("Til stede:\n- [Ola]\n- en som ikke ville si det\n- [Dawit] som er ny her.\n- [Njål]")]
    [InlineData("Til stede:\n[Ola]\n[Dawit] som er ny her\n[Njål]")]
    [InlineData("Til stede: [Ola].\nAnsatte: [Dawit] som er ny her.")]
    [InlineData("Til stede: [Ola]. [Kari] kom litt senere. Vi spiste suppe.")]
    public void a_title_or_remark_does_not_end_a_list(string marked) => Assert.Equal(NamesIn(marked), FindIn(marked));

    [Theory]
    [InlineData("Til stede var to nye gjester, [Kari] og [Ola].")]
    [InlineData("Til stades var tre nye frivillige og [Dawit].")]
    [InlineData("Til stede var [Dawit] som er ny her.")]
    [InlineData("Deltakerne var en gjeng unge sammen med [Njål].")]
    [InlineData("Present were two new guests, [Dawit] and [Olena].")]
    [InlineData("Til stede – to helt nye gjester, [Dawit] og [Njål]")]
    public void names_after_other_words_in_the_labels_sentence_are_found(string marked) =>
        Assert.Equal(NamesIn(marked), FindIn(marked));

    [Theory]
    [InlineData("Til stede: Sagatun ved [Kari], Bikuben ved [Ola]")]
    [InlineData("Til stede: Sagatun ved [Kari], Bikuben ved [Ola], Vårres ved [Dawit]")]
    [InlineData("Til stades:\n- Kommunen ved [Njål] og [Dawit]")]
    [InlineData("Til stede: sagatun ved [dawit]"), InlineData("Til stede: Sagatun v/[Dawit]")]
    [InlineData("Til stede: [Ola] (bor hos [Dawit]), med hilsen fra [Kari]")]
    public void a_person_after_a_preposition_is_not_taken_for_a_place(string marked) =>
        Assert.All(NamesIn(marked), name => Assert.Contains(FindIn(marked), name.Overlaps));

    [Theory]
    [InlineData("Bord 1: [Mona Juvik] sa at turer hjelper."), InlineData("[Mona Juvik] rådet oss til å gå.")]
    [InlineData("[Njål Sæle] lova å kome."), InlineData("[Dawit Tesfay] frarådet det.")]
    [InlineData("We chose [Mona Juvik] as chair."), InlineData("Vi leide av Mona Juvik SA og Ola Lie AS.")]
    public void an_ordinary_word_after_a_name_does_not_make_it_a_company(string marked) =>
        Assert.Equal(NamesIn(marked), FindIn(marked));

    [Theory]
    [InlineData("«Jeg gruet meg til jula», sa [Gaute]."), InlineData("[Frida] fortalte om vinteren.")]
    [InlineData("Etterpå meinte [Odd] at det held."), InlineData("Kommunen sa nei. Alle fortalte litt.")]
    [InlineData("[Siv]: «Jeg gruet meg.»"), InlineData("«Dette reddet meg» – [Geir]")]
    [InlineData("\"Fint opplegg\" ([Lene], 34)")]
    public void the_given_name_of_a_speaker_is_found(string marked) => Assert.Equal(NamesIn(marked), FindIn(marked));

    [Fact]
    public void other_texts_are_not_searched_for_names() =>
        Assert.Empty(PersonalDataCheck.FindPersonalDataPassages("Til stede: Kari Hansen og Ola", isNews: true));

    private static IEnumerable<Passage> FindIn(string marked)
    {
        var text = marked.Replace("[", "", StringComparison.Ordinal).Replace("]", "", StringComparison.Ordinal);
        var found = PersonalDataCheck.FindPersonalDataPassages(text, isNews: true, findsNames: true);
        return found.Select(it => new Passage(it.Passage.From, text[it.Passage.From..it.Passage.To]));
    }

    /// <summary>The positions are those in the text without brackets.</summary>
    private static IEnumerable<Passage> NamesIn(string marked) =>
        MarkedName()
            .Matches(marked)
            .Select((name, earlier) => new Passage(name.Index - (2 * earlier), name.Value[1..^1]));

    [GeneratedRegex(@"\[.*?\]")]
    private static partial Regex MarkedName();

    private sealed record Passage(int From, string Text)
    {
        public bool Overlaps(Passage other) => From < other.From + other.Text.Length && other.From < From + Text.Length;
    }
}
