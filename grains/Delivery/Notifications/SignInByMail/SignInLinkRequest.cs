using NetworkBackend.Keys;
using NetworkBackend.Notifications.MailedLinks;

namespace NetworkBackend.Notifications.SignInByMail;

/// <summary>Decides what a request for a sign-in link changes in the mailboxes that have one address.</summary>
/// <param name="ReturnPath">The path that the person wants to open.</param>
/// <param name="IsFromSession">Such requests have their own limit, so that a stranger cannot use it up.</param>
/// <param name="At">The current time.</param>
internal sealed record SignInLinkRequest(string? ReturnPath, bool IsFromSession, DateTimeOffset At)
{
    private const int MailsPerDay = 10;
    private const int MaxReturnPathLength = 500;

    private static readonly TimeSpan day = TimeSpan.FromHours(24);

    /// <summary>
    /// Returns the mailboxes in the same order. Each has a working link: its earlier one, or one with its new key.
    /// </summary>
    /// <remarks>An e-mail is due if the result counts another one.</remarks>
    public Outcome<ImmutableArray<SignInMailbox>> DecideLinksForMailboxes(
        ImmutableArray<SignInMailbox> mailboxes,
        ImmutableArray<KeyId> newKeys
    )
    {
        if (mailboxes.IsEmpty)
        {
            return MailedLinkRefusals.Unavailable;
        }

        var linked = mailboxes.Zip(newKeys, WithWorkingLink).ToImmutableArray();
        var newLink = linked.Select(it => it.LastRequestedLink!).FirstOrDefault(it => newKeys.Contains(it.SignInKeyId));
        var mails = mailboxes.SelectMany(it => it.MailsCountedTowardsDailyLimit).Distinct();
        var recent = mails.Where(it => (At - it.At).Duration() < day).ToImmutableArray();
        var wasJustMailed = recent.Any(it => (At - it.At).Duration() < MailedLinkLimits.ResendInterval);
        if (newLink is null && wasJustMailed)
        {
            return linked;
        }

        if (recent.Count(it => it.IsFromSession == IsFromSession) >= MailsPerDay)
        {
            return SignInMailRefusals.DailyLimit;
        }

        var mailedLink = newLink ?? linked[0].LastRequestedLink!;
        var counted = recent.Add(new RateLimitedLinkMail(mailedLink.SignInKeyId, At, IsFromSession));
        return linked.Select(it => it with { MailsCountedTowardsDailyLimit = counted }).ToImmutableArray();
    }

    private SignInMailbox WithWorkingLink(SignInMailbox mailbox, KeyId newKey)
    {
        var link = mailbox.LastRequestedLink?.IsUsableAt(At) == true ? mailbox.LastRequestedLink : new(newKey, At);
        var page = IsValidReturnPathFor(mailbox.Organisation) ? ReturnPath : link.ReturnPath;
        return mailbox with { LastRequestedLink = link with { ReturnPath = page } };
    }

    /// <summary>
    /// Anybody can send a page, so only a plain path with its anchor counts: no query, and no dots that lead upwards.
    /// </summary>
    private bool IsValidReturnPathFor(OrganisationId organisation) =>
        ReturnPath is { Length: <= MaxReturnPathLength }
        && $"{ReturnPath.Split('#')[0]}/".StartsWith($"/desk/{organisation}/", StringComparison.Ordinal)
        && ReturnPath.All(it => char.IsAsciiLetterOrDigit(it) || it is '/' or '-' or '_' or '.' or '#')
        && !ReturnPath.Contains("..", StringComparison.Ordinal);
}
