using System.Security.Cryptography;
using NetworkBackend.Callers;
using NetworkBackend.Journals;
using NetworkBackend.Keys;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using Orleans.Concurrency;

namespace NetworkBackend.Attention.MailedLinks;

/// <summary>Handles the single-use links that leaders get by e-mail.</summary>
[GrainType("mailed-links"), StatelessWorker, Reentrant]
internal sealed class MailedLinksGrain(StaffMailboxes mailboxes, IMailSender post, TimeProvider clock)
    : Grain,
        IMailedLinks
{
    private const int Attempts = 3;
    private const int SaltLength = 32;

    public async Task<Outcome<MailedLinkTarget>> Send(
        Caller by,
        MailedLinkTarget target,
        CancellationToken cancellation
    )
    {
        if (!post.IsOpen || by.Key is not { } key)
        {
            return MailedLinkRefusals.Unavailable;
        }

        // Other keys never count as old, so they say nothing about a recent sign-in.
        var current = await GrainFactory.ApiKey(key).Current(by, cancellation);
        if (current.Value?.Request.Purpose != KeyPurpose.Session)
        {
            return MailedLinkRefusals.Unavailable;
        }

        MailedLink link = new(target, key, RandomNumberGenerator.GetHexString(SaltLength), clock.Now());
        var sent = await Record(by, it => it.Send(by, link), cancellation);
        if (sent.Succeeded)
        {
            await GrainFactory.Mailer.LookNow(cancellation);
        }

        return sent;
    }

    public async Task<Outcome<MailedLinkTarget>> Target(Caller by, string code, CancellationToken cancellation)
    {
        if (by.Person is null)
        {
            return MailedLinkRefusals.OtherSession;
        }

        var (mailbox, _) = await mailboxes.Read(by.Organisation, by.Person, cancellation);
        return mailbox.Target(by, mailboxes.IsCodeOf(mailbox.Link, code), clock.Now());
    }

    public Task<Outcome<MailedLinkTarget>> Use(Command command, string code, CancellationToken cancellation) =>
        Record(command.By, it => it.Use(command, mailboxes.IsCodeOf(it.Link, code), clock.Now()), cancellation);

    public async Task<bool> PermitsAnswer(Caller by, CancellationToken cancellation)
    {
        var (mailbox, _) = await mailboxes.Read(by.Organisation, by.Person, cancellation);
        return mailbox.Link?.PermitsAnswer(by, clock.Now()) == true;
    }

    private async Task<Outcome<MailedLinkTarget>> Record(
        Caller by,
        Func<StaffMailbox, Outcome<StaffMailbox>> decide,
        CancellationToken cancellation
    )
    {
        if (by is not { Organisation: { } organisation, Person: { } person })
        {
            return MailedLinkRefusals.Unavailable;
        }

        for (var attempt = 0; attempt < Attempts; attempt++)
        {
            var stored = await mailboxes.Read(organisation, person, cancellation);
            var decided = decide(stored.Mailbox);
            if (!decided.Succeeded)
            {
                return decided.Refusal;
            }

            if (await mailboxes.TryReplace(organisation, person, stored, decided.Value, cancellation))
            {
                return decided.Value.Link!.Target;
            }
        }

        throw StorageException.Contended();
    }
}
