using NetworkBackend.Activities.Access;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Persons;

namespace NetworkBackend.Activities;

/// <summary>
/// Links registrations to persons, in a table outside the journal that can be erased. The journal holds only the
/// registration's id, which is derived from a secret. For what people do with their own registration it records neither
/// the person nor the API key.
/// </summary>
/// <remarks>
/// <para>Queries for one person compare <c>activity || ''</c>, which no index serves. While the table is small, the
/// index of activities looks as good to PostgreSQL as that of persons, and it would keep a plan that reads all
/// participants for each new one.</para>
/// <para>Rejected alternative: Person ids in the event log, with the name erased. The id would still link the
/// registration to everything else that the person did.</para>
/// <para>Rejected alternative: An account (a <c>Person</c>) for each participant. Accounts can get permissions and are
/// kept until somebody erases them.</para>
/// </remarks>
internal sealed class Registrants(IReadModel readModel, RegistrantPseudonyms pseudonyms) : ISingleton
{
    public RegistrantPseudonyms Pseudonyms => pseudonyms;

    public PrivateLinkCodes LinkCodes => pseudonyms.LinkCodes;

    /// <summary>The registrations of a participant who cancelled and whose details are erased.</summary>
    public Task<ImmutableArray<ErasedParticipant>> FindErased(
        ActivityId activity,
        PersonId person,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"SELECT registration, name, corrected_name FROM left_registrant WHERE activity = {activity.Value} AND person = {person.Value} ORDER BY registration",
            row => new ErasedParticipant(
                new RegistrationId(row.Text("registration")),
                row.TextOrNull("name"),
                row.TextOrNull("corrected_name")
            ),
            cancellation
        );

    /// <summary>The participants who were entered by name.</summary>
    public Task<ImmutableArray<Registrant>> EnteredByName(ActivityId activity, CancellationToken cancellation) =>
        readModel.Query(
            new Statement(
                $"SELECT {RegistrantRows.Columns} FROM registrant WHERE activity = @p0 AND name IS NOT NULL ORDER BY registration",
                [activity.Value]
            ),
            RegistrantRows.Read,
            cancellation
        );

    /// <summary>The participants of whom <see cref="RegistrantPseudonyms.HasOrHadName"/> is true.</summary>
    public async Task<IEnumerable<Registrant>> FindByName(
        ActivityId activity,
        string name,
        CancellationToken cancellation
    )
    {
        var sentName = SentParticipantDigests.NameDigestSql("sent");
        Statement query = new(
            $"""
            SELECT {RegistrantRows.Columns} FROM registrant WHERE name_digest IN (@p0, @p1) AND activity || '' = @p0
            UNION SELECT {RegistrantRows.Columns} FROM registrant WHERE {sentName} = @p2 AND activity || '' = @p0 AND name IS NOT NULL
            ORDER BY registration
            """,
            [activity.Value, RegistrantDigests.OfName(name), pseudonyms.NameDigest(name)]
        );
        var candidates = await readModel.Query(query, RegistrantRows.Read, cancellation);
        return candidates.Where(it => pseudonyms.HasOrHadName(it, name));
    }

    /// <summary>
    /// The registrants of an activity with the same e-mail address, or the same telephone number if no address is
    /// given.
    /// </summary>
    public async Task<ImmutableArray<Registrant>> FindByContact(
        ActivityId activity,
        RegistrantDetails details,
        CancellationToken cancellation
    )
    {
        var (column, digest) = details.Email is null
            ? ("phone_digest", RegistrantDigests.OfPhone(details.Phone))
            : ("email_digest", RegistrantDigests.OfEmail(details.Email));
        var registrants = await readModel.Query(
            new Statement(
                $"SELECT {RegistrantRows.Columns} FROM registrant WHERE {column} IN (@p0, @p1) AND activity || '' = @p0",
                [activity.Value, digest]
            ),
            RegistrantRows.Read,
            cancellation
        );
        bool IsSame(RegistrantDetails registrantDetails) =>
            ContactComparison.NormalisedEmailOrPhone(
                details.Email is null ? registrantDetails with { Email = null } : registrantDetails
            ) == ContactComparison.NormalisedEmailOrPhone(details);
        return
        [
            .. registrants
                .Where(it => it.Details is { } existingDetails && IsSame(existingDetails))
                .OrderBy(it => it.Registration.Value, StringComparer.Ordinal),
        ];
    }

