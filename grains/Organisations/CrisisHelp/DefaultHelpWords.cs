namespace NetworkBackend.CrisisHelp;

/// <summary>
/// The help words that apply until a centre changes them, with the national help numbers. As people type them.
/// </summary>
internal static class DefaultHelpWords
{
    private static readonly HelpTarget danger = new(
        HelpKind.Telephone, "113", "Fare for liv", "Ring med en gang.", null, "Ring med ein gong.",
        "If someone’s life is in danger", "Call straight away.");

    private static readonly HelpTarget emergencyRoom = new(
        HelpKind.Telephone, "116 117", "Legevakta der du er", "Når det haster, og ikke kan vente til i morgen.", null, "Når det hastar, og ikkje kan vente til i morgon.",
        "Your local out-of-hours doctor", "For urgent problems that cannot wait until tomorrow.");

    private static readonly HelpTarget talk = new(
        HelpKind.Telephone, "116 123", "Noen å snakke med", "Mental Helse svarer hele døgnet. Du trenger ikke si hvem du er.", "Nokon å snakke med",
        "Mental Helse svarer heile døgnet. Du treng ikkje seie kven du er.",
        "Someone to talk to", "You can call Mental Helse day or night. You do not have to say who you are.");

    private static readonly HelpTarget violence = new(
        HelpKind.Telephone, "116 006", "Vold- og overgrepslinjen", "Hele døgnet.", "Vald- og overgrepslinja", "Heile døgnet.",
        "Helpline for violence and abuse", "Open 24 hours.");

    private static readonly HelpTarget children = new(
        HelpKind.Telephone, "116 111", "Alarmtelefonen for barn og unge", "Hele døgnet, også for voksne som er bekymret.", null,
        "Heile døgnet, også for vaksne som er uroa.",
        "Emergency helpline for children and young people", "Open 24 hours. Worried adults can call too.");

    private static readonly HelpTarget centres = new(
        HelpKind.Page, "/sentre", "Finn et sted å gå", "Folk som har vært der selv, tar imot deg.", "Finn ein stad å gå", "Folk som har vore der sjølve, tek imot deg.",
        "Find somewhere to go", "You will be welcomed by people who have been there.");

    private static readonly HelpTarget withoutReferral = new(
        HelpKind.Page, "/sentre", "Ta kontakt selv", "Ring senteret nærmest deg og spør, eller ring sammen med fastlegen.", "Ta kontakt sjølv",
        "Ring senteret nærmast deg og spør, eller ring saman med fastlegen.",
        "Get in touch directly", "Call your nearest centre to ask, or make the call with your GP.");

    /// <summary>
    /// Words of somebody whose life may be in danger. They always lead to the help numbers, whatever the centres' list
    /// says.
    /// </summary>
    public static HelpEntry Crisis { get; } = new(
        [
            "selvmord", "sjølvmord", "ta livet mitt", "ta livet av meg", "ta livet sitt", "drepe meg", "vil dø", "vil døy", "ikke leve",
            "ikkje leve", "orker ikke mer",
            "orkar ikkje meir", "klarer ikke mer", "klarar ikkje meir", "selvskading", "selvskade", "sjølvskading", "sjølvskade", "skader meg",
            "skadar meg", "kutter meg",
            "mange piller", "mange pillar", "mange tabletter", "mange tablettar", "forgiftet", "forgifta", "forgiftning", "forgifting", "puster ikke",
            "pustar ikkje", "voldtatt", "voldtekt", "valdteken", "valdtekt", "slår meg", "truer meg", "trugar meg",
            "bedre uten meg", "betre utan meg", "ikke våkne", "aldri våkne", "ikkje vakne", "aldri vakne", "ingen utvei", "ingen utveg",
            "slutt på alt", "slutt på livet", "avslutte livet", "henge meg", "hengje meg", "grunn til å leve", "vits i å leve",
            "better off without me", "not wake up", "never wake up", "no way out", "no reason to live",
            "overdose", "krise", "krisehjelp", "akutt", "nødhjelp", "nødtelefon", "naudhjelp", "hjelpetelefon", "113", "116117", "116123", "suicide",
            "crisis", "suicidal", "kill myself", "killing myself", "end my life", "take my life", "end it all", "want to die", "wanna die",
            "want to live", "better off dead", "cannot go on", "can't go on", "cant go on", "self harm", "selfharm", "harm myself", "hurt myself",
            "hurting myself", "cut myself", "cutting myself", "hang myself", "many pills", "many tablets", "poisoned", "poisoning", "not breathing",
            "rape", "raped", "hits me", "beats me", "threatens me", "emergency", "ambulance", "helpline", "hotline", "911", "999",
        ],
        [danger, emergencyRoom, talk]);

