using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities.Participants;

/// <summary>The participants whom organisers have to contact themselves.</summary>
internal sealed class ParticipantFollowUps(ActivityRecorder activity, ParticipantLookup lookup, FollowUpRows rows)
{
    public async Task<ImmutableArray<ParticipantFollowUp>> List(Caller by, bool hasMail, CancellationToken cancellation)
    {
        if (!activity.AccessOf(by).ReadsParticipants)
        {
            return [];
        }

        var stored = await rows.Of(activity.Id, hasMail, cancellation);
        var hidden = await lookup.BeforeJoining(by, cancellation);
        return activity.State.OpenAmong(stored.Where(it => !hidden.Contains(it.Id)), activity.Now);
    }

    public async Task<Refusal?> Complete(
        Command command,
        ParticipantFollowUp followUp,
        int changesSeen,
        CancellationToken cancellation
    )
    {
        var (_, _, refusal) = await lookup.ForDetails(command.By, followUp.Id, cancellation);
        if (refusal is not null)
        {
            return refusal;
        }

        var outcome = await activity.Record(
            command,
            it => it.CompleteFollowUp(command.By, followUp, changesSeen),
            AppendExtras.None,
            cancellation
        );
        return outcome.Refusal;
    }
}
