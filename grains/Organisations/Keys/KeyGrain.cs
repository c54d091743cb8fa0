using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Persons;
using NetworkBackend.Shared.Journals;
using Orleans.Concurrency;

namespace NetworkBackend.Keys;

/// <summary>Derives a key's secret from the command's id and a secret of the installation, so that a repeated request returns the same key.</summary>
internal interface IKeySecrets
{
    /// <summary>The whole key: <c>rbs_{suffix of the id}_{32 characters of a-z 2-7}</c>, 160 bits.</summary>
    string For(KeyId id, string command);
}

/// <summary>Reentrant, because every request with this key is authenticated here, and must not wait while another looks up the person's role.</summary>
[GrainType("key"), Reentrant]
internal sealed class KeyGrain(IJournal<ApiKey, KeyEvent> journal, IReadModel readModel, IKeySecrets secrets, KeyUsage use, TimeProvider clock)
    : EventSourcedGrain<ApiKey, KeyEvent>(journal), IKeyGrain
{
    private KeyId Id => new(IdText);

    public Task<Outcome<KeyView>> Issue(Command command, KeyRequest request, CancellationToken cancellation) =>
        IssueWithSecret(command, request, secrets.For(Id, command.Id), cancellation);

    public Task<Outcome<KeyView>> IssueAfter(
        Command command, KeyRequest request, string code, CancellationToken cancellation)
    {
        var secret = SignInChain.Next(code);
        if (KeyId.In(secret) != Id)
        {
            throw new ArgumentException("The next code belongs to another key.", nameof(code));
        }

        return IssueWithSecret(command, request, secret, cancellation);
    }

    public async Task<Outcome<KeyView>> Revoke(Command command, CancellationToken cancellation) =>
        (await Record(command, it => it.Revoke(command.By, clock.Now()), AppendExtras.None, cancellation)).Select(it => it.State.View(Id, null, null));

    public async Task<Outcome<KeyView>> RevokeWithSuccessors(Command command, CancellationToken cancellation)
    {
        // Revokes each key before looking up its successor, so that it cannot be rotated in between.
        var first = await Revoke(command, cancellation);
        for (var it = first; it is { Succeeded: true, Value.Successor: { } successor };)
        {
            it = await GrainFactory.ApiKey(successor).Revoke(command with { Id = $"{command.Id}:{successor}", Expected = null }, cancellation);
            if (!it.Succeeded)
            {
                return it;
            }
        }

        return first;
    }

    public async Task<Outcome<KeyView>> Rotate(Command command, KeyId successor, TimeSpan overlap, CancellationToken cancellation)
    {
        // Checks the permission before the successor is issued. The decision itself follows below.
        var key = Journal.Durable.State;
        if (key.Successor != successor && key.Rotate(command.By, Id, successor, overlap, clock.Now()).Refusal is { } refusal)
        {
            return refusal;
        }

        var request = key.Request! with { Label = await KeyLabels.Of(readModel, Id, cancellation) };
        var issued = await GrainFactory.ApiKey(successor).Inherit(command.Step("successor"), request, key.First ?? Id, cancellation);
        if (!issued.Succeeded)
        {
            return issued;
        }

        var outcome = await Record(command, it => it.Rotate(command.By, Id, successor, overlap, clock.Now()), AppendExtras.None, cancellation);
        if (!outcome.Succeeded)
        {
            // A concurrent request was first. Nobody receives the successor that was issued for this one.
            await GrainFactory.ApiKey(successor).Revoke(command with { Id = $"{command.Id}:discarded", By = Caller.System, Expected = null }, cancellation);
        }

        return outcome.Select(_ => issued.Value);
    }

    public Task<Outcome<KeyView>> Succeed(Command command, KeyRequest request, CancellationToken cancellation) =>
        IssueSuccessor(command, request, first: null, cancellation);

    public Task<Outcome<KeyView>> Inherit(Command command, KeyRequest request, KeyId first, CancellationToken cancellation) =>
        IssueSuccessor(command, request, first, cancellation);

    public async Task<Outcome<KeyView>> SignIn(Command command, string presented, KeyId session, SessionDevice device, CancellationToken cancellation)
    {
        var link = Journal.Durable.State;
        ForgetIfUnknown();

        var role = await PersonsRole(link.Request, cancellation);
        if (link.Successor != session && link.SignIn(presented, session, role, clock.Now()).Refusal is { } refusal)
        {
            return refusal;
        }

        command = command with { By = new(link.Request!.Person, link.Request.Organisation, link.Request.Role, [], Id) };
        var begun = await GrainFactory.ApiKey(session).Succeed(
            command with { Id = $"{command.Id}:session" }, link.SessionFor(device, clock.Now()), cancellation);
        var outcome = begun.Succeeded ? await Record(command, it => it.SignIn(presented, session, role, clock.Now()), AppendExtras.None, cancellation)
            : begun.Refusal;
        if (begun.Succeeded && outcome is { Succeeded: false, Refusal.Kind: not RefusalKind.InProgress })
        {
            // A concurrent request used the same link first.
            await GrainFactory.ApiKey(session).Revoke(command with { Id = $"{command.Id}:discarded", By = Caller.System }, cancellation);
        }

        return outcome.Select(_ => begun.Value!);
    }

    public Task<Outcome<SignInLinkTarget>> LinkTarget(string presented, CancellationToken cancellation)
    {
        var link = Journal.Durable.State;
        ForgetIfUnknown();

        return Task.FromResult(link.LinkTarget(presented, clock.Now()));
    }

    public async Task<Outcome<KeyView>> AddPasskey(Command command, string device, string passkey, CancellationToken cancellation)
    {
        KeyRequest request = new(device, command.By.Organisation, command.By.Role, command.By.Person, command.By.Scopes, null) { Purpose = KeyPurpose.Passkey };
        var outcome = await Record(command, it => it.AddPasskey(command.By, request, passkey, clock.Now()), Labelled(request), cancellation);
        return outcome.Select(it => it.State.View(Id, null, command.By.Person));
    }

    public Task<Outcome<string>> Passkey(CancellationToken cancellation)
    {
        var key = Journal.Durable.State;
        ForgetIfUnknown();

        return Task.FromResult<Outcome<string>>(key.Passkey is { } passkey && key.Holds(clock.Now()) ? passkey : KeyRefusals.LinkEnded);
    }

    public async Task<Outcome<KeyView>> SignInWithPasskey(Command command, KeyId session, SessionDevice device, CancellationToken cancellation)
    {
        var key = Journal.Durable.State;
        ForgetIfUnknown();

        if (key.Passkey is null || !key.Holds(clock.Now()) || await PersonsRole(key.Request, cancellation) == Role.None)
        {
            return KeyRefusals.LinkEnded;
        }

        command = command with { By = new(key.Request!.Person, key.Request.Organisation, key.Request.Role, [], Id) };
        return await GrainFactory.ApiKey(session).Succeed(command, key.SessionFor(device, clock.Now()), cancellation);
    }

    public async Task<Outcome<KeyView>> Current(Caller by, CancellationToken cancellation)
    {
        var key = Journal.Durable.State;
        ForgetIfUnknown();

        return key.Request is not null && by.Key == Id ? await WithLabel(key.View(Id, null, null), cancellation) : KeyRefusals.NotFound;
    }

    public async Task<Outcome<Caller>> Authenticate(string presented, CancellationToken cancellation)
    {
        var key = Journal.Durable.State;
        ForgetIfUnknown();

        var outcome = key.Authenticate(Id, presented, await PersonsRole(key.Request, cancellation), clock.GetUtcNow());
        if (outcome.Succeeded)
        {
            _ = use.Now(Id); // in the background; never throws
        }

        return outcome;
    }

    private async Task<Outcome<KeyView>> IssueWithSecret(
        Command command, KeyRequest request, string secret, CancellationToken cancellation)
    {
        var facts = await Facts(request, cancellation);
        var hash = ApiKey.HashOf(secret);
        var outcome = await Record(
            command,
            it => it.Issue(command.By, request, hash, facts, clock.Now()).Unless(KeyRequestFields.All.Check(request)),
            Labelled(request),
            cancellation);
        return await Issued(outcome, secret, command, cancellation);
    }

    private async Task<Outcome<KeyView>> IssueSuccessor(Command command, KeyRequest request, KeyId? first, CancellationToken cancellation)
    {
        var secret = secrets.For(Id, command.Id);
        var outcome = await Record(command, it => it.Succeed(request, ApiKey.HashOf(secret), clock.Now(), first), Labelled(request), cancellation);
        return await Issued(outcome, secret, command, cancellation);
    }

    private AppendExtras Labelled(KeyRequest request) => new([], [KeyLabels.Remember(Id, request)]);

    /// <summary>The new key. A repeated request returns it again, unless it has been revoked.</summary>
    private Task<Outcome<KeyView>> Issued(Outcome<Versioned<ApiKey>> outcome, string secret, Command command, CancellationToken cancellation) =>
        outcome.Then(it => WithLabel(it.State.View(Id, Journal.Durable.State.Revoked is null ? secret : null, command.By.Person), cancellation));

    private async Task<KeyView> WithLabel(KeyView view, CancellationToken cancellation) =>
        view with { Request = view.Request with { Label = await KeyLabels.Of(readModel, Id, cancellation) } };

    /// <summary>The current role of the key's person; null if the key belongs to no person.</summary>
    private async ValueTask<Role?> PersonsRole(KeyRequest? request, CancellationToken cancellation) => request switch
    {
        { Person: { } person, Organisation: { } organisation } => await GrainFactory.Person(person).RoleFor(organisation, cancellation),
        { Person: { } person } => await GrainFactory.Person(person).IsKnown(cancellation) ? Role.Operator : Role.None,
        _ => null,
    };

    private async Task<KeyContext> Facts(KeyRequest request, CancellationToken cancellation)
    {
        if (request.Organisation is not { } organisation)
        {
            return new(false, Role.None, request.Person is { } operating && await GrainFactory.Person(operating).IsKnown(cancellation));
        }

        var exists = await GrainFactory.HasOrganisation(organisation, cancellation);
        return new(exists, request.Person is { } person ? await GrainFactory.Person(person).RoleFor(organisation, cancellation) : Role.None);
    }
}

