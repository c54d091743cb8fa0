namespace NetworkBackend.Activities;

/// <summary>The availability of e-mail, for activities, which may not ask the area that sends it.</summary>
/// <param name="HasMailServer">False if queued e-mail is never sent.</param>
internal sealed record MailAvailability(bool HasMailServer);
