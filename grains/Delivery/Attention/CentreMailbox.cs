using NetworkBackend.Members;
using NetworkBackend.Waiting;

namespace NetworkBackend.Attention;

/// <summary>The public address of a centre whose staff get no notifications.</summary>
/// <param name="Told">The open requests that were mailed to it, as a <see cref="NameColumn"/>.</param>
internal sealed record CentreMailbox(OrganisationId Centre, string Address, string Language, string Told)
{
    /// <summary>Its name in the queue.</summary>
    public string Recipient => $"{Centre}/public";

    public WaitingTask[] NewAmong(IEnumerable<WaitingTask> tasks) =>
        [.. tasks.Where(TaskOrder.IsRequest).ExceptBy(NameColumn.Read(Told), NameOf)];

    /// <summary>Answered requests are forgotten, so that they are mailed again if they return.</summary>
    public CentreMailbox ToldOf(IEnumerable<WaitingTask> tasks)
    {
        var names = tasks.Where(TaskOrder.IsRequest).Select(NameOf);
        return this with { Told = NameColumn.Write(names) };
    }

    /// <summary>A reminder is the same request. A correction that sets the centre's answer aside is a new one.</summary>
    private static string NameOf(WaitingTask request)
    {
        var name = (request with { Change = null }).Name;
        return request.IsAskedAgain ? $"{name} again" : name;
    }
}
