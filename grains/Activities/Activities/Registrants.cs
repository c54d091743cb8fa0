using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Activities.Access;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Persons;
using NetworkBackend.Shared.Calendars;

namespace NetworkBackend.Activities;

/// <summary>The secret key from which anonymous registration ids are derived.</summary>
internal interface IRegistrationsSecret
{
    /// <summary>At least 256 bits. The same on every silo, and after every restart.</summary>
    byte[] RegistrationsSecret { get; }
}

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
internal sealed class Registrants(IReadModel readModel, IRegistrationsSecret key) : ISingleton
{
    /// <summary>The deadline of an activity from which a person was erased. No rule gives this time.</summary>
    private static readonly DateTimeOffset erased = DateTimeOffset.UnixEpoch;

    private const string Yes = "yes";

    private const string Columns =
        "registration, person, organisation, name, email, phone, note, food, overnight, transport, external, sent, "
        + "link, link_salt, seat_link, seat_salt, mails_seat_link, merged, language";

    public PrivateLinkCodes LinkCodes => field ??= new(KeyedDigest);

    /// <summary>The anonymous form of a command. Only this table links the registration to the caller.</summary>
    public Command AnonymiseCommand(Command command) =>
        new(Caller.Public, KeyedDigest($"command\n{command.Id}"), command.Fingerprint);

    /// <summary>
    /// The registration's id, derived from the command, so that a repeated request returns the same registration.
    /// </summary>
    public RegistrationId DeriveRegistrationId(Command command) =>
        new($"reg-{KeyedDigest($"registration\n{command.Id}")[..32]}");

    /// <summary>
    /// The id of a person entered without an API key: the same for the same external id of the same organisation,
    /// otherwise new for each request.
    /// </summary>
    public PersonId EnteredByName(Command command, string? externalId) =>
        externalId is null
            ? new($"per-{KeyedDigest($"entered\n{command.Id}")[..32]}")
            : DeriveIdFromExternalId(command.By, externalId);

    /// <summary>The code in the door link. It is derived from the secret each time and stored nowhere.</summary>
    public string DoorLinkCode(ActivityId activity, DoorLinkKey door) =>
        KeyedDigest($"door\n{activity}\n{door.Id}")[..32];

    /// <summary>The same command with a digest as fingerprint, so that the journal holds no names.</summary>
    public Command WithDigestedFingerprint(Command command) =>
        command with
        {
            Fingerprint = KeyedDigest($"fingerprint\n{command.Fingerprint}"),
        };

    /// <summary>What an organisation sent about a participant, for comparison when it sends them again.</summary>
    public SentParticipantDigests DigestSentFields(NewRegistration registration) =>
        SentParticipantDigests.Of(registration, KeyedDigest);

    /// <summary>
    /// What the own link shows. Anybody can have signed up in the person's name, so it leaves out what an organiser's
    /// list has added.
    /// </summary>
    public Registrant WithoutOrganiserListDetails(Registrant who)
    {
        if (who is not { IsSignUpMergedWithList: true, LastSentDigests: { } sent, Details: { } details })
        {
            return who;
        }

        var digests = DigestSentFields(
            new NewRegistration(Mode: default, Party: 1, ShareOf: null, Organisation: null, Person: null, details)
        );
        return who with { Details = sent.WithoutSentDetails(details, digests), Organisation = null };
    }

    /// <summary>A digest of the name.</summary>
    public string NameDigest(string name) => SentParticipantDigests.NameDigest(name, KeyedDigest);

    /// <summary>True if the person has this name, or had it when the organisation last sent them.</summary>
    public bool HasOrHadName(Registrant who, string name) =>
        who.LastSentDigests?.Name == NameDigest(name)
        || (who.Details?.Name is { } currentName && NameDigest(currentName) == NameDigest(name));

    /// <summary>The registrations of a participant who cancelled and whose details are erased.</summary>
    public Task<ImmutableArray<ErasedParticipant>> FindErased(
        ActivityId activity,
        PersonId person,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"SELECT registration, name FROM left_registrant WHERE activity = {activity.Value} AND person = {person.Value} ORDER BY registration",
            row => new ErasedParticipant(new RegistrationId(row.Text("registration")), row.TextOrNull("name")),
            cancellation
        );

