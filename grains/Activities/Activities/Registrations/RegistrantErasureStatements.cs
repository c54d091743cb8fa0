using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Activities;

/// <summary>The statements that erase the registrants of an activity.</summary>
internal static class RegistrantErasureStatements
{
    /// <summary>The deadline of an activity from which a person was erased. No rule gives this time.</summary>
    public static DateTimeOffset ErasedPersonDeadline => DateTimeOffset.UnixEpoch;

    /// <summary>
    /// Erases the registrants of several registrations. Digests stay, so that the same list does not register them
    /// again.
    /// </summary>
    public static ImmutableArray<Statement> EraseRegistrants(IReadOnlyCollection<RegistrationId> registrations) =>
        [
            Statements.WithInList(
                "INSERT INTO left_registrant (registration, activity, person, name, corrected_name) "
                    + $"SELECT registration, activity, person, {SentParticipantDigests.NameDigestSql("sent")}, corrected_name "
                    + "FROM registrant WHERE external IS NOT NULL AND registration IN",
                registrations.Select(it => it.Value)
            ),
            Statements.WithInList(
                "DELETE FROM registrant WHERE registration IN",
                registrations.Select(it => it.Value)
            ) with
            {
                IsErasure = true,
            },
        ];

    /// <summary>Erases the notes and answers of several registrants, which are often about their health.</summary>
    public static Statement EraseNotes(IEnumerable<RegistrationId> registrations) =>
        Statements.WithInList(
            "UPDATE registrant SET note = NULL, food = NULL, overnight = NULL, transport = NULL, needs_changed = NULL "
                + "WHERE registration IN",
            registrations.Select(it => it.Value)
        ) with
        {
            IsErasure = true,
        };

    /// <summary>Erases all registrants of an activity.</summary>
    public static ImmutableArray<Statement> EraseRegistrants(ActivityId activity) =>
        [
            Statement.Of($"DELETE FROM registrant WHERE activity = {activity.Value}") with
            {
                IsErasure = true,
            },
            Statement.Of($"DELETE FROM left_registrant WHERE activity = {activity.Value}") with
            {
                IsErasure = true,
            },
        ];

    /// <summary>Restores the activity's own deadline after the seats of erased people are released.</summary>
    public static ImmutableArray<Statement> ResetDeadline(string activityStream, DateTimeOffset? nextDue) =>
        DeadlineRows.RowsForChange(activityStream, ErasedPersonDeadline, nextDue);
}
