using System.Security.Cryptography;
using NetworkBackend.Keys;
using NetworkBackend.Notifications.MailedLinks;
using NetworkBackend.Persons;
using Orleans.Concurrency;

namespace NetworkBackend.Notifications.SignInByMail;

/// <summary>Manages the e-mail addresses with which staff sign in.</summary>
[GrainType("sign-in-addresses"), StatelessWorker, Reentrant]
internal sealed class SignInAddressesGrain(
    SignInMailboxes mailboxes,
    MailSignInPolicy policy,
    IKeySecrets secrets,
    TimeProvider clock
) : Grain, ISignInAddresses
{
    private const int IdLength = 24;

    public async Task<Outcome<string>> ProposeAddress(
        Caller by,
        NewSignInAddress proposed,
        CancellationToken cancellation
    )
    {
        var session = await SessionOf(by, cancellation);
        if (session is null || by is not { Person: { } person, Organisation: { } organisation })
        {
            return MailedLinkRefusals.Unavailable;
        }

        SignInAddressId id = new($"adr-{RandomNumberGenerator.GetHexString(IdLength, lowercase: true)}");
        SignInMailbox pending = new(id, person, organisation, SignInMailbox.NormaliseAddress(proposed.Address))
        {
            Language = proposed.Language,
            ProposingSession = session.Id,
            ProposedOrConfirmedAt = clock.Now(),
        };
        if (await CheckPendingAddress(by, pending, cancellation) is { } refusal)
        {
            return refusal;
        }

        var earlier = await OwnMailboxes(by, cancellation);
        if (
            !earlier.Any(pending.IsRepeatedProposalOf)
            && !await mailboxes.TryStoreAddressAndQueueMail(pending, cancellation)
        )
        {
            return MailedLinkRefusals.Unavailable;
        }

        await GrainFactory.Mailer.SendQueuedMail(cancellation);
        return pending.Address;
    }

    public async Task<Outcome<string>> ConfirmAddress(Command command, string code, CancellationToken cancellation)
    {
        var found = await FindByConfirmationCode(command.By, code, cancellation);
        if (!found.Succeeded)
        {
            return found.Refusal;
        }

        var mailbox = found.Value;
        if (mailbox.IsConfirmed && mailbox.ProposingSession == command.By.Key)
        {
            return mailbox.Address;
        }

        if (await CheckPendingAddress(command.By, mailbox, cancellation) is { } refusal)
        {
            return refusal;
        }

        var confirmed = await GrainFactory
            .Person(mailbox.Person)
            .ConfirmSignInAddress(command, mailbox.Id, cancellation);
        await GrainFactory.Mailer.SendQueuedMail(cancellation);
        return confirmed.Select(_ => mailbox.Address);
    }

    public async Task<Outcome<string>> PreviewConfirmation(Caller by, string code, CancellationToken cancellation)
    {
        var found = await FindByConfirmationCode(by, code, cancellation);
        if (!found.Succeeded)
        {
            return found.Refusal;
        }

        var mailbox = found.Value;
        if (mailbox.IsConfirmed && policy.IsEnabled)
        {
            return SignInMailRefusals.Unchanged;
        }

        return await CheckPendingAddress(by, mailbox, cancellation) is { } refusal ? refusal : mailbox.Address;
    }

    public async Task<OwnSignInAddress> GetOwnAddress(Caller by, CancellationToken cancellation)
    {
        var session = await SessionOf(by, cancellation);
        var ownMailboxes = await OwnMailboxes(by, cancellation);
        var current = ownMailboxes.FirstOrDefault(it => it.IsConfirmed);
        var published = current is null ? [] : await policy.AddressesPublishedBy(current.Organisation, cancellation);
        return new(
            IsOffered: policy.IsEnabled && session?.Request is { Person: not null, Organisation: not null },
            Current: current?.ToView(published),
            Pending: ownMailboxes.FirstOrDefault(it => it.AwaitsConfirmation(clock.Now()))?.Address,
            RecentUntil: session?.Issued + ApiKey.RecentSession
        );
    }

    public async Task<ImmutableArray<SignInAddressView>> List(
        Caller by,
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        if (!by.MayReadFor(organisation))
        {
            return [];
        }

        var allMailboxes = await mailboxes.ListByOrganisation(organisation, cancellation);
        var published = await policy.AddressesPublishedBy(organisation, cancellation);
        return [.. allMailboxes.Where(it => it.IsConfirmed).Select(it => it.ToView(published))];
    }

    public async Task<Refusal?> PreviewContactRefusal(
        Caller by,
        OrganisationId organisation,
        string? contact,
        CancellationToken cancellation
    )
    {
        if (!policy.IsEnabled || !by.MayReadFor(organisation))
        {
            return null;
        }

        var before = await policy.AddressesPublishedBy(organisation, cancellation);
        var after = MailSignInPolicy.AddressesIn(contact);
        var allMailboxes = await mailboxes.ListByOrganisation(organisation, cancellation);
        return allMailboxes.Any(it => it.WouldBecomePublic(before, after)) ? SignInMailRefusals.AddressSignsIn : null;
    }

    /// <summary>Null for other keys. They never count as old, so they say nothing about a recent sign-in.</summary>
    private async Task<KeyView?> SessionOf(Caller by, CancellationToken cancellation)
    {
        var current = by.Key is { } key ? await GrainFactory.ApiKey(key).GetOwn(by, cancellation) : null;
        return current?.Value is { Request.Purpose: KeyPurpose.Session } session ? session : null;
    }

    private async Task<ImmutableArray<SignInMailbox>> OwnMailboxes(Caller by, CancellationToken cancellation)
    {
        var allMailboxes = by.Organisation is { } organisation
            ? await mailboxes.ListByOrganisation(organisation, cancellation)
            : [];
        return allMailboxes.RemoveAll(it => it.Person != by.Person);
    }

    private async Task<Outcome<SignInMailbox>> FindByConfirmationCode(
        Caller by,
        string code,
        CancellationToken cancellation
    )
    {
        if (by.Organisation is null)
        {
            return MailedLinkRefusals.OtherSession;
        }

        var ownMailboxes = await OwnMailboxes(by, cancellation);
        return ownMailboxes.FirstOrDefault(it => secrets.IsCodeFor(it, code)) is { } mailbox
            ? mailbox
            : MailedLinkRefusals.Ended;
    }

    private async Task<Refusal?> CheckPendingAddress(Caller by, SignInMailbox pending, CancellationToken cancellation)
    {
        if (!policy.IsEnabled)
        {
            return MailedLinkRefusals.Unavailable;
        }

        var ofOrganisation = await mailboxes.ListByOrganisation(pending.Organisation, cancellation);
        var shared = await policy.SharedAddressesFor(pending, cancellation);
        return pending.CheckPendingAddress(by, ofOrganisation, shared, clock.Now());
    }
}
