namespace NetworkBackend.Activities;

/// <summary>The request for the list at the door.</summary>
/// <param name="Code">The code of the link for the door.</param>
/// <param name="Only">The one registration to list; null for all.</param>
[GenerateSerializer, Immutable, Alias("check-in-query")]
public sealed partial record CheckInQuery(string Code, RegistrationId? Only = null);
