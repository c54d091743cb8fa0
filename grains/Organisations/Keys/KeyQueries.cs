using NetworkBackend.Persons;
using Orleans.Concurrency;

namespace NetworkBackend.Keys;

/// <summary>Lists keys and sessions from the read model.</summary>
[GrainType("key-queries"), StatelessWorker, Reentrant]
internal sealed class KeyQueries(IReadModel readModel, TimeProvider clock) : Grain, IKeyQueries
{
    /// <summary>The first event in a key's stream records who issued it.</summary>
    private const string Select = """
        SELECT k.id AS id, k.request AS request, l.label AS label, k.issued AS issued, k.revoked AS revoked, k.successor AS successor, k.retires AS retires,
          u.at AS used, (SELECT j.person FROM journal j WHERE j.stream = 'key/k:' || k.id AND j.version = 1) AS issuer
        FROM key_row k LEFT JOIN key_label l ON l.id = k.id LEFT JOIN key_use u ON u.id = k.id
        """;

    /// <summary>An organisation's. The index <c>key_row_api</c> has the same condition.</summary>
    private const string UnrevokedApiKeys = """
        k.organisation = @p0 AND k.revoked IS NULL AND k.request NOT LIKE '%"purpose":"%'
        """;

    public async Task<Outcome<ImmutableArray<KeyView>>> List(
        Caller by,
        string? after,
        int limit,
        CancellationToken cancellation
    )
    {
        if (!by.IsOperator && by is not { Role: Role.Leader, Organisation: not null })
        {
            return KeyRefusals.NotAllowed;
        }

        Conditions where = new(
            ("k.organisation =", by.IsOperator ? null : by.Organisation!.Value.Value),
            ("k.id >", after)
        );
        var page = where.ToStatement($"{Select} WHERE {where} ORDER BY k.id LIMIT {where.AddParameter((long)limit)}");
        return await ReadKeysAndCheckMakers(page, cancellation);
    }

    public async Task<ImmutableArray<KeyView>> ListProgramKeys(
        Caller by,
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        if (!by.MayLead(organisation))
        {
            return [];
        }

        Statement query = new($"{Select} WHERE {UnrevokedApiKeys} ORDER BY k.issued DESC, k.id", [organisation.Value]);
        var keys = await ReadKeysAndCheckMakers(query, cancellation);
        var now = clock.GetUtcNow();
        var valid = keys.Where(it => !HasExpired(it, now));
        return [.. valid.Where(it => it.Request.Person is null || it.IsOfFormerLeader)];
    }

    public async Task<ImmutableArray<KeyView>> ListKeysOfFormerLeaders(
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        Statement query = new($"{Select} WHERE {UnrevokedApiKeys} AND k.successor IS NULL", [organisation.Value]);
        var keys = await ReadKeysAndCheckMakers(query, cancellation);
        return keys.RemoveAll(it => !it.IsOfFormerLeader);
    }

    public async Task<ImmutableArray<KeyView>> ListSessions(Caller by, CancellationToken cancellation)
    {
        const string end = "AND k.revoked IS NULL ORDER BY k.id";
        Statement? query = by switch
        {
            { Person: { } person, Organisation: { } organisation } => new(
                $"{Select} WHERE k.person = @p0 AND k.organisation = @p1 {end}",
                [person.Value, organisation.Value]
            ),
            { IsOperator: true, Person: { } person } => new(
                $"{Select} WHERE k.organisation IS NULL AND k.person = @p0 {end}",
                [person.Value]
            ),
            { IsOperator: true } => new($"{Select} WHERE k.organisation IS NULL AND k.person IS NULL {end}", []),
            _ => null,
        };
        var keys = query is null ? [] : await readModel.Query(query, ReadKey, cancellation);
        var now = clock.GetUtcNow();
        var signIns = keys.Where(it => it.Request.Purpose is KeyPurpose.Session or KeyPurpose.Passkey);
        List<KeyView> valid = [];
        foreach (var key in signIns.Where(it => !HasExpired(it, now)))
        {
            if (!await HasLostAccess(key, cancellation))
            {
                valid.Add(key);
            }
        }

        return [.. valid.OrderByDescending(it => it.Issued)];
    }

    public async Task<Role> GetCurrentRole(Caller by, CancellationToken cancellation) =>
        by switch
        {
            { Person: { } person, Organisation: { } organisation } => await RoleOfStaff(
                new StaffAccount(person, organisation),
                by.Generation,
                cancellation
            ),
            { Person: { } person } => await HasOperatorKey(readModel, person, clock.GetUtcNow(), cancellation)
                ? Role.Operator
                : Role.None,
            { Key: { } key } => await RoleOfKey(key, cancellation),
            _ => by.Role,
        };

