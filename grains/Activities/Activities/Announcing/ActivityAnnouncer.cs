using NetworkBackend.Agendas;
using NetworkBackend.Centres;
using NetworkBackend.Networks;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>Gathers what an activity asks of its announcement, and sends that as one command.</summary>
internal sealed class ActivityAnnouncer(
    IGrainFactory grains,
    IEventStore store,
    AgendaSourcesCopy agenda,
    AnnouncementLog log,
    TimeProvider clock
) : ISingleton
{
    /// <summary>Delivers the message of a version, with the activity as it is now.</summary>
    public async Task DeliverAnnouncement(
        ActivityId id,
        IJournal<Activity, ActivityEvent> journal,
        long version,
        AnnounceActivityMessage message
    )
    {
        var activity = journal.LastCommit.State;
        var command = AnnouncementLog.CommandForSource(id.Value, $"{version}");
        var text = await ComposeText(journal.Stream, activity, await DaysInDoubt(activity));
        Announcement wantedAnnouncement = new(activity.Owner, text)
        {
            State = UpdateState.Published,
            Labels = await LoadLabelsOwnerMayUse(activity),
            Dropped = message.Dropped ?? await LoadDroppedLabels(journal),
            RemovedFrom = [.. activity.Networks.Removals.Select(it => it.Network)],
            Parties = [.. activity.PubliclyShownOrganisers],
            Members = [.. activity.PubliclyShownOrganisers.Except(activity.OrganisingCentres)],
            Joined = message.Joined,
            Left = message.Left,
            ReplacesEdits = true,
            ErasesEarlier = message.ErasesEarlier,
            ErasedBy = message.ErasesEarlier ? await log.FindEraser(journal.Stream, version, activity.Owner) : null,
        };

        // It can have been unlisted and listed again since the last delivery.
        var reason = new AnnouncementWords(text.Language).IsUnlisted;
        foreach (var earlier in ActivityAnnouncement.IdsFor(id, activity).SkipLast(1))
        {
            await SendAnnouncementToUpdate(
                command,
                earlier,
                wantedAnnouncement with
                {
                    State = UpdateState.Withdrawn,
                    Reason = reason,
                }
            );
            wantedAnnouncement = await InheritWithdrawals(wantedAnnouncement, earlier);
        }

        if (activity.IsListed)
        {
            await SendAnnouncementToUpdate(
                command,
                ActivityAnnouncement.IdFor(id, activity.TimesUnlisted),
                wantedAnnouncement
            );
        }
    }

    /// <summary>Renews only the text. An edit stays, unless changed days mean that people have to ring first.</summary>
    public async Task RefreshAnnouncementText(
        ActivityId id,
        IJournal<Activity, ActivityEvent> journal,
        bool haveDaysChanged
    )
    {
        var activity = journal.LastCommit.State;
        if (!activity.IsAnnounced || !activity.IsListed)
        {
            return;
        }

        // Names change without a new version of the activity, and a repetition changes nothing.
        var command = AnnouncementLog.CommandForSource(id.Value, $"{Guid.NewGuid():N}");
        var inDoubt = await DaysInDoubt(activity);
        Announcement wantedAnnouncement = new(activity.Owner, await ComposeText(journal.Stream, activity, inDoubt))
        {
            ReplacesEdits = haveDaysChanged && inDoubt.Length > 0,
        };

        await SendAnnouncementToUpdate(
            command,
            ActivityAnnouncement.IdFor(id, activity.TimesUnlisted),
            wantedAnnouncement
        );
    }

    private static async Task<SourceLabels> LoadDroppedLabels(IJournal<Activity, ActivityEvent> journal)
    {
        var labels = SourceLabels.None;
        await foreach (var (_, activity) in journal.ReadHistory(CancellationToken.None))
        {
            labels = labels.Union(AnnounceActivityMessage.LabelsOf(activity));
        }

        return labels.Except(AnnounceActivityMessage.LabelsOf(journal.LastCommit.State));
    }

    private Task SendAnnouncementToUpdate(Command command, UpdateId update, Announcement wantedAnnouncement) =>
        grains
            .Update(update)
            .SyncWithAnnouncedItem(command.Step(update.Value), wantedAnnouncement, CancellationToken.None);

    /// <summary>A withdrawal from an earlier announcement also holds for the next one.</summary>
    private async Task<Announcement> InheritWithdrawals(Announcement wantedAnnouncement, UpdateId earlier)
    {
        if (await log.IsWithdrawnByStaff(earlier, CancellationToken.None))
        {
            wantedAnnouncement = wantedAnnouncement with { State = UpdateState.Unknown };
        }

        var update = (await grains.Update(earlier).Get(Caller.System, CancellationToken.None)).Value;
        var refusing = (update?.Centres ?? []).Where(it => it.Consent == ConsentState.Withdrawn).Select(it => it.Id);
        return wantedAnnouncement with
        {
            Parties = wantedAnnouncement.Parties.RemoveRange(refusing.Except(wantedAnnouncement.Joined)),
            RemovedFrom = [.. wantedAnnouncement.RemovedFrom.Union((update?.Removals ?? []).Select(it => it.Network))],
        };
    }

    /// <summary>An announcement enters a network only if its owner may publish there.</summary>
    private async Task<SourceLabels> LoadLabelsOwnerMayUse(Activity activity)
    {
        var labels = AnnounceActivityMessage.LabelsOf(activity);
        if (activity.IsOwnedByMember || labels.Networks.IsEmpty)
        {
            return labels;
        }

        var standings = await grains.NetworkQueries.ListStandings(
            labels.Networks,
            activity.Owner,
            CancellationToken.None
        );
        var open = standings.Where(it =>
            PostingRule.PermissionFor(it, isCentre: true, isNews: true) == PostingPermission.Allowed
        );
        return labels with { Networks = [.. open.Select(it => it.Id)] };
    }

    /// <summary>A calendar's doubt is left out, because nothing renews the announcement when it ends.</summary>
    private async Task<DateOnly[]> DaysInDoubt(Activity activity)
    {
        var sources = await agenda.CurrentDirectory(CancellationToken.None);
        var placed = activity.ToPlacedActivity(sources.Venues);
        return [.. ActivityOccurrences.DaysInDoubt(placed, clock.Now()).Select(it => it.Day)];
    }

    private async Task<UpdateText> ComposeText(string stream, Activity activity, DateOnly[] inDoubt)
    {
        string? reason = null;
        if (activity is { LastFormatChangeEffects: not null, ReasonHash: { } hash })
        {
            reason = (await store.ReadTexts(stream, [hash], CancellationToken.None)).GetValueOrDefault(hash)?.Body;
        }

        string? house = null;
        if (activity.Facts!.Profile.Location?.Centre is { } centre)
        {
            house = (await grains.NamesOf([centre], CancellationToken.None))[0];
        }

        var organisers = await grains.NamesOf(activity.PubliclyShownOrganisers, CancellationToken.None);
        return ActivityAnnouncement.Compose(activity, organisers, reason, house, inDoubt);
    }
}
