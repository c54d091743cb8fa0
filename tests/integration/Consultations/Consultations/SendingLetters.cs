using NetworkBackend.Consultations;

namespace NetworkBackend.Tests.Consultations;

/// <summary>Makes the file of a joint text and marks it as sent, which publishes it.</summary>
internal static class SendingLetters
{
    /// <param name="response">The path of the response.</param>
    public static async Task<Reply> SubmitAndSend(this Client lead, string response, object submission)
    {
        var made = await lead.Post($"{response}/submit", submission).IsStatus(201);
        return await lead.Patch(made.Header("Location")!, new { sent = true }, ("If-Match", made.Tag!)).IsStatus(200);
    }

    public static async Task<Outcome<SubmissionView>> SubmitAndSend(
        this IConsultationGrain grain,
        Command command,
        NewSubmission submission,
        CancellationToken cancellation
    )
    {
        var made = await grain.SubmitResponse(command, submission, cancellation);
        if (!made.Succeeded)
        {
            return made;
        }

        SubmissionChange sending = new(Channel: null, Receipt: null, Reference: null, PublishedUrl: null)
        {
            SentAt = made.Value.At,
        };
        return await grain.ChangeSubmission(
            new(command.By, $"{Guid.NewGuid()}", ""),
            basedOn: null,
            sending,
            cancellation
        );
    }
}