    public async Task<bool> IsIssuedByFormerLeader(KeyId key, CancellationToken cancellation)
    {
        if (await Find(key, cancellation) is not { } found)
        {
            return false;
        }

        var maker = await KeyMakers.Find(readModel, key, found.Request, cancellation);
        return await KeyMakers.IsFormerLeader(GrainFactory, maker, found.Request, cancellation);
    }

    /// <summary>The keys that belong to a person.</summary>
    public static Task<ImmutableArray<KeyView>> KeysOfPerson(
        IReadModel readModel,
        PersonId person,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            new Statement($"{Select} WHERE k.person = @p0 ORDER BY k.id", [person.Value]),
            ReadKey,
            cancellation
        );

    /// <summary>True if the person has an operator's key that is valid, or a session that began with one.</summary>
    public static async Task<bool> HasOperatorKey(
        IReadModel readModel,
        PersonId person,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var areValid = await readModel.Query(
            $"SELECT request, retires FROM key_row WHERE person = {person.Value} AND organisation IS NULL AND revoked IS NULL",
            row => IsStillValid(row, now),
            cancellation
        );
        return areValid.Contains(true);
    }

    /// <summary>True while a key that was not revoked is valid.</summary>
    /// <param name="row">With the columns <c>request</c> and <c>retires</c>.</param>
    public static bool IsStillValid(IRow row, DateTimeOffset now) =>
        !(row.TimeOrNull("retires") <= now) && !(JournalJson.Read<KeyRequest>(row.Text("request")).Expires <= now);

    public static bool HasExpired(KeyView key, DateTimeOffset now) => key.Request.Expires <= now || key.Retires <= now;

    private async Task<ImmutableArray<KeyView>> ReadKeysAndCheckMakers(Statement query, CancellationToken cancellation)
    {
        List<KeyView> keys = [];
        foreach (var key in await readModel.Query(query, ReadKey, cancellation))
        {
            keys.Add(key with { IsOfFormerLeader = await IsValidKeyOfFormerLeader(key, cancellation) });
        }

        return [.. keys];
    }

    private async Task<bool> IsValidKeyOfFormerLeader(KeyView key, CancellationToken cancellation)
    {
        if (key.Revoked is not null || HasExpired(key, clock.GetUtcNow()))
        {
            return false;
        }

        var maker = await KeyMakers.Find(readModel, key.Id, key.Request, cancellation);
        return await KeyMakers.IsFormerLeader(GrainFactory, maker, key.Request, cancellation)
            && !await HasLostAccess(key, cancellation);
    }

    private async Task<bool> HasLostAccess(KeyView key, CancellationToken cancellation) =>
        key.Request.Person is { } person
        && await GrainFactory.Person(person).GetKeyAccess(key.Id, key.Request, cancellation) is { Role: Role.None };

    private async Task<Role> RoleOfStaff(StaffAccount account, int? generation, CancellationToken cancellation)
    {
        var access = await GrainFactory.Person(account.Person).GetAccess(account.Organisation, cancellation);
        return generation < access.OldestGeneration ? Role.None : access.Role;
    }

    private static KeyView ReadKey(IRow row) =>
        new(
            new KeyId(row.Text("id")),
            JournalJson.Read<KeyRequest>(row.Text("request")) with
            {
                Label = row.TextOrNull("label") ?? "",
            },
            row.Time("issued"),
            row.TimeOrNull("revoked"),
            null,
            row.IdOrNull<PersonId>("issuer")
        )
        {
            LastUsed = row.TimeOrNull("used"),
            Retires = row.TimeOrNull("retires"),
            Successor = row.TextOrNull("successor") is { } successor ? new KeyId(successor) : null,
        };

    private async Task<KeyView?> Find(KeyId id, CancellationToken cancellation)
    {
        var keys = await readModel.Query(
            new Statement($"{Select} WHERE k.id = @p0", [id.Value]),
            ReadKey,
            cancellation
        );
        return keys.SingleOrDefault();
    }

    private async Task<Role> RoleOfKey(KeyId id, CancellationToken cancellation) =>
        await Find(id, cancellation) switch
        {
            { Request.Purpose: KeyPurpose.Session } session => session.Request.Role,
            { Revoked: null } key when !HasExpired(key, clock.GetUtcNow()) => key.Request.Role,
            _ => Role.None,
        };
}
