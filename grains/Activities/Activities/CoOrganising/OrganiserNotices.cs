using NetworkBackend.StaffTasks;

namespace NetworkBackend.Activities;

/// <summary>Something that one organiser has not noted yet.</summary>
internal sealed record OrganiserNotice(OrganisationId Recipient, TaskEvent Event);

/// <summary>Who has changed an activity or declined it, as far as its organisers have not noted that. Pure.</summary>
/// <param name="Count">How many events there have been, which numbers the next one.</param>
/// <param name="Unseen">The notices, oldest first.</param>
internal sealed record OrganiserNotices(int Count, ImmutableArray<OrganiserNotice> Unseen)
{
    public static OrganiserNotices None { get; } = new(Count: 0, Unseen: []);

    public IEnumerable<OrganisationId> Recipients() => Unseen.Select(it => it.Recipient);

    public ImmutableArray<TaskEvent> UnseenBy(OrganisationId? organiser) =>
        [.. Unseen.Where(it => it.Recipient == organiser).Select(it => it.Event)];

    /// <summary>Adds an event, which replaces the same organisation's earlier one of its kind.</summary>
    public OrganiserNotices WithNotice(
        ImmutableArray<OrganisationId> recipients,
        TaskEventKind kind,
        OrganisationId? from
    )
    {
        TaskEvent taskEvent = new(kind, from, Count + 1);
        var keptNotices = Unseen.RemoveAll(it =>
            recipients.Contains(it.Recipient) && it.Event.Kind == kind && it.Event.From == from
        );
        return new OrganiserNotices(
            Count + 1,
            [.. keptNotices, .. recipients.Select(it => new OrganiserNotice(it, taskEvent))]
        );
    }

    /// <summary>A new format or state outdates the earlier changes, but not a decline.</summary>
    public OrganiserNotices WithOnlyDeclines() => Without(it => it.Event.Kind != TaskEventKind.Declined);

    public OrganiserNotices WithoutDeclineOf(OrganisationId organisation) =>
        Without(it => it.Event.Kind == TaskEventKind.Declined && it.Event.From == organisation);

    public OrganiserNotices WithoutNoticesTo(OrganisationId organiser) => Without(it => it.Recipient == organiser);

    private OrganiserNotices Without(Predicate<OrganiserNotice> isDropped) =>
        this with
        {
            Unseen = Unseen.RemoveAll(isDropped),
        };
}
