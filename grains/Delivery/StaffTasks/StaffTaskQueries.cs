using NetworkBackend.Centres;
using NetworkBackend.Consultations;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.StaffTasks;

/// <summary>
/// Collects an organisation's tasks from several lists. Their deadlines share no index, so each page reads all of them:
/// an organisation has tens of tasks, not thousands.
/// </summary>
[GrainType("waiting-queries"), StatelessWorker, Reentrant]
internal sealed class StaffTaskQueries(
    JointTextTasks jointTexts,
    UpdateTasks updates,
    ActivityTasks activities,
    ParticipantTasks participants,
    CentreTasks centres,
    NetworkTasks networks,
    ServerTroubleTasks serverTrouble
) : Grain, IStaffTaskQueries
{
    public async Task<Outcome<ImmutableArray<StaffTask>>> List(
        Caller by,
        OrganisationId centre,
        string? after,
        int limit,
        CancellationToken cancellation
    )
    {
        if (!by.MayReadFor(centre))
        {
            return CentreRefusals.NoticesOfOthers;
        }

        Caller staff = new(Person: null, centre, Role.Reader, Scopes: [], Key: null);
        var tasks = await Task.WhenAll(
            jointTexts.ListFor(staff, centre, cancellation),
            updates.ListFor(staff, centre, cancellation),
            activities.ListFor(staff, centre, cancellation),
            participants.ListFor(by, centre, cancellation),
            RestoreTasks.ListFor(GrainFactory, by, centre, cancellation),
            KeyTasks.ListFor(GrainFactory, by, centre, cancellation),
            centres.ListFor(staff, centre, cancellation),
            networks.ListFor(staff, centre, cancellation),
            serverTrouble.ListFor(by, centre, cancellation)
        );
        return tasks
            .SelectMany(it => it)
            .OrderBy(it => it.Place, StringComparer.Ordinal)
            .Where(it => string.CompareOrdinal(it.Place, after) > 0)
            .Take(limit)
            .Select(it => MayReadTitle(by, it) ? it : it with { Title = "", EnglishTitle = null, Removal = null })
            .ToImmutableArray();
    }

    private static bool MayReadTitle(Caller by, StaffTask task) =>
        task switch
        {
            { Update: not null } when !by.MayReadUpdates() => false,
            { Activity: not null } when !by.MayReadActivities() => false,
            { TextKind: JointTextKind.OpEd } => by.MayReadResponses(),
            _ => true,
        };
}
