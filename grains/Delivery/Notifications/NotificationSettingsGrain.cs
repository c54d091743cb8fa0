using NetworkBackend.Activities;
using NetworkBackend.Persons;
using Orleans.Concurrency;

namespace NetworkBackend.Notifications;

/// <summary>Stores which tasks people have seen, their language and their e-mail preferences.</summary>
[GrainType("attention"), StatelessWorker, Reentrant]
internal sealed class NotificationSettingsGrain(
    IReadModel readModel,
    IEventStore store,
    MailQueue mails,
    CentreMailboxes mailboxes,
    IMailSender mailSender,
    TimeProvider clock
) : Grain, INotificationSettings
{
    private static string NeverFrequencyName => MailFrequencyNames.NameOf(MailPace.Never);

    public async Task<ImmutableArray<string>> MarkTasksAsSeen(
        Caller by,
        OrganisationId organisation,
        ImmutableArray<string> things,
        CancellationToken cancellation
    )
    {
        if (by.Person is not { } person)
        {
            return [];
        }

        var rows = await readModel.Query(
            $"SELECT seen FROM attention WHERE person = {person.Value} AND organisation = {organisation.Value}",
            row => row.Text("seen"),
            cancellation
        );
        var seen = rows.SingleOrDefault() ?? "";
        var current = NameListColumn.Join(things);
        if (current != seen)
        {
            var remember = Statement.Of(
                $"""
                INSERT INTO attention (person, organisation, seen, pace, language, told) VALUES ({person.Value}, {organisation.Value}, {current}, {NeverFrequencyName}, {""}, {""})
                ON CONFLICT (person, organisation) DO UPDATE SET seen = excluded.seen
                """
            );
            await store.Write([remember], clock.Now(), cancellation);
        }

        return [.. things.Except(NameListColumn.Split(seen))];
    }

    public async Task<string?> GetLanguage(Caller by, CancellationToken cancellation)
    {
        if (by.Person is not { } person)
        {
            return null;
        }

        var languages = await readModel.Query(
            $"SELECT language FROM attention WHERE person = {person.Value} AND language <> '' ORDER BY organisation LIMIT 1",
            row => row.Text("language"),
            cancellation
        );
        return languages.FirstOrDefault();
    }

    public async Task SetLanguage(Caller by, string language, CancellationToken cancellation)
    {
        if (
            by is not { Person: { } person, Organisation: { } organisation }
            || await GetLanguage(by, cancellation) == language
        )
        {
            return;
        }

        var create = Statement.Of(
            $"""
            INSERT INTO attention (person, organisation, seen, pace, language, told)
            VALUES ({person.Value}, {organisation.Value}, {""}, {NeverFrequencyName}, {language}, {""})
            ON CONFLICT (person, organisation) DO NOTHING
            """
        );
        var everywhere = Statement.Of($"UPDATE attention SET language = {language} WHERE person = {person.Value}");
        await store.Write([create, everywhere], clock.Now(), cancellation);
    }

    public async Task<MailChoice> GetMailPreferences(
        Caller by,
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        MailChoice none = new(MailPace.Never, null, "", mailSender.IsConfigured);
        if (by.Person is not { } person)
        {
            return none;
        }

        var chosenChoices = await readModel.Query(
            $"""
            SELECT pace, address, language FROM attention
            WHERE person = {person.Value} AND organisation = {organisation.Value}
            """,
            row =>
                none with
                {
                    Pace = MailFrequencyNames.Parse(row.Text("pace")),
                    Address = row.TextOrNull("address"),
                    Language = row.Text("language"),
                },
            cancellation
        );
        var trouble = await mails.TroublesByRecipient([TaskMailer.RecipientKeyOf(organisation, person)], cancellation);
        return chosenChoices is [var choice] ? choice with { Trouble = trouble.Values.FirstOrDefault() } : none;
    }

    public async Task<Outcome<MailChoice>> SetMailPreferences(
        Caller by,
        OrganisationId organisation,
        MailChoice choice,
        CancellationToken cancellation
    )
    {
        if (by.Person is not { } person || !by.MayReadFor(organisation))
        {
            return PersonRefusals.NotOneself;
        }

        if (choice.Pace != MailPace.Never && !EmailAddress.IsPossible(choice.Address))
        {
            return NotificationRefusals.NoAddress;
        }

        var waiting = await GrainFactory.StaffTaskQueries.List(
            by,
            organisation,
            null,
            TaskMailer.MaxTasks,
            cancellation
        );
        var pace = MailFrequencyNames.NameOf(choice.Pace);
        MailedTasks nothing = new(KnownTaskKeys: "", IsPublicAddress: false);
        var told = nothing.WithTasksMarkedAsMailed(waiting.Succeeded ? waiting.Value : []).KnownTaskKeys;
        var remember = Statement.Of(
            $"""
            INSERT INTO attention (person, organisation, seen, pace, address, language, told)
            VALUES ({person.Value}, {organisation.Value}, {""}, {pace}, {choice.Address}, {choice.Language}, {told})
            ON CONFLICT (person, organisation) DO UPDATE SET pace = excluded.pace, address = excluded.address,
              language = excluded.language, told = excluded.told
            """
        ) with
        {
            IsErasure = true,
        };
        var forget = MailQueue.DeleteStatement(TaskMailer.RecipientKeyOf(organisation, person), TaskMailer.Type);
        await store.Write([remember, forget], clock.Now(), cancellation);
        return await GetMailPreferences(by, organisation, cancellation);
    }

    public async Task<ImmutableArray<UndeliveredMail>> ListUndeliveredMail(
        ImmutableArray<RegistrationId> among,
        CancellationToken cancellation
    )
    {
        var troubles = await mails.FindWorstTroubles([.. among.Select(it => it.Value)], cancellation);
        return
        [
            .. troubles.Select(it => new UndeliveredMail(new RegistrationId(it.RecipientKey), it.Trouble)
            {
                IsFollowedUp = it.IsFollowedUp,
            }),
        ];
    }

    public Task<ImmutableArray<ActivityId>> ListActivitiesWithFailedMail(
        OrganisationId organiser,
        CancellationToken cancellation
    ) => mails.ActivitiesWithUndeliveredMail(organiser, cancellation);

    public async Task<ImmutableArray<PersonId>> ListLeadersWithMail(
        Caller by,
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        if (!mailSender.IsConfigured || !by.MayReadFor(organisation))
        {
            return [];
        }

        var staff = await mailboxes.ListNotifiedStaff(cancellation);
        return [.. staff.Where(it => it.Organisation == organisation && it.IsLeader).Select(it => it.Person)];
    }

    public async Task<ImmutableArray<OrganisationId>> ListOrganisationsWithoutNotifiedStaff(
        ImmutableArray<OrganisationId> among,
        CancellationToken cancellation
    )
    {
        var staff = mailSender.IsConfigured ? await mailboxes.ListNotifiedStaff(cancellation) : [];
        return [.. among.Except(staff.Select(it => it.Organisation))];
    }

    public async Task<ImmutableArray<OrganisationId>> ListOrganisationsWithoutMailToLeaders(
        ImmutableArray<OrganisationId> among,
        CancellationToken cancellation
    )
    {
        var withoutMail = await ListOrganisationsWithoutMail(among, cancellation);
        var staff = await mailboxes.ListNotifiedStaff(cancellation);
        var withLeader = staff.Where(it => it.IsLeader).Select(it => it.Organisation);
        var withOthersOnly = staff.Select(it => it.Organisation).Except(withLeader);
        return [.. among.Intersect(withoutMail.Union(withOthersOnly))];
    }

    public async Task<ImmutableArray<OrganisationId>> ListOrganisationsWithoutMail(
        ImmutableArray<OrganisationId> among,
        CancellationToken cancellation
    ) => mailSender.IsConfigured ? [.. among.Except(await mailboxes.ReachableOrganisations(cancellation))] : among;

    /// <summary>Erases what is stored for somebody whose role in the organisation ends.</summary>
    public static Statement ErasePersonStatement(PersonId person, OrganisationId organisation) =>
        Statement.Of(
            $"DELETE FROM attention WHERE person = {person.Value} AND organisation = {organisation.Value}"
        ) with
        {
            IsErasure = true,
        };
}
