namespace NetworkBackend.Notifications;

/// <summary>A request for a sign-in link by e-mail.</summary>
/// <param name="Address">The address that somebody typed; null for the sign-in address of the caller's session.</param>
/// <param name="Page">
/// The path to open after the sign-in. Ignored unless it belongs to the desk of the link's organisation.
/// </param>
[GenerateSerializer, Immutable, Alias("sign-in-mail-request")]
public sealed partial record SignInMailRequest(string? Address, string? Page);

/// <summary>Mails sign-in links to sign-in addresses. Stateless; any key works.</summary>
[Alias("sign-in-mail"), GrainKey('q', "sign-in-mail")]
public interface ISignInMail : IGrainWithStringKey
{
    /// <summary>
    /// Queues one e-mail with a link for each organisation of the address, and returns the address. Links that still
    /// work are sent again, at most once a minute. The result and the duration reveal whether an address is known, so a
    /// visitor must see neither.
    /// </summary>
    [Alias("send")]
    Task<Outcome<string>> SendSignInLinks(Caller by, SignInMailRequest request, CancellationToken cancellation);

    /// <summary>False without a mail server, and with <c>--no-mail-sign-in</c>.</summary>
    [Alias("is-offered")]
    Task<bool> IsEnabled(CancellationToken cancellation);
}
