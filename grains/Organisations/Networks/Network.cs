using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Pictures;

namespace NetworkBackend.Networks;

/// <summary>The facts that <see cref="Network.Put"/> needs from the clock and from other grains.</summary>
/// <param name="Today">The day in Norway.</param>
/// <param name="IsCallerLeaderOfCoordinator">The caller leads one of its coordinators.</param>
/// <param name="IsNameTaken">Another network or an organisation has the requested name.</param>
/// <param name="IsLogoUnknownOrNotOwned">The new logo is unknown, or the caller may not edit for its owner.</param>
/// <param name="CallersCentreIfClosedDown">The caller's organisation, if it is a centre that has closed down.</param>
internal readonly record struct NetworkContext(
    DateOnly Today,
    bool IsCallerLeaderOfCoordinator,
    bool IsNameTaken,
    bool IsLogoUnknownOrNotOwned = false,
    OrganisationId? CallersCentreIfClosedDown = null
);

/// <summary>The state of a network, and the rules for changing it. The first rule that applies decides.</summary>
internal sealed record Network
{
    public static Network None { get; } = new();

    /// <summary>Null until the network is created.</summary>
    public NetworkProfile? Profile { get; init; }

    /// <summary>The organisation that started the network; null if an operator did.</summary>
    public OrganisationId? Founder { get; init; }

    /// <summary>
    /// Creates the network or replaces its profile. Omitted purpose, contact, logo and <c>MembersPublish</c> stay
    /// unchanged.
    /// </summary>
    public Decision<NetworkEvent> Put(Caller by, NetworkId id, NetworkProfile sentProfile, NetworkContext context)
    {
        var membersPublish = sentProfile.MembersPublish ?? Profile?.MembersPublish;
        var profile = NetworkProfileFields.All.KeepOmitted(sentProfile, Profile) with
        {
            // False is stored as null, as in earlier releases, so that sending their profile back changes nothing.
            MembersPublish = membersPublish is true ? true : null,
            Logo = Logos.ResolveLogo(sentProfile.Logo, Profile?.Logo),
        };
        Decision<NetworkEvent> decision = Profile switch
        {
            _ when !by.IsOperator && CheckNonOperatorRules(by, profile, context) is { } refusal => refusal,
            _ when string.IsNullOrWhiteSpace(profile.Name) => NetworkRefusals.NoName,
            _ when profile.To < profile.From => NetworkRefusals.EndsBeforeItBegins,
            _ when profile is { Kind: NetworkKind.Learning, To: null } => NetworkRefusals.NoEnd,
            _ when NetworkProfileFields.All.Check(profile, Profile) is { } tooLong => tooLong,
            _ when context.IsLogoUnknownOrNotOwned => PictureRefusals.NoSuchLogo,
            null when context.CallersCentreIfClosedDown is { } closed => ClosedCentres.CentresClosedRefusal(closed),
            null => new NetworkCreated(profile, Founder: by.IsOperator ? null : by.Organisation),
            _ when profile == Profile => Decision.AlreadySo,
            _ => new NetworkChanged(profile),
        };
        if (by is { Role: Role.Leader, Organisation: { } caller } && IsRenamedBy(profile))
        {
            // The transaction checks the name again, because somebody else can take it meanwhile.
            decision = decision.Writing(NetworkNames.RequireUnusedNameStatement(profile.Name, id, caller));
        }

        return decision.ErasingEarlierVersions();
    }

    public Network With(NetworkEvent change) =>
        change switch
        {
            NetworkCreated created => this with { Profile = created.Profile, Founder = created.Founder },
            NetworkChanged changed => this with { Profile = changed.Profile },
            _ => this,
        };

    /// <summary>The rules for everybody except operators.</summary>
    private Refusal? CheckNonOperatorRules(Caller by, NetworkProfile profile, NetworkContext context) =>
        Profile switch
        {
            null when by.Role != Role.Leader || profile.Kind == NetworkKind.National => NetworkRefusals.NotTheOperator,
            { } current
                when !context.IsCallerLeaderOfCoordinator || IsOperatorOnlyChange(current, profile, context.Today) =>
                NetworkRefusals.NotTheOperator,
            _ when context.IsNameTaken && IsRenamedBy(profile) => NetworkRefusals.NameTaken,

            // A mistyped year would close the network, and its leader could not undo that.
            _ when profile.To < context.Today => NetworkRefusals.EndsInThePast,
            _ => null,
        };

    /// <summary>True if the network would get another name, and not just another spelling.</summary>
    private bool IsRenamedBy(NetworkProfile profile) =>
        Profile is null || NetworkNames.ComparisonKeyOf(Profile.Name) != NetworkNames.ComparisonKeyOf(profile.Name);

    private static bool IsOperatorOnlyChange(NetworkProfile current, NetworkProfile next, DateOnly today)
    {
        var isClosed = current.To < today;
        var changesPeriod = current.From != next.From || current.To != next.To;
        return isClosed || current.Kind != next.Kind || (current.Kind == NetworkKind.National && changesPeriod);
    }
}
