using System.Security.Cryptography;
using NetworkBackend.Journals;
using NetworkBackend.Keys;
using NetworkBackend.Notifications.MailedLinks;
using Orleans.Concurrency;

namespace NetworkBackend.Notifications.SignInByMail;

/// <summary>Mails sign-in links to sign-in addresses.</summary>
/// <remarks>
/// <para>A staff member can register an e-mail address to which the server sends sign-in links, called the sign-in
/// address. The person's address for notifications is a separate setting, and never receives sign-in links.</para>
/// <para>A centre's only leader has no colleague who can make a sign-in link for them, and a passkey often exists on
/// only one device. Such a leader needs e-mail to sign in on a new device. The two addresses are separate because
/// centres often send notifications to a shared mailbox, whose readers must not learn who visits the centre. The design
/// protects against these threats:</para>
/// <para>Threat: Somebody finds a signed-in phone, and enters their own address. Protection: A person can set an
/// address only within 12 hours of signing in.</para>
/// <para>Threat: A mistyped address reaches a stranger. Protection: The link that confirms an address works only in the
/// session that asked for it.</para>
/// <para>Threat: A stranger tests addresses to learn who works at a centre. Protection: The sign-in page prepares its
/// response before the server looks up the address, so the response is the same for known and unknown addresses.</para>
/// <para>Threat: A stranger requests links to lock somebody out. Protection: Requesting a new link never invalidates an
/// earlier one. Requests from the person's signed-in browsers count towards a separate daily limit, which the stranger
/// cannot use up.</para>
/// <para>Threat: Somebody obtains a copy of the database. Protection: The codes in the links are derived from a secret
/// that is not in the database.</para>
/// <para>Threat: After a crash or a restore, some links or sessions of a revoked address still work. Protection: Each
/// sign-in address has a random id, which is stored with its links and with the sessions that they start. Every request
/// checks that this id is still valid. A single event therefore revokes the address with all its links and sessions,
/// and the server applies that event again after a restore.</para>
/// <para>The account is only as safe as the mailbox. An operator who cannot accept this sets
/// <c>--no-mail-sign-in</c>.</para>
/// <para>Removing a sign-in address does not revoke the passkeys, links and API keys that somebody created after
/// signing in through it. Otherwise, a person who creates a passkey and then removes the address would be locked
/// out.</para>
/// <para><c>/v1/keys</c> does not show a session as revoked if it ended because its sign-in address or its person's
/// role was removed.</para>
/// <para>A stranger who knows the address can request links on the sign-in page until the address's daily limit of
/// e-mails is reached. The stranger can also choose which page of the desk the person sees after following such a
/// link.</para>
/// <para>The sign-in page warns of a mail outage once an e-mail has failed. If that warning appears just after a
/// stranger has entered an address, the stranger can infer that the address is registered.</para>
/// <para>A restore brings back the address for notifications as it was in the backup.</para>
/// <para>Rejected alternative: Sending sign-in links to the address for notifications. Everybody who reads a shared
/// mailbox would gain access to the lists of participants, although nobody had agreed to that.</para>
/// <para>Rejected alternative: One sign-in address for all of a person's organisations. A leader of one centre could
/// set a colleague's sign-in address to the leader's own mailbox, and then sign in at the colleague's other
/// centres.</para>
/// <para>Rejected alternative: A sign-in link that works only in the browser that asked for it. Mail apps often open
/// links in a browser of their own, and people may request a link on one device and open it on another.</para>
/// <para>Rejected alternative: Passwords. Resetting a forgotten password would still need a link by e-mail, and staff
/// could share or reuse passwords.</para>
/// </remarks>
[GrainType("sign-in-mail"), StatelessWorker, Reentrant]
internal sealed class SignInMailGrain(SignInMailboxes mailboxes, MailSignInPolicy policy, TimeProvider clock)
    : Grain,
        ISignInMail
{
    private const int Attempts = 3;
    private const int IdLength = 24;

    public async Task<Outcome<string>> SendSignInLinks(
        Caller by,
        SignInMailRequest request,
        CancellationToken cancellation
    )
    {
        var address = request.Address ?? (await GrainFactory.SignInAddresses.GetOwnAddress(by, cancellation)).Usable;
        if (address is null)
        {
            return MailedLinkRefusals.Unavailable;
        }

        SignInLinkRequest linkRequest = new(request.Page, IsFromSession: request.Address is null, clock.Now());
        for (var attempt = 0; attempt < Attempts; attempt++)
        {
            var recipients = await policy.MailboxesToReceiveLinks(address, cancellation);
            var decided = linkRequest.DecideLinksForMailboxes(recipients, [.. recipients.Select(_ => NewKeyId())]);
            if (!decided.Succeeded)
            {
                return decided.Refusal;
            }

            if (await mailboxes.TryStoreLinksAndQueueMail(recipients, decided.Value, cancellation))
            {
                await GrainFactory.Mailer.SendQueuedMail(cancellation);
                return address;
            }
        }

        throw StorageException.Contended();
    }

    public Task<bool> IsEnabled(CancellationToken cancellation) => Task.FromResult(policy.IsEnabled);

    private static KeyId NewKeyId() => new($"key-{RandomNumberGenerator.GetHexString(IdLength, lowercase: true)}");
}
