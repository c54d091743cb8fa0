namespace NetworkBackend.Consultations;

/// <summary>A section that is ready to be saved, with the normalised text that it refers to.</summary>
internal sealed record PreparedSection(Section Section, StoredText Text);
