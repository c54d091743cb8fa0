namespace NetworkBackend.Activities;

/// <summary>The request for a certificate of attendance.</summary>
/// <param name="Id">The registration.</param>
/// <param name="Companion">
/// Another person of a group that signed up together; null for the registrant. The name is only printed, because names
/// of others are not stored.
/// </param>
[GenerateSerializer, Immutable, Alias("certificate-query")]
public sealed partial record CertificateQuery(RegistrationId Id, ActivityFileFormat Format, string? Companion = null);
