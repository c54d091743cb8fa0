using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Callers;
using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Search;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Centres;

/// <summary>The events of a centre. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(CentreCreated), "centre.created")]
[JsonDerivedType(typeof(CentreChanged), "centre.changed")]
[JsonDerivedType(typeof(CentreRedacted), "centre.redacted")]
[JsonDerivedType(typeof(CentreClosed), "centre.closed")]
[JsonDerivedType(typeof(CentreReopened), "centre.reopened")]
internal abstract record CentreEvent;

internal sealed record CentreCreated(CentreProfile Profile) : CentreEvent;

internal sealed record CentreChanged(CentreProfile Profile) : CentreEvent;

/// <summary>The texts of earlier profiles were erased.</summary>
/// <param name="Hashes">Their hashes.</param>
/// <param name="Reason">Why. It must not repeat what was erased.</param>
internal sealed record CentreRedacted(ImmutableArray<string> Hashes, string Reason) : CentreEvent;

internal sealed record CentreClosed(CentreClosing Closing) : CentreEvent;

internal sealed record CentreReopened : CentreEvent;

/// <summary>What a centre has to know before it is closed.</summary>
/// <param name="ExpectsPeople">True if people would come to it in vain.</param>
/// <param name="HasSources">True if news is still imported for it.</param>
/// <param name="IsSuccessorOpen">True if the centre to go to instead exists, or none is named.</param>
internal readonly record struct ClosingContext(bool ExpectsPeople, bool HasSources, bool IsSuccessorOpen);

/// <summary>The state of a centre.</summary>
internal sealed record Centre
{
    public static Centre None { get; } = new();

    public CentreProfile? Profile { get; init; }

    /// <summary>Its end; null while it exists.</summary>
    public CentreClosing? Closing { get; init; }

    /// <summary>Creates the centre or replaces its profile. A client that omits contact details, the picture or the language keeps them unchanged.</summary>
    public Decision<CentreEvent> Put(Caller by, OrganisationId id, CentreProfile profile) =>
        Write(by, id, CentreProfileFields.All.KeepOmitted(profile, Profile) with
        {
            Contact = (profile.Contact ?? Profile?.Contact) is { } contact && contact != CentreContact.None ? contact : null,
            Picture = (profile.Picture ?? Profile?.Picture) is { Value.Length: > 0 } picture ? picture : null,
            Logo = Logos.After(profile.Logo, Profile?.Logo),
            Language = profile.Language ?? Profile?.Language,
        });

    /// <summary>Changes the telephone number or the address, and nothing else.</summary>
    public Decision<CentreEvent> ChangeContact(Caller by, OrganisationId id, ContactChange change)
    {
        static string? Changed(string? sent, string? stored) => sent is null ? stored : sent.Length > 0 ? sent : null;
        var before = Profile?.Contact ?? CentreContact.None;
        var after = before with { Telephone = Changed(change.Telephone, before.Telephone), Address = Changed(change.Address, before.Address) };
        return Profile is null ? CentreRefusals.NotFound
            : !by.MayEditFor(id) ? CentreRefusals.NotAnEditor
            : CentreContactFields.All.Check(after, before) is { } tooLong ? tooLong
            : after == before ? Decision.AlreadySo
            : new CentreChanged(Profile with { Contact = after == CentreContact.None ? null : after });
    }

    private Decision<CentreEvent> Write(Caller by, OrganisationId id, CentreProfile profile) => Profile switch
    {
        null when !by.IsOperator => CentreRefusals.NotTheOperator,
        not null when !by.MayEditFor(id) => CentreRefusals.NotAnEditor,
        _ when string.IsNullOrWhiteSpace(profile.Name) => CentreRefusals.NoName,
        _ when profile.Site is { } site && !IsWebAddress(site) => CentreRefusals.SiteNotAnAddress,
        _ when profile.Board?.Seats is < 1 => CentreRefusals.NoSeats,
        _ when CentreProfileFields.All.Check(profile, Profile) is { } tooLong => tooLong,
        null => new CentreCreated(profile),
        { } now when now == profile => Decision.AlreadySo,
        _ => new CentreChanged(profile),
    };