    /// <summary>
    /// The caller's own registrations for an activity: those made with the same credential, or the one of a private
    /// link.
    /// </summary>
    public async Task<ImmutableArray<RegistrationId>> FindOwnRegistrations(
        ActivityId activity,
        Caller by,
        CancellationToken cancellation
    )
    {
        if (by.Person is not { } person)
        {
            return [];
        }

        var registrations = await PersonRegistrations.FindVisibleToCredential(readModel, by, person, cancellation);
        return [.. registrations.Where(it => it.Activity == activity).Select(it => it.Registration)];
    }

    /// <summary>Those of the registrations that the caller's key made.</summary>
    public Task<ImmutableArray<RegistrationId>> FilterEnteredByKey(
        Caller by,
        string activityStream,
        Registration[] among,
        CancellationToken cancellation
    ) => RegistrationsMadeByKey.FilterMadeByCallerKey(among, readModel, by, activityStream, cancellation);

    /// <summary>
    /// The registrant whose seat link a command made; null if it made none, or that link was replaced since.
    /// </summary>
    public async Task<Registrant?> FindByLinkCommand(
        ActivityId activity,
        Command command,
        CancellationToken cancellation
    )
    {
        Statement query = new(
            $"SELECT {RegistrantRows.Columns} FROM registrant WHERE activity = @p0 AND seat_salt = @p1",
            [activity.Value, LinkCodes.SaltOf(command)]
        );
        var registrants = await readModel.Query(query, RegistrantRows.Read, cancellation);
        return registrants.FirstOrDefault();
    }

    /// <summary>A person's registrations for an activity, whoever made them and however.</summary>
    public Task<ImmutableArray<RegistrationId>> Find(
        ActivityId activity,
        PersonId person,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"SELECT registration FROM registrant WHERE person = {person.Value} AND activity || '' = {activity.Value} ORDER BY activity, registration",
            row => new RegistrationId(row.Text("registration")),
            cancellation
        );

    /// <summary>The registrant; null if unknown or erased.</summary>
    public async Task<Registrant?> Find(RegistrationId registration, CancellationToken cancellation)
    {
        var query = Statements.WithInList(
            $"SELECT {RegistrantRows.Columns} FROM registrant WHERE registration IN",
            [registration.Value]
        );
        var registrants = await readModel.Query(query, RegistrantRows.Read, cancellation);
        return registrants.SingleOrDefault();
    }

    /// <summary>The registrants of several registrations.</summary>
    public async Task<ImmutableDictionary<RegistrationId, Registrant>> Find(
        IReadOnlyCollection<RegistrationId> registrations,
        CancellationToken cancellation
    )
    {
        if (registrations.Count == 0)
        {
            return ImmutableDictionary<RegistrationId, Registrant>.Empty;
        }

        var ids = registrations.Select(it => it.Value);
        var query = Statements.WithInList(
            $"SELECT {RegistrantRows.Columns} FROM registrant WHERE registration IN",
            ids
        );
        var registrants = await readModel.Query(query, RegistrantRows.Read, cancellation);
        return registrants.ToImmutableDictionary(it => it.Registration);
    }

    /// <summary>The organisations of an activity's registrants.</summary>
    public Task<
        ImmutableArray<(RegistrationId Registration, OrganisationId? Organisation)>
    > LoadRegistrantOrganisations(ActivityId activity, CancellationToken cancellation) =>
        readModel.Query(
            $"SELECT registration, organisation FROM registrant WHERE activity = {activity.Value}",
            row => (new RegistrationId(row.Text("registration")), row.IdOrNull<OrganisationId>("organisation")),
            cancellation
        );

