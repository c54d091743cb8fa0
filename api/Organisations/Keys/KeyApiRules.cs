using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Keys;

internal static class KeyApiRules
{
    public static ApiRule RepeatedIssueReturnsSecret =>
        new(
            [KeyOperations.IssueKey],
            """
            Only the response that issued an API key has its secret. The same request with the same `Idempotency-Key` and
            credential returns the secret again as long as the API key is valid, and `410 key.gone` afterwards. So keep such
            an `Idempotency-Key` as secret as the API key, and make it impossible to guess.
            """
        );

    public static ApiRule LabelErasure =>
        new(
            [KeyOperations.IssueKey],
            """
            The label of a personal key is erased when its person is erased. The label of a key without a person is never
            erased, so do not put a name in it.
            """
        );

    public static ApiRule KeysOfFormerLeaders =>
        new(
            [KeyOperations.IssueKey, KeyOperations.RotateKey],
            """
            **When a leader's role ends**, the API keys that this leader issued or rotated lose `registrations.read`,
            and have `needsReplacement: true`. So do the keys that were made with them. Such a key cannot issue keys,
            rotate other keys, or raise anybody's role (`403 key.former_leader`), and it gains nothing by rotating
            itself. Its other permissions stay. When another leader or an operator rotates it, the new key has all its
            scopes again.
            """
        );

    public static ApiRule RotationRightsAndIdempotency =>
        new(
            [KeyOperations.RotateKey],
            """
            A personal key can rotate itself, but not the person's other keys. A sign-in link cannot be rotated: issue a
            new one.

            The new key shares the old one's idempotency keys, so a write that you repeat with the new key is not carried
            out twice. This does not hold for issuing and rotating keys, or for the registrations of a personal key. A
            separately issued key shares no idempotency keys.
            """
        );

    public static ApiRule RotatingBeforeRevoking =>
        new(
            [KeyOperations.RevokeKey],
            """
            If a program's key has leaked, rotate it first, and then revoke only the old key. A separately issued key
            shares no idempotency keys with it. Without `registrations.read`, it does not know the old key's
            registrations either, so a list that is sent again registers everybody again, even people who were erased.
            """
        );

    public static ApiRule AuthenticationErrorCodes =>
        new(
            [KeyOperations.GetCurrentKey],
            """
            Use this request to check a key. The `code` of a `401` says what to do:

            - `auth.required`: send a key.
            - `auth.invalid`: the value is not an API key: check whether it is complete. You also get this code if you
              send the desk's session cookie as a key more than 12 hours after signing in.
            - `auth.invalid_key`: the key is wrong, revoked or expired, or the person to whom it was issued has lost
              their role: ask for a new one.
            - `auth.invalid_token`: get a new token from its issuer.
            """
        );
}
