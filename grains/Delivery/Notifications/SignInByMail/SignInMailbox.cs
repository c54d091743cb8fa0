using NetworkBackend.Keys;
using NetworkBackend.Notifications.MailedLinks;
using NetworkBackend.Persons;

namespace NetworkBackend.Notifications.SignInByMail;

internal enum SignInAddressState
{
    Pending,
    Confirmed,

    /// <summary>It signs nobody in, and is kept only until it has been notified of that.</summary>
    Replaced,
}

/// <summary>The last sign-in link of an address. Its key is issued when the e-mail is written.</summary>
/// <param name="RequestedAt">When its 15 minutes began.</param>
/// <param name="ReturnPath">The path to open after the sign-in.</param>
/// <param name="IsUsedOrRevoked">True if the key was used or revoked.</param>
internal sealed record RequestedLink(
    KeyId SignInKeyId,
    DateTimeOffset RequestedAt,
    string? ReturnPath = null,
    bool IsUsedOrRevoked = false
)
{
    public bool IsUsableAt(DateTimeOffset now) =>
        !IsUsedOrRevoked && MailedLinkLimits.IsWithinLifetime(RequestedAt, now);
}

/// <summary>An e-mail with sign-in links, which counts towards a daily limit.</summary>
/// <param name="Link">One of its links, a new one if it had any. This tells apart e-mails of the same instant.</param>
/// <param name="At">When it was requested.</param>
/// <param name="IsFromSession">True if a session of the address's owner requested it.</param>
internal sealed record RateLimitedLinkMail(KeyId Link, DateTimeOffset At, bool IsFromSession);

/// <summary>The addresses whose mail other people are known to read.</summary>
/// <param name="PublishedAddresses">The public addresses of the person's organisation, and of all centres.</param>
/// <param name="ColleagueAddresses">The colleagues' addresses for notifications.</param>
internal sealed record SharedAddresses(
    ImmutableArray<string> PublishedAddresses,
    ImmutableArray<string> ColleagueAddresses
);

/// <summary>A person's sign-in address at one organisation, and what was mailed to it.</summary>
internal sealed record SignInMailbox(SignInAddressId Id, PersonId Person, OrganisationId Organisation, string Address)
{
    public SignInAddressState State { get; init; }

    public required string Language { get; init; }

    /// <summary>The session that proposed the address.</summary>
    public required KeyId ProposingSession { get; init; }

    /// <summary>When the address was proposed, and later when it was confirmed.</summary>
    public required DateTimeOffset ProposedOrConfirmedAt { get; init; }

    public RequestedLink? LastRequestedLink { get; init; }

    public ImmutableArray<RateLimitedLinkMail> MailsCountedTowardsDailyLimit { get; init; } = [];

    public bool IsConfirmed => State == SignInAddressState.Confirmed;

    public static string NormaliseAddress(string address) => EmailAddress.Clean(address).ToLowerInvariant();

    public bool AwaitsConfirmation(DateTimeOffset now) =>
        State == SignInAddressState.Pending && MailedLinkLimits.IsWithinLifetime(ProposedOrConfirmedAt, now);

    public bool IsRepeatedProposalOf(SignInMailbox earlier) =>
        earlier.State == SignInAddressState.Pending
        && earlier.ProposingSession == ProposingSession
        && earlier.Address == Address
        && (ProposedOrConfirmedAt - earlier.ProposedOrConfirmedAt).Duration() < MailedLinkLimits.ResendInterval;

    /// <summary>
    /// True if one of the addresses leads to the same mailbox, as <c>post+kari@</c> and <c>post@</c> do.
    /// </summary>
    public bool SharesMailboxWith(IEnumerable<string> addresses) =>
        addresses.Any(it => WithoutPlusTag(it) == WithoutPlusTag(Address));

    /// <summary>
    /// Why the caller cannot have this pending address. Checked when it is proposed, and again when it is confirmed.
    /// </summary>
    public Refusal? CheckPendingAddress(
        Caller by,
        IEnumerable<SignInMailbox> ofOrganisation,
        SharedAddresses shared,
        DateTimeOffset now
    )
    {
        var confirmed = ofOrganisation.Where(it => it.IsConfirmed).ToArray();
        var ownMailbox = confirmed.FirstOrDefault(it => it.Person == Person);
        var ofColleagues = confirmed.Where(it => it.Person != Person).Select(it => it.Address);
        return by switch
        {
            _ when !AwaitsConfirmation(now) => MailedLinkRefusals.Ended,
            _ when by.Key != ProposingSession => MailedLinkRefusals.OtherSession,
            { IsOldSession: true } => MailedLinkRefusals.OldSession,
            _ when !EmailAddress.IsPossible(Address) => NotificationRefusals.NoAddress,
            _ when SharesMailboxWith(shared.PublishedAddresses) => SignInMailRefusals.PublicAddress,
            _ when SharesMailboxWith(ofColleagues) => SignInMailRefusals.ColleaguesAddress,
            _ when ownMailbox?.Address == Address => SignInMailRefusals.Unchanged,
            _ when SharesMailboxWith(shared.ColleagueAddresses) => SignInMailRefusals.SharedAddress,
            _ => null,
        };
    }

    /// <summary>True if this change of the organisation's public addresses would stop the links to this one.</summary>
    public bool WouldBecomePublic(IEnumerable<string> before, IEnumerable<string> after) =>
        IsConfirmed && SharesMailboxWith(after) && !SharesMailboxWith(before);

    public SignInAddressView ToView(IEnumerable<string> published) =>
        new(Person, Address, ProposedOrConfirmedAt, IsPublic: SharesMailboxWith(published));

    private static string WithoutPlusTag(string address)
    {
        var parts = NormaliseAddress(address).Split('@');
        return $"{parts[0].Split('+')[0]}@{parts[^1]}";
    }
}
