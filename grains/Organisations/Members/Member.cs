using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Callers;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Members;

/// <summary>The events of a member organisation. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(MemberCreated), "member.created")]
[JsonDerivedType(typeof(MemberChanged), "member.changed")]
[JsonDerivedType(typeof(MemberRedacted), "member.redacted")]
internal abstract record MemberEvent;

internal sealed record MemberCreated(MemberProfile Profile) : MemberEvent;

internal sealed record MemberChanged(MemberProfile Profile) : MemberEvent;

/// <summary>The texts of earlier profiles were erased.</summary>
internal sealed record MemberRedacted(ImmutableArray<string> Hashes) : MemberEvent;

/// <summary>The state of a member organisation.</summary>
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

    public MemberProfile? Profile { get; init; }

    public Decision<MemberEvent> Put(Caller by, OrganisationId id, MemberProfile profile) =>
        Profile switch
        {
            null when !by.IsOperator => MemberRefusals.NotTheOperator,
            not null when !by.MayLead(id) => MemberRefusals.NotALeader,
            _ when string.IsNullOrWhiteSpace(profile.Name) => MemberRefusals.NoName,
            _ when !Kinds.Contains(profile.Kind) => MemberRefusals.UnknownKind,
            _ when profile.OrganisationNumber is { } number && !OrganisationNumber.IsValid(number) =>
                MemberRefusals.NotANumber,
            _ when profile.Municipality is { } code && !(code.Length == 4 && code.All(char.IsAsciiDigit)) =>
                MemberRefusals.NotAMunicipality,
            _ when profile
                    is { Municipality: null, MunicipalityFrom: not null }
                        or { Municipality: null, MunicipalityTo: not null } => MemberRefusals.NoMunicipality,
            _ when profile.MunicipalityTo < profile.MunicipalityFrom => MemberRefusals.MunicipalityEndsBeforeItBegins,
            _ when profile.Site is { } site && !HttpUrl.Is(site) => MemberRefusals.NotASite,
            null => new MemberCreated(profile),
            { } now when now == profile => Decision.AlreadySo,
            _ => new MemberChanged(profile),
        };

    /// <summary>True if a leader gives it another name, not just another spelling. Operators may add two municipalities called Våler.</summary>
    public bool NeedsUnusedName(Caller by, string name) =>
        !by.IsOperator && Profile is not null && NetworkNames.KeyOf(Profile.Name) != NetworkNames.KeyOf(name);

    public Member With(MemberEvent change) =>
        change switch
        {
            MemberCreated created => this with { Profile = created.Profile },
            MemberChanged changed => this with { Profile = changed.Profile },
            _ => this,
        };
}
