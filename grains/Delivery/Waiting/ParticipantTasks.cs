using NetworkBackend.Activities;
using NetworkBackend.Attention;
using NetworkBackend.Callers;
using NetworkBackend.Members;

namespace NetworkBackend.Waiting;

/// <summary>The tasks that keep what participants and visitors are told true.</summary>
internal sealed class ParticipantTasks(IGrainFactory grains, FollowUpRows followUps, IMailSender post, TimeProvider clock) : ISingleton
{
    public async Task<IEnumerable<WaitingTask>> Of(Caller by, OrganisationId centre, CancellationToken cancellation)
    {
        Caller editor = new(null, centre, Role.Editor, [], null);
        List<WaitingTask> tasks = [];
        foreach (var id in await followUps.Activities(centre, clock.GetUtcNow(), cancellation))
        {
            tasks.AddRange(await Of(id, editor, cancellation));
        }

        // Somebody who may not read the list could sign a person up, and learn from this task that they come.
        if (!ActivityViews.ReadsParticipants(by, [centre]))
        {
            tasks.RemoveAll(it => it.Type == WaitingTypes.Duplicate);
        }

        var unclear = await grains.AgendaQueries.Unclear(editor, centre, cancellation);
        if (unclear.Activities.Length + unclear.Offerings.Length > 0)
        {
            tasks.Add(new(WaitingTypes.Unclear, "Det som står på programmet") { EnglishTitle = "What you have coming up" });
        }

        return tasks;
    }

    private async Task<IEnumerable<WaitingTask>> Of(ActivityId id, Caller editor, CancellationToken cancellation)
    {
        var open = await grains.Activity(id).FollowUps(editor, post.IsOpen, cancellation);
        if (open.IsEmpty || (await grains.Activity(id).Get(editor, cancellation)).Value is not { } activity)
        {
            return [];
        }

        var starts = activity.Programme.Select(it => (DateTimeOffset?)it.Starts).Concat([activity.Starts, activity.MovedFrom]);
        var deadline = starts.Where(it => it > clock.GetUtcNow()).Min();
        var types = open.Select(it => it.Kind == FollowUpKind.Change ? WaitingTypes.Untold : WaitingTypes.Duplicate).Distinct();
        return types.Select(type => new WaitingTask(type, activity.Profile.Title, deadline, Activity: id)
        {
            EnglishTitle = activity.Profile.Language == "en" ? activity.Profile.Title : null,
        });
    }
}
