using NetworkBackend.Persons;

namespace NetworkBackend.Activities;

/// <summary>Finds and erases the registrations of one person, in all activities.</summary>
internal static class PersonRegistrations
{
    /// <summary>All registrations of a person.</summary>
    public static Task<ImmutableArray<PersonRegistration>> Find(
        IReadModel readModel,
        PersonId person,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"SELECT activity, registration, organisation FROM registrant WHERE person = {person.Value} ORDER BY activity, registration",
            ReadPersonRegistration,
            cancellation
        );

    /// <summary>
    /// The registrations of a person that the caller's credential may show: those that were made with it, or with a key
    /// that the person replaced by it. Operators see all.
    /// </summary>
    public static async Task<ImmutableArray<PersonRegistration>> FindVisibleToCredential(
        IReadModel readModel,
        Caller by,
        PersonId person,
        CancellationToken cancellation
    )
    {
        if (by.IsOperator)
        {
            return await Find(readModel, person, cancellation);
        }

        if (by.Person != person)
        {
            return [];
        }

        // People with a private link have no key. Its code stands for a person id of its own.
        if (by.Key is not { } key)
        {
            return await readModel.Query(
                $"""
                SELECT activity, registration, organisation FROM registrant WHERE link = {person.Value}
                UNION SELECT activity, registration, organisation FROM registrant WHERE seat_link = {person.Value}
                UNION SELECT activity, registration, organisation FROM registrant WHERE person = {person.Value} AND (name IS NULL OR link_salt = '')
                ORDER BY activity, registration
                """,
                ReadPersonRegistration,
                cancellation
            );
        }

        var keys = await CredentialsSharingRegistrations.LoadForKey(readModel, key, person, cancellation);
        var all = await readModel.Query(
            $"""
            SELECT r.activity AS activity, r.registration AS registration, r.organisation AS organisation, r.made_with AS made_with,
              CASE WHEN r.made_with IS NULL THEN (
                SELECT MIN(j.at) FROM journal j
                WHERE j.stream = 'activity/a:' || r.activity AND j.type = 'activity.registered' AND j.payload LIKE '%"' || r.registration || '"%') END AS at
            FROM registrant r WHERE r.person = {person.Value} ORDER BY r.activity, r.registration
            """,
            row =>
                (
                    Registration: ReadPersonRegistration(row),
                    IsMade: keys.MadeRegistration(row.TextOrNull("made_with"), row.TimeOrNull("at"))
                ),
            cancellation
        );
        return [.. all.Where(it => it.IsMade).Select(it => it.Registration)];
    }

    /// <summary>
    /// Erases a person from all registrations, and wakes the activities, which give the seats to others.
    /// </summary>
    public static ImmutableArray<Statement> EraseStatements(PersonId person) =>
        [
            Statement.Of(
                $"""
                INSERT INTO due (stream, at) SELECT DISTINCT 'activity/a:' || activity, {RegistrantErasureStatements.ErasedPersonDeadline} FROM registrant WHERE person = {person.Value}
                ON CONFLICT (stream) DO UPDATE SET at = excluded.at
                """
            ),
            Statement.Of($"DELETE FROM registrant WHERE person = {person.Value}") with
            {
                IsErasure = true,
            },
        ];

    private static PersonRegistration ReadPersonRegistration(IRow row) =>
        new(
            new ActivityId(row.Text("activity")),
            new RegistrationId(row.Text("registration")),
            row.IdOrNull<OrganisationId>("organisation")
        );
}
