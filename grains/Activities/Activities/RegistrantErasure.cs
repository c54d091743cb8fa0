using System.Collections.Immutable;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities;

/// <summary>What a decision about registrations erases of the people behind them. A cancelled registration needs no note about health any more.</summary>
/// <param name="IsOfAll">True if it erases everybody of the activity.</param>
/// <param name="Registrants">The registrations whose registrants are erased.</param>
/// <param name="Notes">The registrations whose notes are erased.</param>
internal sealed record RegistrantErasure(
    bool IsOfAll,
    ImmutableArray<RegistrationId> Registrants,
    ImmutableArray<RegistrationId> Notes
)
{
    private const int AtOnce = 500;

    public static RegistrantErasure Of(Decision<ActivityEvent> decision)
    {
        ImmutableArray<ActivityEvent> events = decision.Events.IsDefault ? [] : decision.Events;
        var left = events
            .OfType<SeatsChanged>()
            .SelectMany(it => it.Changes)
            .Where(it => it.State == RegistrationState.Cancelled)
            .ToArray();
        return new(
            events.Any(it => it is RegistrantsForgotten),
            [.. left.Where(it => it.Cause == SeatCause.Erased).Select(it => it.Registration)],
            [.. left.Where(it => it.Cause != SeatCause.Erased).Select(it => it.Registration)]
        );
    }

    public bool IsSameAs(RegistrantErasure other) =>
        IsOfAll == other.IsOfAll && Registrants.SequenceEqual(other.Registrants) && Notes.SequenceEqual(other.Notes);

    /// <summary>The statements, for the transaction of the decision.</summary>
    public ImmutableArray<Statement> Statements(ActivityId activity)
    {
        if (IsOfAll)
        {
            return Activities.Registrants.Forget(activity);
        }

        return
        [
            .. Registrants.Chunk(AtOnce).SelectMany(it => Activities.Registrants.Forget(it)),
            .. Notes.Chunk(AtOnce).Select(Activities.Registrants.ForgetNotes),
        ];
    }
}
