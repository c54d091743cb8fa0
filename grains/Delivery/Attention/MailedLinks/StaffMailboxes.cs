using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Keys;
using NetworkBackend.Members;
using NetworkBackend.Persons;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Attention.MailedLinks;

/// <summary>A mailbox as it was read.</summary>
/// <param name="LinkColumn">The stored link, by which a concurrent change is noticed.</param>
internal sealed record StoredMailbox(StaffMailbox Mailbox, string LinkColumn);

/// <summary>Stores mailed links beside the address, so that they are erased with it.</summary>
internal sealed class StaffMailboxes(IReadModel readModel, IEventStore store, IKeySecrets secrets, TimeProvider clock)
    : ISingleton
{
    public async Task<StoredMailbox> Read(
        OrganisationId? organisation,
        PersonId? person,
        CancellationToken cancellation
    )
    {
        var rows = await readModel.Query(
            $"""
            SELECT address, language, confirmed, link FROM attention
            WHERE person = {person?.Value ?? ""} AND organisation = {organisation?.Value ?? ""}
            """,
            View,
            cancellation
        );
        return rows.SingleOrDefault() ?? new(StaffMailbox.None, "");
    }

    /// <summary>Also queues the e-mail for a new link. False if the address or the link changed meanwhile.</summary>
    public Task<bool> TryReplace(
        OrganisationId organisation,
        PersonId person,
        StoredMailbox before,
        StaffMailbox after,
        CancellationToken cancellation
    )
    {
        var link = after.Link!;
        var update = Statement.Of(
            $"""
            UPDATE attention SET confirmed = {after.IsConfirmed}, link = {JournalJson.Write(link)}
            WHERE person = {person.Value} AND organisation = {organisation.Value} AND link = {before.LinkColumn}
              AND address = {before.Mailbox.Address} AND confirmed = {before.Mailbox.IsConfirmed}
            """,
            "mail.link_changed"
        );
        ImmutableArray<Statement> rows = [update];
        if (link.Salt != before.Mailbox.Link?.Salt)
        {
            rows = rows.Add(MailQueue.Add(TaskMailer.RecipientOf(organisation, person), LinkMailer.Type, link.Sent));
        }

        return store.TryWrite(rows, clock.Now(), cancellation);
    }

    /// <summary>160 bits, which are not in the database.</summary>
    public string CodeOf(MailedLink link) => secrets.For(link.Session, $"mailed-link:{link.Salt}").Split('_')[^1];

    public bool IsCodeOf(MailedLink? link, string code) =>
        link is not null
        && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(CodeOf(link)), Encoding.UTF8.GetBytes(code));

    private static StoredMailbox View(IRow row)
    {
        var column = row.Text("link");
        var link = column.Length == 0 ? null : JournalJson.Read<MailedLink>(column);
        return new(new(row.TextOrNull("address"), row.Text("language"), row.Bool("confirmed"), link), column);
    }
}
