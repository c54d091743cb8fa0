namespace NetworkBackend.Consultations;

/// <summary>Texts that gave way to another organisation's, until their authors know it.</summary>
internal sealed record ReplacedTexts
{
    public static ReplacedTexts None { get; } = new();

    /// <summary>The first replacement for each section and author.</summary>
    public ImmutableArray<TextReplaced> Unseen { get; init; } = [];

    public IEnumerable<TextReplaced> UnseenBy(OrganisationId author) => Unseen.Where(it => it.Of == author);

    /// <summary>Notes that an author knows of the replacement. Writing the section again shows that too.</summary>
    /// <param name="author">Null for the operator, who has nothing to acknowledge.</param>
    public ImmutableArray<ConsultationEvent> Acknowledge(OrganisationId? author, int section) =>
        author is { } party && IsUnseen(party, section) ? [new ReplacementSeen(section, party)] : [];

    /// <summary>Tells an author that a new version replaced its text, unless an earlier notice still waits.</summary>
    public ImmutableArray<ConsultationEvent> Notify(OrganisationId author, Section written, OrganisationId? writer) =>
        author == writer || IsUnseen(author, written.Number)
            ? []
            : [new TextReplaced(written.Number, written.Version - 1, author, writer)];

    public ReplacedTexts Without(OrganisationId author) =>
        this with
        {
            Unseen = Unseen.RemoveAll(it => it.Of == author),
        };

    public ReplacedTexts With(ConsultationEvent change) =>
        change switch
        {
            TextReplaced replaced => this with { Unseen = Unseen.Add(replaced) },
            ReplacementSeen seen => this with
            {
                Unseen = Unseen.RemoveAll(it => (it.Section, it.Of) == (seen.Section, seen.Of)),
            },
            _ => this,
        };

    private bool IsUnseen(OrganisationId author, int section) => UnseenBy(author).Any(it => it.Section == section);
}
