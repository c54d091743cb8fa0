using System.Text.RegularExpressions;
using NetworkBackend.Persons;

namespace NetworkBackend.Notifications.SignInByMail;

/// <summary>Says whether the installation mails sign-in links, and which addresses get them.</summary>
internal sealed partial class MailSignInPolicy(
    MailSignInOption option,
    IMailSender mailSender,
    SignInMailboxes mailboxes,
    IGrainFactory grains
) : ISingleton
{
    public bool IsEnabled => mailSender.IsConfigured && option.IsOn;

    /// <summary>The addresses on an organisation's public page. A member has them in a free text.</summary>
    public async Task<ImmutableArray<string>> AddressesPublishedBy(
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        var centre = await grains.Centre(organisation).Get(cancellation);
        if (centre.Succeeded)
        {
            return AddressesIn(centre.Value.Profile.Contact?.Email);
        }

        var member = await grains.Member(organisation).Get(cancellation);
        return AddressesIn(member.Value?.Profile.RecoveryContacts);
    }

    /// <summary>The addresses that a new sign-in address must differ from.</summary>
    public async Task<SharedAddresses> SharedAddressesFor(SignInMailbox pending, CancellationToken cancellation)
    {
        var own = await AddressesPublishedBy(pending.Organisation, cancellation);
        var centres = await grains.CentreQueries.List(
            kind: null,
            region: null,
            closed: null,
            after: null,
            limit: int.MaxValue,
            cancellation
        );
        var ofCentres = centres.SelectMany(it => AddressesIn(it.Profile.Contact?.Email));
        var ofColleagues = await mailboxes.ColleaguesNotificationAddresses(pending, cancellation);
        return new([.. own, .. ofCentres], ofColleagues);
    }

    /// <summary>
    /// The confirmed mailboxes with an address, except where the organisation has published it since.
    /// </summary>
    public async Task<ImmutableArray<SignInMailbox>> MailboxesToReceiveLinks(
        string address,
        CancellationToken cancellation
    )
    {
        List<SignInMailbox> recipients = [];
        foreach (var mailbox in IsEnabled ? await mailboxes.ListConfirmedByAddress(address, cancellation) : [])
        {
            if (!mailbox.SharesMailboxWith(await AddressesPublishedBy(mailbox.Organisation, cancellation)))
            {
                recipients.Add(mailbox);
            }
        }

        return [.. recipients];
    }

    public static ImmutableArray<string> AddressesIn(string? text) =>
        [.. EmailAddressPattern().Matches(text ?? "").Select(it => it.Value)];

    [GeneratedRegex(@"[\w.+&'-]{1,64}@[\w.-]+", RegexOptions.CultureInvariant)]
    private static partial Regex EmailAddressPattern();
}