    /// <summary>The participants who were entered by name.</summary>
    public Task<ImmutableArray<Registrant>> EnteredByName(ActivityId activity, CancellationToken cancellation) =>
        readModel.Query(
            new Statement(
                $"SELECT {Columns} FROM registrant WHERE activity = @p0 AND name IS NOT NULL ORDER BY registration",
                [activity.Value]
            ),
            ReadRegistrant,
            cancellation
        );

    /// <summary>The participants of whom <see cref="HasOrHadName"/> is true.</summary>
    public async Task<IEnumerable<Registrant>> FindByName(
        ActivityId activity,
        string name,
        CancellationToken cancellation
    )
    {
        var sentName = SentParticipantDigests.NameDigestSql("sent");
        Statement query = new(
            $"""
            SELECT {Columns} FROM registrant WHERE name_digest IN (@p0, @p1) AND activity || '' = @p0
            UNION SELECT {Columns} FROM registrant WHERE {sentName} = @p2 AND activity || '' = @p0 AND name IS NOT NULL
            ORDER BY registration
            """,
            [activity.Value, RegistrantDigests.OfName(name), NameDigest(name)]
        );
        var candidates = await readModel.Query(query, ReadRegistrant, cancellation);
        return candidates.Where(it => HasOrHadName(it, name));
    }

    /// <summary>True if the caller's organisation registered the person with an external id.</summary>
    public bool IsSentByCaller(Caller by, Registrant who) =>
        who.Details?.ExternalId is { } id && who.Person == DeriveIdFromExternalId(by, id);

