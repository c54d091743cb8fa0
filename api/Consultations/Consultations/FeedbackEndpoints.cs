using System.ComponentModel.DataAnnotations;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Consultations;

namespace NetworkBackend.Api.Consultations;

/// <summary>The explanation of an amendment.</summary>
internal sealed record ExplanationRequest
{
    /// <summary>Plain text; empty to show none. The parties read it, and it never enters the letter.</summary>
    [StringLength(AmendmentExplanationLimits.Text)]
    public required string Explanation { get; init; }
}

/// <summary>When the lead wants the parties' answers.</summary>
internal sealed record ReplyDateRequest
{
    /// <summary>The last day, in Norwegian time. Omit it for none. It locks nothing.</summary>
    public DateOnly? ReplyBy { get; init; }
}

/// <summary>A party's reply to the draft. It is no verdict.</summary>
/// <param name="Centre">The party.</param>
/// <param name="Reply">How it has replied since the drafting last began.</param>
internal sealed record FeedbackResponse(OrganisationId Centre, FeedbackReply Reply);

internal sealed class FeedbackEndpoints : IEndpoints
{
    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/consultations").InChapter(ConsultationEndpoints.Chapter);
        group
            .MapPut("/{id}/response/amendments/{number:int:min(1)}/explanation", ExplainAmendment)
            .WithOperation(ConsultationOperations.ExplainAmendment);
        group
            .MapPost("/{id}/response/amendments/{number:int:min(1)}/withdraw", WithdrawAmendment)
            .WithOperation(ConsultationOperations.WithdrawAmendment);
        group.MapPut("/{id}/response/reply-by", SetReplyDate).WithOperation(ConsultationOperations.SetReplyDate);
        group
            .MapPost("/{id}/response/centres/{centre}/nothing-to-add", ReplyNothingToAdd)
            .WithOperation(ConsultationOperations.ReplyNothingToAdd);
        group
            .MapPost("/{id}/response/centres/{centre}/comments/{number:int:min(1)}/dismiss", DismissComment)
            .WithOperation(ConsultationOperations.DismissComment);
    }

    private static async Task<ApiResult<AmendmentShownResponse>> ExplainAmendment(
        ConsultationId id,
        int number,
        Write<ExplanationRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        AmendmentExplanation explanation = new(number, write.Body.Explanation);
        var outcome = await grains.Consultation(id).ExplainAmendment(write.Command, explanation, cancellation);
        return outcome.ToResult(AmendmentShownResponse.From);
    }

    private static async Task<ApiResult<AmendmentShownResponse>> WithdrawAmendment(
        ConsultationId id,
        int number,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        AmendmentWithdrawal withdrawal = new(number);
        var outcome = await grains.Consultation(id).WithdrawAmendment(write.Command, withdrawal, cancellation);
        return outcome.ToResult(AmendmentShownResponse.From);
    }

    private static async Task<ApiResult<JointResponseResponse>> SetReplyDate(
        ConsultationId id,
        Write<ReplyDateRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        ReplyDate date = new(write.Body.ReplyBy);
        var outcome = await grains.Consultation(id).SetReplyDate(write.Command, date, cancellation);
        return outcome.ToResult(JointResponseResponse.ConverterFor(write.Command.By));
    }

    private static async Task<ApiResult<JointResponseResponse>> ReplyNothingToAdd(
        ConsultationId id,
        OrganisationId centre,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        NothingToAdd reply = new(centre);
        var outcome = await grains.Consultation(id).ReplyNothingToAdd(write.Command, reply, cancellation);
        return outcome.ToResult(JointResponseResponse.ConverterFor(write.Command.By));
    }

    private static async Task<ApiResult<CommentResponse>> DismissComment(
        ConsultationId id,
        OrganisationId centre,
        int number,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        CommentDismissal dismissal = new(centre, number);
        var outcome = await grains.Consultation(id).DismissComment(write.Command, dismissal, cancellation);
        return outcome.ToResult(CommentResponse.From);
    }
}
