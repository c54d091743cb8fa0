namespace NetworkBackend.Activities;

/// <summary>The request to mark an activity as held.</summary>
/// <param name="BasedOn">The expected revision; null for any.</param>
/// <param name="Counted">How many came. A mode without a number keeps its count.</param>
/// <param name="AsksParticipants">
/// True to open the usual evaluation, also after a crash, if the activity has none and enough people attended for
/// answers to be anonymous.
/// </param>
[GenerateSerializer, Immutable, Alias("activity-completion")]
public sealed partial record ActivityCompletion(
    long? BasedOn,
    HeadCount? Counted = null,
    bool AsksParticipants = false
);
