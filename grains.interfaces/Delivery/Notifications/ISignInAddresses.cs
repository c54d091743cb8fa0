using NetworkBackend.Persons;

namespace NetworkBackend.Notifications;

/// <summary>An e-mail address that a person wants to sign in with.</summary>
/// <param name="Address">The address. Upper and lower case count as the same.</param>
/// <param name="Language">The language of its e-mails, unless the person chooses another at the desk.</param>
[GenerateSerializer, Immutable, Alias("new-sign-in-address")]
public sealed partial record NewSignInAddress(string Address, string Language);

/// <summary>A confirmed sign-in address.</summary>
/// <param name="Person">The person whom it signs in.</param>
/// <param name="Address">The address, in lower case.</param>
/// <param name="IsPublic">True if the organisation has since published the address. It gets no links meanwhile.</param>
[GenerateSerializer, Immutable, Alias("sign-in-address-view")]
public sealed partial record SignInAddressView(
    PersonId Person,
    string Address,
    DateTimeOffset Confirmed,
    bool IsPublic
);

/// <summary>Whether the caller can sign in by e-mail at the organisation of their session.</summary>
/// <param name="IsOffered">False without a mail server, with <c>--no-mail-sign-in</c>, and for operators.</param>
/// <param name="Current">The confirmed address, if any.</param>
/// <param name="Pending">An address whose link for confirmation still works, if any.</param>
/// <param name="RecentUntil">Until when this session can set an address or make a passkey; null for other keys.</param>
[GenerateSerializer, Immutable, Alias("own-sign-in-address")]
public sealed partial record OwnSignInAddress(
    bool IsOffered,
    SignInAddressView? Current,
    string? Pending,
    DateTimeOffset? RecentUntil
)
{
    /// <summary>The address that can get a sign-in link now, if any.</summary>
    public string? Usable => IsOffered && Current is { IsPublic: false } ? Current.Address : null;
}

/// <summary>
/// The e-mail addresses with which staff sign in, one for each person and organisation. Stateless; any key works.
/// </summary>
[Alias("sign-in-addresses"), GrainKey('q', "sign-in-addresses")]
public interface ISignInAddresses : IGrainWithStringKey
{
    /// <summary>
    /// Mails a link that confirms the address, and returns the address as stored. It needs a recent session.
    /// The same request within a minute sends nothing.
    /// </summary>
    [Alias("propose")]
    Task<Outcome<string>> ProposeAddress(Caller by, NewSignInAddress proposed, CancellationToken cancellation);

    /// <summary>
    /// Confirms and returns the address, within 15 minutes and in the session that proposed it. Idempotent.
    /// </summary>
    [Alias("confirm")]
    Task<Outcome<string>> ConfirmAddress(Command command, string code, CancellationToken cancellation);

    /// <summary>Returns the address that <see cref="ConfirmAddress"/> would confirm, and changes nothing.</summary>
    [Alias("pending")]
    Task<Outcome<string>> PreviewConfirmation(Caller by, string code, CancellationToken cancellation);

    /// <summary>Returns the caller's own address.</summary>
    [Alias("own")]
    Task<OwnSignInAddress> GetOwnAddress(Caller by, CancellationToken cancellation);

    /// <summary>Returns all confirmed addresses of an organisation. Empty except for its staff and operators.</summary>
    [Alias("list")]
    Task<ImmutableArray<SignInAddressView>> List(
        Caller by,
        OrganisationId organisation,
        CancellationToken cancellation
    );

    /// <summary>
    /// Refuses contact details that would newly publish a sign-in address of the organisation's staff, which would then
    /// get no links (<c>mail.address_signs_in</c>). Always null for callers who cannot <see cref="List"/> the
    /// addresses.
    /// </summary>
    [Alias("check-contact")]
    Task<Refusal?> PreviewContactRefusal(
        Caller by,
        OrganisationId organisation,
        string? contact,
        CancellationToken cancellation
    );
}
