namespace NetworkBackend.Formats.PersonalDataDetector.Names;

/// <summary>A person's name within a sentence.</summary>
/// <param name="HasTitleOrOffice">
/// True if a title or an office is next to it. Such a person is usually quoted, and the sentence is seldom about their
/// own health.
/// </param>
internal readonly record struct PersonName(int FirstWordIndex, int LastWordIndex, bool HasTitleOrOffice);
