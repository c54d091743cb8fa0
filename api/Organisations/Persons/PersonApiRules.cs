using NetworkBackend.Api.Centres;
using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Persons;

internal static class PersonApiRules
{
    public static ApiRule Identities =>
        new(
            [PersonOperations.LinkIdentity],
            """
            If a person acts for several organisations, an operator sends this request with the person's token, and the
            identity is then valid for all of them. The operator should get the token from the person, because a leader
            could pass on their own token and then sign in as the person. A person who has left the old organisation needs
            no operator: they send the request with a key from the new one.
            """
        );

    public static ApiRule Rights =>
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
}
