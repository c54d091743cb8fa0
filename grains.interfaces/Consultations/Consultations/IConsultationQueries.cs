using NetworkBackend.Networks;
using NetworkBackend.Selections;

namespace NetworkBackend.Consultations;

/// <summary>Lists consultations. Stateless; any key works.</summary>
[Alias("consultation-queries"), GrainKey('q', "consultations")]
public interface IConsultationQueries : IGrainWithStringKey
{
    /// <summary>
    /// Returns consultations by deadline, latest first, after a cursor, at most <paramref name="limit"/>; without
    /// forecasts.
    /// </summary>
    /// <param name="state">Only in this state; null for any.</param>
    /// <param name="centre">
    /// Only those that this centre added; its own staff also see those that it responds to. Null for any.
    /// </param>
    /// <param name="before">The cursor: the last consultation of the previous page.</param>
    /// <param name="limit">The maximum number of consultations.</param>
    [Alias("list")]
    Task<ImmutableArray<ConsultationView>> List(
        Caller by,
        ConsultationState? state,
        OrganisationId? centre,
        ConsultationCursor? before,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// The same for the centres of a selection, with a deadline in its period. Op-eds come only if it names their kind.
    /// </summary>
    [Alias("select")]
    Task<ImmutableArray<ConsultationView>> ListBySelection(
        Caller by,
        ConsultationState? state,
        Selection selection,
        ConsultationCursor? before,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Returns the selected responses that were submitted, latest first, after a cursor. Public.</summary>
    [Alias("submitted")]
    Task<ImmutableArray<SubmittedResponse>> ListSubmittedResponses(
        Selection selection,
        ResponseCursor? before,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the current consultations with this page or this reference, so that nobody registers a hearing twice.
    /// Finds a page also by another copy of its URL.
    /// </summary>
    [Alias("same")]
    Task<ImmutableArray<ConsultationView>> ListDuplicates(
        string? url,
        string? reference,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the selected consultations that are not closed, earliest deadline first. Public, so without op-eds.
    /// </summary>
    [Alias("current")]
    Task<ImmutableArray<CurrentConsultation>> ListCurrent(
        Selection selection,
        ConsultationCursor? after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Returns the consultations of a centre whose text is begun and not submitted.</summary>
    [Alias("unsubmitted")]
    Task<ImmutableArray<ConsultationId>> ListUnsubmitted(OrganisationId centre, CancellationToken cancellation);

    /// <summary>
    /// Returns the consultation whose response was submitted as this file, or <c>submission.unknown_file</c>.
    /// </summary>
    [Alias("of-file")]
    Task<Outcome<ConsultationId>> GetIdBySubmittedFile(FileHash hash, CancellationToken cancellation);
}

/// <summary>A joint response in the list of those that were submitted.</summary>
/// <param name="Consultation">The consultation that it responds to.</param>
/// <param name="Title">The title of the consultation.</param>
/// <param name="Changed">When the consultation or the submission last changed.</param>
/// <param name="Centres">The organisations that signed it.</param>
[GenerateSerializer, Immutable, Alias("submitted-response")]
public sealed partial record SubmittedResponse(
    ConsultationId Consultation,
    string Title,
    string Issuer,
    DateTimeOffset Submitted,
    DateTimeOffset Changed,
    ImmutableArray<OrganisationId> Centres
)
{
    /// <summary>What the parties wrote.</summary>
    [Id(0)]
    public JointTextKind Kind { get; init; }

    /// <summary>The network that it was written for.</summary>
    [Id(1)]
    public NetworkId? Network { get; init; }

    /// <summary>Keys of the recovery topics.</summary>
    [Id(2)]
    public ImmutableArray<string> Topics { get; init; } = [];

    /// <summary>Those of <see cref="Centres"/> that signed with a reservation, or signed only some sections.</summary>
    [Id(3)]
    public ImmutableArray<OrganisationId> WithReservation { get; init; } = [];
}

/// <summary>A consultation that is not closed, for feeds and calendars.</summary>
/// <param name="Changed">When it last changed in public.</param>
[GenerateSerializer, Immutable, Alias("current-consultation")]
public sealed partial record CurrentConsultation(
    ConsultationView Consultation,
    DateTimeOffset Registered,
    DateTimeOffset Changed
);

/// <summary>A cursor in the list of submitted responses.</summary>
/// <param name="Submitted">When the last one was submitted.</param>
/// <param name="Id">Its consultation.</param>
[GenerateSerializer, Immutable, Alias("response-cursor")]
public sealed partial record ResponseCursor(DateTimeOffset Submitted, ConsultationId Id);

/// <summary>A cursor in the list of consultations.</summary>
/// <param name="Deadline">The deadline of the last consultation.</param>
/// <param name="Id">The id of the last consultation.</param>
[GenerateSerializer, Immutable, Alias("consultation-cursor")]
public sealed partial record ConsultationCursor(DateTimeOffset Deadline, ConsultationId Id);