    /// <summary>
    /// English pages always have these, because a list that the centres wrote may have Norwegian words only.
    /// </summary>
    public static ImmutableArray<HelpEntry> English { get; } =
    [
        new(["psychosis", "psychotic", "hearing voices", "hear voices", "doctor", "urgent", "withdrawal"], [emergencyRoom, talk, centres]),
        new(
            ["drugs", "drug", "alcohol", "drinking", "drunk", "addict", "substance", "cocaine", "weed", "pills", "sober", "relapse", "rehab", "detox"],
            [centres, talk]),
        new(
            [
                "anxiety", "anxious", "panic", "depression", "depressed", "sad", "grief", "lonely", "loneliness", "alone", "afraid", "scared",
                "hopeless", "burnout", "trauma", "ptsd", "eating disorder", "mental health", "struggling", "help", "talk someone", "talk somebody",
            ],
            [talk, centres]),
        new(["bullying", "bullied", "violence", "violent", "abuse", "abused", "neglect"], [violence, children, talk, centres]),
        new(["carer", "carers", "next of kin", "bereaved", "refugee", "asylum", "homeless"], [centres, talk]),
        new(["referral", "gp", "waiting list", "treatment", "therapy", "therapist", "psychologist"], [withoutReferral, talk]),
        new(["open now", "open today", "opening hours", "nearest", "near me", "nearby", "somewhere to go"], [centres]),
    ];

    public static ImmutableArray<HelpEntry> All { get; } =
    [
        Crisis,
        new(["psykose", "hører stemmer", "høyrer stemmer", "legevakt", "abstinens", "abstinenser", "abstinensar"], [emergencyRoom, talk, centres]),
        new(
            [
                "rus", "ruset", "rusa", "rusmisbruk", "alkohol", "alkoholiker", "alkoholikar", "drikker", "drikk", "fyll", "avhengig", "avhengighet",
                "avhengigheit", "narkotika",
                "stoff", "hasj", "cannabis", "kokain", "heroin", "piller", "pillar", "gambling", "spilleavhengig", "speleavhengig", "nykter", "edru",
            ],
            [centres, talk]),
        new(
            [
                "angst", "panikk", "panikkanfall", "depresjon", "deprimert", "trist", "sorg", "ensom", "ensomhet", "einsam", "einsemd", "alene",
                "åleine", "aleine", "redd", "utbrent",
                "stress", "traume", "bipolar", "spiseforstyrrelse", "eteforstyrring", "psykisk", "psykiske", "sliter", "slit", "vondt", "hjelp",
                "help", "snakke med noen",
                "snakke med nokon", "noen å snakke med", "nokon å snakke med",
            ],
            [talk, centres]),
        new(["mobbing", "mobba", "mobbet", "vold", "vald", "overgrep", "omsorgssvikt", "krisesenter"], [violence, children, talk, centres]),
        new(["pårørende", "pårørande", "etterlatt", "etterlatte"], [centres, talk]),
        new(["henvisning", "henvist", "tilvising", "tilvist", "fastlege", "fastlegen", "venteliste", "behandling", "psykolog", "dps"], [withoutReferral, talk]),
        new(
            [
                "åpent", "åpen nå", "åpent nå", "åpningstid", "åpningstider", "ope", "ope no", "opningstid", "opningstider", "nærmest", "nærmeste",
                "nærmaste", "i nærheten", "i nærleiken",
                "møteplass", "værested", "værestad", "vere ein stad", "noe å gjøre", "noko å gjere", "lavterskel", "lågterskel",
            ],
            [centres]),
        .. English,
    ];

    /// <summary>
    /// Adds the English texts to standard help that was stored without them. Help that a centre has reworded stays as
    /// it is.
    /// </summary>
    public static HelpTarget WithEnglishTexts(HelpTarget storedTarget)
    {
        var standard = All.SelectMany(it => it.LeadsTo).FirstOrDefault(it => (it.Title, it.Text) == (storedTarget.Title, storedTarget.Text));
        return string.IsNullOrEmpty(storedTarget.TitleInEnglish)
            ? storedTarget with { TitleInEnglish = standard?.TitleInEnglish, TextInEnglish = standard?.TextInEnglish }
            : storedTarget;
    }
}
