using System.ComponentModel.DataAnnotations;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Consultations;

namespace NetworkBackend.Api.Consultations;

/// <summary>The new lead of a joint response.</summary>
internal sealed record LeadRequest
{
    /// <summary>A centre that takes part.</summary>
    public required OrganisationId Lead { get; init; }
}

/// <summary>Who speaks at an oral hearing.</summary>
internal sealed record SpeakersRequest
{
    /// <summary>Parties, in the order in which they speak. With none, the lead speaks.</summary>
    [MaxLength(200), Distinct]
    public required ImmutableArray<OrganisationId> Speakers { get; init; }
}

internal sealed class PartyEndpoints : IEndpoints
{
    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/consultations").InChapter(ConsultationEndpoints.Chapter);
        group.MapPut("/{id}/response/centres/{centre}", Add).WithOperation(ConsultationOperations.AddParty);
        group
            .MapDelete("/{id}/response/centres/{centre}", LeaveResponse)
            .WithOperation(ConsultationOperations.LeaveResponse);
        group.MapPut("/{id}/response/lead", HandOverLead).WithOperation(ConsultationOperations.HandOverResponse);
        group.MapPut("/{id}/response/speakers", ChooseSpeakers).WithOperation(ConsultationOperations.ChooseSpeakers);
    }

    private static async Task<ApiResult<JointResponseResponse>> Add(
        ConsultationId id,
        OrganisationId centre,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Consultation(id).AddParties(write.Command, NewParties.Of(centre), cancellation);
        return outcome.ToResult(JointResponseResponse.ConverterFor(write.Command.By));
    }

    private static async Task<ApiResult<NoContent>> LeaveResponse(
        ConsultationId id,
        OrganisationId centre,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        await grains.Consultation(id).RemoveParty(write.Command, centre, cancellation) is { } refusal
            ? refusal.ToProblem()
            : NoContent.Instance;

    private static async Task<ApiResult<JointResponseResponse>> HandOverLead(
        ConsultationId id,
        Write<LeadRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Consultation(id).HandOverLead(write.Command, write.Body.Lead, cancellation);
        return outcome.ToResult(JointResponseResponse.ConverterFor(write.Command.By));
    }

    private static async Task<ApiResult<JointResponseResponse>> ChooseSpeakers(
        ConsultationId id,
        Write<SpeakersRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Consultation(id).ChooseSpeakers(write.Command, write.Body.Speakers, cancellation);
        return outcome.ToResult(JointResponseResponse.ConverterFor(write.Command.By));
    }
}
