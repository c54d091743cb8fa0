using NetworkBackend.Keys;
using NetworkBackend.Notifications.MailedLinks;
using NetworkBackend.Persons;

namespace NetworkBackend.Notifications.SignInByMail;

/// <summary>Reads sign-in addresses, and stores what has no event: pending addresses, and requests for links.</summary>
internal sealed class SignInMailboxes(IReadModel readModel, IEventStore store, TimeProvider clock) : ISingleton
{
    private const string Changed = "mail.link_changed";

    private const string Select = """
        SELECT s.id, s.person, s.organisation, s.address, s.state, s.session, s.at, s.link, s.link_requested, s.link_page, s.mails,
          COALESCE(k.revoked, k.retires) AS link_spent,
          COALESCE((SELECT MIN(a.language) FROM attention a WHERE a.person = s.person AND a.language <> ''), s.language) AS language
        FROM sign_in_address s LEFT JOIN key_row k ON k.id = s.link
        """;

    /// <summary>Forgets the requests in a backup, because their links may have been used since.</summary>
    public static ImmutableArray<Statement> StatementsAfterRestore { get; } =
    [
        Statement.Of($"DELETE FROM sign_in_address WHERE state = 'pending'"),
        Statement.Of($"UPDATE sign_in_address SET link = NULL, link_requested = NULL, link_page = NULL"),
    ];

    public async Task<SignInMailbox?> Find(SignInAddressId id, CancellationToken cancellation) =>
        (await ReadWhere("s.id = @p0", [id.Value], cancellation)).SingleOrDefault();

    public Task<ImmutableArray<SignInMailbox>> ListByOrganisation(
        OrganisationId organisation,
        CancellationToken cancellation
    ) => ReadWhere("s.organisation = @p0", [organisation.Value], cancellation);

    public Task<ImmutableArray<SignInMailbox>> ListConfirmedByAddress(string address, CancellationToken cancellation) =>
        ReadWhere("s.address = @p0 AND s.state = 'confirmed'", [SignInMailbox.NormaliseAddress(address)], cancellation);

    public Task<ImmutableArray<string>> ColleaguesNotificationAddresses(
        SignInMailbox ownMailbox,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"""
            SELECT n.address AS address FROM authority_row a JOIN attention n ON n.person = a.person AND n.organisation = a.organisation
            WHERE a.organisation = {ownMailbox.Organisation.Value} AND a.person <> {ownMailbox.Person.Value} AND n.address IS NOT NULL
            """,
            row => row.Text("address"),
            cancellation
        );

    /// <summary>
    /// Replaces the person's pending address, and queues its e-mail. False if their role has just ended.
    /// </summary>
    public Task<bool> TryStoreAddressAndQueueMail(SignInMailbox pending, CancellationToken cancellation)
    {
        var person = pending.Person.Value;
        var organisation = pending.Organisation.Value;
        var withdraw = Statement.Of(
            $"DELETE FROM sign_in_address WHERE organisation = {organisation} AND person = {person} AND state = 'pending'"
        );
        var insert = Statement.Of(
            $"""
            INSERT INTO sign_in_address (id, person, organisation, address, state, language, session, at)
            SELECT {pending.Id.Value}, person, organisation, {pending.Address}, 'pending', {pending.Language}, {pending.ProposingSession.Value}, {pending.ProposedOrConfirmedAt}
            FROM authority_row WHERE organisation = {organisation} AND person = {person}
            """,
            Changed
        );
        var mail = MailQueue.Add(pending.Id.Value, SignInMailer.Confirmation, pending.ProposedOrConfirmedAt);
        return store.TryWrite(
            [withdraw with { IsErasure = true }, insert, mail],
            pending.ProposedOrConfirmedAt,
            cancellation
        );
    }

