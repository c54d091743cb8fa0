using NetworkBackend.Api.Activities;
using NetworkBackend.Api.Consultations;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Updates;

namespace NetworkBackend.Api;

/// <summary>
/// The few requests that a newcomer needs. <c>MainJobExamples</c> in the integration tests records their examples.
/// </summary>
internal static class MainJobs
{
    public static IReadOnlyList<MainJob> All { get; } =
    [
        new(
            "Publish joint news",
            "/docs/manual/api/quickstart",
            [
                new(UpdateOperations.DraftUpdate, "Publish an update, and invite another centre to co-publish it."),
                new(UpdateOperations.AnswerInvitation, "The invited centre accepts, at the desk or with its own key.")
                {
                    IsByInvitedCentre = true,
                },
                new(UpdateOperations.PutUpdateText, "Correct the text. The other centre remains a co-publisher."),
            ]
        ),
        new(
            "Answer a consultation together",
            "/docs/manual/api/consultations#walk-through",
            [
                new(ConsultationOperations.DiscoverConsultation, "Register the consultation."),
                new(ConsultationOperations.BeginResponse, "Send your draft, which asks both centres to sign it."),
                new(
                    ConsultationOperations.SubmitResponse,
                    "Wait until the centres' leaders have signed at the desk, because a program's key cannot sign. "
                        + "Then submit the response, which publishes it."
                ),
                new(ConsultationOperations.GetSubmittedFile, "Download the letter, and send it to the authority.")
                {
                    OutputFile = "svar.docx",
                },
            ]
        ),
        new(
            "Organise an activity",
            "/docs/manual/api/activities#walk-through",
            [
                new(
                    ActivityOperations.ProposeActivity,
                    "Publish an activity that is open for registration, and invite another centre to co-organise it."
                ),
                new(ActivityOperations.AcceptActivity, "The invited centre accepts, at the desk or with its own key.")
                {
                    IsByInvitedCentre = true,
                },
                new(ActivityOperations.Register, "Register a participant."),
                new(ActivityOperations.ReshapeActivity, "Move the activity to another day. Its participants stay."),
            ]
        ),
    ];
}
