namespace NetworkBackend.Consultations;

/// <summary>The request to comment on a section.</summary>
/// <param name="Section">The section's number.</param>
/// <param name="Thread">The thread that it replies to; null to begin one.</param>
/// <param name="Text">Plain text.</param>
/// <param name="ResolvesThread">True if a reply also resolves its thread, in the same transaction.</param>
[GenerateSerializer, Immutable, Alias("new-comment")]
public sealed partial record NewComment(int Section, int? Thread, string Text, bool ResolvesThread = false)
{
    /// <summary>The amendment that a new thread is about.</summary>
    [Id(0)]
    public int? Amendment { get; init; }

    /// <summary>The paragraph that a new thread is about, in the version that its author read.</summary>
    [Id(1)]
    public ParagraphPosition? Paragraph { get; init; }

    /// <summary>True for the lead's message to all parties. A reply to it begins a new thread with the lead.</summary>
    [Id(2)]
    public bool IsToAll { get; init; }

    /// <summary>True if a message gives no notice to those who have yet to answer the lead's request.</summary>
    [Id(3)]
    public bool IsPartOfRequest { get; init; }

    /// <summary>The <see cref="ResponseView.Version"/> that its author read; null for the current one.</summary>
    [Id(4)]
    public long? ReadVersion { get; init; }

    /// <summary>The recipients that its author was shown. It is refused if one of them would not be notified.</summary>
    [Id(5)]
    public ImmutableArray<OrganisationId> ShownRecipients { get; init; } = [];

    /// <summary>The one party that a new thread is addressed to. All parties can read it.</summary>
    [Id(6)]
    public OrganisationId? Addressee { get; init; }
}

/// <summary>A paragraph in one version of a section.</summary>
/// <param name="Version">The section's version.</param>
/// <param name="Offset">An offset in the paragraph, in UTF-16 code units from the start of the section.</param>
[GenerateSerializer, Immutable, Alias("paragraph-position")]
public sealed partial record ParagraphPosition(int Version, int Offset);

/// <summary>Where a comment would stand, and whom it would notify.</summary>
/// <param name="Paragraph">Its paragraph in the current version; null if it has none, or that is gone.</param>
[GenerateSerializer, Immutable, Alias("comment-preview")]
public sealed partial record CommentPreview(ParagraphPosition? Paragraph, ImmutableArray<OrganisationId> Recipients);

/// <summary>The request to end the wait of a comment, and of those before it in its thread, for one party.</summary>
[GenerateSerializer, Immutable, Alias("comment-dismissal")]
public sealed partial record CommentDismissal(OrganisationId Party, int Comment);
