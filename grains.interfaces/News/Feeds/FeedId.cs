using NetworkBackend.Ids;
using NetworkBackend.Networks;

namespace NetworkBackend.Feeds;

/// <summary>
/// The id of a feed: <c>joint</c>, <c>all</c>, <c>centres/{id}</c>, <c>networks/{id}</c>, <c>networks/{id}/members</c>
/// or <c>topics/{key}</c>.
/// </summary>
/// <param name="Value">The text form, as in the URL after <c>/v1/feeds/</c>.</param>
[GenerateSerializer, Immutable, Alias("feed-id")]
[IdFormat(
    "joint, all, centres/{id}, members/{id}, networks/{id}, networks/{id}/members, or topics/{key}",
    $"^(joint|all|(centres|members|topics)/{SlugFormatAttribute.Slug}|networks/{SlugFormatAttribute.Slug}(/members)?)$",
    "centres/kbt"
)]
public readonly partial record struct FeedId(string Value)
{
    /// <summary>Joint updates: those with co-publishers or invited co-publishers.</summary>
    public static FeedId Joint { get; } = new("joint");

    /// <summary>All published updates.</summary>
    public static FeedId All { get; } = new("all");

    /// <summary>Returns the feed of a centre: its own updates and those that it co-publishes.</summary>
    public static FeedId OfCentre(OrganisationId centre) => new($"centres/{centre.Value}");

    /// <summary>The public updates that a member organisation stands behind.</summary>
    public static FeedId OfMember(OrganisationId member) => new($"members/{member.Value}");

    /// <summary>
    /// The public updates that members own. It has no address: selections find in it what <see cref="All"/> lacks.
    /// </summary>
    public static FeedId OwnedByMembers { get; } = new("members");

    /// <summary>The member organisation whose feed this is; null for other feeds.</summary>
    public OrganisationId? Member => Value.Split('/') is ["members", var member] ? new OrganisationId(member) : null;

    /// <summary>Returns the public feed of a network.</summary>
    public static FeedId OfNetwork(NetworkId network) => new($"networks/{network.Value}");

    /// <summary>
    /// Returns the feed for a network's members only. Its existence is hidden from everybody else
    /// (docs/design/feeds.md#members-only-feeds).
    /// </summary>
    public static FeedId OfMembers(NetworkId network) => new($"networks/{network.Value}/members");

    /// <summary>Returns the feed of a recovery topic.</summary>
    public static FeedId OfTopic(string topic) => new($"topics/{topic}");

    /// <summary>The network whose members alone may read the feed; null for a public feed.</summary>
    public NetworkId? MembersOf =>
        Value.Split('/') is ["networks", var network, "members"] ? new NetworkId(network) : null;

    /// <summary>The centre that the feed belongs to, if any.</summary>
    public OrganisationId? Centre => Value.Split('/') is ["centres", var centre] ? new OrganisationId(centre) : null;

    /// <summary>The network that the feed belongs to, for the public and the members' feed; null for others.</summary>
    public NetworkId? Network => Value.Split('/') is ["networks", var network, ..] ? new NetworkId(network) : null;

    /// <inheritdoc/>
    public static bool TryFrom(string? text, out FeedId id)
    {
        var fits =
            text is "joint" or "all"
            || text?.Split('/') switch
            {
                ["centres" or "members" or "networks" or "topics", var name] => IdShape.IsSlug(name),
                ["networks", var network, "members"] => IdShape.IsSlug(network),
                _ => false,
            };
        id = fits ? new(text!) : default;
        return fits;
    }
}
