namespace NetworkBackend.Activities;

/// <summary>An offer of seats as its delayed e-mail states it.</summary>
/// <param name="Registration">The registration that has the offer.</param>
/// <param name="Until">The deadline in the e-mail.</param>
[GenerateSerializer, Immutable, Alias("mailed-offer")]
public sealed partial record MailedOffer(RegistrationId Registration, DateTimeOffset Until);
