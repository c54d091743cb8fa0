using NetworkBackend.Persons;
using Orleans.Concurrency;

namespace NetworkBackend.Keys;

/// <summary>
/// Derives a key's secret from the command's id and a secret of the installation, so that a repeated request returns
/// the same key.
/// </summary>
internal interface IKeySecrets
{
    /// <summary>The whole key: <c>rbs_{suffix of the id}_{32 characters of a-z 2-7}</c>, 160 bits.</summary>
    string DeriveKeySecret(KeyId id, string command);
}

/// <summary>Holds one API key, sign-in link, session or passkey, and authenticates requests with it.</summary>
/// <remarks>
/// Reentrant, because every request with this key is authenticated here, and must not wait while another looks up the
/// person's role.
/// </remarks>
[GrainType("key"), Reentrant]
internal sealed class KeyGrain(
    IJournal<ApiKey, KeyEvent> journal,
    IReadModel readModel,
    IKeySecrets secrets,
    KeyUsage usage,
    TimeProvider clock
) : EventSourcedGrain<ApiKey, KeyEvent>(journal), IKeyGrain
{
    /// <summary>Kept, because it never changes, and a key of an earlier release has to look it up.</summary>
    private KeyMaker? _maker;

    private KeyId Id => new(IdText);

    public Task<Outcome<KeyView>> Issue(Command command, KeyRequest request, CancellationToken cancellation) =>
        IssueWithSecret(command, request, secrets.DeriveKeySecret(Id, command.Id), cancellation);

    public Task<Outcome<KeyView>> IssueNextInChain(
        Command command,
        KeyRequest request,
        string code,
        CancellationToken cancellation
    )
    {
        var secret = SignInChain.Next(code);
        if (KeyId.In(secret) != Id)
        {
            throw new ArgumentException("The next code belongs to another key.", nameof(code));
        }

        return IssueWithSecret(command, request, secret, cancellation);
    }

    public Task<Outcome<KeyView>> Revoke(Command command, CancellationToken cancellation) =>
        Execute(
            command,
            it => it.Revoke(command.By, clock.Now()),
            it => it.State.ToView(Id, secret: null, issuedBy: null),
            cancellation
        );

    public async Task<Outcome<KeyView>> RevokeWithSuccessors(Command command, CancellationToken cancellation)
    {
        // Revokes each key before looking up its successor, so that it cannot be rotated in between.
        var first = await Revoke(command, cancellation);
        for (var outcome = first; outcome is { Succeeded: true, Value.Successor: { } successor }; )
        {
            outcome = await GrainFactory
                .ApiKey(successor)
                .Revoke(command with { Id = $"{command.Id}:{successor}", Expected = null }, cancellation);
            if (!outcome.Succeeded)
            {
                return outcome;
            }
        }

        return first;
    }

    public async Task<Outcome<KeyView>> Rotate(
        Command command,
        KeyId successor,
        TimeSpan overlap,
        CancellationToken cancellation
    )
    {
        // Checks the permission before the successor is issued. The decision itself follows below.
        var key = Committed;
        if (
            key.Successor != successor
            && key.Rotate(command.By, Id, successor, overlap, clock.Now()).Refusal is { } refusal
        )
        {
            return refusal;
        }

        var request = key.Request! with
        {
            Label = await KeyLabels.ReadLabel(readModel, Id, cancellation),
            Maker = KeyMakers.ForNewKey(key.Request, command.By, replacesOwnKey: command.By.Key == Id),
        };
        var issued = await GrainFactory
            .ApiKey(successor)
            .IssueSuccessor(command.Step("successor"), request, key.First ?? Id, cancellation);
        if (!issued.Succeeded)
        {
            return issued;
        }

        var outcome = await Execute(
            command,
            it => it.Rotate(command.By, Id, successor, overlap, clock.Now()),
            cancellation
        );
        if (!outcome.Succeeded)
        {
            // A concurrent request was first. Nobody receives the successor that was issued for this one.
            var discard = command.Step("discarded") with { By = Caller.System };
            await GrainFactory.ApiKey(successor).Revoke(discard, cancellation);
        }

        return outcome.Select(_ => issued.Value);
    }

    public async Task<Outcome<KeyView>> IssueSuccessor(
        Command command,
        KeyRequest request,
        KeyId? first,
        CancellationToken cancellation
    )
    {
        var secret = secrets.DeriveKeySecret(Id, command.Id);
        var outcome = await Execute(
            command,
            it =>
                it.Succeed(request, ApiKey.HashOf(secret), clock.Now(), first)
                    .Writing(KeyLabels.InsertLabelStatement(Id, request)),
            cancellation
        );
        return await ToIssuedKeyView(outcome, secret, command, cancellation);
    }

    public async Task<Outcome<KeyView>> SignIn(
        Command command,
        string presented,
        KeyId session,
        SessionDevice device,
        CancellationToken cancellation
    )
    {
        var link = (await Read(cancellation)).State;
        var role = await LoadLinkRole(link.Request, cancellation);
        if (link.Successor != session && link.SignIn(presented, session, role, clock.Now()).Refusal is { } refusal)
        {
            return refusal;
        }

        command = command with { By = new(link.Request!.Person, link.Request.Organisation, link.Request.Role, [], Id) };
        var begun = await GrainFactory
            .ApiKey(session)
            .IssueSuccessor(
                command with
                {
                    Id = $"{command.Id}:session",
                },
                link.SessionRequestFor(device, clock.Now()),
                first: null,
                cancellation
            );
        if (!begun.Succeeded)
        {
            return begun.Refusal;
        }

        var outcome = await Execute(command, it => it.SignIn(presented, session, role, clock.Now()), cancellation);
        if (outcome is { Succeeded: false, Refusal.Kind: not RefusalKind.InProgress })
        {
            // A concurrent request used the same link first.
            await GrainFactory
                .ApiKey(session)
                .Revoke(command with { Id = $"{command.Id}:discarded", By = Caller.System }, cancellation);
        }

        return outcome.Select(_ => begun.Value!);
    }

    public async Task<Outcome<SignInLinkTarget>> GetSignInLinkTarget(string presented, CancellationToken cancellation)
    {
        var link = (await Read(cancellation)).State;
        var role = await LoadLinkRole(link.Request, cancellation);
        var found = link.LinkTarget(presented, role, clock.Now());
        if (!found.Succeeded)
        {
            return found;
        }

        var target = found.Value;
        if (link.Request?.SignInAddress is { } address)
        {
            var page = await SignInAddressRows.ReadReturnPathOfLink(readModel, address, Id, cancellation);
            target = target with { IsMailed = true, Page = page };
        }

        var name = target.Works ? await PersonQueries.NameOf(readModel, target.Person, cancellation) : null;
        return target with { Name = name };
    }

    public async Task<Outcome<KeyView>> AddPasskey(
        Command command,
        string device,
        string passkey,
        CancellationToken cancellation
    )
    {
        KeyRequest request = new(
            device,
            command.By.Organisation,
            command.By.Role,
            command.By.Person,
            command.By.Scopes,
            null
        )
        {
            Purpose = KeyPurpose.Passkey,
            Generation = await GrainFactory.GenerationForNewCredential(
                command.By,
                command.By.Person,
                command.By.Organisation,
                cancellation
            ),
        };
        return await Execute(
            command,
            it =>
                it.AddPasskey(command.By, request, passkey, clock.Now())
                    .Writing(KeyLabels.InsertLabelStatement(Id, request)),
            it => it.State.ToView(Id, secret: null, command.By.Person),
            cancellation
        );
    }

    public async Task<Outcome<string>> GetPasskey(CancellationToken cancellation)
    {
        var key = (await Read(cancellation)).State;
        var role = await LoadPersonRole(key.Request, cancellation);
        return key.PublicKeyIfPasskeyValid(role, clock.Now());
    }

    public async Task<Outcome<KeyView>> SignInWithPasskey(
        Command command,
        KeyId session,
        SessionDevice device,
        CancellationToken cancellation
    )
    {
        var key = (await Read(cancellation)).State;
        var role = await LoadPersonRole(key.Request, cancellation);
        if (key.PublicKeyIfPasskeyValid(role, clock.Now()).Refusal is { } refusal)
        {
            return refusal;
        }

        command = command with { By = new(key.Request!.Person, key.Request.Organisation, key.Request.Role, [], Id) };
        return await GrainFactory
            .ApiKey(session)
            .IssueSuccessor(command, key.SessionRequestFor(device, clock.Now()), first: null, cancellation);
    }

    public async Task<Outcome<KeyView>> GetOwn(Caller by, CancellationToken cancellation)
    {
        var key = (await Read(cancellation)).State;
        return key.Request is not null && by.Key == Id
            ? await WithLabel(key.ToView(Id, secret: null, issuedBy: null), cancellation)
            : KeyRefusals.NotFound;
    }

    public async Task<Outcome<Caller>> Authenticate(string presented, CancellationToken cancellation)
    {
        var key = (await Read(cancellation)).State;
        var access = await LoadPersonAccess(key.Request, cancellation);
        var outcome = key.Authenticate(Id, presented, access?.Role, clock.GetUtcNow());
        if (!outcome.Succeeded)
        {
            return outcome;
        }

        _ = usage.RecordUse(Id); // in the background; never throws
        var request = key.Request!;
        _maker ??= new KeyMaker(await KeyMakers.Find(readModel, Id, request, cancellation));
        return outcome.Value with
        {
            Generation = access?.Generation,
            KeyMaker = _maker.Leader,
            HasKeyOfFormerLeader = await KeyMakers.IsFormerLeader(GrainFactory, _maker.Leader, request, cancellation),
        };
    }

    public async Task<Outcome<Caller>> GetHolder(CancellationToken cancellation)
    {
        var key = (await Read(cancellation)).State;
        var access = await LoadPersonAccess(key.Request, cancellation);
        return key.HolderAt(Id, access?.Role, clock.GetUtcNow());
    }

    private async Task<Outcome<KeyView>> IssueWithSecret(
        Command command,
        KeyRequest request,
        string secret,
        CancellationToken cancellation
    )
    {
        var generation = await GrainFactory.GenerationForNewCredential(
            command.By,
            request.Person,
            request.Organisation,
            cancellation
        );
        request = request with
        {
            Generation = generation,
            Maker = KeyMakers.ForNewKey(request, command.By),
            MadeWith = request.Purpose == KeyPurpose.SignInLink ? command.By.Key : null,
        };
        var context = await LoadContext(request, cancellation);
        var hash = ApiKey.HashOf(secret);
        var outcome = await Execute(
            command,
            it =>
                it.Issue(command.By, request, hash, context, clock.Now())
                    .Writing(KeyLabels.InsertLabelStatement(Id, request)),
            cancellation
        );
        if (outcome.Succeeded && await RevokeReplacedLinks(command, request, cancellation) is { } refusal)
        {
            return refusal;
        }

        return await ToIssuedKeyView(outcome, secret, command, cancellation);
    }

    /// <summary>Nobody gets a new link before this is done. After a crash, the next attempt does it.</summary>
    private async Task<Refusal?> RevokeReplacedLinks(Command command, KeyRequest issued, CancellationToken cancellation)
    {
        foreach (var link in await SignInLinks.FindReplaced(readModel, issued, clock.Now(), cancellation))
        {
            var revoked = await GrainFactory.ApiKey(link).Revoke(command.Step(link.Value), cancellation);
            if (!revoked.Succeeded)
            {
                return revoked.Refusal;
            }
        }

        return null;
    }

    /// <summary>The new key. A repeated request returns it again, unless it has been revoked.</summary>
    private Task<Outcome<KeyView>> ToIssuedKeyView(
        Outcome<Versioned<ApiKey>> outcome,
        string secret,
        Command command,
        CancellationToken cancellation
    ) =>
        outcome.Then(current =>
            WithLabel(
                current.State.ToView(Id, Committed.Revoked is null ? secret : null, command.By.Person),
                cancellation
            )
        );

    private async Task<KeyView> WithLabel(KeyView view, CancellationToken cancellation) =>
        view with
        {
            Request = view.Request with { Label = await KeyLabels.ReadLabel(readModel, Id, cancellation) },
        };

    /// <summary>The role of a sign-in link's person, or no role once its maker has lost theirs.</summary>
    private async ValueTask<Role?> LoadLinkRole(KeyRequest? request, CancellationToken cancellation)
    {
        SignInLinkMakers makers = new(GrainFactory, readModel, clock);
        if (request is { Purpose: KeyPurpose.SignInLink } && !await makers.HaveKeptAccess(Id, request, cancellation))
        {
            return Role.None;
        }

        return await LoadPersonRole(request, cancellation);
    }

    /// <summary>The current role of the key's person; null if the key belongs to no person.</summary>
    private async ValueTask<Role?> LoadPersonRole(KeyRequest? request, CancellationToken cancellation) =>
        (await LoadPersonAccess(request, cancellation))?.Role;

    private async ValueTask<PersonAccess?> LoadPersonAccess(KeyRequest? request, CancellationToken cancellation) =>
        request?.Person is { } person
            ? await GrainFactory.Person(person).GetKeyAccess(Id, request, cancellation)
            : null;

    private async Task<KeyContext> LoadContext(KeyRequest request, CancellationToken cancellation)
    {
        if (request.Organisation is not { } organisation)
        {
            var personExists =
                request.Person is { } operating && await GrainFactory.Person(operating).IsRegistered(cancellation);
            return new(OrganisationExists: false, Role.None, personExists);
        }

        var exists = await GrainFactory.OrganisationExists(organisation, cancellation);
        var role = request.Person is { } person
            ? await GrainFactory.Person(person).GetRole(organisation, cancellation)
            : Role.None;
        return new(exists, role);
    }
}
