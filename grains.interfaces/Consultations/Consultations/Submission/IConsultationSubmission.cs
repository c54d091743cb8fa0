namespace NetworkBackend.Consultations;

/// <summary>Exporting and submitting a response, and recording its outcome.</summary>
[Alias("consultation-submission")]
public interface IConsultationSubmission : IGrainWithStringKey
{
    /// <summary>
    /// Makes the file, and stores its exact bytes, their hash, the time and the channel. Once it is marked as sent, a
    /// joint update announces it in the feeds of all signatories, also after a crash. An op-ed and an import are
    /// announced at once.
    /// </summary>
    [Alias("submit")]
    Task<Outcome<SubmissionView>> SubmitResponse(
        Command command,
        NewSubmission submission,
        CancellationToken cancellation
    );

    /// <summary>
    /// Deletes the fixed file, so that the work goes on. Its contact person stays. For the lead. Idempotent.
    /// </summary>
    [Alias("discard-unsent-file")]
    Task<Outcome<ResponseView>> DiscardUnsentFile(Command command, CancellationToken cancellation);

    /// <summary>
    /// Updates the details of how the response was sent and received, and its outcome.
    /// <paramref name="basedOn"/> is the consultation's expected revision, or null for any.
    /// </summary>
    [Alias("change-submission")]
    Task<Outcome<SubmissionView>> ChangeSubmission(
        Command command,
        long? basedOn,
        SubmissionChange change,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the contact person of a reopened response, whom the next file names unless it is given another. Null if
    /// there is none, and for all but the lead.
    /// </summary>
    [Alias("find-kept-contact")]
    Task<ResponseContact?> GetRetainedContact(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Renders the text and its signatories as a file. For participants, and for everybody after submission. Equal
    /// state gives equal bytes; after submission, the submitted file is returned.
    /// </summary>
    [Alias("export")]
    Task<Outcome<ResponseFile>> GetResponseFile(Caller by, ResponseFormat format, CancellationToken cancellation);

    /// <summary>
    /// Returns the submission, or <c>submission.not_found</c>. The lead's editors also get a fixed file that waits to
    /// be sent.
    /// </summary>
    [Alias("submission")]
    Task<Outcome<SubmissionView>> GetSubmission(Caller by, CancellationToken cancellation);

    /// <summary>Returns the exact bytes of the <see cref="GetSubmission"/>.</summary>
    [Alias("submitted-file")]
    Task<Outcome<ResponseFile>> GetSubmittedFile(Caller by, CancellationToken cancellation);

    /// <summary>
    /// The submitted text in Markdown: its title and sections, without letterhead or verdicts. Public.
    /// </summary>
    [Alias("submitted-text")]
    Task<Outcome<string>> GetSubmittedText(CancellationToken cancellation);
}
