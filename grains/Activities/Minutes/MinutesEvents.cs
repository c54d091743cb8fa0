using System.Text.Json.Serialization;
using NetworkBackend.Activities;

namespace NetworkBackend.Minutes;

[JsonDerivedType(typeof(PartWritten), "proceedings.written")]
[JsonDerivedType(typeof(MinutesAgreed), "proceedings.agreed")]
[JsonDerivedType(typeof(PartRedacted), "proceedings.redacted")]
internal abstract record MinutesEvent;

/// <summary>A text was created or changed.</summary>
/// <param name="Part">The new version.</param>
/// <param name="IsPublic">True if the proceedings were public at that time.</param>
/// <param name="IsUnlisted">True if only people with the activity's link found it.</param>
internal sealed record PartWritten(
    MinutesPart Part,
    bool IsPublic,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool IsUnlisted = false
) : MinutesEvent;

/// <summary>A participant agreed to the minutes.</summary>
/// <param name="Registration">The participant's registration. A table outside the journal links it to a person
/// (docs/design/privacy.md#participants).</param>
internal sealed record MinutesAgreed(RegistrationId Registration, int Version) : MinutesEvent;

/// <summary>
/// Earlier versions of a text were erased. The hashes are kept, so that the same texts cannot be written again.
/// </summary>
/// <param name="Part">The text.</param>
/// <param name="Versions">The erased versions.</param>
/// <param name="Hashes">
/// The hashes of the stored texts that were erased with them. A text that something current has, too, is not among
/// them.
/// </param>
/// <param name="ReasonHash">The hash of the reason, which stays readable.</param>
/// <param name="At">The time of the event.</param>
/// <param name="IsPublic">True if the proceedings were public at that time.</param>
/// <param name="IsUnlisted">True if only people with the activity's link found it.</param>
internal sealed record PartRedacted(
    PartId Part,
    ImmutableArray<int> Versions,
    ImmutableArray<string> Hashes,
    string ReasonHash,
    DateTimeOffset At,
    bool IsPublic,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool IsUnlisted = false
) : MinutesEvent;
