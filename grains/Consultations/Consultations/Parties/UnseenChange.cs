using System.Text.Json.Serialization;
using NetworkBackend.StaffTasks;

namespace NetworkBackend.Consultations;

/// <summary>
/// A change that one of the parties has not seen yet. Decisions and other changes are each numbered from 1.
/// </summary>
internal sealed record UnseenChange(OrganisationId Recipient, PartyChange Change, int Number)
{
    /// <summary>The organisation that moved, cancelled or reinstated the hearing, if one did.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public OrganisationId? By { get; init; }

    /// <inheritdoc cref="PartyLeft.CountsAsNo"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool CountsAsNo { get; init; }

    /// <summary>True if it takes the place of a task to answer comments, and so needs an e-mail of its own.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasUnreadComments { get; init; }

    /// <summary>The thread that was resolved, whose reopening withdraws the notice.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Thread { get; init; }

    public bool OutlastsSubmission(OrganisationId lead) =>
        TaskType() switch
        {
            TaskTypes.HearingMoved or TaskTypes.HearingCancelled => true,
            TaskTypes.Decided or TaskTypes.ResponseAnswered or TaskTypes.StatementErased => true,
            _ => CountsAsNo && Recipient == lead,
        };

    public bool IsVerdictNotice() => TaskType() == TaskTypes.ResponseAnswered;

    public string TaskType() =>
        Change.Kind switch
        {
            PartyChangeKind.Added when Change.Party == Recipient => TaskTypes.Joined,
            PartyChangeKind.Resumed or PartyChangeKind.HearingReinstated => TaskTypes.Resumed,
            PartyChangeKind.HearingMoved => TaskTypes.HearingMoved,
            PartyChangeKind.HearingCancelled => TaskTypes.HearingCancelled,
            PartyChangeKind.Sent => TaskTypes.Sent,
            PartyChangeKind.GivenUp => TaskTypes.GivenUp,
            PartyChangeKind.StatementErased => TaskTypes.StatementErased,
            PartyChangeKind.Declined or PartyChangeKind.SignedWithReservation => TaskTypes.ResponseAnswered,
            _ when Change.IsDecision() => TaskTypes.Decided,
            _ => TaskTypes.Parties,
        };
}
