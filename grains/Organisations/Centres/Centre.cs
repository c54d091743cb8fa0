using NetworkBackend.DeclaredTexts;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;

namespace NetworkBackend.Centres;

/// <summary>The facts that <see cref="Centre.Put"/> needs from other grains.</summary>
/// <param name="IsPictureUnknownOrNotOwned">
/// The profile's picture is unknown, or belongs to another organisation.
/// </param>
/// <param name="IsLogoUnknownOrNotOwned">The new logo is unknown, or the caller may not edit for its owner.</param>
/// <param name="IsNameTaken">
/// A member or a network has the name. Looked up only if <see cref="Centre.RequiresNameUniquenessCheck"/>.
/// </param>
/// <param name="NewPictureAlt">The picture's new alternative text; null if it does not change.</param>
/// <param name="ErasesEarlier">The caller asks to erase the earlier profiles, so the centre must exist.</param>
internal readonly record struct CentreContext(
    bool IsPictureUnknownOrNotOwned,
    bool IsLogoUnknownOrNotOwned,
    bool IsNameTaken,
    string? NewPictureAlt,
    bool ErasesEarlier
)
{
    public DateTimeOffset Now { get; init; }
}

/// <summary>The facts that <see cref="Centre.Close"/> needs from other grains.</summary>
/// <param name="HasUpcomingItems">The centre has coming activities, or offerings that have not ended.</param>
/// <param name="HasNewsSources">News is still imported for it.</param>
/// <param name="IsSuccessorActiveOrAbsent">The successor exists and is not closed, or none is named.</param>
internal readonly record struct ClosingContext(
    bool HasUpcomingItems,
    bool HasNewsSources,
    bool IsSuccessorActiveOrAbsent
);

/// <summary>The state of a centre, and the rules for changing it. The first rule that applies decides.</summary>
internal sealed record Centre
{
    public static Centre None { get; } = new();

    /// <summary>Null until the centre is created.</summary>
    public CentreProfile? Profile { get; init; }

    /// <summary>When the centre closed down, and its successor; null unless it has closed.</summary>
    public CentreClosing? Closing { get; init; }

    /// <summary>
    /// Creates the centre or replaces its profile. Omitted contact details, picture, logo and language stay unchanged.
    /// </summary>
    /// <remarks>
    /// The database adds one rule: a new centre cannot have the id of a member
    /// (<see cref="Organisations.ReserveIdStatement"/>).
    /// </remarks>
    public Decision<CentreEvent> Put(Caller by, OrganisationId id, CentreProfile sentProfile, CentreContext context)
    {
        var profile = FillOmittedFields(sentProfile);
        Decision<CentreEvent> saved = Profile switch
        {
            _ when CheckPictureIsOwn(context.IsPictureUnknownOrNotOwned) is { } refusal => refusal,
            null when !by.IsOperator => CentreRefusals.NotTheOperator,
            not null when !by.MayEditFor(id) => CentreRefusals.NotAnEditor,
            _ when string.IsNullOrWhiteSpace(profile.Name) => CentreRefusals.NoName,
            _ when profile.Site is { } site && !HttpUrl.IsValid(site) => CentreRefusals.SiteNotAnAddress,
            _ when profile.Board?.Seats is < 1 => CentreRefusals.NoSeats,
            _ when CentreProfileFields.All.Check(profile, Profile) is { } tooLong => tooLong,
            _ when context.IsLogoUnknownOrNotOwned => PictureRefusals.NoSuchLogo,
            _ when context.IsNameTaken => MemberRefusals.NameTaken,
            _ when CheckAltText(context.NewPictureAlt) is { } tooLong => tooLong,
            null when context.ErasesEarlier => CentreRefusals.NotFound,
            null => new CentreCreated(profile),
            _ when profile == Profile => Decision.AlreadySo,
            _ => new CentreChanged(profile),
        };

        // The erasure of earlier profiles includes their logos.
        return context.ErasesEarlier
            ? saved.ErasingEarlierVersions()
            : saved.Writing(EraseReplacedLogoStatements(id, profile, context.Now));
    }

    /// <summary>
    /// A centre shows only its own pictures. The grain checks this first, so it also refuses a repeated command.
    /// </summary>
    public static Refusal? CheckPictureIsOwn(bool isForeign) => isForeign ? CentreRefusals.NoSuchPicture : null;

