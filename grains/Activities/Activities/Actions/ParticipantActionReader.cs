using NetworkBackend.Activities.Participants;

namespace NetworkBackend.Activities.Actions;

/// <summary>Looks up what <see cref="AllowedRegistrationActions"/> needs, and asks it.</summary>
internal sealed class ParticipantActionReader(
    ActivityRecorder activity,
    ParticipantLookup lookup,
    UnreachedOffers offers
)
{
    public async Task<ParticipantActions> Read(Caller by, ParticipantActionsQuery query, CancellationToken cancellation)
    {
        var managesAll = activity.ParticipantAccessFor(by) is { CanReadParticipants: true, SeeNamesRefusal: null };
        List<(RegistrationId Id, bool IsOwn)> managed = [];
        foreach (var id in query.Registrations)
        {
            if (managesAll)
            {
                managed.Add((id, IsOwn: false));
                continue;
            }

            var (registrant, refusal) = await lookup.FindForSeatAccess(by, id, cancellation);
            if (refusal is null)
            {
                managed.Add((id, registrant is not null && Registrar.IsOwn(by, registrant)));
            }
        }

        var waiting = await offers.FindWaitingForCall(managed.Select(it => it.Id), cancellation);
        AllowedRegistrationActions allowed = new(activity.State, by, query.Day, activity.Now);
        var registrations = managed.Select(it => new RegistrationActions(
            it.Id,
            allowed.For(it.Id, it.IsOwn, waiting.Contains(it.Id))
        ));
        return new([.. registrations], managesAll && allowed.ChecksInAddedPeople);
    }
}
