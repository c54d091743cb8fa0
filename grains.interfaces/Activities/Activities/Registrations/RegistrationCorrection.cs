namespace NetworkBackend.Activities;

/// <summary>The request to correct a registration.</summary>
/// <param name="Details">Null fields stay unchanged; an empty string clears a field.</param>
/// <param name="Party">
/// The number of people, while registration is open; null keeps it. They keep their seats, and get more only if enough
/// are free.
/// </param>
[GenerateSerializer, Immutable, Alias("registration-correction")]
public sealed partial record RegistrationCorrection(RegistrationId Id, RegistrantDetails Details, int? Party = null);
