namespace NetworkBackend.Consultations;

/// <summary>Registering a consultation, and deciding whether to respond.</summary>
[Alias("consultation-details")]
public interface IConsultationDetails : IGrainWithStringKey
{
    /// <summary>Adds a consultation, in state <c>discovered</c>.</summary>
    [Alias("create")]
    Task<Outcome<ConsultationView>> Create(
        Command command,
        NewConsultation consultation,
        CancellationToken cancellation
    );

    /// <summary>
    /// Changes the consultation. <paramref name="basedOn"/> is the expected revision, or null for any. A new deadline
    /// moves the reminders, and reopens what the old one had closed. Idempotent.
    /// </summary>
    [Alias("change")]
    Task<Outcome<ConsultationView>> Edit(
        Command command,
        long? basedOn,
        ConsultationChange change,
        CancellationToken cancellation
    );

    /// <summary>Opens the consultation for a response, also after it was closed by hand. Idempotent.</summary>
    [Alias("open")]
    Task<Outcome<ConsultationView>> Open(Command command, CancellationToken cancellation);

    /// <summary>Closes the consultation before its deadline. Idempotent.</summary>
    [Alias("close")]
    Task<Outcome<ConsultationView>> Close(Command command, CancellationToken cancellation);

    /// <summary>Records whether the issuer has cancelled the hearing, and tells the parties. Idempotent.</summary>
    [Alias("set-cancelled")]
    Task<Outcome<ConsultationView>> SetCancelled(Command command, bool isCancelled, CancellationToken cancellation);

    /// <summary>
    /// Notes that a centre does not want to answer, so that it is not asked again. Others still can. For its editors.
    /// Idempotent.
    /// </summary>
    [Alias("decline-to-respond")]
    Task<Outcome<ConsultationView>> DeclineToRespond(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    );

    /// <summary>Takes back that a centre does not want to answer. For its editors. Idempotent.</summary>
    [Alias("withdraw-decline")]
    Task<Outcome<ConsultationView>> WithdrawDecline(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    );

    /// <summary>
    /// Opens the consultation, starts the joint response and names its lead centre. For staff of the centre that added
    /// the consultation, and of those that coordinate the national network.
    /// </summary>
    [Alias("begin-response")]
    Task<Outcome<ResponseView>> BeginResponse(Command command, NewResponse response, CancellationToken cancellation);

    /// <summary>Abandons the response, with a reason.</summary>
    [Alias("abandon-response")]
    Task<Outcome<ResponseView>> AbandonResponse(Command command, string reason, CancellationToken cancellation);
}
