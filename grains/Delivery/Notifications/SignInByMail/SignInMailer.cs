using NetworkBackend.Centres;
using NetworkBackend.Keys;
using NetworkBackend.Notifications.MailedLinks;
using NetworkBackend.Persons;

namespace NetworkBackend.Notifications.SignInByMail;

/// <summary>Writes the queued e-mails to sign-in addresses, and issues the keys of their links.</summary>
/// <remarks>
/// <para>Within 12 hours of a sign-in, the person enters the e-mail address for signing in (the sign-in address) on the
/// desk's first page, or under "My account".</para>
/// <para>The server e-mails them a link. They open it within 15 minutes, in the browser where they entered the address,
/// and press "Confirm address".</para>
/// <para>From then on, they can press "Send me a link" on the sign-in page, or on the page "Confirm your identity",
/// which appears when an action requires a recent sign-in. The e-mailed link works once, on any device, and expires 15
/// minutes after it was requested.</para>
/// <para>The sign-in address is stored separately from the address for notifications about tasks.</para>
/// <para>If a person has confirmed the same sign-in address at several organisations, they get one e-mail with a link
/// for each organisation. Asking again after a minute sends the links that are still valid once more. That does not
/// extend them, and the e-mail says when each expires. Within 24 hours, an address gets at most ten e-mails that were
/// requested on the public sign-in page, and ten more that the person requested while signed in. Requests on the
/// sign-in page also count towards the rate limit <c>--sign-ups-per-minute</c>.</para>
/// <para>While the mail server is failing, e-mails with sign-in links are still queued. A link that expires in the
/// queue is not sent.</para>
/// </remarks>
internal sealed class SignInMailer(
    SignInMailboxes mailboxes,
    MailSignInPolicy policy,
    SignInMailTexts texts,
    IGrainFactory grains,
    TimeProvider clock
) : ISingleton
{
    public const string Confirmation = "sign_in.confirmation";
    public const string Links = "sign_in.links";
    public const string Replacement = "sign_in.replacement";

    public Task QueueWarningsAndEraseExpired(CancellationToken cancellation) =>
        mailboxes.QueueWarningsAndEraseExpired(cancellation);

    public async Task<WrittenMail> WriteMail(QueuedMail mail, CancellationToken cancellation)
    {
        if (await mailboxes.Find(new SignInAddressId(mail.RecipientKey), cancellation) is not { } mailbox)
        {
            return WrittenMail.Unneeded;
        }

        return mail.Type switch
        {
            Confirmation when policy.IsEnabled && mailbox.AwaitsConfirmation(clock.Now()) => new(
                texts.ConfirmationMail(mailbox),
                []
            ),
            Links => await WriteLinksMail(mailbox, mail.CausedAt, cancellation),
            Replacement => new(
                texts.AddressReplacedMail(mailbox, await OrganisationNameOf(mailbox, cancellation)),
                [SignInAddressRows.DeleteStatement(mailbox.Id)]
            ),
            _ => WrittenMail.Unneeded,
        };
    }

    private async Task<WrittenMail> WriteLinksMail(
        SignInMailbox addressee,
        DateTimeOffset requested,
        CancellationToken cancellation
    )
    {
        List<(string Organisation, KeyView Key)> links = [];
        foreach (var mailbox in await policy.MailboxesToReceiveLinks(addressee.Address, cancellation))
        {
            if (await IssueLinkKey(mailbox, cancellation) is { Secret: not null } key)
            {
                links.Add((await OrganisationNameOf(mailbox, cancellation), key));
            }
        }

        return links is [] ? WrittenMail.Unneeded : new(texts.SignInLinksMail(addressee, links, requested), []);
    }

    /// <summary>
    /// Each attempt to send repeats the same command, and so gets the same secret. Null if the link has ended.
    /// </summary>
    private async Task<KeyView?> IssueLinkKey(SignInMailbox mailbox, CancellationToken cancellation)
    {
        if (mailbox.LastRequestedLink is not { } link || !link.IsUsableAt(clock.Now()))
        {
            return null;
        }

        var role = await grains.Person(mailbox.Person).GetRole(mailbox.Organisation, cancellation);
        var expires = link.RequestedAt + MailedLinkLimits.Lifetime;
        KeyRequest request = new(
            SignInMailTexts.SignInLinkKeyLabel(mailbox),
            mailbox.Organisation,
            role,
            mailbox.Person,
            Scopes: [],
            expires
        )
        {
            Purpose = KeyPurpose.SignInLink,
            SignInAddress = mailbox.Id,
        };
        Command command = new(Caller.System, $"mailed-sign-in:{link.SignInKeyId}", Fingerprint: Links);
        var issued = await grains.ApiKey(link.SignInKeyId).Issue(command, request, cancellation);
        return issued.Value;
    }

    private async Task<string> OrganisationNameOf(SignInMailbox mailbox, CancellationToken cancellation)
    {
        var names = await grains.NamesByOrganisationId([mailbox.Organisation], cancellation);
        return names[mailbox.Organisation];
    }
}