    /// <summary>
    /// Adds the names of people with an account who registered themselves. Organisers can register any person's id, and
    /// must not learn from it who that is. What people do with their own registration is recorded anonymously; that
    /// tells it from the others where an earlier release stored no key.
    /// </summary>
    public async Task<ImmutableDictionary<RegistrationId, Registrant>> WithNamesOfSelfRegistered(
        ImmutableDictionary<RegistrationId, Registrant> registrantsById,
        CancellationToken cancellation
    )
    {
        var unnamed = registrantsById
            .Values.Where(it => !it.IsEnteredByName)
            .Select(it => it.Registration.Value)
            .ToArray();
        if (unnamed.Length == 0)
        {
            return registrantsById;
        }

        var query = Statements.WithInList(
            """
            SELECT r.registration AS registration, p.name AS name, p.email AS email FROM registrant r JOIN person p ON p.id = r.person
            WHERE p.name IS NOT NULL AND (r.made_with <> '' OR EXISTS (
              SELECT 1 FROM journal j WHERE j.stream = 'activity/a:' || r.activity AND j.type = 'activity.registered' AND j.role = 'none'
                AND j.payload LIKE '%"' || r.registration || '"%')) AND r.registration IN
            """,
            unnamed
        );
        var named = await readModel.Query(query, WithName, cancellation);
        return registrantsById.SetItems(named);

        KeyValuePair<RegistrationId, Registrant> WithName(IRow row)
        {
            RegistrationId id = new(row.Text("registration"));
            RegistrantDetails details = new(
                row.Text("name"),
                row.TextOrNull("email"),
                Phone: null,
                Note: null,
                ExternalId: null
            );
            return new(id, registrantsById[id] with { Details = details });
        }
    }

    /// <summary>
    /// The registrations before a centre joined as organiser. Their registrants were not informed that it sees their
    /// details.
    /// </summary>
    public async Task<ImmutableHashSet<RegistrationId>> RegistrationsBeforeJoining(
        OrganisationId joined,
        string activityStream,
        CancellationToken cancellation
    )
    {
        var accepted = await readModel.Query(
            $"SELECT version, type, payload FROM journal WHERE stream = {activityStream} AND type = 'activity.organiser_accepted' ORDER BY version",
            row =>
                (
                    Version: row.Long("version"),
                    Event: EventJson<ActivityEvent>.Read(row.Text("type"), row.Text("payload"))
                ),
            cancellation
        );
        var since = accepted
            .LastOrDefault(it => it.Event is OrganiserAccepted { Centre: var centre } && centre == joined)
            .Version;
        var earlier = await readModel.Query(
            $"SELECT type, payload FROM journal WHERE stream = {activityStream} AND version < {since} AND type = 'activity.registered'",
            row => EventJson<ActivityEvent>.Read(row.Text("type"), row.Text("payload")),
            cancellation
        );
        return [.. earlier.OfType<Registered>().Select(it => it.Registration)];
    }

    /// <summary>The notifications of a registration after a position in the event log, oldest first.</summary>
    public Task<ImmutableArray<RegistrationNotice>> LoadNotices(
        RegistrationId registration,
        long after,
        int limit,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"SELECT seq, type, at FROM registration_notice WHERE registration = {registration.Value} AND seq > {after} ORDER BY seq LIMIT {(long)limit}",
            row => new RegistrationNotice(row.Long("seq"), row.Text("type"), row.Time("at")),
            cancellation
        );

    /// <summary>
    /// True if a person was erased from the activity since the last
    /// <see cref="RegistrantErasureStatements.ResetDeadline"/>.
    /// </summary>
    public async Task<bool> HasUnreleasedErasure(string activityStream, CancellationToken cancellation)
    {
        var deadlines = await readModel.Query(
            $"SELECT at FROM due WHERE stream = {activityStream} AND at = {RegistrantErasureStatements.ErasedPersonDeadline}",
            row => row.Time("at"),
            cancellation
        );
        return !deadlines.IsEmpty;
    }

    /// <summary>The times to answer that began again after downtime, by their ends.</summary>
    public Task<ImmutableArray<(RegistrationId, DateTimeOffset?)>> LoadRenewedDeadlines(
        ActivityId activity,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"SELECT registration, renewed_until FROM registrant WHERE activity = {activity.Value} AND renewed_until IS NOT NULL",
            row => (new RegistrationId(row.Text("registration")), row.TimeOrNull("renewed_until")),
            cancellation
        );

    /// <summary>The registrations of an activity whose registrants are known.</summary>
    public Task<ImmutableArray<RegistrationId>> RegistrationsNotErased(
        ActivityId activity,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"SELECT registration FROM registrant WHERE activity = {activity.Value}",
            row => new RegistrationId(row.Text("registration")),
            cancellation
        );
}
