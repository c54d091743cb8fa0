using NetworkBackend.Persons;

namespace NetworkBackend.Keys;

/// <summary>Says whether those who may have a copy of an unused sign-in link could still make it.</summary>
/// <remarks>
/// Looked up at each use, as in <see cref="KeyMakers"/>. The event log names the maker, also for links of earlier
/// releases, and its order says what has happened since.
/// </remarks>
internal sealed class SignInLinkMakers(IGrainFactory grains, IReadModel readModel, TimeProvider clock)
{
    /// <summary>False once the link's key has ended, or the role of its maker or of that key's maker.</summary>
    public async Task<bool> HaveKeptAccess(KeyId id, KeyRequest link, CancellationToken cancellation)
    {
        var issue = await ReadIssue(id, cancellation);
        PersonId? keyMaker = null;
        if (link.MadeWith is { } keyId && await FindKey(keyId, cancellation) is { } key)
        {
            // People hand over links and then sign out, so a session's end counts only for an operator's link.
            var endsWithKey = key.Request.Purpose is null || link.Role == Role.Operator;
            if (endsWithKey && !key.IsValid)
            {
                return false;
            }

            keyMaker = await KeyMakers.Find(readModel, keyId, key.Request, cancellation);
        }

        if (issue.Organisation is not { } organisation)
        {
            return issue.Person is not { } person || await IsOperator(person, cancellation);
        }

        // A link for the maker herself never gives more than her current role.
        var leaders = new[] { issue.Person, keyMaker }.OfType<PersonId>().Where(it => it != link.Person);
        foreach (var leader in leaders.Distinct())
        {
            if (!await HasLedSince(new StaffAccount(leader, organisation), issue.Position, cancellation))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>A role that was given back is a new one, and signing out everywhere ends an intruder's links.</summary>
    private async Task<bool> HasLedSince(StaffAccount account, long position, CancellationToken cancellation)
    {
        var laterEvents = await readModel.Query(
            $"SELECT type, payload FROM journal WHERE stream = {$"person/p:{account.Person}"} AND position > {position}",
            row => EventJson<PersonEvent>.Read(row.Text("type"), row.Text("payload")),
            cancellation
        );
        var role = await grains.Person(account.Person).GetRole(account.Organisation, cancellation);
        var wasInterrupted = laterEvents.Any(it => OrganisationWhereAccessChanged(it) == account.Organisation);
        return role == Role.Leader && !wasInterrupted;
    }

    /// <summary>An unused link does not count, or it would keep itself working.</summary>
    private async Task<bool> IsOperator(PersonId person, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var keys = await KeyQueries.KeysOfPerson(readModel, person, cancellation);
        var validKeys = keys.Where(it => it.Revoked is null && !KeyQueries.HasExpired(it, now));
        return validKeys.Any(it => it.Request is { Organisation: null, Purpose: not KeyPurpose.SignInLink })
            && await grains.Person(person).IsRegistered(cancellation);
    }

    private async Task<LinkIssue> ReadIssue(KeyId link, CancellationToken cancellation)
    {
        var issues = await readModel.Query(
            $"SELECT position, person, organisation FROM journal WHERE stream = {$"key/k:{link}"} AND version = 1",
            row => new LinkIssue(
                row.Long("position"),
                row.IdOrNull<PersonId>("person"),
                row.IdOrNull<OrganisationId>("organisation")
            ),
            cancellation
        );
        return issues.Single();
    }

    /// <summary>Null for a token of an identity provider.</summary>
    private async Task<IssuingKey?> FindKey(KeyId id, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var keys = await readModel.Query(
            $"SELECT request, revoked, retires FROM key_row WHERE id = {id.Value}",
            row => new IssuingKey(
                JournalJson.Read<KeyRequest>(row.Text("request")),
                IsValid: row.TimeOrNull("revoked") is null && KeyQueries.IsStillValid(row, now)
            ),
            cancellation
        );
        return keys.SingleOrDefault();
    }

    private static OrganisationId? OrganisationWhereAccessChanged(PersonEvent change) =>
        change switch
        {
            AuthorityGranted granted => granted.Organisation,
            AuthorityRevoked revoked => revoked.Organisation,
            SignInsEnded ended => ended.Organisation,
            SignedOutEverywhere signedOut => signedOut.Organisation,
            _ => null,
        };

    /// <summary>Where the event log has the link, and who made it. Operators act for no organisation.</summary>
    private sealed record LinkIssue(long Position, PersonId? Person, OrganisationId? Organisation);

    private sealed record IssuingKey(KeyRequest Request, bool IsValid);
}