    /// <summary>Erases the texts of earlier profiles.</summary>
    /// <param name="by">The caller.</param>
    /// <param name="id">The centre's id.</param>
    /// <param name="replaced">The hashes of these texts, without those that are erased already.</param>
    /// <param name="reason">Why.</param>
    public Decision<CentreEvent> Redact(Caller by, OrganisationId id, ImmutableArray<string> replaced, string reason) =>
        Profile is null ? CentreRefusals.NotFound
        : !by.MayEditFor(id) ? CentreRefusals.NotAnEditor
        : replaced.IsEmpty ? Decision.AlreadySo
        : new CentreRedacted(replaced, reason);

    /// <summary>Closes the centre, or names another successor.</summary>
    public Decision<CentreEvent> Close(Caller by, OrganisationId id, OrganisationId? successor, ClosingContext context, DateTimeOffset now) => this switch
    {
        { Profile: null } => CentreRefusals.NotFound,
        _ when !by.IsOperator => CentreRefusals.OperatorsClose,
        { Closing: { } done } when done.Successor == successor => Decision.AlreadySo,
        _ when successor == id || !context.IsSuccessorOpen => CentreRefusals.NoSuccessor,
        _ when context.ExpectsPeople => CentreRefusals.ExpectsPeople,
        _ when context.HasSources => CentreRefusals.HasSources,
        _ => new CentreClosed(new(Closing?.At ?? now, successor)),
    };

    /// <summary>Opens the centre again.</summary>
    public Decision<CentreEvent> Reopen(Caller by) => this switch
    {
        { Profile: null } => CentreRefusals.NotFound,
        _ when !by.IsOperator => CentreRefusals.OperatorsClose,
        { Closing: null } => Decision.AlreadySo,
        _ => new CentreReopened(),
    };

    public Centre With(CentreEvent change) => change switch
    {
        CentreClosed it => this with { Closing = it.Closing },
        CentreReopened => this with { Closing = null },
        CentreCreated it => this with { Profile = it.Profile },
        CentreChanged it => this with { Profile = it.Profile },
        _ => this,
    };

    private static bool IsWebAddress(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var uri) && (uri.Scheme == Uri.UriSchemeHttp || uri.Scheme == Uri.UriSchemeHttps);
}

/// <summary>The refusals for centres. Their codes are public and never change.</summary>
internal static class CentreRefusals
{
    public static Refusal NotFound { get; } = new(
        RefusalKind.NotFound, "centre.not_found", "No centre has this id. `/v1/centres` lists the centres. Operators create new ones.");
    public static Refusal NotTheOperator { get; } = new(
        RefusalKind.Forbidden, "centre.not_operator", "No centre has this id, and only operators can create centres. Check the spelling, or ask an operator.");
    public static Refusal NotAnEditor { get; } = new(
        RefusalKind.Forbidden, "centre.not_leader",
        "Only the centre's editors, its leaders and operators can change its profile. Use a key with the role editor or leader for that centre.");
    public static Refusal NoName { get; } = new(RefusalKind.Invalid, "centre.no_name", "Give the centre a name.");
    public static Refusal SiteNotAnAddress { get; } = new(
        RefusalKind.Invalid, "centre.site", "Give the complete URL of the centre's website, with http or https, or leave it out.");
    public static Refusal NoSuchPicture { get; } = new(
        RefusalKind.Invalid, "centre.no_such_picture", "The centre has no picture with this id. Upload it with `POST /v1/pictures` for that centre.");
    public static Refusal NoSeats { get; } = new(
        RefusalKind.Invalid, "centre.board_seats", "A board has at least one seat. Leave `seats` out if the number is unknown.");
    public static Refusal OperatorsClose { get; } = new(
        RefusalKind.Forbidden, "centre.operators_close", "Only operators can close a centre and open it again. Ask one.");
    public static Refusal NoSuccessor { get; } = new(
        RefusalKind.Invalid, "centre.successor", "`successor` must be another centre that is not closed. Leave it out if there is none.");
    public static Refusal ExpectsPeople { get; } = new(
        RefusalKind.Conflict, "centre.expects_people",
        "People would come to this centre in vain. First cancel its coming activities and end its offerings, then close it.");
    public static Refusal HasSources { get; } = new(
        RefusalKind.Conflict, "centre.has_sources", "News is still imported for this centre. First stop or remove its sources, then close it.");
    public static Refusal NoticesOfOthers { get; } = new(
        RefusalKind.Forbidden, "notice.not_your_centre", "Only the centre's own staff can read its notifications. Use a key of that centre.");
    public static Refusal Closed { get; } = new(
        RefusalKind.Conflict, "centre.closed", "This centre is closed, so it can begin nothing new. Choose another one, or ask an operator to open it again.");
}

