namespace NetworkBackend.Attention;

/// <summary>The public address of a centre whose staff get no notifications.</summary>
/// <param name="Mailed">What it has been e-mailed.</param>
internal sealed record CentreMailbox(OrganisationId Centre, string EmailAddress, string Language, MailedTasks Mailed)
{
    /// <summary>Its name in the queue.</summary>
    public string QueueRecipient => $"{Centre}/public";
}