[GrainType("key-queries"), StatelessWorker, Reentrant]
internal sealed class KeyQueries(IReadModel readModel, TimeProvider clock) : Grain, IKeyQueries
{
    /// <summary>The first event in a key's stream records who issued it.</summary>
    private const string Select =
        """
        SELECT k.id AS id, k.request AS request, l.label AS label, k.issued AS issued, k.revoked AS revoked, k.successor AS successor, k.retires AS retires,
          u.at AS used, (SELECT j.person FROM journal j WHERE j.stream = 'key/k:' || k.id AND j.version = 1) AS issuer
        FROM key_row k LEFT JOIN key_label l ON l.id = k.id LEFT JOIN key_use u ON u.id = k.id
        """;

    public async Task<Outcome<ImmutableArray<KeyView>>> List(Caller by, string? after, int limit, CancellationToken cancellation)
    {
        if (!by.IsOperator && by is not { Role: Role.Leader, Organisation: not null })
        {
            return KeyRefusals.NotAllowed;
        }

        Conditions where = new(("k.organisation =", by.IsOperator ? null : by.Organisation!.Value.Value), ("k.id >", after));
        return await readModel.Query(where.Of($"{Select} WHERE {where} ORDER BY k.id LIMIT {where.Value((long)limit)}"), View, cancellation);
    }

