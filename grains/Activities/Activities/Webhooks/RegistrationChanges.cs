namespace NetworkBackend.Activities;

/// <summary>A change that webhooks have not been given yet.</summary>
/// <param name="Seq">The end of the event log at the time.</param>
internal sealed record RegistrationChange(RegistrationId Registration, long Seq, bool IsErasure);

/// <summary>
/// The queue of changed registrations. Decisions add changes of seats, and triggers in the database add corrections and
/// erasures of personal details, which have no events. Nothing is queued while the installation has no webhook.
/// </summary>
internal sealed class RegistrationChanges(IReadModel readModel) : ISingleton
{
    private const string Changed = "changed";
    private const string Erased = "erased";

    /// <summary>Limits the size of a transaction, because it blocks other writers.</summary>
    private const long MaxChanges = 500;

    public static Decision<ActivityEvent> AddToDecision(ActivityId activity, Decision<ActivityEvent> decision)
    {
        if (decision.Events.IsDefaultOrEmpty)
        {
            return decision;
        }

        var inserts = decision
            .Events.SelectMany(RegistrationsChangedBy)
            .Distinct()
            .Select(id =>
                Statement.Of(
                    $"""
                    INSERT INTO registration_change (activity, seq, registration, kind)
                    SELECT {activity.Value}, h.position, {id.Value}, {Changed} FROM journal_head h
                    WHERE EXISTS (SELECT 1 FROM webhook_row WHERE active) ON CONFLICT DO NOTHING
                    """
                )
            );
        return decision.Writing(inserts);
    }

    /// <summary>Fails if a concurrent call has taken the change, so that it gives no second event.</summary>
    public static Statement DeleteStatement(ActivityId activity, RegistrationChange change)
    {
        var kind = change.IsErasure ? Erased : Changed;
        return Statement.Of(
            $"""
            DELETE FROM registration_change
            WHERE activity = {activity.Value} AND seq = {change.Seq} AND registration = {change.Registration.Value} AND kind = {kind}
            """,
            rule: "registration_change_is_unreported"
        );
    }

    public Task<ImmutableArray<ActivityId>> ListActivities(CancellationToken cancellation) =>
        readModel.Query(
            $"SELECT DISTINCT activity FROM registration_change",
            row => new ActivityId(row.Text("activity")),
            cancellation
        );

    /// <summary>The oldest changes of an activity. The dispatcher's next pass finds the rest.</summary>
    public Task<ImmutableArray<RegistrationChange>> ReadOldest(ActivityId activity, CancellationToken cancellation) =>
        readModel.Query(
            $"SELECT registration, seq, kind FROM registration_change WHERE activity = {activity.Value} ORDER BY seq LIMIT {MaxChanges}",
            row => new RegistrationChange(new(row.Text("registration")), row.Long("seq"), row.Text("kind") == Erased),
            cancellation
        );

    private static IEnumerable<RegistrationId> RegistrationsChangedBy(ActivityEvent change) =>
        change switch
        {
            Registered registered => [registered.Registration],
            SeatsChanged changed => changed.Changes.Select(it => it.Registration),
            RepeatsConverted converted => converted.Repeats.Select(it => it.Registration),
            _ => [],
        };
}
