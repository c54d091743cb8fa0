using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Journals;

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
        Write(
            by,
            id,
            CentreProfileFields.All.KeepOmitted(profile, Profile) with
            {
                Contact =
                    (profile.Contact ?? Profile?.Contact) is { } contact && contact != CentreContact.None
                        ? contact
                        : null,
                Picture = (profile.Picture ?? Profile?.Picture) is { Value.Length: > 0 } picture ? picture : null,
                Logo = Logos.After(profile.Logo, Profile?.Logo),
                Language = profile.Language ?? Profile?.Language,
            }
        );

    /// <summary>Changes the telephone number or the address, and nothing else.</summary>
    public Decision<CentreEvent> ChangeContact(Caller by, OrganisationId id, ContactChange change)
    {
        static string? Changed(string? sent, string? stored) =>
            sent is null ? stored
            : sent.Length > 0 ? sent
            : null;
        var before = Profile?.Contact ?? CentreContact.None;
        var after = before with
        {
            Telephone = Changed(change.Telephone, before.Telephone),
            Address = Changed(change.Address, before.Address),
        };
        return Profile is null ? CentreRefusals.NotFound
            : !by.MayEditFor(id) ? CentreRefusals.NotAnEditor
            : CentreContactFields.All.Check(after, before) is { } tooLong ? tooLong
            : after == before ? Decision.AlreadySo
            : new CentreChanged(Profile with { Contact = after == CentreContact.None ? null : after });
    }

    private Decision<CentreEvent> Write(Caller by, OrganisationId id, CentreProfile profile) =>
        Profile switch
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
    /// <param name="id">The centre's id.</param>
    /// <param name="replaced">The hashes of these texts, without those that are erased already.</param>
    public Decision<CentreEvent> Redact(Caller by, OrganisationId id, ImmutableArray<string> replaced, string reason) =>
        Profile is null ? CentreRefusals.NotFound
        : !by.MayEditFor(id) ? CentreRefusals.NotAnEditor
        : replaced.IsEmpty ? Decision.AlreadySo
        : new CentreRedacted(replaced, reason);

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
            { Closing: { } done } when done.Successor == successor => Decision.AlreadySo,
            _ when successor == id || !context.IsSuccessorOpen => CentreRefusals.NoSuccessor,
            _ when context.ExpectsPeople => CentreRefusals.ExpectsPeople,
            _ when context.HasSources => CentreRefusals.HasSources,
            _ => new CentreClosed(new(Closing?.At ?? now, successor)),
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

    private static bool IsWebAddress(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var uri)
        && (uri.Scheme == Uri.UriSchemeHttp || uri.Scheme == Uri.UriSchemeHttps);
}
