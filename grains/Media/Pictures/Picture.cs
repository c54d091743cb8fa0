using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Pictures;

/// <summary>The events of a picture. Their names are stored in the journal permanently. Image and caption are stored elsewhere and can be erased.</summary>
[JsonDerivedType(typeof(PictureStored), "picture.stored")]
[JsonDerivedType(typeof(PictureDescribed), "picture.described")]
[JsonDerivedType(typeof(PictureRemoved), "picture.removed")]
internal abstract record PictureEvent;

/// <param name="Owner">The centre that owns it.</param>
/// <param name="Hash">SHA-256 of its files and its caption.</param>
internal sealed record PictureStored(OrganisationId Owner, string Hash) : PictureEvent;

/// <param name="Hash">SHA-256 of its caption.</param>
/// <param name="Followers">Who hears of it; null in events before release 0.4.0, of which everybody heard.</param>
internal sealed record PictureDescribed(string Hash, PictureFollowers? Followers = null) : PictureEvent;

/// <param name="Followers">Who hears of it; null in events before release 0.4.0, of which everybody heard.</param>
internal sealed record PictureRemoved(PictureFollowers? Followers = null) : PictureEvent;

/// <summary>Those who hear of a change of a picture: nobody, unless something that they may see shows it.</summary>
/// <param name="IsEverybody">True for everybody.</param>
/// <param name="Networks">Otherwise the networks whose members do.</param>
internal sealed record PictureFollowers(bool IsEverybody, ImmutableArray<NetworkId> Networks);

/// <summary>The state of a picture.</summary>
internal sealed record Picture
{
    public static Picture None { get; } = new();

    /// <summary>The centre that owns it; null before it is stored.</summary>
    public OrganisationId? Owner { get; init; }

    public string? Caption { get; init; }

    public bool IsRemoved { get; init; }

    public Decision<PictureEvent> Store(Caller by, OrganisationId owner, bool mayOwn, string hash) =>
        !by.MayEditFor(owner) ? PictureRefusals.NotAnEditor
        : !mayOwn ? PictureRefusals.OwnerNotACentre
        : Owner is not null ? PictureRefusals.Exists
        : new PictureStored(owner, hash);

    public Decision<PictureEvent> Describe(Caller by, string hash, PictureFollowers followers) =>
        Hidden(by) is { } hidden ? hidden
        : hash == Caption ? Decision.AlreadySo
        : new PictureDescribed(hash, followers);

    public Decision<PictureEvent> Remove(Caller by, PictureFollowers followers) =>
        Hidden(by) is { } hidden ? hidden : new PictureRemoved(followers);

    public Picture With(PictureEvent change) =>
        change switch
        {
            PictureStored stored => this with { Owner = stored.Owner },
            PictureDescribed described => this with { Caption = described.Hash },
            PictureRemoved => this with { IsRemoved = true },
            _ => this,
        };

    private Refusal? Hidden(Caller by) =>
        Owner is not { } owner || IsRemoved ? PictureRefusals.NotFound
        : by.MayEditFor(owner) ? null
        : PictureRefusals.NotAnEditor;
}
