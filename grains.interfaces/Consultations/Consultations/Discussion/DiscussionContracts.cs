using NetworkBackend.DeclaredTexts;
using NetworkBackend.Persons;

namespace NetworkBackend.Consultations;

/// <summary>The state of an amendment.</summary>
public enum AmendmentState
{
    /// <summary>Unspecified.</summary>
    None,

    Open,

    /// <summary>Accepted into the text.</summary>
    Accepted,

    /// <summary>Rejected with a reason, or withdrawn.</summary>
    Rejected,
}

/// <summary>
/// A replacement of a range in one version of a section. Offsets count UTF-16 code units, as in .NET and JavaScript.
/// </summary>
/// <param name="BasedOn">The version that the range refers to.</param>
/// <param name="From">The start offset, from 0.</param>
/// <param name="To">The end offset, exclusive.</param>
/// <param name="Text">The replacement text.</param>
[GenerateSerializer, Immutable, Alias("proposed-amendment")]
public sealed partial record ProposedAmendment(
    int BasedOn,
    int From,
    int To,
    [Text(200_000, ErasedBy.Redaction, Kind = TextKind.Paragraphs)] string Text
)
{
    /// <summary>In a request: the text of its first <see cref="AmendmentExplanation"/>; null for none.</summary>
    [Id(0)]
    public string? Explanation { get; init; }
}

/// <summary>The difference between two versions of a section.</summary>
/// <param name="From">The first version.</param>
/// <param name="To">The second version.</param>
/// <param name="Runs">The runs of both texts, in order.</param>
[GenerateSerializer, Immutable, Alias("version-difference")]
public sealed partial record VersionDifference(int From, int To, ImmutableArray<DifferenceRun> Runs);

/// <summary>An edit conflict: the text that an amendment would replace has changed.</summary>
/// <param name="Wanted">The text that the amendment would replace.</param>
/// <param name="Now">The current text in its place.</param>
/// <param name="From">The start offset in the current section.</param>
/// <param name="To">The end offset, exclusive.</param>
[GenerateSerializer, Immutable, Alias("amendment-collision")]
public sealed partial record AmendmentCollision(string Wanted, string Now, int From, int To);

/// <summary>An amendment.</summary>
/// <param name="Id">Counts from 1 in each response.</param>
/// <param name="Section">The section's number.</param>
/// <param name="Amendment">The proposed replacement.</param>
/// <param name="At">When it was proposed.</param>
/// <param name="Person">The author; null for a machine client.</param>
/// <param name="Organisation">The author's organisation; null for the operator.</param>
/// <param name="Reason">The reason for a rejection.</param>
[GenerateSerializer, Immutable, Alias("amendment-view")]
public sealed partial record AmendmentView(
    int Id,
    int Section,
    ProposedAmendment Amendment,
    AmendmentState State,
    DateTimeOffset At,
    PersonId? Person,
    OrganisationId? Organisation,
    string? Reason
)
{
    /// <summary>The amendment that it proposes again; null for a new one.</summary>
    [Id(0)]
    public int? Renews { get; init; }

    /// <summary>Why its author proposed it; null if there is no explanation, or it was erased.</summary>
    [Id(1)]
    public string? Explanation { get; init; }

    /// <summary>True if it was accepted with other words than its own.</summary>
    [Id(2)]
    public bool IsReworded { get; init; }

    /// <summary>True if it counts as rejected because its author withdrew it.</summary>
    [Id(3)]
    public bool IsWithdrawn { get; init; }
}

/// <summary>An amendment with its changes.</summary>
/// <param name="Runs">The changes to the version that it is based on.</param>
/// <param name="Collision">
/// The conflict of an open amendment with the current section; null if it can be accepted.
/// </param>
[GenerateSerializer, Immutable, Alias("amendment-shown")]
public sealed partial record AmendmentWithDiff(
    AmendmentView Amendment,
    ImmutableArray<DifferenceRun> Runs,
    AmendmentCollision? Collision
)
{
    /// <summary>After a collision: what it would change in the current text if it were proposed again.</summary>
    [Id(0)]
    public ImmutableArray<DifferenceRun> IfRenewed { get; init; } = [];

    /// <summary>For an open amendment without a collision: what accepting it makes of the current text.</summary>
    [Id(1)]
    public ImmutableArray<DifferenceRun> IfAccepted { get; init; } = [];
}

/// <summary>A comment on a section.</summary>
/// <param name="Id">Counts from 1 in each response.</param>
/// <param name="Thread">The comment that it replies to; null for the first comment of a thread.</param>
/// <param name="Text">Markdown.</param>
/// <param name="At">When.</param>
/// <param name="Person">The author; null for a machine client.</param>
/// <param name="Organisation">The author's organisation; null for the operator.</param>
/// <param name="Resolved">When its thread was resolved; set only on the first comment of a thread.</param>
[GenerateSerializer, Immutable, Alias("comment-view")]
public sealed partial record CommentView(
    int Id,
    int? Thread,
    string Text,
    DateTimeOffset At,
    PersonId? Person,
    OrganisationId? Organisation,
    DateTimeOffset? Resolved
)
{
    /// <summary>On a thread's first comment: the amendment that it is about.</summary>
    [Id(0)]
    public int? Amendment { get; init; }

    /// <summary>On a thread's first comment: where its paragraph now begins; null if it has none now.</summary>
    [Id(1)]
    public ParagraphPosition? Paragraph { get; init; }

    /// <summary>If its paragraph is gone: that paragraph in Markdown, or empty if its version is erased.</summary>
    [Id(2)]
    public string? Quotation { get; init; }

    /// <summary>True for a message from the lead to all parties.</summary>
    [Id(3)]
    public bool IsToAll { get; init; }

    /// <summary>True for the message that no later message or request has replaced.</summary>
    [Id(4)]
    public bool IsCurrentMessage { get; init; }

    /// <summary>The parties that it notifies, and that have neither replied to it nor dismissed it.</summary>
    [Id(5)]
    public ImmutableArray<OrganisationId> WaitsFor { get; init; } = [];

    /// <summary>On a thread's first comment: the one party that it is addressed to.</summary>
    [Id(6)]
    public OrganisationId? Addressee { get; init; }
}

/// <summary>The word-by-word changes of a section.</summary>
/// <param name="Runs">The runs of both texts, in order.</param>
[GenerateSerializer, Immutable, Alias("section-difference")]
public sealed partial record SectionDifference(int Number, ImmutableArray<DifferenceRun> Runs);
