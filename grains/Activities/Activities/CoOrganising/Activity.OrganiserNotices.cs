using NetworkBackend.StaffTasks;

namespace NetworkBackend.Activities;

/// <summary>How events change what each organiser has yet to see.</summary>
internal sealed partial record Activity
{
    private Activity WithOrganisersNotified(
        ImmutableArray<OrganisationId> notifiedIds,
        TaskEventKind kind,
        OrganisationId? by
    ) =>
        this with
        {
            ChangeUnreadBy = [.. ChangeUnreadBy.Union(notifiedIds)],
            Notices = Notices.WithNotice(notifiedIds, kind, by),
        };

    private Activity WithOrganisersNotified(OrganisersTold told)
    {
        var kind = told switch
        {
            { HasNewTitle: true } => TaskEventKind.Renamed,
            { By: null } => TaskEventKind.Changed,
            _ => TaskEventKind.Declined,
        };
        return WithOrganisersNotified(told.Organisers, kind, told.By);
    }

    private Activity WithOrganisersNotified(ActivityReshaped reshaped)
    {
        if (reshaped.Told is not { } notifiedIds)
        {
            return this;
        }

        var declines = Notices.WithOnlyDeclines();
        var before = this with { ChangeUnreadBy = [.. declines.Recipients().Distinct()], Notices = declines };
        var kind = reshaped.To == ActivityShape.Cancelled ? TaskEventKind.Cancelled : TaskEventKind.Changed;
        return before.WithOrganisersNotified(notifiedIds, kind, reshaped.By);
    }

    private Activity WithChangesSeenBy(OrganisationId organiser) =>
        this with
        {
            ChangeUnreadBy = ChangeUnreadBy.Remove(organiser),
            Notices = Notices.WithoutNoticesTo(organiser),
        };

    /// <summary>A decline that was taken back before the owner saw it needs no notice.</summary>
    private Activity WithoutDeclineNoticeFrom(OrganisationId organisation)
    {
        var rest = Notices.WithoutDeclineOf(organisation);
        var wasOnlyNotice = rest.UnseenBy(Owner).IsEmpty && !Notices.UnseenBy(Owner).IsEmpty;
        return this with
        {
            ChangeUnreadBy = wasOnlyNotice ? ChangeUnreadBy.Remove(Owner) : ChangeUnreadBy,
            Notices = rest,
        };
    }
}
