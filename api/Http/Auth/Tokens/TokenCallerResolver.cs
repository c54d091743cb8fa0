namespace NetworkBackend.Api.Http.Auth.Tokens;

/// <summary>Finds the caller for a valid token.</summary>
internal sealed class TokenCallerResolver(IGrainFactory grains, ApiOperations operations)
{
    /// <summary>The scopes after the prefix: reading, and writing for the organisation.</summary>
    private const string Reading = "read";
    private const string Writing = "write";

    public static Problem TokenNotLinkedToPerson { get; } =
        new(
            403,
            "auth.not_linked",
            "The token is valid, but not linked to a person here. Link it with `POST /v1/persons/{id}/identities` and the key from your invitation."
        );

    public static Problem UnknownOrganisation { get; } =
        new(
            403,
            "auth.unknown_organisation",
            "The token is valid, but no organisation here has its organisation number. Ask the operator to add the number to a member."
        );

    public static Problem NoScope { get; } =
        new(
            403,
            "auth.no_scope",
            "The token has no scope for this installation. Ask the operator to grant your organisation one at the issuer."
        );

    public static Problem NotActingForOrganisation => Explanations.ProblemForCode("auth.not_acting_there");

    /// <summary>Returns the caller, or the problem.</summary>
    /// <param name="actingFor">The organisation in <c>Acting-For</c>, if any.</param>
    /// <param name="cancellation">Cancels the lookup.</param>
    public Task<(Caller? Caller, Problem? Problem)> ResolveCaller(
        TokenClaims claims,
        OrganisationId? actingFor,
        CancellationToken cancellation
    ) =>
        claims.Issuer.About == IssuerKind.Persons
            ? ResolvePersonCaller(claims, actingFor, cancellation)
            : ResolveOrganisationCaller(claims, actingFor, cancellation);

    private async Task<(Caller? Caller, Problem? Problem)> ResolvePersonCaller(
        TokenClaims claims,
        OrganisationId? actingFor,
        CancellationToken cancellation
    )
    {
        if (await grains.PersonQueries.GetIdentityLink(claims.Identity, cancellation) is not { } link)
        {
            return (null, TokenNotLinkedToPerson);
        }

        if (actingFor is { } chosenOrganisation && !link.CountsFor(chosenOrganisation))
        {
            return (null, NotActingForOrganisation);
        }

        var outcome = await grains.Person(link.Person).GetAuthority(link.Organisation ?? actingFor, cancellation);
        if (!outcome.Succeeded)
        {
            return (null, outcome.Refusal.ToProblem());
        }

        var credential = claims.DerivePseudoKeyId(outcome.Value.Organisation, link.Credential);
        Caller caller = new(link.Person, outcome.Value.Organisation, outcome.Value.Role, Scopes: [], credential);
        var access = await grains.Person(link.Person).GetAccess(outcome.Value.Organisation, cancellation);
        return (caller with { Generation = access.Generation }, null);
    }

    private async Task<(Caller? Caller, Problem? Problem)> ResolveOrganisationCaller(
        TokenClaims claims,
        OrganisationId? actingFor,
        CancellationToken cancellation
    )
    {
        var ours = claims
            .Scopes.Select(it => it.Split(':'))
            .Where(it => it.Length == 2 && it[0] == claims.Issuer.ScopePrefix)
            .Select(it => it[1])
            .ToArray();
        ImmutableArray<string> permissions = [.. ours.Where(operations.GrantablePermissionsFor(Role.Editor).Contains)];
        var mayWrite = ours.Contains(Writing) || !permissions.IsEmpty;
        if (!mayWrite && !ours.Contains(Reading))
        {
            return (null, NoScope);
        }

        if (await grains.MemberQueries.GetIdByOrganisationNumber(claims.Subject, cancellation) is not { } organisation)
        {
            return (null, UnknownOrganisation);
        }

        if (actingFor is { } chosenOrganisation && chosenOrganisation != organisation)
        {
            return (null, NotActingForOrganisation);
        }

        var role = mayWrite ? Role.Editor : Role.Reader;
        var scopes = ours.Contains(Writing) ? [] : permissions;
        Caller caller = new(Person: null, organisation, role, scopes, claims.DerivePseudoKeyId(organisation));
        return (caller, null);
    }
}
