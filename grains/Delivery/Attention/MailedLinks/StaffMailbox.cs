using NetworkBackend.Callers;
using NetworkBackend.Keys;
using NetworkBackend.Outcomes;

namespace NetworkBackend.Attention.MailedLinks;

/// <summary>A link that was mailed to a leader.</summary>
/// <param name="Target">What it is for.</param>
/// <param name="Session">The session that asked for it.</param>
/// <param name="Salt">Random. The code is derived from it and a secret of the installation.</param>
/// <param name="Sent">When it was asked for.</param>
internal sealed record MailedLink(MailedLinkTarget Target, KeyId Session, string Salt, DateTimeOffset Sent)
{
    /// <summary>The time to use it, and then the time to answer.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(15);

    public DateTimeOffset? Used { get; init; }

    /// <summary>The id of the command that used it.</summary>
    public string? UsedBy { get; init; }

    public bool IsUsable(DateTimeOffset now) => Used is null && IsRecent(Sent, now);

    public bool PermitsAnswer(Caller by, DateTimeOffset now) =>
        Target.Purpose == MailedLinkPurpose.Answer && Session == by.Key && Used is { } used && IsRecent(used, now);

    /// <summary>A time far ahead was set by a wrong clock.</summary>
    public static bool IsRecent(DateTimeOffset time, DateTimeOffset now) => (now - time).Duration() < Lifetime;
}

/// <summary>A person's e-mail address at one organisation, and the last link that was sent to it.</summary>
internal sealed record StaffMailbox(string? Address, string Language, bool IsConfirmed, MailedLink? Link)
{
    public static readonly TimeSpan ResendInterval = TimeSpan.FromMinutes(1);

    public static StaffMailbox None { get; } = new(Address: null, Language: "", IsConfirmed: false, Link: null);

    public Outcome<StaffMailbox> Send(Caller by, MailedLink link)
    {
        if (Check(by, link.Target.Purpose) is { } refusal)
        {
            return refusal;
        }

        if (Link is { Used: null } earlier && IsRepetition(earlier, link))
        {
            return this with { Link = earlier with { Target = link.Target } };
        }

        return this with
        {
            Link = link,
        };
    }

    /// <summary>What the link is for, if the caller can use it now.</summary>
    public Outcome<MailedLinkTarget> Target(Caller by, bool hasCode, DateTimeOffset now) =>
        Link switch
        {
            null => MailedLinkRefusals.Ended,
            _ when !hasCode || !Link.IsUsable(now) => MailedLinkRefusals.Ended,
            _ when Link.Session != by.Key => MailedLinkRefusals.OtherSession,
            _ when Check(by, Link.Target.Purpose) is { } refusal => refusal,
            _ => Link.Target,
        };

    public Outcome<StaffMailbox> Use(Command command, bool hasCode, DateTimeOffset now)
    {
        if (hasCode && Link?.UsedBy == command.Id)
        {
            return this;
        }

        return Target(command.By, hasCode, now)
            .Select(_ => this with { IsConfirmed = true, Link = Link! with { Used = now, UsedBy = command.Id } });
    }

    private static bool IsRepetition(MailedLink earlier, MailedLink link) =>
        earlier.Session == link.Session
        && earlier.Target.Purpose == link.Target.Purpose
        && (link.Sent - earlier.Sent).Duration() < ResendInterval;

    private Refusal? Check(Caller by, MailedLinkPurpose purpose) =>
        purpose switch
        {
            _ when by.Role != Role.Leader => MailedLinkRefusals.Unavailable,
            MailedLinkPurpose.ConfirmAddress when by.IsOldSession => MailedLinkRefusals.OldSession,
            MailedLinkPurpose.Answer when !IsConfirmed => MailedLinkRefusals.Unconfirmed,
            _ when !EmailAddress.IsPossible(Address) => AttentionRefusals.NoAddress,
            _ => null,
        };
}
