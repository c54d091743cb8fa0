namespace NetworkBackend.Activities;

/// <summary>A registration as a page showed it to the caller.</summary>
/// <param name="State">Its state on that page.</param>
[GenerateSerializer, Immutable, Alias("shown-registration")]
public sealed partial record ShownRegistration(RegistrationId Id, RegistrationState State);
