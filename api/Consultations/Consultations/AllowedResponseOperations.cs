using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Consultations;
using static NetworkBackend.Api.Consultations.ConsultationOperations;

namespace NetworkBackend.Api.Consultations;

/// <summary>Translates what the grain lets a caller do with a joint text into operations of the API.</summary>
internal static class AllowedResponseOperations
{
    /// <summary>The grain knows state and role. Scopes are the gateway's.</summary>
    public static ImmutableArray<string> OperationNamesFor(ResponseView response, Caller caller) =>
        [.. response.Actions.SelectMany(OperationsFor).Where(it => it.IsWithinScopesOf(caller)).Select(it => it.Name).Distinct()];

    public static IEnumerable<Operation> OperationsFor(ResponseAction action) => action switch
    {
        ResponseAction.WriteSection or ResponseAction.AddSection => [PutSection],
        ResponseAction.ArrangeSections => [MoveSection, DeleteSection],
        ResponseAction.Discuss => [WriteComment, ProposeAmendment],
        ResponseAction.DecideAmendment => [AcceptAmendment, AcceptRewordedAmendment, RejectAmendment],
        ResponseAction.RenewAmendment => [RenewAmendment],
        ResponseAction.ConfirmFinding => [ConfirmFinding],
        ResponseAction.BeginSigning => [BeginSigning],
        ResponseAction.GiveVerdict => [PutVerdict],
        ResponseAction.Reopen => [ReopenResponse],
        ResponseAction.Abandon => [AbandonResponse],
        ResponseAction.Submit => [SubmitResponse],
        ResponseAction.ConfirmSending => [ChangeSubmission],
        ResponseAction.ChangeSubmission => [ChangeSubmission, RecordOutcome],
        ResponseAction.AddParty => [AddParty],
        ResponseAction.HandOver => [HandOverResponse],
        ResponseAction.ChooseSpeakers => [ChooseSpeakers],
        ResponseAction.Leave => [LeaveResponse],
        ResponseAction.Redact => [RedactResponse],
        ResponseAction.SetReplyDate => [SetReplyDate],
        ResponseAction.ReplyNothingToAdd => [ReplyNothingToAdd],
        _ => [],
    };
}
