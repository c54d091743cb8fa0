namespace NetworkBackend.Activities;

/// <summary>The request to confirm and publish an activity.</summary>
/// <param name="BasedOn">The expected revision; null for any.</param>
/// <param name="IsQuiet">True if no update announces it, now or later.</param>
[GenerateSerializer, Immutable, Alias("activity-confirmation")]
public sealed partial record ActivityConfirmation(long? BasedOn, bool IsQuiet = false);
