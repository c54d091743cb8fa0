using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Keys;

internal static class KeyApiRules
{
    public static ApiRule Label => new([KeyOperations.IssueKey], """
        The label of a personal key is erased when its person is erased. The label of a key without a person is never
        erased, so do not put a name in it.
        """);

    public static ApiRule Repeating => new([KeyOperations.IssueKey], """
        Only the response that issued an API key has its secret. The same request with the same `Idempotency-Key` and
        credential returns the secret again as long as the API key is valid, and `410 key.gone` afterwards. So keep such
        an `Idempotency-Key` as secret as the API key, and make it impossible to guess.
        """);
}
