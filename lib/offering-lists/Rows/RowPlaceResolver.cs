using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Agendas;
using NetworkBackend.Centres;
using NetworkBackend.Lists.Matching;
using NetworkBackend.Members;
using NetworkBackend.Offerings;

namespace NetworkBackend.Lists.Rows;

/// <summary>What the register of places answers for a text. A guess is no answer.</summary>
/// <param name="Names">
/// The name of the place. If several have it: each with its county, e.g. <c>Våler, Østfold</c>.
/// </param>
/// <param name="KilometresToCentre">
/// The kilometres from the first of them to the centre; null if the centre is nowhere.
/// </param>
internal sealed record KnownTown(ImmutableArray<string> Names, int? KilometresToCentre)
{
    /// <summary>
    /// Of several places with this name, the one that is nearest to the centre; null if nobody knows.
    /// </summary>
    public string? NearestNamesake { get; init; }

    public string NameWithoutCounty => Names[0].Split(',')[0];
}

/// <summary>Where a row takes place, or what is not clear about it.</summary>
internal sealed record RowPlace(
    OfferingPlace? Place,
    RowQuestion? Question = null,
    params ImmutableArray<RowRemark> Remarks
)
{
    /// <summary>True if only staff can say whether it is in the house. It has no address until they do.</summary>
    public bool NeedsAnswer { get; init; }
}

