namespace NetworkBackend.Activities;

/// <summary>The erasure of an activity's earlier texts.</summary>
[Alias("activity-erasure")]
public interface IActivityErasure : IGrainWithStringKey
{
    /// <summary>
    /// Erases all earlier descriptions, programmes and reasons, the messages that were sent to participants, and
    /// earlier versions of the announcement, with a reason for the audit log. The current texts stay, so correct them
    /// first. Earlier pictures are erased too, unless another item shows them. For the organisers' editors. Idempotent.
    /// </summary>
    [Alias("redact-earlier-texts")]
    Task<Outcome<ActivityView>> RedactEarlierTexts(Command command, string reason, CancellationToken cancellation);
}
