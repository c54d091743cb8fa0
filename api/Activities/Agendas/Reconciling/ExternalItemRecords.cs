using NetworkBackend.Agendas;

namespace NetworkBackend.Api.Agendas.Reconciling;

/// <summary>What sending an offering or an activity did.</summary>
/// <param name="ExternalId">Your id for it.</param>
/// <param name="Id">The id of the offering or the activity.</param>
/// <param name="Result">What happened.</param>
/// <param name="Changed">The parts that changed in an existing item.</param>
/// <param name="Waiting">The parts that you have changed, and that cannot change here.</param>
/// <param name="Off">True if it has ended, or is paused, postponed or cancelled.</param>
/// <param name="GeneralReason">The sentence that replaces each <c>reason</c> of yours that is not public.</param>
internal sealed record ExternalItemResponse(
    string ExternalId,
    string Id,
    ReconcileResult Result,
    ImmutableArray<ProgrammeField> Changed,
    ImmutableArray<ProgrammeField> Waiting,
    bool Off,
    string? GeneralReason
)
{
    public static ExternalItemResponse Of(ExternalItemResult sent, string externalId)
    {
        var reconciled = sent.Reconciled;
        return new(
            externalId,
            sent.Id,
            reconciled.Result,
            reconciled.Changed,
            reconciled.Waiting,
            reconciled.IsOff,
            reconciled.GeneralReason
        );
    }
}

/// <summary>An offering or an activity that a program has sent.</summary>
/// <param name="ExternalId">Your id for it.</param>
/// <param name="Id">The id of the offering or the activity.</param>
/// <param name="Off">True if it has ended, or is paused, postponed or cancelled.</param>
internal sealed record ExternalItemSummaryResponse(string ExternalId, string Id, bool Off)
{
    public static ExternalItemSummaryResponse Of(ExternalItem item) => new(item.ExternalId, item.Id, item.IsOff);
}
