using NetworkBackend.Api.Activities;
using NetworkBackend.Api.Consultations;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Updates;

namespace NetworkBackend.Api;

/// <summary>The few operations that a newcomer needs.</summary>
internal static class MainJobs
{
    public static IReadOnlyList<MainJob> All { get; } =
    [
        new(
            "Publish joint news",
            "/docs/manual/api/quickstart",
            [UpdateOperations.DraftUpdate, UpdateOperations.AnswerInvitation, UpdateOperations.ReviseUpdate]
        ),
        new(
            "Answer a consultation together",
            "/docs/manual/api/consultations#walk-through",
            [
                ConsultationOperations.DiscoverConsultation,
                ConsultationOperations.BeginResponse,
                ConsultationOperations.PutVerdict,
                ConsultationOperations.SubmitResponse,
            ]
        ),
        new(
            "Organise an activity",
            "/docs/manual/api/activities#walk-through",
            [
                ActivityOperations.ProposeActivity,
                ActivityOperations.AcceptActivity,
                ActivityOperations.ConfirmActivity,
                ActivityOperations.OpenActivity,
                ActivityOperations.Register,
                ActivityOperations.ReshapeActivity,
            ]
        ),
    ];
}