/// <summary>Finds where rows take place. Only what is on the centre's own premises gets the centre's address.</summary>
/// <param name="towns">The answers of the register for the texts that had to be looked up.</param>
/// <param name="findAnswer">Returns what staff have said about a place; null if they have said nothing.</param>
internal sealed partial class RowPlaceResolver(
    OrganisationId centreId,
    CentreProfile? centre,
    IReadOnlyDictionary<string, KnownTown> towns,
    Func<string, PlaceAnswer?> findAnswer
)
{
    /// <summary>In kilometres. Beyond it, "Stranda" is more likely a beach than the municipality.</summary>
    private const int Near = 60;

    private const int MaxVenueLength = 200;
    private const int MaxAddressLength = 300;

    private readonly string? _ownAddress = centre?.Contact?.Address;

    private string? CentreTown { get; } = FindCentreTown(centre);

    /// <summary>
    /// The centre's town with its county, if it needs one. Another address than the centre's may have no postcode that
    /// says which it is.
    /// </summary>
    private string? CentreTownWithCounty =>
        CentreTown is { } home && !home.Contains(',')
            ? towns.GetValueOrDefault(BareTownName(home))?.NearestNamesake ?? home
            : CentreTown;

    /// <summary>True for a word with a house number, such as "Bakken 5". It may also be a room.</summary>
    public static bool MayBeStreetAddress(string text) => StreetAddressPattern().IsMatch(text);

    /// <summary>The name of the centre's town, which also has to be looked up.</summary>
    public static IEnumerable<string> TownNamesToLookUp(CentreProfile? centre) =>
        FindCentreTown(centre) is { } home ? [BareTownName(home)] : [];

    /// <summary>The texts of a row that may name a town.</summary>
    public static IEnumerable<string> TownNamesToLookUp(string place, string address, string town, string[] around) =>
        (
            town.Length > 0
                ? [BareTownName(town)]
                : TownCandidatesIn(address)
                    .Concat(TownCandidatesIn(place))
                    .Select(it => BareTownName(it.Text))
                    .Concat(PossibleTownNames(place, around))
        )
            .Concat(new[] { town, address, place }.Select(PostcodeIn).OfType<string>())
            .Where(it => it.Length is > 0 and <= 100);

    /// <summary>
    /// Reads the cells of a row about the venue, the street address and the town, and the words around them that may be
    /// a town.
    /// </summary>
    public RowPlace Resolve(string place, string address, string town, params string[] around)
    {
        if (address.Length == 0 && (IsOnlineVenue(place) || (place.Length == 0 && IsOnlineVenue(town))))
        {
            return new(
                new OfferingPlace(
                    Town: null,
                    Truncate(place.Length > 0 ? place : town, MaxVenueLength),
                    Address: null,
                    Facilities: []
                )
            );
        }

        var answer = address.Length == 0 ? findAnswer(place) : null;
        if (answer is { IsInHouse: false } && IsAboutTown(answer, town))
        {
            return Locate(place, answer.Address ?? "", answer.Town ?? town, around, isElsewhere: true);
        }

        return Locate(place, address, town, around, isElsewhere: false);
    }

    /// <summary>The library of one town is not that of another.</summary>
    private static bool IsAboutTown(PlaceAnswer answer, string town) =>
        town.Length == 0 || answer.Town is null || EqualsIgnoringCase(BareTownName(answer.Town), BareTownName(town));

    /// <param name="isElsewhere">True if staff have said that it is not in the house.</param>
    private RowPlace Locate(string place, string address, string town, string[] around, bool isElsewhere)
    {
        var (named, question, remark) =
            town.Length > 0 ? ResolveTownCell(town, $"{address} {place}") : FindMentionedTown(place, address);
        question ??= named is null
            ? QuestionAboutOtherTown(PossibleTownNames(IsOnCentrePremises(place) ? "" : place, around))
            : null;
        if (question is not null || (named ?? CentreTownWithCounty) is not { } there)
        {
            return new(null, question ?? new(Unclear.NoTown));
        }

        var isHome = named is null || IsCentreTown(named);
        var venue = SplitIntoParts(place)
            .All(it => it.Length == 0 || IsOnlyTownName(it, there) || CountyNamePattern().IsMatch(it))
            ? null
            : place;
        if (isElsewhere)
        {
            var isOnlyAddress = Names.AreSame(venue, SplitIntoParts(address)[0]) && MayBeStreetAddress(address);
            return new(CreatePlace(there, isOnlyAddress ? null : venue, address, Location.Elsewhere));
        }

        var isInHouse = isHome && (address.Length > 0 ? IsCentreAddress(address) : IsOnCentrePremises(venue ?? ""));
        if (isInHouse)
        {
            var room = IsCentreAddress(venue ?? "") ? null : venue;
            return new(CreatePlace(CentreTown, room, _ownAddress, Location.At(centreId)));
        }

        remark ??= named is null ? new(RemarkKind.TownOfCentre, there) : null;
        ImmutableArray<RowRemark> remarks = remark is null ? [] : [remark];
        if (address.Length > 0)
        {
            return new(CreatePlace(there, venue, address, location: null), null, remarks);
        }

        var isAddress = venue is not null && (NamesStreet(venue) || (!isHome && town.Length == 0));
        return isAddress
            ? new(CreatePlace(there, venue: null, address: venue, location: null), null, remarks)
            : new(CreatePlace(there, venue, address: null, Location.Elsewhere)) { NeedsAnswer = isHome };
    }

    private static OfferingPlace CreatePlace(string? town, string? venue, string? address, Location? location) =>
        new(
            town,
            Truncate(venue, MaxVenueLength),
            address is "" ? null : Truncate(address, MaxAddressLength),
            Facilities: [],
            location
        );

    /// <summary>"Storgata 5" and "Bakken 5, 2317 Hamar" do, but "Studio 2" may be a room.</summary>
    private static bool NamesStreet(string text) =>
        NamedStreetPattern().IsMatch(text) || (StreetAddressPattern().IsMatch(text) && PostcodeIn(text) is not null);

    private bool IsCentreAddress(string text) =>
        _ownAddress is not null
        && (Names.AreSame(text, _ownAddress) || Names.AreSame(text, SplitIntoParts(_ownAddress)[0]));

    /// <summary>The town of a text that is meant to be one.</summary>
    private (string? Town, RowQuestion? Question, RowRemark? Remark) ResolveTownCell(string text, string beside)
    {
        var postcode = PostcodeIn(text) ?? PostcodeIn(beside);
        var knownTown = towns.GetValueOrDefault(BareTownName(text))
            ?? (PostcodeIn(text) is { } own ? towns.GetValueOrDefault(own) : null);
        if (knownTown is null)
        {
            return (null, new(Unclear.NoSuchTown, text), null);
        }

        // The county stays in the name, and the postcode in the address: without them, it would be the first place of
        // that name again.
        var county = TrailingCountyPattern().Match(WithoutPostcode(text)).Groups["county"].Value;
        var town = knownTown.Names is [var only] ? only : ChooseNamesake();
        return (
            town,
            town is null ? new(Unclear.WhichTown, [knownTown.NameWithoutCounty, .. knownTown.Names]) : null,
            null
        );

        string? ChooseNamesake()
        {
            if (
                knownTown.Names.FirstOrDefault(it =>
                    EqualsIgnoringCase(it, $"{knownTown.NameWithoutCounty}, {county}")
                ) is
                { } inCounty
            )
            {
                return inCounty;
            }

            if (postcode is not null && towns.ContainsKey(postcode))
            {
                return PostcodeIn(beside) == postcode
                    ? knownTown.NameWithoutCounty
                    : $"{postcode} {knownTown.NameWithoutCounty}";
            }

            return
                county.Length == 0
                && CentreTown is { } home
                && EqualsIgnoringCase(BareTownName(home), knownTown.NameWithoutCounty)
                ? CentreTownWithCounty
                : null;
        }
    }

    /// <summary>
    /// The town that an address or the name of a venue mentions, if any. Many other words are also the name of a place.
    /// </summary>
    private (string? Town, RowQuestion? Question, RowRemark? Remark) FindMentionedTown(string place, string address)
    {
        RowQuestion? doubt = null;
        var hasStreet = StreetAddressPattern().IsMatch($"{address}, {place}");
        foreach (
            var (text, isSure) in TownCandidatesIn(address)
                .Concat(TownCandidatesIn(IsOnCentrePremises(place) ? "" : place))
        )
        {
            if (PostcodeIn(text) is { } postcode && towns.ContainsKey(postcode))
            {
                return ResolveTownCell(text, $"{address} {place}");
            }

            if (FindTownByName(BareTownName(text)) is not { } knownTown)
            {
                continue;
            }

            var isFar = knownTown.Names.Length == 1 && knownTown.KilometresToCentre > Near;
            if (knownTown.KilometresToCentre <= Near || (isSure && (!isFar || hasStreet)))
            {
                var (town, question, _) = ResolveTownCell(text, "");
                if (!isFar)
                {
                    return (town, question, null);
                }

                var distance = knownTown.KilometresToCentre!.Value.ToString(CultureInfo.InvariantCulture);
                return (town, question, new(RemarkKind.FarAway, knownTown.NameWithoutCounty, distance));
            }

            doubt ??= IsCentreTownOrDistrict(knownTown) ? null : new(Unclear.MaybeTown, knownTown.NameWithoutCounty);
        }

        return (null, doubt, null);
    }

    /// <summary>Asks about the first of these words that is a town, unless it is the centre's.</summary>
    private RowQuestion? QuestionAboutOtherTown(IEnumerable<string> words) =>
        words.Select(FindTownByName).FirstOrDefault(it => it is not null) is { } knownTown
        && !IsCentreTownOrDistrict(knownTown)
            ? new(Unclear.MaybeTown, knownTown.NameWithoutCounty)
            : null;

    private KnownTown? FindTownByName(string name) =>
        towns.GetValueOrDefault(name) is { } knownTown && EqualsIgnoringCase(knownTown.NameWithoutCounty, name)
            ? knownTown
            : null;

    /// <summary>True for the centre's town, and for a district that the centre has in its name.</summary>
    private bool IsCentreTownOrDistrict(KnownTown town) =>
        (CentreTown is { } home && EqualsIgnoringCase(BareTownName(home), town.NameWithoutCounty))
        || centre?.Name.Split(' ').Any(it => EqualsIgnoringCase(it, town.NameWithoutCounty)) == true;

    private bool IsOnCentrePremises(string place) =>
        place.Length == 0 || IsCentreName(place) || IsCentreAddress(place) || findAnswer(place) is { IsInHouse: true };

    private static IEnumerable<string> PossibleTownNames(string place, string[] around) =>
        CellTextParser.PossibleTownNames(place, hasFirst: false).Concat(around);

    /// <summary>
    /// The parts of a text that may be a town, the likeliest first, and whether they stand where a town does.
    /// </summary>
    private static IEnumerable<(string Text, bool IsSure)> TownCandidatesIn(string text)
    {
        if (PostcodePattern().Match(text) is { Success: true } code)
        {
            yield return (SplitIntoParts(text[code.Index..])[0], true);
        }

        var parts = SplitIntoParts(text);
        if (parts.Length == 0)
        {
            yield break;
        }

        IEnumerable<(string Text, bool IsSure)> candidates =
        [
            (parts.Length > 1 ? $"{parts[^2]}, {parts[^1]}" : "", true),
            (parts[^1], true),
            (TownAfterStreetPattern().Match(parts[^1]).Groups["town"].Value, true),
            (parts[^1].Split(' ')[^1], false),
            (parts[0].Split(' ')[0], false),
        ];

        // "Våler, Innlandet" is a town with its county, but in "Parken, Hamar" the town comes last.
        var mentions = candidates.Where(
            (candidate, index) =>
                candidate.Text.Length > 1
                && !candidate.Text.Any(char.IsDigit)
                && (index > 0 || CountyNamePattern().IsMatch(parts[^1]))
        );
        foreach (var mention in mentions)
        {
            yield return mention;
        }
    }

    private static string? FindCentreTown(CentreProfile? centre) =>
        centre?.Place
        ?? (
            centre?.Contact?.Address is { } address
            && WithoutPostcode(SplitIntoParts(address)[^1]) is [_, ..] town
            && !town.Any(char.IsDigit)
                ? town
                : null
        );

    private bool IsCentreTown(string town) =>
        EqualsIgnoringCase(town, CentreTown)
        || EqualsIgnoringCase(town, CentreTownWithCounty)
        || (
            CentreTown is { } home
            && EqualsIgnoringCase(BareTownName(home), BareTownName(town))
            && towns.GetValueOrDefault(BareTownName(town)) is { Names.Length: 1 }
        );

    private bool IsCentreName(string part) => EqualsIgnoringCase(part, centre?.Name);

    private bool IsOnlineVenue(string text) =>
        OnlinePattern().Match(text) is { Success: true } match
        && !StreetAddressPattern().IsMatch(text[match.Length..])
        && !TownCandidatesIn(text).Any(it => it.IsSure && towns.GetValueOrDefault(BareTownName(it.Text)) is not null);

    private static bool IsOnlyTownName(string part, string town) =>
        SplitIntoParts(town).Any(it => EqualsIgnoringCase(BareTownName(it), BareTownName(part)));

    private static bool EqualsIgnoringCase(string one, string? other) =>
        one.Equals(other, StringComparison.OrdinalIgnoreCase);

    private static string[] SplitIntoParts(string text) =>
        text.Split([',', '(', ')'], StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            is { Length: > 0 } parts
            ? parts
            : [""];

    /// <summary>The name of a town without its postcode and its county.</summary>
    private static string BareTownName(string town) =>
        MunicipalitySuffixPattern().Replace(SplitIntoParts(WithoutPostcode(town))[0], "");

    private static string WithoutPostcode(string text) => PostcodePattern().Replace(text, "").Trim();

    private static string? PostcodeIn(string text) =>
        PostcodePattern().Match(text) is { Success: true } match ? match.Value : null;

    private static string? Truncate(string? text, int maxLength) =>
        text?.Length > maxLength ? text[..(maxLength - 1)] + "…" : text;

    /// <summary>Four digits before the name of a town, or by themselves.</summary>
    [GeneratedRegex(@"(?<!\w|[Rr]om |[Bb]oks )[0-9]{4}(?= \p{L})|^[0-9]{4}$", RegexOptions.CultureInvariant)]
    private static partial Regex PostcodePattern();

    [GeneratedRegex(@"[,(] ?(?<county>[^,()]+?)(?: fylke)?\)?$", RegexOptions.CultureInvariant)]
    private static partial Regex TrailingCountyPattern();

    [GeneratedRegex(
        "^(?:Agder|Akershus|Buskerud|Finnmark|Innlandet|Møre og Romsdal|Nordland|Rogaland|Telemark|Troms|Trøndelag|Vestfold|Vestland|Østfold)$",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex CountyNamePattern();

    [GeneratedRegex(" (?:kommune|sentrum)$", RegexOptions.CultureInvariant | RegexOptions.IgnoreCase)]
    private static partial Regex MunicipalitySuffixPattern();

    /// <summary>"Storgata 5 Elverum", "Biblioteket i Elverum".</summary>
    [GeneratedRegex(@"(?:[0-9] ?[A-Za-z]?| i| på) (?<town>\p{Lu}[\p{L} -]+)$", RegexOptions.CultureInvariant)]
    private static partial Regex TownAfterStreetPattern();

    /// <summary>A word with a house number. A telephone number, a code and a time are none.</summary>
    [GeneratedRegex(
        @"\b(?!\w*(?:kode|rom|ring|telefon|klokk[ae]n?)\b)(?:\p{L}{4,}|gt|vei|veg|vn)\.? [0-9]{1,3}[a-z]?\b(?! ?[0-9]|[.:][0-9])",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex StreetAddressPattern();

    /// <summary>
    /// Only whole words at the beginning: "Storgata 5 og på Teams", "Videoverkstedet" and "Digital kafé på biblioteket"
    /// are somewhere.
    /// </summary>
    [GeneratedRegex(
        """
            ^(?:(?:på|via|over|per|pr\.?|microsoft|google)\ )?
            (?:(?:digital[te]?|video|nett(?:et|basert)?|online|teams|zoom|meet|telefon)[\ -]?(?:møte|samtale|treff|gruppe|konferanse|lenke|link)r?
            |(?:digital[te]?|video)(?!\ (?!(?:via|over|og|eller|på\ (?:nett|teams|zoom)\w*)\b)\p{L})
            |nett(?:et|basert)?|online|teams|zoom|meet|telefon|https?)\b(?!-\p{L})
            """,
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex OnlinePattern();

    [GeneratedRegex(
        @"(?:gate|gata|gaten|gt|vei|veien|veg|vegen|vn|plass|plassen|torg|torget|torv|torvet|allé|alle)\.? ?[0-9]",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex NamedStreetPattern();
}
