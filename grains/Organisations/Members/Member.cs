using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Callers;
using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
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
        "municipality", "health-trust", "user-organisation", "carer-organisation", "competence-centre", "education", "state-administrator", "ngo", "centre",
    ];

    public MemberProfile? Profile { get; init; }

    public Decision<MemberEvent> Put(Caller by, OrganisationId id, MemberProfile profile) => Profile switch
    {
        null when !by.IsOperator => MemberRefusals.NotTheOperator,
        not null when !by.MayLead(id) => MemberRefusals.NotALeader,
        _ when string.IsNullOrWhiteSpace(profile.Name) => MemberRefusals.NoName,
        _ when !Kinds.Contains(profile.Kind) => MemberRefusals.UnknownKind,
        _ when profile.OrganisationNumber is { } number && !OrganisationNumber.IsValid(number) => MemberRefusals.NotANumber,
        _ when profile.Municipality is { } code && !(code.Length == 4 && code.All(char.IsAsciiDigit)) => MemberRefusals.NotAMunicipality,
        _ when profile is { Municipality: null, MunicipalityFrom: not null } or { Municipality: null, MunicipalityTo: not null } =>
            MemberRefusals.NoMunicipality,
        _ when profile.MunicipalityTo < profile.MunicipalityFrom => MemberRefusals.MunicipalityEndsBeforeItBegins,
        _ when profile.Site is { } site && !HttpUrl.Is(site) => MemberRefusals.NotASite,
        null => new MemberCreated(profile),
        { } now when now == profile => Decision.AlreadySo,
        _ => new MemberChanged(profile),
    };

    /// <summary>True if a leader gives it another name, not just another spelling. Operators may add two municipalities called Våler.</summary>
    public bool NeedsUnusedName(Caller by, string name) =>
        !by.IsOperator && Profile is not null && NetworkNames.KeyOf(Profile.Name) != NetworkNames.KeyOf(name);

    public Member With(MemberEvent change) => change switch
    {
        MemberCreated it => this with { Profile = it.Profile },
        MemberChanged it => this with { Profile = it.Profile },
        _ => this,
    };
}

/// <summary>The refusals for member organisations. Their codes are public and never change.</summary>
internal static class MemberRefusals
{
    public static Refusal NotFound { get; } = new(
        RefusalKind.NotFound, "member.not_found", "No member organisation has this id. `/v1/members` lists the members. Operators create new ones.");
    public static Refusal NotTheOperator { get; } = new(
        RefusalKind.Forbidden, "member.not_operator",
        "No member organisation has this id, and only operators can create members. Check the spelling, or ask an operator.");
    public static Refusal NotALeader { get; } = new(
        RefusalKind.Forbidden, "member.not_leader",
        "Only the organisation's leaders and operators can change its profile. Use a key with the role leader for that organisation.");
    public static Refusal NoName { get; } = new(RefusalKind.Invalid, "member.no_name", "Give the member a name.");
    public static Refusal UnknownKind { get; } = new(RefusalKind.Invalid, "member.unknown_kind", "Use one of the kinds in the API reference.");
    public static Refusal NotANumber { get; } = new(
        RefusalKind.Invalid, "member.organisation_number",
        "The organisation number is invalid. It must have nine digits, of which the last is a check digit. Check for a typing error.");
    public static Refusal NotAMunicipality { get; } = new(
        RefusalKind.Invalid, "member.municipality", "Give the municipality number as four digits, with its leading zero.");
    public static Refusal NoMunicipality { get; } = new(
        RefusalKind.Invalid, "member.no_municipality", "The dates need a municipality number. Give it in `municipality`, or leave the dates out.");
    public static Refusal MunicipalityEndsBeforeItBegins { get; } = new(
        RefusalKind.Invalid, "member.municipality_dates", "The last day of the municipality number is before the first one. Correct the dates.");

    public static Refusal NameTaken { get; } = new(
        RefusalKind.Conflict, "member.name_taken",
        "Another organisation or a network has this name. Choose another one, or ask an operator.");

    public static Refusal NotASite { get; } = new(RefusalKind.Invalid, "member.site", "Give an http or https URL in `site`.");

    public static Refusal NotInvitable { get; } = new(
        RefusalKind.Invalid, "member.unknown", "`inviteMembers` takes only the ids that `/v1/members` lists. Centres have their own field.");
}

internal sealed class MemberDefinition : IAggregateDefinition<Member, MemberEvent>
{
    public string Name => "member";

    public char Prefix => 'o';

    public Member Empty => Member.None;

    public ImmutableArray<string> Tables { get; } = ["organisation", "organisation_number", "member_row", "network_count", "change", PictureUses.Table];

    public ImmutableArray<string> Writing { get; } = ["member.created", "member.changed"];

    public EventTexts Texts { get; } = EventTexts.At([.. MemberProfileFields.All.ErasablePaths("profile")]);

    public int SnapshotForm => 1;

    public Member With(Member state, MemberEvent change) => state.With(change);

    public string Act(string id, MemberEvent change) => change switch
    {
        MemberCreated => $"created the member organisation {id}",
        MemberChanged => $"changed the profile of the member organisation {id}",
        MemberRedacted => $"erased the texts of earlier profiles of the member organisation {id}",
        _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
    };

    /// <summary>The erased texts read as empty ones, so the profile is recorded anew without them.</summary>
    public IEnumerable<MemberEvent> ErasedAgain(RepeatedErasure<Member, MemberEvent> erased) =>
    [
        new MemberRedacted(erased.Hashes),
        new MemberChanged(MemberProfileFields.All.KeepOmitted(erased.Now.Profile!, stored: null)),
    ];

    public IEnumerable<OrganisationId> Concerned(AppliedEvent<Member, MemberEvent> it) => [new(it.Id)];

    public ImmutableArray<Statement> Rows(AppliedEvent<Member, MemberEvent> it) =>
    [
        .. it.Change is MemberCreated ? [Organisations.Take(it.Id, "member")] : ImmutableArray<Statement>.Empty,
        .. it.Before.Profile?.OrganisationNumber != it.After.Profile!.OrganisationNumber ? Number(it) : [],
        Statement.Of($"""
            INSERT INTO member_row (id, version, kind, profile, name_key)
            VALUES ({it.Id}, {it.Version}, {it.After.Profile.Kind}, {JournalJson.Write(it.After.Profile)},
              {NetworkNames.KeyOf(it.After.Profile.Name)})
            ON CONFLICT (id) DO UPDATE SET version = excluded.version, kind = excluded.kind, profile = excluded.profile,
              name_key = excluded.name_key
            """),
        .. it.Before.Profile is { Kind: var kind } && kind != it.After.Profile.Kind ? NetworkCounts.IsOfKind(it.Id, kind, it.After.Profile.Kind) : [],
        .. Logos.Rows(Name, it.Id, it.Before.Profile?.Logo, it.After.Profile?.Logo),
        .. it.Change is MemberRedacted ? ImmutableArray<Statement>.Empty
            : [PublicChanges.Of(it.Change is MemberCreated ? "member.created" : "member.changed", Name, it.Id, it.Version, it.At)],
    ];

    private static IEnumerable<Statement> Number(AppliedEvent<Member, MemberEvent> it) =>
    [
        Statement.Of($"DELETE FROM organisation_number WHERE organisation = {it.Id}"),
        .. it.After.Profile!.OrganisationNumber is not { } number ? ImmutableArray<Statement>.Empty :
        [
            Statement.Of($"INSERT INTO organisation_number (number, organisation) VALUES ({number}, {it.Id}) ON CONFLICT (number) DO NOTHING",
                "member.number_taken"),
        ],
    ];
}
