using NetworkBackend.Attention.MailedLinks;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Keys;
using NetworkBackend.Persons;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Attention.SignInByMail;

/// <summary>Writes the queued e-mails to sign-in addresses, and issues the keys of their links.</summary>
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

    public Task Queue(CancellationToken cancellation) => mailboxes.Sweep(cancellation);

    public async Task<WrittenMail> Write(QueuedMail mail, CancellationToken cancellation)
    {
        if (await mailboxes.Find(new(mail.Recipient), cancellation) is not { } mailbox)
        {
            return WrittenMail.Unneeded;
        }

        return mail.Type switch
        {
            Confirmation when policy.IsOffered && mailbox.AwaitsConfirmation(clock.Now()) => new(
                texts.Confirmation(mailbox),
                []
            ),
            Links => await WriteLinks(mailbox, mail.At, cancellation),
            Replacement => new(
                texts.Replacement(mailbox, await NameOf(mailbox, cancellation)),
                [SignInAddressRows.Delete(mailbox.Id)]
            ),
            _ => WrittenMail.Unneeded,
        };
    }

    private async Task<WrittenMail> WriteLinks(
        SignInMailbox addressee,
        DateTimeOffset requested,
        CancellationToken cancellation
    )
    {
        List<(string Organisation, KeyView Key)> links = [];
        foreach (var mailbox in await policy.Recipients(addressee.Address, cancellation))
        {
            if (await Issue(mailbox, cancellation) is { Secret: not null } key)
            {
                links.Add((await NameOf(mailbox, cancellation), key));
            }
        }

        return links is [] ? WrittenMail.Unneeded : new(texts.Links(addressee, links, requested), []);
    }

    /// <summary>Each attempt to send repeats the same command, and so gets the same secret. Null if the link has ended.</summary>
    private async Task<KeyView?> Issue(SignInMailbox mailbox, CancellationToken cancellation)
    {
        if (mailbox.Link is not { } link || !link.Works(clock.Now()))
        {
            return null;
        }

        var role = await grains.Person(mailbox.Person).RoleFor(mailbox.Organisation, cancellation);
        var expires = link.Requested + MailedLink.Lifetime;
        KeyRequest request = new(
            SignInMailTexts.KeyLabel(mailbox),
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
        Command command = new(Caller.System, $"mailed-sign-in:{link.Key}", Fingerprint: Links);
        var issued = await grains.ApiKey(link.Key).Issue(command, request, cancellation);
        return issued.Value;
    }

    private async Task<string> NameOf(SignInMailbox mailbox, CancellationToken cancellation)
    {
        var names = await grains.NamesOfAny([mailbox.Organisation], cancellation);
        return names[mailbox.Organisation];
    }
}