internal sealed class CentreDefinition : IAggregateDefinition<Centre, CentreEvent>
{
    public string Name => "centre";

    public char Prefix => 'o';

    public Centre Empty => Centre.None;

    public ImmutableArray<string> Tables { get; } = ["organisation", "centre_row", FormerRegions.Table, "change", PictureUses.Table, SearchDocument.Table];

    public ImmutableArray<string> Writing { get; } = ["centre.created", "centre.changed"];

    public EventTexts Texts { get; } = EventTexts.At([.. CentreProfileFields.All.ErasablePaths("profile"), "reason"]);

    public int SnapshotForm => 1;

    public bool HasOutbox => true;

    public string? MessageFor(Centre before, Centre after) =>
        CentreOutbox.MessageFor(before.Profile, after.Profile) ?? CentreOutbox.MessageFor(before.Closing, after.Closing);

    public Centre With(Centre state, CentreEvent change) => state.With(change);

    public string Act(string id, CentreEvent change) => change switch
    {
        CentreCreated => $"created the centre {id}",
        CentreChanged => $"changed the profile of the centre {id}",
        CentreRedacted => $"erased the texts of earlier profiles of the centre {id}",
        CentreClosed => $"closed the centre {id}",
        CentreReopened => $"opened the centre {id} again",
        _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
    };

    /// <summary>If the current profile is among the texts, because its correction came after the backup, the centre is called by its id.</summary>
    public IEnumerable<CentreEvent> ErasedAgain(RepeatedErasure<Centre, CentreEvent> erased)
    {
        yield return new CentreRedacted(erased.Hashes, erased.Reason.Body);
        if (erased.Now.Profile is { Name: "" } it)
        {
            yield return new CentreChanged(CentreProfileFields.All.Erase(it) with { Name = erased.Id, Contact = null });
        }
    }

    public IEnumerable<OrganisationId> Concerned(AppliedEvent<Centre, CentreEvent> it) => [new(it.Id)];

    public ImmutableArray<Statement> Rows(AppliedEvent<Centre, CentreEvent> it) =>
    [
        .. it.Change is CentreCreated ? [Organisations.Take(it.Id, "centre")] : ImmutableArray<Statement>.Empty,
        Statement.Of($"""
            INSERT INTO centre_row (id, version, kind, region, profile, closing)
            VALUES ({it.Id}, {it.Version}, {it.After.Profile!.Kind.Word()}, {it.After.Profile.Region}, {JournalJson.Write(it.After.Profile)},
              {(it.After.Closing is { } closing ? JournalJson.Write(closing) : null)})
            ON CONFLICT (id) DO UPDATE SET version = excluded.version, kind = excluded.kind, region = excluded.region, profile = excluded.profile,
              closing = excluded.closing
            """),
        .. it.Change is CentreRedacted ? ImmutableArray<Statement>.Empty
            : [PublicChanges.Of(it.Change is CentreCreated ? "centre.created" : "centre.changed", "centre", it.Id, it.Version, it.At)],
        .. PictureUses.Rows(Name, it.Id, PictureOf(it.Before), PictureOf(it.After)),
        .. FormerRegions.Rows(it.Id, it.Before.Profile?.Region, it.After.Profile.Region),
        .. Logos.Rows(Name, it.Id, it.Before.Profile?.Logo, it.After.Profile?.Logo),
        .. SearchDocument.Rows($"centre/o:{it.Id}", it.Id, Sheet(it.Id, it.Before), Sheet(it.Id, it.After)),
    ];

    private static SearchDocument? Sheet(string id, Centre of) => of is not { Profile: { } profile, Closing: null } ? null : new()
    {
        Kind = ThingKind.Centre,
        Texts = [new(null, null, profile.Name, string.Join(" · ", CentreProfileFields.All.Searched(profile, CentreProfileFields.Name)))],
        Centres = [new(id)],
    };

    private static (PictureId?, PictureAudience) PictureOf(Centre centre) => (centre.Profile?.Picture, PictureAudience.Everybody);
}
