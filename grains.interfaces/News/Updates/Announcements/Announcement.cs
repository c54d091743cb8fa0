using NetworkBackend.Networks;

namespace NetworkBackend.Updates;

/// <summary>The labels that an announcement has from its source.</summary>
[GenerateSerializer, Immutable, Alias("source-labels")]
public sealed partial record SourceLabels(
    ImmutableArray<string> Topics,
    ImmutableArray<string> Tags,
    ImmutableArray<NetworkId> Networks
)
{
    /// <summary>No labels.</summary>
    public static SourceLabels None { get; } = new(Topics: [], Tags: [], Networks: []);

    /// <summary>These labels, followed by the others.</summary>
    public SourceLabels Union(SourceLabels other) =>
        new([.. Topics.Union(other.Topics)], [.. Tags.Union(other.Tags)], [.. Networks.Union(other.Networks)]);

    /// <summary>These labels without the others.</summary>
    public SourceLabels Except(SourceLabels other) =>
        new([.. Topics.Except(other.Topics)], [.. Tags.Except(other.Tags)], [.. Networks.Except(other.Networks)]);
}

/// <summary>What an activity or a joint text asks of its announcement. Anything that it does not name stays.</summary>
/// <param name="Owner">The organisation that owns a new announcement.</param>
/// <param name="Text">The text as of now.</param>
[GenerateSerializer, Immutable, Alias("announcement")]
public sealed partial record Announcement(OrganisationId Owner, UpdateText Text)
{
    /// <summary>A draft or a published update is created if there is none; <c>Unknown</c> leaves the state.</summary>
    [Id(0)]
    public UpdateState State { get; init; }

    /// <summary>The reason, if the state is <c>Withdrawn</c>.</summary>
    [Id(1)]
    public string? Reason { get; init; }

    /// <summary>The time of publication; null for now.</summary>
    [Id(2)]
    public DateTimeOffset? FirstPublished { get; init; }

    /// <summary>The labels that the source has.</summary>
    [Id(3)]
    public SourceLabels Labels { get; init; } = SourceLabels.None;

    /// <summary>The labels that the source has given up.</summary>
    [Id(4)]
    public SourceLabels Dropped { get; init; } = SourceLabels.None;

    /// <summary>The networks whose coordinators have removed the source.</summary>
    [Id(5)]
    public ImmutableArray<NetworkId> RemovedFrom { get; init; } = [];

    /// <summary>The co-organisers or signers. They co-publish it, unless they have said no to that.</summary>
    [Id(6)]
    public ImmutableArray<OrganisationId> Parties { get; init; } = [];

    /// <summary>The parties that have just joined the source, which overrides an earlier no.</summary>
    [Id(7)]
    public ImmutableArray<OrganisationId> Joined { get; init; } = [];

    /// <summary>The organisations that have left the source.</summary>
    [Id(8)]
    public ImmutableArray<OrganisationId> Left { get; init; } = [];

    /// <summary>The member organisations among the owner and the parties.</summary>
    [Id(9)]
    public ImmutableArray<OrganisationId> Members { get; init; } = [];

    /// <summary>True if the text also replaces what staff have written or translated.</summary>
    [Id(10)]
    public bool ReplacesEdits { get; init; }

    /// <summary>True to erase the earlier revisions, or everything if the announcement is withdrawn.</summary>
    [Id(11)]
    public bool ErasesEarlier { get; init; }

    /// <summary>The organisation that erased. The other publishers are notified; null notifies nobody.</summary>
    [Id(12)]
    public OrganisationId? ErasedBy { get; init; }
}
