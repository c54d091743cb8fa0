namespace NetworkBackend.Keys;

/// <summary>An API key. Keyed by <see cref="KeyId"/>.</summary>
[Alias("key")]
public interface IKeyGrain : IGrainWithStringKey
{
    /// <summary>
    /// Issues the key. For operators, and for leaders within their own organisation and role. A sign-in link ends the
    /// person's earlier unused one, unless either is sent to their sign-in address.
    /// </summary>
    [Alias("issue")]
    Task<Outcome<KeyView>> Issue(Command command, KeyRequest request, CancellationToken cancellation);

    /// <summary>Issues the key like <see cref="Issue"/>, with the next code of a <see cref="SignInChain"/>.</summary>
    [Alias("issue-after")]
    Task<Outcome<KeyView>> IssueNextInChain(
        Command command,
        KeyRequest request,
        string code,
        CancellationToken cancellation
    );

    /// <summary>Revokes the key, effective from the next request. Idempotent.</summary>
    [Alias("revoke")]
    Task<Outcome<KeyView>> Revoke(Command command, CancellationToken cancellation);

    /// <summary>
    /// Revokes the key and all its successors, in case it was rotated by somebody who had stolen it. Safe to repeat,
    /// also after a crash.
    /// </summary>
    [Alias("revoke-with-successors")]
    Task<Outcome<KeyView>> RevokeWithSuccessors(Command command, CancellationToken cancellation);

    /// <summary>
    /// Rotates the key: issues a successor with the same permissions, and lets both work for a while. For the
    /// organisation's leaders, operators and the holder of the key. A key can be rotated once. Safe to repeat, also
    /// after a crash.
    /// </summary>
    /// <param name="successor">The id of the new key.</param>
    /// <param name="overlap">How long both keys work.</param>
    [Alias("rotate")]
    Task<Outcome<KeyView>> Rotate(Command command, KeyId successor, TimeSpan overlap, CancellationToken cancellation);

    /// <summary>Issues this key as the successor of another one, whose grain has checked the permission.</summary>
    /// <param name="first">After a rotation, the key whose idempotency keys this one shares; null for a session.</param>
    [Alias("succeed")]
    Task<Outcome<KeyView>> IssueSuccessor(
        Command command,
        KeyRequest request,
        KeyId? first,
        CancellationToken cancellation
    );

    /// <summary>
    /// Exchanges a sign-in link for a browser session. A link works once, then gives <c>auth.link_ended</c>. Repeating
    /// the command returns the same session, e.g. after a double click.
    /// </summary>
    /// <param name="command">The command. The caller is the person whom the link was made for.</param>
    /// <param name="presented">The complete key of the link.</param>
    /// <param name="session">The id of the new session.</param>
    /// <param name="device">The browser.</param>
    [Alias("sign-in")]
    Task<Outcome<KeyView>> SignIn(
        Command command,
        string presented,
        KeyId session,
        SessionDevice device,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns whose a sign-in link is, also when it no longer works; <c>auth.link_ended</c> to everybody without the
    /// complete link.
    /// </summary>
    [Alias("link-target")]
    Task<Outcome<SignInLinkTarget>> GetSignInLinkTarget(string presented, CancellationToken cancellation);

    /// <summary>Registers a passkey from the caller's device, for the organisation that the caller acts for.</summary>
    /// <param name="device">The name of the device, 1 to 100 characters.</param>
    /// <param name="passkey">The public credential that verifies its signatures; not secret.</param>
    [Alias("add-passkey")]
    Task<Outcome<KeyView>> AddPasskey(Command command, string device, string passkey, CancellationToken cancellation);

    /// <summary>Returns the public credential of a passkey; <c>auth.link_ended</c> if there is no valid one.</summary>
    [Alias("passkey")]
    Task<Outcome<string>> GetPasskey(CancellationToken cancellation);

    /// <summary>Creates a browser session after the gateway has verified a passkey.</summary>
    [Alias("sign-in-with-passkey")]
    Task<Outcome<KeyView>> SignInWithPasskey(
        Command command,
        KeyId session,
        SessionDevice device,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns this key to a caller who authenticated with it; <c>key.not_found</c> to everybody else.
    /// </summary>
    [Alias("current")]
    Task<Outcome<KeyView>> GetOwn(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Authenticates a presented key and returns its caller; <see cref="RefusalKind.Unauthenticated"/> if it is wrong,
    /// revoked or expired, or if its person no longer acts for the organisation.
    /// </summary>
    [Alias("authenticate")]
    Task<Outcome<Caller>> Authenticate(string presented, CancellationToken cancellation);

    /// <summary>The same without the secret, for other grains that have their own proof of the holder.</summary>
    [Alias("get-holder")]
    Task<Outcome<Caller>> GetHolder(CancellationToken cancellation);
}
