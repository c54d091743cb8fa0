using System.Collections.Immutable;
using NetworkBackend.Attention.MailedLinks;
using NetworkBackend.Callers;
using NetworkBackend.Keys;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Persons;

namespace NetworkBackend.Attention.SignInByMail;

internal enum SignInAddressState
{
    Pending,
    Confirmed,

    /// <summary>It signs nobody in, and is kept only until it has been told so.</summary>
    Replaced,
}

/// <summary>The last sign-in link of an address. Its key is issued when the e-mail is written.</summary>
/// <param name="Key">The id of that key.</param>
/// <param name="Requested">When its 15 minutes began.</param>
/// <param name="Page">The path to open after the sign-in.</param>
/// <param name="IsSpent">True if the key was used or revoked.</param>
internal sealed record RequestedLink(KeyId Key, DateTimeOffset Requested, string? Page = null, bool IsSpent = false)
{
    public bool Works(DateTimeOffset now) => !IsSpent && MailedLink.IsRecent(Requested, now);
}

/// <summary>An e-mail with sign-in links, which counts towards a daily limit.</summary>
/// <param name="Link">One of its links, a new one if it had any. This tells apart e-mails of the same instant.</param>
/// <param name="At">When it was requested.</param>
/// <param name="IsFromSession">True if a session of the address's owner requested it.</param>
internal sealed record CountedMail(KeyId Link, DateTimeOffset At, bool IsFromSession);

/// <summary>The addresses whose mail other people are known to read.</summary>
/// <param name="Published">The public addresses of the person's organisation, and of all centres.</param>
/// <param name="NotifyingColleagues">The colleagues' addresses for notifications.</param>
internal sealed record SharedAddresses(ImmutableArray<string> Published, ImmutableArray<string> NotifyingColleagues);

/// <summary>A person's sign-in address at one organisation, and what was mailed to it.</summary>
internal sealed record SignInMailbox(SignInAddressId Id, PersonId Person, OrganisationId Organisation, string Address)
{
    public SignInAddressState State { get; init; }

    public required string Language { get; init; }

    /// <summary>The session that proposed the address.</summary>
    public required KeyId Session { get; init; }

    /// <summary>When the address was proposed, and later when it was confirmed.</summary>
    public required DateTimeOffset At { get; init; }

    public RequestedLink? Link { get; init; }

    public ImmutableArray<CountedMail> Mails { get; init; } = [];

    public bool IsConfirmed => State == SignInAddressState.Confirmed;

    public static string Normalised(string address) => EmailAddress.Clean(address).ToLowerInvariant();

    public bool AwaitsConfirmation(DateTimeOffset now) =>
        State == SignInAddressState.Pending && MailedLink.IsRecent(At, now);

    public bool Repeats(SignInMailbox earlier) =>
        earlier.State == SignInAddressState.Pending
        && earlier.Session == Session
        && earlier.Address == Address
        && (At - earlier.At).Duration() < MailedLink.ResendInterval;

    /// <summary>True if one of the addresses leads to the same mailbox, as <c>post+kari@</c> and <c>post@</c> do.</summary>
    public bool SharesMailboxWith(IEnumerable<string> addresses) =>
        addresses.Any(it => WithoutTag(it) == WithoutTag(Address));

    /// <summary>Why the caller cannot have this pending address. Checked when it is proposed, and again when it is confirmed.</summary>
    public Refusal? Check(
        Caller by,
        IEnumerable<SignInMailbox> ofOrganisation,
        SharedAddresses shared,
        DateTimeOffset now
    )
    {
        var confirmed = ofOrganisation.Where(it => it.IsConfirmed).ToArray();
        var own = confirmed.FirstOrDefault(it => it.Person == Person);
        var ofColleagues = confirmed.Where(it => it.Person != Person).Select(it => it.Address);
        return by switch
        {
            _ when !AwaitsConfirmation(now) => MailedLinkRefusals.Ended,
            _ when by.Key != Session => MailedLinkRefusals.OtherSession,
            { IsOldSession: true } => MailedLinkRefusals.OldSession,
            _ when !EmailAddress.IsPossible(Address) => AttentionRefusals.NoAddress,
            _ when SharesMailboxWith(shared.Published) => SignInMailRefusals.PublicAddress,
            _ when SharesMailboxWith(ofColleagues) => SignInMailRefusals.ColleaguesAddress,
            _ when own?.Address == Address => SignInMailRefusals.Unchanged,
            _ when SharesMailboxWith(shared.NotifyingColleagues) => SignInMailRefusals.SharedAddress,
            _ => null,
        };
    }

    /// <summary>True if this change of the organisation's public addresses would stop the links to this one.</summary>
    public bool BecomesPublic(IEnumerable<string> before, IEnumerable<string> after) =>
        IsConfirmed && SharesMailboxWith(after) && !SharesMailboxWith(before);

    public SignInAddressView View(IEnumerable<string> published) =>
        new(Person, Address, At, IsPublic: SharesMailboxWith(published));

    private static string WithoutTag(string address)
    {
        var parts = Normalised(address).Split('@');
        return $"{parts[0].Split('+')[0]}@{parts[^1]}";
    }
}
