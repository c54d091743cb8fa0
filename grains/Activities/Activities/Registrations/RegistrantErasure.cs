namespace NetworkBackend.Activities;

/// <summary>
/// What a decision about registrations erases of the people behind them. A cancelled registration needs no note about
/// health any more.
/// </summary>
/// <param name="ErasesEverybody">True if it erases everybody of the activity.</param>
/// <param name="RegistrantsToErase">The registrations whose registrants are erased.</param>
/// <param name="RegistrationsWithNotesToErase">The registrations whose notes are erased.</param>
internal sealed record RegistrantErasure(
    bool ErasesEverybody,
    ImmutableArray<RegistrationId> RegistrantsToErase,
    ImmutableArray<RegistrationId> RegistrationsWithNotesToErase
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
        ErasesEverybody == other.ErasesEverybody
        && RegistrantsToErase.SequenceEqual(other.RegistrantsToErase)
        && RegistrationsWithNotesToErase.SequenceEqual(other.RegistrationsWithNotesToErase);

    /// <summary>The statements, for the transaction of the decision.</summary>
    public ImmutableArray<Statement> ToStatements(ActivityId activity)
    {
        if (ErasesEverybody)
        {
            return RegistrantErasureStatements.EraseRegistrants(activity);
        }

        return
        [
            .. RegistrantsToErase.Chunk(AtOnce).SelectMany(it => RegistrantErasureStatements.EraseRegistrants(it)),
            .. RegistrationsWithNotesToErase.Chunk(AtOnce).Select(RegistrantErasureStatements.EraseNotes),
        ];
    }
}
