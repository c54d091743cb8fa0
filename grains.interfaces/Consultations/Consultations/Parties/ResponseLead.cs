namespace NetworkBackend.Consultations;

/// <summary>All that a centre may know about a response in which it has no part.</summary>
/// <param name="Centre">The centre that leads it; null if nobody has begun one.</param>
/// <param name="IsAbandoned">True if the work was given up. Its lead can resume it.</param>
[GenerateSerializer, Immutable, Alias("response-lead")]
public sealed partial record ResponseLead(OrganisationId? Centre, bool IsAbandoned);
