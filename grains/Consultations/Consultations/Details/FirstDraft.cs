namespace NetworkBackend.Consultations;

/// <summary>The texts with which a response begins, ready to be stored.</summary>
/// <param name="Sections">With their findings.</param>
/// <param name="Texts">The bodies of the sections.</param>
/// <param name="Message">The lead's message to all parties; null for none.</param>
internal sealed record FirstDraft(
    ImmutableArray<Section> Sections,
    ImmutableArray<StoredText> Texts,
    StoredText? Message
);