    public async Task<ImmutableArray<KeyView>> OfPrograms(Caller by, OrganisationId organisation, CancellationToken cancellation)
    {
        if (!by.MayLead(organisation))
        {
            return [];
        }

        Statement query = new(
            $"{Select} WHERE k.organisation = @p0 AND k.person IS NULL AND k.revoked IS NULL ORDER BY k.issued DESC, k.id",
            [organisation.Value]);
        var keys = await readModel.Query(query, View, cancellation);
        var now = clock.GetUtcNow();
        return keys.RemoveAll(it => it.Request.Expires <= now || it.Retires <= now);
    }

    public async Task<ImmutableArray<KeyView>> Sessions(Caller by, CancellationToken cancellation)
    {
        const string end = "AND k.revoked IS NULL ORDER BY k.id";
        ImmutableArray<KeyView> keys =
            by is { Person: { } person, Organisation: { } organisation }
                ? await readModel.Query(new Statement($"{Select} WHERE k.person = @p0 AND k.organisation = @p1 {end}", [person.Value, organisation.Value]),
                View, cancellation)
            : by is { IsOperator: true, Person: { } operating }
                ? await readModel.Query(new Statement($"{Select} WHERE k.organisation IS NULL AND k.person = @p0 {end}", [operating.Value]), View, cancellation)
            : by.IsOperator ? await readModel.Query(new Statement($"{Select} WHERE k.organisation IS NULL AND k.person IS NULL {end}", []), View, cancellation)
            : [];
        var now = clock.GetUtcNow();
        return [.. keys.Where(it => it.Request.Purpose is KeyPurpose.Session or KeyPurpose.Passkey && !(it.Request.Expires <= now) && !(it.Retires <= now))
            .OrderByDescending(it => it.Issued)];
    }

