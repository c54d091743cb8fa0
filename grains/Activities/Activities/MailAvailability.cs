namespace NetworkBackend.Activities;

/// <summary>Tells activities what they may not ask the area that sends e-mail.</summary>
/// <param name="HasMailServer">False if queued e-mail is never sent.</param>
internal sealed record MailAvailability(bool HasMailServer);
