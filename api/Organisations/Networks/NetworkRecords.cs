using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using NetworkBackend.Api.DerivedRecords;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;

namespace NetworkBackend.Api.Networks;

/// <summary>The profile of a network. Leaders of its coordinators, and operators, can change it.</summary>
[TextsOf<NetworkProfile>]
internal sealed partial record NetworkRequest : IBodyWithId
{
    /// <summary>The network's id. Optional; if given, it must match the URL.</summary>
    [StringLength(64)]
    public string? Id { get; init; }

    public required NetworkKind Kind { get; init; }

    [StringLength(NetworkProfileLimits.Name, MinimumLength = 1)]
    public required string Name
    {
        get;
        init => field = TextCleaner.NormaliseName(value);
    }

    /// <summary>What the network wants to achieve, one goal in each item. They are public.</summary>
    [MaxLength(NetworkProfileLimits.GoalsItems), Each(1, NetworkProfileLimits.Goals)]
    public ImmutableArray<string> Goals { get; init; } = [];

    /// <summary>The first day.</summary>
    public DateOnly? From { get; init; }

    /// <summary>The last day. Required for learning networks.</summary>
    public DateOnly? To { get; init; }

    /// <summary>
    /// True if members that are not centres may own new items in the network; false at first. Omit it to keep the
    /// setting.
    /// </summary>
    public bool? MembersPublish { get; init; }

    /// <summary>
    /// Ignored. Accepted so that a response can be sent back unchanged; the state follows from the last day.
    /// </summary>
    public NetworkState? State { get; init; }

    /// <summary>
    /// The id of a picture of your organisation. Omit the field to keep the logo, or send an empty string to remove it.
    /// The former logo is erased, unless something else shows it.
    /// </summary>
    [RegularExpression("^(pic-[a-z0-9]{8,40})?$", ErrorMessage = "must be the id of a picture, or empty")]
    public string? Logo { get; init; }

    public NetworkProfile ToProfile() =>
        AddTextsTo(
            new NetworkProfile(
                Kind,
                Name,
                Goals,
                From,
                To,
                MembersPublish: MembersPublish,
                Logo: Logo is null ? null : new(Logo)
            )
        );
}

/// <summary>Whether a network is still active.</summary>
internal enum NetworkState
{
    Active,
    Closed,
}

/// <summary>A network.</summary>
[TextsOf<NetworkProfile>]
internal sealed partial record NetworkResponse(
    NetworkId Id,
    NetworkKind Kind,
    string Name,
    ImmutableArray<string> Goals,
    DateOnly? From,
    DateOnly? To,
    NetworkState State
) : IHasEntityTag
{
    /// <summary>True if members that are not centres may own new items in the network.</summary>
    public bool MembersPublish { get; private init; }

    /// <summary>The id of the picture that is its logo.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PictureId? Logo { get; private init; }

    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    /// <summary>The ETag includes the state, because a network closes at its last day without a new version.</summary>
    public static NetworkResponse Of(NetworkView view) =>
        new NetworkResponse(
            view.Id,
            view.Profile.Kind,
            view.Profile.Name,
            view.Profile.Goals,
            view.Profile.From,
            view.Profile.To,
            view.IsClosed ? NetworkState.Closed : NetworkState.Active
        )
        {
            MembersPublish = view.Profile.MembersPublish is true,
            Logo = view.Profile.Logo,
            Tag = EntityTag.Of(view.Version, view.IsClosed ? "closed" : null),
        }.WithTextsOf(view.Profile);
}

/// <summary>
/// A change to a network, as a JSON merge patch. Omitted fields stay the same, and lists are replaced as a whole.
/// </summary>
[PatchOf<NetworkRequest>(nameof(NetworkRequest.Id), nameof(NetworkRequest.State))]
internal sealed partial record NetworkPatch : IMergePatch
{
    /// <summary>
    /// The id of a picture of your organisation. Omit the field to keep the logo, or send an empty string to remove it.
    /// The former logo is erased, unless something else shows it.
    /// </summary>
    [RegularExpression("^(pic-[a-z0-9]{8,40})?$", ErrorMessage = "must be the id of a picture, or empty")]
    public string? Logo { get; init; }

    public NetworkProfile ApplyAndConvertToProfile(NetworkRequest current) =>
        (ApplyTo(current) with { Logo = Logo }).ToProfile();
}
