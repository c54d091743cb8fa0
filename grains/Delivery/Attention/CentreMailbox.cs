using NetworkBackend.Waiting;

namespace NetworkBackend.Attention;

/// <summary>The public address of a centre whose staff get no notifications.</summary>
/// <param name="MailedRequests">The open requests that were mailed to it, as a <see cref="NameColumn"/>.</param>
internal sealed record CentreMailbox(OrganisationId Centre, string EmailAddress, string Language, string MailedRequests)
{
    /// <summary>Its name in the queue.</summary>
    public string QueueRecipient => $"{Centre}/public";

    public WaitingTask[] UnmailedRequestsAmong(IEnumerable<WaitingTask> tasks) =>
        [.. tasks.Where(IsMailed).ExceptBy(NameColumn.Split(MailedRequests), RequestKeyOf)];

    /// <summary>Answered requests are forgotten, so that they are mailed again if they return.</summary>
    public CentreMailbox WithRequestsMailed(IEnumerable<WaitingTask> tasks)
    {
        var names = tasks.Where(IsMailed).Select(RequestKeyOf);
        return this with { MailedRequests = NameColumn.Join(names) };
    }

    /// <summary>Nobody asks a lead for its own signature.</summary>
    private static bool IsMailed(WaitingTask task) =>
        TaskKinds.For(task.Type).MailedTo == MailedTo.Centre
        && task is not { Type: WaitingTypes.Signature, AskedBy: null };

    /// <summary>
    /// A reminder is the same request. A correction that sets the centre's answer aside is a new one.
    /// </summary>
    private static string RequestKeyOf(WaitingTask request)
    {
        var name = (request with { Change = null }).Name;
        return request.IsAskedAgain ? $"{name} again" : name;
    }
}
