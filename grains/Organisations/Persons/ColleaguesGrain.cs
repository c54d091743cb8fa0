using NetworkBackend.Keys;
using Orleans.Concurrency;

namespace NetworkBackend.Persons;

/// <summary>Registers a colleague with a sign-in link, and signs one out everywhere.</summary>
/// <remarks>The person's grain cannot do this: the new key asks it for the role, which would deadlock.</remarks>
[GrainType("colleagues"), StatelessWorker, Reentrant]
internal sealed class ColleaguesGrain(IReadModel readModel, TimeProvider clock) : Grain, IColleaguesGrain
{
    public async Task<Outcome<KeyView>> AddColleague(
        Command command,
        NewColleague colleague,
        CancellationToken cancellation
    )
    {
        var (organisation, role) = colleague.Authority;
        var person = await GrainFactory
            .Person(colleague.Person)
            .RegisterWithRole(command, colleague.Details, colleague.Authority, cancellation);
        KeyRequest link = new(
            colleague.LinkLabel,
            organisation,
            role,
            colleague.Person,
            Scopes: [],
            Expires: null,
            KeyPurpose.SignInLink
        );
        return person.Succeeded
            ? await GrainFactory.ApiKey(colleague.Link).Issue(command.Step("link"), link, cancellation)
            : person.Refusal;
    }

    public async Task<Refusal?> SignOutEverywhere(Command command, StaffAccount account, CancellationToken cancellation)
    {
        var refusal = await GrainFactory
            .Person(account.Person)
            .RevokeCredentials(command, account.Organisation, cancellation);
        if (refusal is null)
        {
            await RevokeEndedKeys(command with { By = Caller.System }, account, cancellation);
        }

        return refusal;
    }

    /// <summary>These keys have already stopped working. Revoking them makes the lists of keys say so.</summary>
    private async Task RevokeEndedKeys(Command command, StaffAccount account, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var keys = await KeyQueries.KeysOfPerson(readModel, account.Person, cancellation);
        var unexpired = keys.Where(it => it.Revoked is null && !KeyQueries.HasExpired(it, now));
        foreach (var key in unexpired.Where(it => it.Request.Organisation == account.Organisation))
        {
            var access = await GrainFactory.Person(account.Person).GetKeyAccess(key.Id, key.Request, cancellation);
            if (access.Role == Role.None)
            {
                await GrainFactory.ApiKey(key.Id).Revoke(command.Step(key.Id.Value), cancellation);
            }
        }
    }
}
