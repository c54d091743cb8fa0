using NetworkBackend.Deadlines;
using NetworkBackend.Journals;
using NetworkBackend.Networks;

namespace NetworkBackend.Consultations;

/// <summary>
/// A public consultation, and the joint response that centres write to it. Keyed by <see cref="ConsultationId"/>.
/// </summary>
/// <remarks>
/// Callers who do not participate in a response get "not found" for it. After submission they can read the submission
/// and the final text.
/// </remarks>
[Alias("consultation"), GrainKey<ConsultationId>('h')]
public interface IConsultationGrain
    : IConsultationDetails,
        IConsultationParties,
        IConsultationSections,
        IConsultationAmendments,
        IConsultationFeedback,
        IConsultationSigning,
        IConsultationSubmission,
        IConsultationPrivacy,
        IOutboxOwner,
        IHasDeadlines,
        IRemovableFromNetwork
{
    /// <summary>Returns the consultation, or <c>consultation.not_found</c>.</summary>
    [Alias("get")]
    Task<Outcome<ConsultationView>> Get(Caller by, CancellationToken cancellation);

    /// <summary>Returns the response. For participants.</summary>
    [Alias("response")]
    Task<Outcome<ResponseView>> GetResponse(Caller by, CancellationToken cancellation);
}
