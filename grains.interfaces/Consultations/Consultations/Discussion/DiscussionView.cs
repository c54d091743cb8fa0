namespace NetworkBackend.Consultations;

/// <summary>The amendments and comments that stand around a joint text.</summary>
/// <param name="Amendments">The open ones to the current sections, and the caller's own decided ones.</param>
/// <param name="Threads">All threads and messages, oldest first, also those of deleted sections.</param>
/// <param name="Sections">One for each current section.</param>
/// <param name="CanWriteToAll">True if the caller can send a message to all parties now.</param>
[GenerateSerializer, Immutable, Alias("discussion-view")]
public sealed partial record DiscussionView(
    ImmutableArray<ReviewedAmendment> Amendments,
    ImmutableArray<ThreadView> Threads,
    ImmutableArray<SectionRecipients> Sections,
    bool CanWriteToAll
);

/// <summary>A comment with its replies, or a message to all.</summary>
/// <param name="Section">The section's number.</param>
/// <param name="Comments">Oldest first. The first one has the thread's number and place.</param>
/// <param name="CanReply">True if the caller can reply now.</param>
/// <param name="Recipients">The parties that the caller's reply would notify.</param>
/// <param name="Amendment">The amendment that an open thread is about; null for other threads.</param>
[GenerateSerializer, Immutable, Alias("thread-view")]
public sealed partial record ThreadView(
    int Section,
    ImmutableArray<CommentView> Comments,
    bool CanReply,
    ImmutableArray<OrganisationId> Recipients,
    ReviewedAmendment? Amendment
)
{
    /// <summary>True if it is resolved, and the caller can reply, which reopens it.</summary>
    [Id(0)]
    public bool CanReopen { get; init; }

    /// <summary>True if it can be resolved now, and the caller leads the text or began the thread.</summary>
    [Id(1)]
    public bool IsCallersToResolve { get; init; }
}

/// <summary>The parties that the caller's comment on a whole section would notify.</summary>
[GenerateSerializer, Immutable, Alias("section-recipients")]
public sealed partial record SectionRecipients(int Section, ImmutableArray<OrganisationId> Recipients);
