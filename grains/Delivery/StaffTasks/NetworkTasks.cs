using NetworkBackend.Activities;
using NetworkBackend.Consultations;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;

namespace NetworkBackend.StaffTasks;

/// <summary>An organisation's tasks that come from networks.</summary>
internal sealed class NetworkTasks(IReadModel readModel, IGrainFactory grains, TimeProvider clock) : ISingleton
{
    /// <summary>The rest follows as these are read.</summary>
    private const long MaxRemovals = 20;

    public async Task<IEnumerable<StaffTask>> ListFor(
        Caller staff,
        OrganisationId organisation,
        CancellationToken cancellation
    ) =>
        [
            .. await MembershipTasks(organisation, cancellation),
            .. await RemovalTasks(staff, organisation, cancellation),
        ];

    private async Task<IEnumerable<StaffTask>> MembershipTasks(
        OrganisationId organisation,
        CancellationToken cancellation
    )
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
            cancellation
        );
        return await Task.WhenAll(tasks.OfType<StaffTask>().Select(it => WithApplicants(it, cancellation)));
    }

    private async Task<StaffTask> WithApplicants(StaffTask task, CancellationToken cancellation)
    {
        if (task is not { Type: TaskTypes.Application, Network: { } network })
        {
            return task;
        }

        var applications = await readModel.Query(
            $"SELECT member FROM membership_row WHERE network = {network.Value} AND state = 'applied' ORDER BY member DESC",
            row => new TaskEvent(TaskEventKind.Other, new OrganisationId(row.Text("member"))),
            cancellation
        );
        return task with { Events = applications };
    }

    private StaffTask? TaskOf(IRow row)
    {
        var profile = JournalJson.Read<NetworkProfile>(row.Text("profile"));
        var network = NetworkQueries.ToView(new NetworkId(row.Text("id")), version: 0, profile, clock);
        if (network.IsClosed)
        {
            return null;
        }

        StaffTask task = new(TaskTypes.Application, profile.Name) { Network = network.Id };
        if (row.ReadEnum<MembershipState>("state") != MembershipState.Invited)
        {
            return task;
        }

        return task with
        {
            Type = TaskTypes.Membership,
            Version = row.Long("version"),
            AskedBy = row.IdOrNull<OrganisationId>("inviter"),
        };
    }

    private async Task<IEnumerable<StaffTask>> RemovalTasks(
        Caller staff,
        OrganisationId owner,
        CancellationToken cancellation
    )
    {
        var unread = await readModel.Query(
            $"""
            SELECT r.item AS item, r.network AS network, c.body AS reason
            FROM network_removal r LEFT JOIN content c ON c.stream = r.stream AND c.hash = r.reason_hash
            WHERE r.owner = {owner.Value} AND (c.hash IS NOT NULL OR r.reason_hash = '')
            ORDER BY r.item, r.network LIMIT {MaxRemovals}
            """,
            row =>
                (
                    Item: row.Text("item"),
                    Removal: new NetworkRemoval(new(row.Text("network")), row.TextOrNull("reason"))
                ),
            cancellation
        );

        // A task is named by its item, so a second network's reason waits until the first is read.
        return await Task.WhenAll(
            unread.DistinctBy(it => it.Item).Select(it => TaskOf(staff, it.Item, it.Removal, cancellation))
        );
    }

    private async Task<StaffTask> TaskOf(
        Caller staff,
        string item,
        NetworkRemoval removal,
        CancellationToken cancellation
    )
    {
        StaffTask task = new(TaskTypes.NetworkRemoved, Title: "") { Removal = removal };
        if (UpdateId.TryFrom(item, out var update))
        {
            var content = (await grains.Update(update).Get(staff, cancellation)).Value?.Content;
            return task with { Update = update, Title = content?.Texts.FirstOrDefault()?.Title ?? "" };
        }

        if (ActivityId.TryFrom(item, out var activity))
        {
            var view = (await grains.Activity(activity).Get(staff, cancellation)).Value;
            return task with
            {
                Activity = activity,
                Title = view?.Profile.Title ?? "",
                Version = view?.Revision,
                Removal = view?.Removals.FirstOrDefault(it => it.Network == removal.Network) ?? removal,
            };
        }

        if (OfferingId.TryFrom(item, out var offering))
        {
            var facts = (await grains.Offering(offering).Get(staff, cancellation)).Value?.Facts;
            return task with { Offering = offering, Title = facts?.Texts.FirstOrDefault()?.Title ?? "" };
        }

        ConsultationId consultation = new(item);
        var profile = (await grains.Consultation(consultation).Get(staff, cancellation)).Value?.Profile;
        return task with
        {
            Consultation = consultation,
            Title = profile?.Title ?? "",
            TextKind = profile?.Kind ?? default,
        };
    }
}