    /// <summary>
    /// Stands for whoever has an e-mail address or telephone number, to handle their registrations one after the other.
    /// </summary>
    public PersonId DeriveContactId(RegistrantDetails details) =>
        new($"per-{KeyedDigest($"reached\n{ContactComparison.NormalisedEmailOrPhone(details)}")[..32]}");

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
        var found = await readModel.Query(
            new Statement(
                $"SELECT {Columns} FROM registrant WHERE {column} IN (@p0, @p1) AND activity || '' = @p0",
                [activity.Value, digest]
            ),
            ReadRegistrant,
            cancellation
        );
        bool IsSame(RegistrantDetails registrantDetails) =>
            ContactComparison.NormalisedEmailOrPhone(
                details.Email is null ? registrantDetails with { Email = null } : registrantDetails
            ) == ContactComparison.NormalisedEmailOrPhone(details);
        return
        [
            .. found
                .Where(it => it.Details is { } there && IsSame(there))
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

        var registrations = await FindVisibleToCredential(readModel, by, person, cancellation);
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
            $"SELECT {Columns} FROM registrant WHERE activity = @p0 AND seat_salt = @p1",
            [activity.Value, LinkCodes.SaltOf(command)]
        );
        var found = await readModel.Query(query, ReadRegistrant, cancellation);
        return found.FirstOrDefault();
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
            $"SELECT {Columns} FROM registrant WHERE registration IN",
            [registration.Value]
        );
        var found = await readModel.Query(query, ReadRegistrant, cancellation);
        return found.SingleOrDefault();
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
        var query = Statements.WithInList($"SELECT {Columns} FROM registrant WHERE registration IN", ids);
        var found = await readModel.Query(query, ReadRegistrant, cancellation);
        return found.ToImmutableDictionary(it => it.Registration);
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
        ImmutableDictionary<RegistrationId, Registrant> known,
        CancellationToken cancellation
    )
    {
        var unnamed = known.Values.Where(it => !it.IsEnteredByName).Select(it => it.Registration.Value).ToArray();
        if (unnamed.Length == 0)
        {
            return known;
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
        return known.SetItems(named);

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
            return new(id, known[id] with { Details = details });
        }
    }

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
    /// Stores the registrant. Fails if the same person's number of registrations for the activity is no longer
    /// <paramref name="times"/>.
    /// </summary>
    public static Statement InsertStatement(ActivityId activity, Registrant who, int times) =>
        Statement.Of(
            $"""
            INSERT INTO registrant (registration, activity, person, organisation, name, email, phone, note, food, overnight, transport, external, made_with, sent,
              link, seat_link, name_digest, email_digest, phone_digest, language)
            SELECT {who.Registration.Value}, {activity.Value}, {who.Person.Value}, {who.Organisation?.Value}, {who.Details?.Name}, {who.Details?.Email}, {who.Details?.Phone},
              {who.Details?.Note}, {who.Details?.Answers?.Food}, {ToYesOrNo(who.Details?.Answers?.Overnight)},
              {who.Details?.Answers?.Transport}, {who.Details?.ExternalId}, {who.MadeWithKey?.Value ?? ""},
              {who.LastSentDigests?.ToString()}, {who.Links.OwnLink.LinkPersonId?.Value}, {who.Links.SeatLink.LinkPersonId?.Value},
              {RegistrantDigests.OfName(who.Details?.Name)}, {RegistrantDigests.OfEmail(who.Details?.Email)},
              {RegistrantDigests.OfPhone(who.Details?.Phone)}, {who.SignUpLanguage}
            WHERE (SELECT COUNT(*) FROM registrant WHERE person = {who.Person.Value} AND activity || '' = {activity.Value}) = {times}
            """,
            ActivityRefusals.ComingMeanwhile.Code
        );

    /// <summary>
    /// Replaces the details of a registrant without an API key. Fails if the links were replaced since
    /// <paramref name="who"/> was read: a wrong address would come back, and get the new link.
    /// </summary>
    public static Statement ReplaceDetailsStatement(Registrant who, RegistrantDetails to) =>
        Statement.Of(
            $"""
            UPDATE registrant SET name = {to.Name}, email = {to.Email}, phone = {to.Phone}, note = {to.Note},
              food = {to.Answers?.Food}, overnight = {ToYesOrNo(
                to.Answers?.Overnight
            )}, transport = {to.Answers?.Transport},
              name_digest = {RegistrantDigests.OfName(to.Name)}, email_digest = {RegistrantDigests.OfEmail(to.Email)},
              phone_digest = {RegistrantDigests.OfPhone(to.Phone)}
            WHERE registration = {who.Registration.Value} AND link_salt = {who.Links.OwnLink.Salt}
            """,
            ActivityRefusals.ComingMeanwhile.Code
        ) with
        {
            IsErasure = true,
        };

    /// <summary>Remembers what an organisation sent again.</summary>
    public static Statement UpdateLastSentStatement(
        RegistrationId registration,
        OrganisationId? organisation,
        SentParticipantDigests sent
    ) =>
        Statement.Of(
            $"UPDATE registrant SET organisation = {organisation?.Value}, sent = {sent.ToString()} WHERE registration = {registration.Value}"
        );

    /// <summary>
    /// Gives an external id to a registrant without one. The private link stays valid, also where only the person id
    /// stood for it.
    /// </summary>
    public ImmutableArray<Statement> AssignExternalIdStatements(
        Registrant who,
        PersonId person,
        string externalId,
        bool isMerged
    ) =>
        [
            .. LinkCodes.StatementsToActivateCode(who, PrivateLinkKind.Own),
            Statement.Of(
                $"UPDATE registrant SET person = {person.Value}, external = {externalId}, merged = {isMerged} WHERE registration = {who.Registration.Value}"
            ),
        ];

    /// <summary>
    /// Erases the registrants of several registrations. Digests stay, so that the same list does not register them
    /// again.
    /// </summary>
    public static ImmutableArray<Statement> EraseStatements(IReadOnlyCollection<RegistrationId> registrations) =>
        [
            Statements.WithInList(
                $"INSERT INTO left_registrant (registration, activity, person, name) SELECT registration, activity, person, {SentParticipantDigests.NameDigestSql("sent")} "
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
    public static Statement EraseNotesStatement(IEnumerable<RegistrationId> registrations) =>
        Statements.WithInList(
            "UPDATE registrant SET note = NULL, food = NULL, overnight = NULL, transport = NULL WHERE registration IN",
            registrations.Select(it => it.Value)
        ) with
        {
            IsErasure = true,
        };

    /// <summary>Erases all registrants of an activity.</summary>
    public static ImmutableArray<Statement> EraseStatements(ActivityId activity) =>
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

    /// <summary>
    /// Erases a person from all registrations, and wakes the activities, which give the seats to others.
    /// </summary>
    public static ImmutableArray<Statement> EraseStatements(PersonId person) =>
        [
            Statement.Of(
                $"""
                INSERT INTO due (stream, at) SELECT DISTINCT 'activity/a:' || activity, {erased} FROM registrant WHERE person = {person.Value}
                ON CONFLICT (stream) DO UPDATE SET at = excluded.at
                """
            ),
            Statement.Of($"DELETE FROM registrant WHERE person = {person.Value}") with
            {
                IsErasure = true,
            },
        ];

    /// <summary>
    /// True if a person was erased from the activity since the last <see cref="ResetDeadlineStatements"/>.
    /// </summary>
    public async Task<bool> HasUnreleasedErasure(string activityStream, CancellationToken cancellation)
    {
        var deadlines = await readModel.Query(
            $"SELECT at FROM due WHERE stream = {activityStream} AND at = {erased}",
            row => row.Time("at"),
            cancellation
        );
        return !deadlines.IsEmpty;
    }

    /// <summary>Restores the activity's own deadline after the seats of erased people are released.</summary>
    public static ImmutableArray<Statement> ResetDeadlineStatements(string activityStream, DateTimeOffset? nextDue) =>
        Deadlines.RowsForChange(activityStream, erased, nextDue);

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

    private static Registrant ReadRegistrant(IRow row) =>
        new(
            new RegistrationId(row.Text("registration")),
            new PersonId(row.Text("person")),
            row.IdOrNull<OrganisationId>("organisation")
        )
        {
            IsEnteredByName = row.TextOrNull("name") is not null,
            IsSignUpMergedWithList = row.Bool("merged"),
            SignUpLanguage = row.TextOrNull("language"),
            Links = new(
                OwnLink: new StoredLink(row.IdOrNull<PersonId>("link"), row.Text("link_salt")),
                SeatLink: new(row.IdOrNull<PersonId>("seat_link"), row.Text("seat_salt")),
                LinkKindSentByMail: row.Bool("mails_seat_link") ? PrivateLinkKind.Seat : PrivateLinkKind.Own
            ),
            LastSentDigests = SentParticipantDigests.Parse(row.TextOrNull("sent")),
            Details = row.TextOrNull("name") is { } name ? ReadDetails(row, name) : null,
        };

    private static RegistrantDetails ReadDetails(IRow row, string name) =>
        new(name, row.TextOrNull("email"), row.TextOrNull("phone"), row.TextOrNull("note"), row.TextOrNull("external"))
        {
            Answers = ReadAnswers(row),
        };

    private static SignUpAnswers? ReadAnswers(IRow row)
    {
        var food = row.TextOrNull("food");
        var overnight = row.TextOrNull("overnight");
        var transport = row.TextOrNull("transport");
        return food is null && overnight is null && transport is null
            ? null
            : new(food, overnight is null ? null : overnight == Yes, transport);
    }

    private static string? ToYesOrNo(bool? answer) =>
        answer switch
        {
            true => Yes,
            false => "no",
            null => null,
        };

    private static PersonRegistration ReadPersonRegistration(IRow row) =>
        new(
            new ActivityId(row.Text("activity")),
            new RegistrationId(row.Text("registration")),
            row.IdOrNull<OrganisationId>("organisation")
        );

    private PersonId DeriveIdFromExternalId(Caller by, string externalId) =>
        new($"per-{KeyedDigest($"external\n{by.Organisation}\n{externalId}")[..32]}");

    private string KeyedDigest(string text) =>
        Convert.ToHexStringLower(HMACSHA256.HashData(key.RegistrationsSecret, Encoding.UTF8.GetBytes(text)));
}
