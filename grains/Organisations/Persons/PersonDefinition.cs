namespace NetworkBackend.Persons;

internal sealed class PersonDefinition : IAggregateDefinition<Person, PersonEvent>
{
    public string GrainTypeName => "person";

    public char KeyPrefix => 'p';

    public Person InitialState => Person.None;

    public ImmutableArray<string> ReadModelTableNames { get; } = ["authority_row"];

    public int SnapshotFormatVersion => 7;

    public Person With(Person state, PersonEvent change) => state.With(change);

    public string AuditSentence(string id, PersonEvent change) =>
        change switch
        {
            PersonRegistered { For: { } organisation } => $"registered the person {id} for {organisation}",
            PersonRegistered => $"registered the person {id}",
            AuthorityGranted granted =>
                $"let the person {id} act for {granted.Organisation} as {RoleName.Of(granted.Role)}",
            AuthorityRevoked revoked => $"ended the authority of the person {id} to act for {revoked.Organisation}",
            IdentityLinked linked => $"linked an identity of {linked.Issuer} to the person {id}",
            IdentityUnlinked unlinked => $"removed an identity of {unlinked.Issuer} from the person {id}",
            SignInAddressConfirmed confirmed =>
                $"confirmed a sign-in address of the person {id} for {confirmed.Address.Organisation}",
            SignInAddressRevoked revoked =>
                $"revoked the sign-in address of the person {id} for {revoked.Organisation}",
            SignInsEnded ended =>
                $"ended the sign-ins from an earlier role of the person {id} for {ended.Organisation}",
            SignedOutEverywhere signedOut => $"signed the person {id} out everywhere for {signedOut.Organisation}",
            PersonCorrected => $"corrected the name or e-mail address of the person {id}",
            PersonErased => $"erased the personal data of the person {id}",
            _ => throw new InvalidOperationException($"no words for {change.GetType().Name}"),
        };

    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<Person, PersonEvent> applied) =>
        applied.Change switch
        {
            PersonRegistered { For: { } organisation } => [organisation],
            AuthorityGranted granted => [granted.Organisation],
            AuthorityRevoked revoked => [revoked.Organisation],
            SignInAddressConfirmed confirmed => [confirmed.Address.Organisation],
            SignInAddressRevoked revoked => [revoked.Organisation],
            SignInsEnded ended => [ended.Organisation],
            SignedOutEverywhere signedOut => [signedOut.Organisation],
            IdentityLinked or IdentityUnlinked or PersonCorrected or PersonErased =>
            [
                .. applied.Before.Authorities.Select(authority => authority.Organisation),
            ],
            _ => [],
        };

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<Person, PersonEvent> applied) =>
        applied.Change switch
        {
            AuthorityGranted granted =>
            [
                Statement.Of(
                    $"""
                    INSERT INTO authority_row (organisation, person, role)
                    VALUES ({granted.Organisation.Value}, {applied.Id}, {RoleName.Of(granted.Role)})
                    ON CONFLICT (organisation, person) DO UPDATE SET role = excluded.role
                    """
                ),
            ],
            PersonErased => [Statement.Of($"DELETE FROM authority_row WHERE person = {applied.Id}")],
            AuthorityRevoked revoked =>
            [
                Statement.Of(
                    $"DELETE FROM authority_row WHERE organisation = {revoked.Organisation.Value} AND person = {applied.Id}"
                ),
            ],
            _ => [],
        };
}
