namespace NetworkBackend.Activities;

/// <summary>The participants whom organisers may have to contact. A row stays until somebody has done so.</summary>
internal sealed class FollowUpRows(IReadModel readModel) : ISingleton
{
    public const string Table = "follow_up";

    public static IEnumerable<Statement> Of(AppliedEvent<Activity, ActivityEvent> applied)
    {
        return applied.Change switch
        {
            ParticipantsNotified notified => notified.Registrations.Select(id => Add(id, FollowUpKind.Change)),
            ActivityMessageSent { ToCall: { } toCall } => toCall.Select(id => Add(id, FollowUpKind.Message)),
            Registered { DuplicateOf: { } first } registered =>
            [
                Add(first, FollowUpKind.Duplicate),
                Add(registered.Registration, FollowUpKind.Duplicate),
            ],
            RepeatsConverted converted => converted.Repeats.Select(repeat =>
                Add(repeat.Registration, FollowUpKind.Converted)
            ),
            ParticipantContacted contacted =>
            [
                Statement.Of(
                    $"DELETE FROM follow_up WHERE activity = {applied.Id} AND registration = {contacted.Registration.Value} AND kind = {contacted.Kind.LowerCaseName()}"
                ),
            ],
            CallUndone undone => undone.Kinds.Select(kind =>
                kind == FollowUpKind.Undelivered
                    ? ParticipantMail.UndoFollowUpStatement(undone.Registration)
                    : Add(undone.Registration, kind)
            ),
            RegistrantsForgotten => [Statement.Of($"DELETE FROM follow_up WHERE activity = {applied.Id}")],
            _ => [],
        };

        Statement Add(RegistrationId id, FollowUpKind kind) =>
            Statement.Of(
                $"""
                INSERT INTO follow_up (activity, registration, kind) VALUES ({applied.Id}, {id.Value}, {kind.LowerCaseName()})
                ON CONFLICT (activity, registration, kind) DO NOTHING
                """
            );
    }

    /// <summary>Leaves out people who were erased, and changes that an e-mail reports.</summary>
    public async Task<ImmutableArray<ParticipantFollowUp>> Of(
        ActivityId activity,
        bool hasMail,
        CancellationToken cancellation
    )
    {
        var calls = await readModel.Query(
            $"""
            SELECT f.registration AS registration, f.kind AS kind FROM follow_up f JOIN registrant r ON r.registration = f.registration
            WHERE f.activity = {activity.Value}
              AND (f.kind <> {FollowUpKind.Change.LowerCaseName()} OR r.email IS NULL OR {(hasMail ? 1L : 0L)} = 0)
            """,
            row => new ParticipantFollowUp(
                new RegistrationId(row.Text("registration")),
                row.ReadEnum<FollowUpKind>("kind")
            ),
            cancellation
        );
        var needs = await readModel.Query(
            $"SELECT registration, needs_changed FROM registrant WHERE activity = {activity.Value} AND needs_changed IS NOT NULL",
            row => new ParticipantFollowUp(new RegistrationId(row.Text("registration")), FollowUpKind.Needs)
            {
                NeedsChangedAt = row.Time("needs_changed"),
            },
            cancellation
        );
        return [.. calls, .. needs];
    }

    /// <summary>The participants of an activity who gave an e-mail address.</summary>
    public Task<ImmutableArray<RegistrationId>> RegistrationsWithEmail(
        ActivityId activity,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"SELECT registration FROM registrant WHERE activity = {activity.Value} AND email IS NOT NULL",
            row => new RegistrationId(row.Text("registration")),
            cancellation
        );

    /// <summary>
    /// Those of some participants who have no address, whose address has received nothing yet, or to whom an e-mail was
    /// given up.
    /// </summary>
    public Task<ImmutableArray<RegistrationId>> FindUnreachable(
        IEnumerable<RegistrationId> among,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            Statements.WithInList(
                $"""
                SELECT r.registration AS registration FROM registrant r
                WHERE (r.email IS NULL
                    OR EXISTS (SELECT 1 FROM mail m WHERE m.recipient = r.registration
                      AND (m.next IS NULL OR m.type = '{ParticipantMail.SignedUp}')))
                  AND r.registration IN
                """,
                among.Select(it => it.Value)
            ),
            row => new RegistrationId(row.Text("registration")),
            cancellation
        );

    /// <summary>The telephone numbers of those of some participants who have one.</summary>
    public Task<ImmutableArray<(RegistrationId Id, string Phone)>> FindPhones(
        IEnumerable<RegistrationId> among,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            Statements.WithInList(
                "SELECT registration, phone FROM registrant WHERE phone IS NOT NULL AND registration IN",
                among.Select(it => it.Value)
            ),
            row => (Id: new RegistrationId(row.Text("registration")), Phone: row.Text("phone")),
            cancellation
        );

    /// <summary>
    /// An organiser's activities that can have open follow-ups. After the end, only calls about messages and changes
    /// can, because people may still expect a date that was moved or cancelled.
    /// </summary>
    public Task<ImmutableArray<ActivityId>> ActivitiesWithFollowUps(
        OrganisationId organiser,
        bool hasMail,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var mailServers = hasMail ? 1L : 0L;
        var change = FollowUpKind.Change.LowerCaseName();
        var postponed = ActivityState.Postponed.LowerCaseName();
        return readModel.Query(
            $"""
            SELECT a.id AS id FROM activity_label l JOIN activity_row a ON a.id = l.activity
            WHERE l.kind = 'any.party' AND l.value = {organiser.Value}
              AND (EXISTS (
                  SELECT 1 FROM follow_up f JOIN registrant r ON r.registration = f.registration WHERE f.activity = a.id
                    AND (f.kind <> {change} OR r.email IS NULL OR {mailServers} = 0)
                    AND (a.ends > {now} OR a.state = {postponed} OR f.kind IN ({change}, {FollowUpKind.Message.LowerCaseName()})))
                OR ((a.ends > {now} OR a.state = {postponed})
                  AND EXISTS (SELECT 1 FROM registrant n WHERE n.activity = a.id AND n.needs_changed IS NOT NULL)))
            """,
            row => new ActivityId(row.Text("id")),
            cancellation
        );
    }
}
