using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Callers;
using NetworkBackend.Consultations;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;

namespace NetworkBackend.Waiting;

/// <summary>An organisation's tasks that come from networks.</summary>
internal sealed class NetworkTasks(IReadModel readModel, IGrainFactory grains, TimeProvider clock) : ISingleton
{
    /// <summary>The rest follows as these are read.</summary>
    private const long MostRemovals = 20;

    public async Task<IEnumerable<WaitingTask>> Of(Caller staff, OrganisationId organisation, CancellationToken cancellation) =>
    [
        .. await Memberships(organisation, cancellation),
        .. await RemovedUpdates(staff, organisation, cancellation),
        .. await RemovedActivities(organisation, cancellation),
        .. await RemovedOfferingsAndTexts(staff, organisation, cancellation),
    ];

    private async Task<IEnumerable<WaitingTask>> Memberships(OrganisationId organisation, CancellationToken cancellation)
    {
        var tasks = await readModel.Query(
            $"""
            SELECT n.id AS id, n.profile AS profile, m.state AS state, m.version AS version,
                (SELECT j.organisation FROM journal j
                 WHERE j.stream = 'membership/m:' || m.network || '/' || m.member AND j.version = m.version) AS inviter
            FROM membership_row m JOIN network_row n ON n.id = m.network
            WHERE m.member = {organisation.Value} AND (m.state = 'invited' OR (m.state = 'active' AND m.role = 'coordinator'
                AND EXISTS (SELECT 1 FROM membership_row a WHERE a.network = m.network AND a.state = 'applied')))
            """,
            TaskOf,
            cancellation);
        return tasks.OfType<WaitingTask>();
    }

    private WaitingTask? TaskOf(IRow row)
    {
        var profile = JournalJson.Read<NetworkProfile>(row.Text("profile"));
        var network = NetworkQueries.View(new(row.Text("id")), version: 0, profile, clock);
        if (network.IsClosed)
        {
            return null;
        }

        WaitingTask task = new(WaitingTypes.Application, profile.Name) { Network = network.Id };
        return row.Value<MembershipState>("state") == MembershipState.Invited
            ? task with { Type = WaitingTypes.Membership, Version = row.Long("version"), AskedBy = row.IdOrNull<OrganisationId>("inviter") }
            : task;
    }

    private async Task<IEnumerable<WaitingTask>> RemovedUpdates(Caller staff, OrganisationId owner, CancellationToken cancellation)
    {
        var ids = await readModel.Query(
            $"""
            SELECT update_id FROM update_label WHERE kind = {UpdateLabels.UnreadRemoval} AND value = {owner.Value}
            ORDER BY dated DESC LIMIT {MostRemovals}
            """,
            row => new UpdateId(row.Text("update_id")),
            cancellation);
        var updates = await Task.WhenAll(ids.Select(it => grains.Update(it).Get(staff, cancellation)));
        return from update in updates.Select(it => it.Value).OfType<UpdateView>()
               from text in update.Content.Texts.Take(1)
               select new WaitingTask(WaitingTypes.NetworkRemoved, text.Title, Update: update.Id);
    }

    private async Task<IEnumerable<WaitingTask>> RemovedOfferingsAndTexts(
        Caller staff, OrganisationId owner, CancellationToken cancellation)
    {
        var unread = await readModel.Query(
            $"""
            SELECT r.item AS item, r.network AS network, c.body AS reason
            FROM network_removal r JOIN content c ON c.stream = r.stream AND c.hash = r.reason_hash
            WHERE r.owner = {owner.Value} ORDER BY r.item, r.network LIMIT {MostRemovals}
            """,
            row => (Item: row.Text("item"), Removal: new NetworkRemoval(new(row.Text("network")), row.Text("reason"))),
            cancellation);

        // A task is named by its item, so a second network's reason waits until the first is read.
        return await Task.WhenAll(unread.DistinctBy(it => it.Item).Select(it => TaskOf(staff, it.Item, it.Removal, cancellation)));
    }

    private async Task<WaitingTask> TaskOf(Caller staff, string item, NetworkRemoval removal, CancellationToken cancellation)
    {
        WaitingTask task = new(WaitingTypes.NetworkRemoved, Title: "") { Removal = removal };
        if (OfferingId.TryFrom(item, out var offering))
        {
            var facts = (await grains.Offering(offering).Get(staff, cancellation)).Value?.Facts;
            return task with { Offering = offering, Title = facts?.Texts.FirstOrDefault()?.Title ?? "" };
        }

        ConsultationId consultation = new(item);
        var profile = (await grains.Consultation(consultation).Get(staff, cancellation)).Value?.Profile;
        return task with { Consultation = consultation, Title = profile?.Title ?? "", TextKind = profile?.Kind ?? default };
    }

    private Task<ImmutableArray<WaitingTask>> RemovedActivities(OrganisationId owner, CancellationToken cancellation) => readModel.Query(
        $"""
        SELECT a.id AS id, a.facts AS facts, a.revision AS revision FROM activity_label l JOIN activity_row a ON a.id = l.activity
        WHERE l.kind = {ActivityRows.RemovalLabel} AND l.value = {owner.Value} ORDER BY l.dated DESC LIMIT {MostRemovals}
        """,
        row => new WaitingTask(
            WaitingTypes.NetworkRemoved,
            JournalJson.Read<ActivityFacts>(row.Text("facts")).Profile.Title,
            Activity: new ActivityId(row.Text("id")),
            Version: row.Long("revision")),
        cancellation);
}
