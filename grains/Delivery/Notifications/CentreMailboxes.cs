using NetworkBackend.Centres;
using NetworkBackend.Persons;

namespace NetworkBackend.Notifications;

/// <summary>
/// Reads which organisations get requests by e-mail, and which centres get them at their public address.
/// </summary>
internal sealed class CentreMailboxes(IReadModel readModel, MailQueue mails) : ISingleton
{
    public static Statement SaveStatement(OrganisationId centre, MailedTasks mailed) =>
        Statement.Of(
            $"""
            INSERT INTO centre_mail (centre, told) VALUES ({centre.Value}, {mailed.KnownTaskKeys})
            ON CONFLICT (centre) DO UPDATE SET told = excluded.told
            """
        );

    /// <summary>The public addresses of the centres that have staff, but nobody who gets notifications.</summary>
    public async Task<ImmutableArray<CentreMailbox>> ListForCentresWithoutNotifiedStaff(CancellationToken cancellation)
    {
        // Of the languages that the staff have chosen, MAX prefers Norwegian to English.
        var staffed = await readModel.Query(
            $"""
            SELECT c.id AS id, c.profile AS profile, m.told AS told, l.language AS language
            FROM centre_row c LEFT JOIN centre_mail m ON m.centre = c.id
              LEFT JOIN (SELECT organisation, MAX(language) AS language FROM attention GROUP BY organisation) l ON l.organisation = c.id
            WHERE c.closing IS NULL AND EXISTS (SELECT 1 FROM authority_row r WHERE r.organisation = c.id)
            """,
            ReadMailbox,
            cancellation
        );
        var notified = await OrganisationsWithNotifiedStaff(cancellation);
        return [.. staffed.Where(it => EmailAddress.IsPossible(it.EmailAddress)).ExceptBy(notified, it => it.Centre)];
    }

    /// <summary>
    /// The organisations that get notifications, or have a public address in use that accepts mail. An e-mail is of no
    /// use to a centre where nobody has ever signed in.
    /// </summary>
    public async Task<ImmutableArray<OrganisationId>> ReachableOrganisations(CancellationToken cancellation)
    {
        var mailboxes = await ListForCentresWithoutNotifiedStaff(cancellation);
        var troubles = await mails.TroublesByRecipient([.. mailboxes.Select(it => it.QueueRecipientKey)], cancellation);
        var working = mailboxes.Where(it => !troubles.ContainsKey(it.QueueRecipientKey));
        var answerable = working.Select(it => it.Centre).Intersect(await CentresWithAnySession(cancellation));
        return [.. await OrganisationsWithNotifiedStaff(cancellation), .. answerable];
    }

    /// <summary>A person whose last notification was given up does not count.</summary>
    public Task<ImmutableArray<(OrganisationId Organisation, PersonId Person, bool IsLeader)>> ListNotifiedStaff(
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"""
            SELECT a.organisation AS organisation, a.person AS person, r.role AS role
            FROM attention a JOIN authority_row r ON r.organisation = a.organisation AND r.person = a.person
            WHERE a.pace <> {MailFrequencyNames.NameOf(MailPace.Never)}
              AND NOT EXISTS (SELECT 1 FROM mail m WHERE m.recipient = a.organisation || '/' || a.person AND m.next IS NULL)
            """,
            row =>
                (
                    new OrganisationId(row.Text("organisation")),
                    new PersonId(row.Text("person")),
                    RoleName.Parse(row.Text("role")) == Role.Leader
                ),
            cancellation
        );

    /// <summary>Ended sessions count too, as in the operator's list of what each centre lacks.</summary>
    private Task<ImmutableArray<OrganisationId>> CentresWithAnySession(CancellationToken cancellation) =>
        readModel.Query(
            $"""
            SELECT c.id AS id FROM centre_row c
            WHERE EXISTS (SELECT 1 FROM key_row k WHERE k.organisation = c.id AND k.request LIKE '%"purpose":"session"%')
            """,
            row => new OrganisationId(row.Text("id")),
            cancellation
        );

    private async Task<IEnumerable<OrganisationId>> OrganisationsWithNotifiedStaff(CancellationToken cancellation)
    {
        var staff = await ListNotifiedStaff(cancellation);
        return staff.Select(it => it.Organisation).Distinct();
    }

    private static CentreMailbox ReadMailbox(IRow row)
    {
        var profile = JournalJson.Read<CentreProfile>(row.Text("profile"));
        var address = EmailAddress.Clean(profile.Contact?.Email ?? "");
        return new(
            new OrganisationId(row.Text("id")),
            address,
            row.TextOrNull("language") ?? "",
            new MailedTasks(row.TextOrNull("told") ?? "", IsPublicAddress: true)
        );
    }
}
