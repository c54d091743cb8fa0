using NetworkBackend.DeclaredTexts;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;

namespace NetworkBackend.Members;

/// <summary>The facts that <see cref="Member.Put"/> needs from other grains.</summary>
/// <param name="IsNameTaken">
/// An organisation or a network has the name. Looked up only if <see cref="Member.RequiresNameUniquenessCheck"/>.
/// </param>
/// <param name="IsLogoUnknownOrNotOwned">The new logo is unknown, or the caller may not edit for its owner.</param>
internal readonly record struct MemberContext(bool IsNameTaken, bool IsLogoUnknownOrNotOwned);

/// <summary>
/// The state of a member organisation, and the rules for changing it. The first rule that applies decides.
/// </summary>
internal sealed record Member
{
    public static Member None { get; } = new();

    public static ImmutableArray<string> Kinds { get; } =
    [
        "municipality",
        "health-trust",
        "user-organisation",
        "carer-organisation",
        "competence-centre",
        "education",
        "state-administrator",
        "ngo",
        "centre",
    ];

    /// <summary>Null until the member is created.</summary>
    public MemberProfile? Profile { get; init; }

    /// <summary>
    /// Creates the member or replaces its profile. Omitted optional texts and an omitted logo stay unchanged.
    /// </summary>
    /// <remarks>
    /// The database adds two rules: the id and the organisation number are unique (<see cref="MemberRows"/>).
    /// </remarks>
    public Decision<MemberEvent> Put(Caller by, OrganisationId id, MemberProfile sentProfile, MemberContext context)
    {
        var profile = MemberProfileFields.All.KeepOmitted(sentProfile, Profile) with
        {
            OrganisationNumber = sentProfile.OrganisationNumber is { } sent ? OrganisationNumber.Normalise(sent) : null,
            Logo = Logos.ResolveLogo(sentProfile.Logo, Profile?.Logo),
        };
        var hasMunicipalityDates = profile.MunicipalityFrom is not null || profile.MunicipalityTo is not null;
        Decision<MemberEvent> decision = Profile switch
        {
            null when !by.IsOperator => MemberRefusals.NotTheOperator,
            not null when !by.MayLead(id) => MemberRefusals.NotALeader,
            _ when string.IsNullOrWhiteSpace(profile.Name) => MemberRefusals.NoName,
            _ when !Kinds.Contains(profile.Kind) => MemberRefusals.UnknownKind,
            _ when profile.OrganisationNumber is { } number && !OrganisationNumber.IsValid(number) =>
                MemberRefusals.NotANumber,
            _ when profile.Municipality is { } code && !IsMunicipalityNumber(code) => MemberRefusals.NotAMunicipality,
            _ when hasMunicipalityDates && profile.Municipality is null => MemberRefusals.NoMunicipality,
            _ when profile.MunicipalityTo < profile.MunicipalityFrom => MemberRefusals.MunicipalityEndsBeforeItBegins,
            _ when profile.Site is { } site && !HttpUrl.IsValid(site) => MemberRefusals.NotASite,
            _ when context.IsNameTaken => MemberRefusals.NameTaken,
            _ when MemberProfileFields.All.Check(profile, Profile) is { } tooLong => tooLong,
            _ when context.IsLogoUnknownOrNotOwned => PictureRefusals.NoSuchLogo,
            null => new MemberCreated(profile),
            _ when profile == Profile => Decision.AlreadySo,
            _ when RequiresNameUniquenessCheck(by, profile.Name) => Rename(id, profile),
            _ => new MemberChanged(profile),
        };
        return decision.ErasingEarlierVersions();
    }

    /// <summary>
    /// True if a leader gives it another name, not just another spelling. Operators may add two municipalities called
    /// Våler.
    /// </summary>
    public bool RequiresNameUniquenessCheck(Caller by, string name) =>
        !by.IsOperator
        && Profile is not null
        && NetworkNames.ComparisonKeyOf(Profile.Name) != NetworkNames.ComparisonKeyOf(name);

    public Member With(MemberEvent change) =>
        change switch
        {
            MemberCreated created => this with { Profile = created.Profile },
            MemberChanged changed => this with { Profile = changed.Profile },
            _ => this,
        };

    /// <summary>The transaction checks the name again, because somebody else can take it meanwhile.</summary>
    private static Decision<MemberEvent> Rename(OrganisationId id, MemberProfile profile) =>
        Decision
            .Of<MemberEvent>(new MemberChanged(profile))
            .Writing(NetworkNames.RequireUnusedNameStatement(profile.Name, id));

    private static bool IsMunicipalityNumber(string code) => code.Length == 4 && code.All(char.IsAsciiDigit);
}
