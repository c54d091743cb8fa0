using NetworkBackend.Api.Centres;
using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Persons;

internal static class PersonApiRules
{
    public static ApiRule RegisteringColleagues =>
        new(
            [PersonOperations.RegisterPerson],
            """
            Registers a colleague. Give them a role afterwards with `PUT /v1/centres/{id}/staff/{person}`. Member
            organisations also use the paths under `/v1/centres/{id}` for their staff and tasks, with their own id.

            If your new colleague also has a role in another organisation on this server, register them as a new person
            in your organisation. Sign-ins, keys and tasks are separate for each organisation.

            **People themselves** can read, correct, export and erase their personal data, and link an identity, using
            their own API key or session. The exception is a person who has roles in several organisations, or has an
            operator key: an operator must do these things for them. Without this rule, a leader could issue a key in
            the person's name, and use it to reach the person's data at other organisations.
            """
        );

    public static ApiRule LeaderAndOperatorRights =>
        new(
            [
                PersonOperations.GetPerson,
                PersonOperations.CorrectPerson,
                PersonOperations.ErasePerson,
                PersonOperations.UnlinkIdentity,
                CentreOperations.PutStaff,
                CentreOperations.DeleteStaff,
            ],
            """
            | to do | leaders | operators |
            |---|---|---|
            | give a role, or a higher one | to people whom their organisation registered, if they act for no other organisation and have no operator key | to everybody |
            | lower or end a role | in their own organisation | everywhere |
            | read a person | if the person has a role in the leader's organisation, or was registered by it and has no role elsewhere | everybody |
            | correct a person, unlink an identity | if the leader may read the person, and the person acts for no other organisation | everybody |
            | erase a person | if their organisation registered the person, and the person has no role | everybody |
            """
        );

    public static ApiRule KeepingTheLastLeader =>
        new(
            [CentreOperations.PutStaff, CentreOperations.DeleteStaff, PersonOperations.ErasePerson],
            """
            **The last leader.** Only an operator can remove, demote or erase an organisation's last leader. Everybody
            else gets `409 staff.last_leader`.
            """
        );

    public static ApiRule IdentityValidForOneOrganisation =>
        new(
            [PersonOperations.LinkIdentity],
            """
            **An identity** is a person's account at an [identity
            provider](/docs/manual/api/authentication#tokens-of-an-identity-provider). The person links the identity
            using an API key from one organisation, and can then sign in with the identity only for that organisation.
            When the person gets a role in another organisation, link the identity again.
            """
        );

    public static ApiRule SubjectClaimsAndAssuranceLevels =>
        new(
            [PersonOperations.LinkIdentity],
            """
            Some issuers, such as Ansattporten, give the same person a different `sub` at each website that they sign in to.
            Link the identity again with each website's token.

            **Assurance levels.** `acr` in the issuer's configuration lists the accepted assurance levels of a sign-in. A token
            with another level gets `401` with `acr_values` in `WWW-Authenticate` (RFC 9470).
            """
        );

    public static ApiRule IdentityForSeveralOrganisations =>
        new(
            [PersonOperations.LinkIdentity],
            """
            If a person acts for several organisations, an operator sends this request with the person's token, and the
            identity is then valid for all of them. The operator should get the token from the person, because a leader
            could pass on their own token and then sign in as the person. A person who has left the old organisation needs
            no operator: they send the request with a key from the new one.
            """
        );
}
