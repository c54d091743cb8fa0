using System.Security.Cryptography;
using NetworkBackend.Attention.MailedLinks;
using NetworkBackend.Callers;
using NetworkBackend.Journals;
using NetworkBackend.Keys;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using Orleans.Concurrency;

namespace NetworkBackend.Attention.SignInByMail;

/// <summary>Mails sign-in links to sign-in addresses.</summary>
[GrainType("sign-in-mail"), StatelessWorker, Reentrant]
internal sealed class SignInMailGrain(SignInMailboxes mailboxes, MailSignInPolicy policy, TimeProvider clock)
    : Grain,
        ISignInMail
{
    private const int Attempts = 3;
    private const int IdLength = 24;

    public async Task<Outcome<string>> Send(Caller by, SignInMailRequest request, CancellationToken cancellation)
    {
        var address = request.Address ?? (await GrainFactory.SignInAddresses.Own(by, cancellation)).Usable;
        if (address is null)
        {
            return MailedLinkRefusals.Unavailable;
        }

        LinkRequest linkRequest = new(request.Page, IsFromSession: request.Address is null, clock.Now());
        for (var attempt = 0; attempt < Attempts; attempt++)
        {
            var recipients = await policy.Recipients(address, cancellation);
            var decided = linkRequest.Decide(recipients, [.. recipients.Select(_ => NewKey())]);
            if (!decided.Succeeded)
            {
                return decided.Refusal;
            }

            if (await mailboxes.TryReplace(recipients, decided.Value, cancellation))
            {
                await GrainFactory.Mailer.LookNow(cancellation);
                return address;
            }
        }

        throw StorageException.Contended();
    }

    public Task<bool> IsOffered(CancellationToken cancellation) => Task.FromResult(policy.IsOffered);

    private static KeyId NewKey() => new($"key-{RandomNumberGenerator.GetHexString(IdLength, lowercase: true)}");
}
