namespace NetworkBackend.Shared.PersonalData.Names;

/// <summary>A person's name within a sentence.</summary>
/// <param name="FirstWordIndex">The index of its first word.</param>
/// <param name="LastWordIndex">The index of its last word.</param>
/// <param name="HasTitleOrOffice">
/// True if a title or an office is next to it. Such a person is usually quoted, and the sentence is seldom about their
/// own health.
/// </param>
internal readonly record struct PersonName(int FirstWordIndex, int LastWordIndex, bool HasTitleOrOffice);
