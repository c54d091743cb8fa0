using NetworkBackend.Members;
using NetworkBackend.Persons;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Attention.MailedLinks;

/// <summary>Writes the e-mail with a leader's link. It names no person or text: the address may be mistyped.</summary>
internal sealed class LinkMailer(StaffMailboxes mailboxes, IMailSender post, TimeProvider clock) : ISingleton
{
    /// <summary>The type in the queue.</summary>
    public const string Type = "staff.link";

    public async Task<WrittenMail> Write(QueuedMail mail, CancellationToken cancellation)
    {
        var recipient = mail.Recipient.Split('/');
        OrganisationId organisation = new(recipient[0]);
        var (mailbox, _) = await mailboxes.Read(organisation, new PersonId(recipient[1]), cancellation);
        if (mailbox is not { Address: { } address, Link: { } link } || !link.IsUsable(clock.Now()))
        {
            return WrittenMail.Unneeded;
        }

        Phrases say = new(mailbox.Language);
        var subject = SubjectOf(link.Target.Purpose, say);
        var url = $"{post.Site}/desk/{organisation}/bekreft?kode={mailboxes.CodeOf(link)}";
        return new(new($"{mail.Recipient}/{Type}/{link.Salt}", address, subject, TextOf(subject, url, say)), []);
    }

    /// <summary>The text for a link that works only in the session that asked for it.</summary>
    public static string TextOf(string subject, string url, Phrases say)
    {
        var limits = say[
            "Lenken virker én gang, i 15 minutter, og bare i nettleseren der du ba om den.",
            "Lenka verkar éin gong, i 15 minutt, og berre i nettlesaren der du bad om henne.",
            "The link works once, for 15 minutes, and only in the browser where you asked for it."
        ];
        var warning = say[
            "Har du ikke bedt om den? Da skal du ikke sende den videre til noen.",
            "Har du ikkje bede om henne? Då skal du ikkje sende henne vidare til nokon.",
            "If you did not ask for it, do not pass it on to anybody."
        ];
        return $"{subject}:\n{url}\n\n{limits}\n{warning}\n";
    }

    private static string SubjectOf(MailedLinkPurpose purpose, Phrases say) =>
        purpose switch
        {
            MailedLinkPurpose.Answer => say[
                "Bekreft at det er deg",
                "Stadfest at det er deg",
                "Confirm that it is you"
            ],
            _ => say["Bekreft e-postadressen din", "Stadfest e-postadressa di", "Confirm your e-mail address"],
        };
}