    /// <summary>
    /// True if staff give the centre another name, not just another spelling. No member or network may have that name.
    /// Another centre may, as after a merger. Operators can choose any name.
    /// </summary>
    public bool RequiresNameUniquenessCheck(Caller by, string name) =>
        !by.IsOperator
        && Profile is not null
        && NetworkNames.ComparisonKeyOf(Profile.Name) != NetworkNames.ComparisonKeyOf(name);

    /// <summary>
    /// Changes the telephone number or the address. Null keeps a value, and an empty text removes it.
    /// </summary>
    public Decision<CentreEvent> ChangeContact(Caller by, OrganisationId id, ContactChange change)
    {
        var before = Profile?.Contact ?? CentreContact.None;
        var after = before with
        {
            Telephone = Changed(change.Telephone, before.Telephone),
            Address = Changed(change.Address, before.Address),
        };
        return Profile switch
        {
            null => CentreRefusals.NotFound,
            _ when !by.MayEditFor(id) => CentreRefusals.NotAnEditor,
            _ when CentreContactFields.All.Check(after, before) is { } tooLong => tooLong,
            _ when after == before => Decision.AlreadySo,
            _ => new CentreChanged(Profile with { Contact = after == CentreContact.None ? null : after }),
        };

        static string? Changed(string? sent, string? stored) =>
            sent switch
            {
                null => stored,
                "" => null,
                _ => sent,
            };
    }

    /// <summary>Erases the earlier profiles. The search of the history adds the event.</summary>
    public Decision<CentreEvent> RedactEarlierProfiles(Caller by, OrganisationId id, string reason) =>
        Profile switch
        {
            null => CentreRefusals.NotFound,
            _ when !by.MayEditFor(id) => CentreRefusals.NotAnEditor,
            _ when CommandTextFields.RedactionReason.Check(reason) is { } tooLong => tooLong,
            _ => Decision.Of<CentreEvent>().ErasingEarlierVersions(reason),
        };

    /// <summary>Closes the centre, or names another successor.</summary>
    public Decision<CentreEvent> Close(
        Caller by,
        OrganisationId id,
        OrganisationId? successor,
        ClosingContext context,
        DateTimeOffset now
    ) =>
        this switch
        {
            { Profile: null } => CentreRefusals.NotFound,
            _ when !by.IsOperator => CentreRefusals.OperatorsClose,
            { Closing: { } closing } when closing.Successor == successor => Decision.AlreadySo,
            _ when successor == id || !context.IsSuccessorActiveOrAbsent => CentreRefusals.NoSuccessor,
            _ when context.HasUpcomingItems => CentreRefusals.ExpectsPeople,
            _ when context.HasNewsSources => CentreRefusals.HasSources,
            _ => new CentreClosed(new CentreClosing(Closing?.At ?? now, successor)),
        };

    /// <summary>Opens the centre again.</summary>
    public Decision<CentreEvent> Reopen(Caller by) =>
        this switch
        {
            { Profile: null } => CentreRefusals.NotFound,
            _ when !by.IsOperator => CentreRefusals.OperatorsClose,
            { Closing: null } => Decision.AlreadySo,
            _ => new CentreReopened(),
        };

    public Centre With(CentreEvent change) =>
        change switch
        {
            CentreClosed closed => this with { Closing = closed.Closing },
            CentreReopened => this with { Closing = null },
            CentreCreated created => this with { Profile = created.Profile },
            CentreChanged changed => this with { Profile = changed.Profile },
            _ => this,
        };

    private ImmutableArray<Statement> EraseReplacedLogoStatements(
        OrganisationId id,
        CentreProfile profile,
        DateTimeOffset now
    ) =>
        Profile?.Logo is { } logo && logo != profile.Logo && logo != profile.Picture
            ? StoredPictures.EraseReplacedStatements(logo, "centre", id.Value, now)
            : [];

    private static Refusal? CheckAltText(string? alt) =>
        alt is null ? null : PictureCaptionFields.All.Check(new PictureCaption(alt));

    /// <summary>
    /// Fills omitted fields from the stored profile. Empty contact details or an empty picture id remove the stored
    /// value.
    /// </summary>
    private CentreProfile FillOmittedFields(CentreProfile sentProfile)
    {
        var contact = sentProfile.Contact ?? Profile?.Contact;
        var picture = sentProfile.Picture ?? Profile?.Picture;
        return CentreProfileFields.All.KeepOmitted(sentProfile, Profile) with
        {
            Contact = contact == CentreContact.None ? null : contact,
            Picture = picture is { Value.Length: > 0 } ? picture : null,
            Logo = Logos.ResolveLogo(sentProfile.Logo, Profile?.Logo),
            Language = sentProfile.Language ?? Profile?.Language,
        };
    }
}
