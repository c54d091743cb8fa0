namespace NetworkBackend.Api.Http.Auth;

/// <summary>The values of <c>WWW-Authenticate</c> (RFC 6750, section 3).</summary>
internal static class AuthenticationChallenges
{
    public const string Plain = "Bearer realm=\"network\"";
    public const string Rejected = "Bearer realm=\"network\", error=\"invalid_token\"";

    /// <summary>Requires a higher level of assurance (RFC 9470, section 3).</summary>
    public static string StepUpChallenge(IEnumerable<string> levels) =>
        $"Bearer realm=\"network\", error=\"insufficient_user_authentication\", acr_values=\"{string.Join(' ', levels)}\"";
}
