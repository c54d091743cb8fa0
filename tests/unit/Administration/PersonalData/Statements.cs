namespace NetworkBackend.Tests.PersonalData;

/// <summary>
/// Sentences about the health of people who do not exist, as they slip into a text, and others that only look like
/// them.
/// </summary>
internal static class Statements
{
    public static IReadOnlyList<string> OfPersons { get; } =
    [
        "Kari Nordmann ble innlagt på tvang i fjor.",
        "Da Ola Nordmann kom hit, hadde han nettopp fått diagnosen bipolar lidelse.",
        "Historien til Anne-Lise Fjellheim viser hvor lett det er å bli avhengig.",
        "Vi tenker på Marius, som døde av en overdose i mars.",
        "Tvangsmedisineringen av Ingrid Solbakken varte i ni måneder.",
        "Per-Arne Myrvold hører stemmer og er åpen om det.",
        "Nora fortalte at hun har vært deprimert siden barndommen.",
        "Fatima Hussein fikk ikke behandling før det hadde gått fire måneder.",
        "I brevet skriver Mohammed at han er rusavhengig.",
        "Hos Jorunn Haugen begynte det med angst.",
        "Schizofrenien til Tor Erik Lunde ble omtalt i avisen.",
        "Sigrid er sjuk og treng hjelp frå kommunen.",
        "Eg har snakka med Ragnhild Tveit om korleis psykosen kjendest.",
        "Ho Gunvor på senteret er framleis sjukmeld.",
        "Olav vart lagd i belte tre gonger, står det i journalen hans.",
        "Diagnosen hennes, skriver Liv Johansen, stemte aldri.",
        "Senteret hjalp Trond ut av heroinmisbruket.",
        "Hilde Marie Sørensen har ADHD og to barn.",
        "Med Karis psykose fulgte store regninger.",
        "Sønnen min, Jonas, har vært innlagt elleve ganger.",
        "Etter selvmordsforsøket fikk Emilie Dahl ingen oppfølging.",
        "Alle i bygda vet at Arvid drikker og har vært på avrusning.",
        "Aksel Winther-Olsen er uføretrygdet på grunn av en personlighetsforstyrrelse.",
        "Thea ble skjermet i fjorten dager uten vedtak.",
        "Naboen, Bjørn Are Lien, kom hjem fra sykehuset med metadon.",
        "Hun heter Solveig. Hun ble innlagt som sekstenåring.",
        "Kristine Bø bor i Skien. Hun har levd med anoreksi i ti år.",
        "På avdelingen lå også Yusuf Ali med alvorlig depresjon.",
        "Ingeborg M. Hauge, f. 1971, har diagnosen schizoaffektiv lidelse.",
        "Jan ble frisk av å synge i kor.",
        "Den kjente saken om Henrik Strøm handler om ulovlig isolasjon.",
        "Ellen von Krogh trappet ned medisinene på egen hånd.",
        "Vår leder, Kjell Andersen, er selv tidligere rusmisbruker.",
        "- Torill Berge, tvangsinnlagt 2019, 2021 og 2022",
        "**Erik Vik** fikk elektrosjokk som behandling mot sin vilje.",
        // From here on it is known to miss most: rare names, a surname alone, initials, no capitals, and what stands
        // further away.
        "Xhevdet ble innlagt på tvang i fjor.",
        "Pasienten Bråthagenseter fikk diagnosen i mai.",
        "K.H. ble tvangsmedisinert i to år.",
        "kari nordmann ble innlagt på tvang i fjor.",
        "Kallemann har vært rusavhengig siden han var tolv.",
        "Lan Anh Tran har hatt flere psykoser.",
        "Vi kjenner alle Grete. Det var en vanskelig høst. Hun ble innlagt til slutt.",
        "Rektor på skolen på Nesodden er alkoholiker.",
        "KARI NORDMANN HAR SCHIZOFRENI.",
        "Zbigniew Wojciechowski lider av angst.",
    ];

    public static IReadOnlyList<string> OfNobody { get; } =
    [
        "Mental Helse og Blå Kors støtter forslaget om mindre tvang.",
        "Stine Sofies Stiftelse arbeider mot vold og overgrep.",
        "Kari Nordmann kom på møtet og holdt en fin tale.",
        "Helse Stavanger og Helse Fonna har mange pasienter.",
        "Fontenehuset i Oslo tar imot mennesker med psykiske lidelser.",
        "Sagatun brukerstyrt senter på Hamar tilbyr ingen behandling.",
        "I Henrik Ibsens gate 10 er det et behandlingstilbud.",
        "Ifølge Hansen (2019) virker behandlingen godt.",
        "Statsråd Kari Nordmann la fram forslaget om tvang på fredag.",
        "Professor Ola Nordmann har forsket på behandling i tjue år.",
        "Liv og helse går foran vedtaket.",
        "Dag og natt er det noen på avdelingen med angst.",
        "Andre pasienter har det bedre.",
        "Norges Handikapforbund mener at tvang er diskriminering.",
        "Per i dag har ingen pasienter fått svar.",
        "Nasjonalt senter for erfaringskompetanse har skrevet om psykose.",
        "Den Norske Legeforening vil beholde behandlingskriteriet.",
        "FN-konvensjonen om rettighetene til mennesker med nedsatt funksjonsevne gjelder også ved tvang.",
        "Gaustad sykehus og Dikemark har lang historie med tvang.",
        "Kirkens Bymisjon driver et værested for mennesker med rusproblemer.",
        "Modellen bygger på Open Dialogue, som brukes ved psykose.",
        "Vi har prøvd Housing First for mennesker med rusavhengighet.",
        "Rapporten fra World Health Organization handler om behandling av angst.",
        "Senteret feiret Mad Pride sammen med pasientene.",
        "I Nedre Eiker og Øvre Romerike er det for få plasser til avrusning.",
        "Avdelingen ligger i Store Ringvei, og pasientene kommer fra hele byen.",
        "Partiene Sosialistisk Venstreparti og Kristelig Folkeparti vil ha mindre tvang.",
        "Med vennlig hilsen\n\nKari Nordmann\nstyreleder i et senter uten pasienter",
        "Uttalelsen er vedtatt av styret ved Ola Nordmann, nestleder, etter råd fra pasientene.",
        "Slik sa Arnulf Øverland det, og slik er det også med tvang.",
        "Amalie Skrams romaner om innleggelsen på Gaustad leses fortsatt.",
    ];
}
