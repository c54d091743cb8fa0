using NetworkBackend.DeclaredTexts;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Centres;

/// <summary>What a centre says about itself, its picture and its logo.</summary>
internal sealed class CentreParts : IPublicParts<Centre, CentreEvent>
{
    /// <summary>People need these to find the centre.</summary>
    private static readonly ImmutableArray<string> neverHidden =
    [
        "name",
        "place",
        "contact.address",
        "contact.telephone",
        "contact.openingHours",
    ];

    private static readonly ImmutableArray<TextField<CentreProfile>> fields = CentreProfileFields.All.RemoveAll(it =>
        neverHidden.Contains(it.Path)
    );

    public bool IsPublic(Centre state) => state.Profile is not null;

    public bool IsPublicEdit(CentreEvent change) => change is CentreChanged;

    public IEnumerable<PublicPart<Centre, CentreEvent>> PartsOf(
        Centre state,
        ImmutableDictionary<string, StoredText> texts
    ) =>
        [
            .. PublicParts.ForFields(state, fields, it => it.Profile!, EventWithProfile, placeholderOf: _ => null),
            .. PublicParts.ForPicture<Centre, CentreEvent>(PartKeys.Picture, state.Profile!.Picture, EventWithPicture),
            .. PublicParts.ForPicture<Centre, CentreEvent>(PartKeys.Logo, state.Profile.Logo, EventWithLogo),
        ];

    public IEnumerable<Statement> TaskStatements(Centre state, string stream, HiddenPartKey part) =>
        [part.TaskStatement(new OrganisationId(GrainAccess.IdOfStream(stream)), stream)];

    private static CentreEvent EventWithPicture(PartWrite<Centre> write, PictureId? picture) =>
        EventWithProfile(write, write.State.Profile! with { Picture = picture });

    private static CentreEvent EventWithLogo(PartWrite<Centre> write, PictureId? logo) =>
        EventWithProfile(write, write.State.Profile! with { Logo = logo });

    private static CentreEvent EventWithProfile(PartWrite<Centre> _, CentreProfile profile) =>
        new CentreChanged(profile.Contact == CentreContact.None ? profile with { Contact = null } : profile);
}