    /// <summary>
    /// Stores the links of one address, and queues the e-mail that was counted. False if another request came first.
    /// </summary>
    public async Task<bool> TryStoreLinksAndQueueMail(
        ImmutableArray<SignInMailbox> before,
        ImmutableArray<SignInMailbox> after,
        CancellationToken cancellation
    )
    {
        var isMailDue = !before[0].MailsCountedTowardsDailyLimit.SequenceEqual(after[0].MailsCountedTowardsDailyLimit);
        var hasSameLinks = before
            .Select(it => it.LastRequestedLink)
            .SequenceEqual(after.Select(it => it.LastRequestedLink));
        if (hasSameLinks && !isMailDue)
        {
            return true;
        }

        var rows = before.Zip(after, UpdateLinkStatement).ToImmutableArray();
        if (isMailDue)
        {
            rows = rows.Add(MailQueue.Add(after[0].Id.Value, SignInMailer.Links, clock.Now()));
        }

        return await store.TryWrite(rows, clock.Now(), cancellation);
    }

    /// <summary>
    /// Queues the warning for each replaced address, and erases the addresses that were not confirmed in time.
    /// </summary>
    public async Task QueueWarningsAndEraseExpired(CancellationToken cancellation)
    {
        const string Due = """
            (s.state = 'pending' AND s.at < @p0)
              OR (s.state = 'replaced' AND NOT EXISTS (SELECT 1 FROM mail m WHERE m.recipient = s.id AND m.type = @p1))
            """;
        var now = clock.Now();
        foreach (
            var mailbox in await ReadWhere(
                Due,
                [now - MailedLinkLimits.Lifetime, SignInMailer.Replacement],
                cancellation
            )
        )
        {
            var delete = Statement.Of(
                $"DELETE FROM sign_in_address WHERE id = {mailbox.Id.Value} AND state = 'pending'"
            );
            var step =
                mailbox.State == SignInAddressState.Replaced
                    ? MailQueue.Add(mailbox.Id.Value, SignInMailer.Replacement, now)
                    : delete with
                    {
                        IsErasure = true,
                    };
            await store.Write([step], now, cancellation);
        }
    }

    private Task<ImmutableArray<SignInMailbox>> ReadWhere(
        string condition,
        ImmutableArray<object?> values,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            new Statement($"{Select} WHERE {condition} ORDER BY s.at, s.id", values),
            ReadMailbox,
            cancellation
        );

    private static Statement UpdateLinkStatement(SignInMailbox before, SignInMailbox after) =>
        Statement.Of(
            $"""
            UPDATE sign_in_address SET link = {after.LastRequestedLink!.SignInKeyId.Value}, link_requested = {after.LastRequestedLink.RequestedAt},
              link_page = {after.LastRequestedLink.ReturnPath}, mails = {JournalJson.Write(after.MailsCountedTowardsDailyLimit)}
            WHERE id = {before.Id.Value} AND state = 'confirmed' AND COALESCE(link, '') = {before.LastRequestedLink?.SignInKeyId.Value
                ?? ""}
              AND mails = {JournalJson.Write(before.MailsCountedTowardsDailyLimit)}
            """,
            Changed
        );

    private static SignInMailbox ReadMailbox(IRow row) =>
        new(
            new SignInAddressId(row.Text("id")),
            new PersonId(row.Text("person")),
            new OrganisationId(row.Text("organisation")),
            row.Text("address")
        )
        {
            State = Enum.Parse<SignInAddressState>(row.Text("state"), ignoreCase: true),
            Language = row.Text("language"),
            ProposingSession = new(row.Text("session")),
            ProposedOrConfirmedAt = row.Time("at"),
            LastRequestedLink = ReadLink(row),
            MailsCountedTowardsDailyLimit = JournalJson.Read<ImmutableArray<RateLimitedLinkMail>>(row.Text("mails")),
        };

    private static RequestedLink? ReadLink(IRow row)
    {
        if (row.IdOrNull<KeyId>("link") is not { } key)
        {
            return null;
        }

        var isSpent = row.TimeOrNull("link_spent") is not null;
        return new(key, row.Time("link_requested"), row.TextOrNull("link_page"), isSpent);
    }
}