    public async Task<Role> RoleNow(Caller by, CancellationToken cancellation) => by switch
    {
        { Person: { } person, Organisation: { } organisation } => await GrainFactory.Person(person).RoleFor(organisation, cancellation),
        { Person: { } person } => await Operates(readModel, person, clock.GetUtcNow(), cancellation) ? Role.Operator : Role.None,
        { Key: { } key } => (await readModel.Query(new Statement($"{Select} WHERE k.id = @p0", [key.Value]), View, cancellation)).SingleOrDefault() is { } of
            && (of.Request.Purpose == KeyPurpose.Session
                || (of.Revoked is null && !(of.Request.Expires <= clock.GetUtcNow()) && !(of.Retires <= clock.GetUtcNow()))) ? of.Request.Role : Role.None,
        _ => by.Role,
    };

    /// <summary>The keys that belong to a person.</summary>
    public static Task<ImmutableArray<KeyView>> Of(IReadModel readModel, PersonId person, CancellationToken cancellation) =>
        readModel.Query(new Statement($"{Select} WHERE k.person = @p0 ORDER BY k.id", [person.Value]), View, cancellation);

    /// <summary>True if the person has an operator's key that is valid, or a session that began with one.</summary>
    public static async Task<bool> Operates(IReadModel readModel, PersonId person, DateTimeOffset now, CancellationToken cancellation) =>
        (await readModel.Query(
            $"SELECT request, retires FROM key_row WHERE person = {person.Value} AND organisation IS NULL AND revoked IS NULL", row => Holds(row, now),
            cancellation)).Contains(true);

    /// <summary>True while a key that was not revoked is valid.</summary>
    /// <param name="row">With the columns <c>request</c> and <c>retires</c>.</param>
    /// <param name="now">The current time.</param>
    public static bool Holds(IRow row, DateTimeOffset now) =>
        !(row.TimeOrNull("retires") <= now) && !(JournalJson.Read<KeyRequest>(row.Text("request")).Expires <= now);

    private static KeyView View(IRow row) => new(
        new(row.Text("id")),
        JournalJson.Read<KeyRequest>(row.Text("request")) with { Label = row.TextOrNull("label") ?? "" },
        row.Time("issued"),
        row.TimeOrNull("revoked"),
        null,
        row.IdOrNull<PersonId>("issuer"))
    {
        LastUsed = row.TimeOrNull("used"),
        Retires = row.TimeOrNull("retires"),
        Successor = row.TextOrNull("successor") is { } successor ? new KeyId(successor) : null,
    };
}
