using System.Collections.Frozen;

namespace NetworkBackend.Places;

/// <summary>
/// The words that stand around the name of a place, in Bokmål and Nynorsk, also as they are typed without æ, ø and å.
/// </summary>
internal static class PlaceVocabulary
{
    /// <summary>Words that leave the place the same: <c>Oslo S</c>, <c>bydel Alna</c>, <c>N-2317</c>.</summary>
    public static FrozenSet<string> FillerWords { get; } =
        CreateSet(
            "kommune herad suohkan gielda tjielte fylke by byen bydel bydelen sentrum stasjon sentralstasjon sted poststed postnummer postnr adresse",
            "s n v ø øst aust vest nord sør syd indre ytre og omegn omland området regionen distriktet nærheten nærleiken like rett norge noreg norway no"
        );

    /// <summary>What people join to a name: <c>Osloområdet</c>.</summary>
    public static FrozenSet<string> NameSuffixes { get; } =
        CreateSet("området regionen distriktet traktene sentrum kommune");

    /// <summary>The words before a place in a sentence: <c>kafé i Hamar</c>.</summary>
    public static FrozenSet<string> Prepositions { get; } =
        CreateSet("i på ved nær nære nærmest nærmast fra frå av for til utenfor utanfor rundt in near");

    /// <summary>After these, four digits are no postcode.</summary>
    public static FrozenSet<string> WordsBeforeNonPostcodes { get; } =
        CreateSet("postboks pb boks rom møterom tlf telefon kode kl");

    /// <summary>Rooms are often named after towns: <c>møterom Oslo</c>.</summary>
    public static FrozenSet<string> WordsBeforeRoomNames { get; } =
        CreateSet("rom rommet møterom møterommet grupperom grupperommet sal salen auditorium auditoriet");

    /// <summary>So are streets: <c>Oslo gate</c>, <c>Bergen-salen</c>.</summary>
    public static FrozenSet<string> WordsAfterStreetNames { get; } =
        CreateSet(
            "gate gata gaten gt vei veien veg vegen vn plass plassen alle terrasse rom rommet sal salen stua stuen stova"
        );

    /// <summary>Buildings that are named after the place where they are: Tynset rådhus.</summary>
    public static FrozenSet<string> PublicBuildingWords { get; } =
        CreateSet(
            "rådhus kommunehus kulturhus bibliotek folkebibliotek frivilligsentral frivillighetssentral helsehus sykehus sjukehus dps kino",
            "videregående vidaregåande folkehøgskole folkehøgskule kommune stasjon sentrum"
        );

    /// <summary>
    /// Names that are everyday words too. Beside other words they mean a place only with a capital, a postcode or a
    /// public building.
    /// </summary>
    public static FrozenSet<string> NamesThatAreEverydayWords { get; } =
        CreateSet(
            "ask berg bru bud bø bøn dal dalen drag eid enger fall fet fjell fjord fjæra flora flå frei gran grua hagan hell helle hennes herre hol hole holme hov",
            "hå hørte ise jar jordet kapp kil kjeller kjenn kleppe knapper kurland lade leira lena ler lund lunde løken løkka malm marker maze mo moen myra napp",
            "nes nesset nå orre paradis plassen re reine rena roa roald runde sand sander sekken sel selje seter ski skjold skare skåla sletta son stad stange",
            "stokke stol strand stranda strømmen stø støtt sund tangen tau time tinn torp tretten tro vang vik voll vollen våge ål ålen ås åsen øye øyer"
        );

    private static FrozenSet<string> CreateSet(params string[] lines) =>
        lines
            .SelectMany(it => it.Split(' '))
            .SelectMany(PlaceSpelling.KeyAndAsciiSpellings)
            .ToFrozenSet(StringComparer.Ordinal);
}
