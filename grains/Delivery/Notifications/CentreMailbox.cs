namespace NetworkBackend.Notifications;

/// <summary>The public address of a centre whose staff get no notifications.</summary>
/// <param name="AlreadyMailedTasks">What it has been e-mailed.</param>
internal sealed record CentreMailbox(
    OrganisationId Centre,
    string EmailAddress,
    string Language,
    MailedTasks AlreadyMailedTasks
)
{
    /// <summary>Its name in the queue.</summary>
    public string QueueRecipientKey => $"{Centre}/public";
}
