namespace NetworkBackend.Activities;

/// <summary>The request to cancel a registration.</summary>
/// <param name="ShownState">
/// The state that the caller saw; null for any. Another state is refused: the person may have accepted meanwhile.
/// </param>
[GenerateSerializer, Immutable, Alias("registration-cancellation")]
public sealed partial record RegistrationCancellation(RegistrationId Id, RegistrationState? ShownState = null);
