using NetworkBackend.Activities.Access;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities.Participants;

/// <summary>Corrects and erases a participant's details, for the person or for staff.</summary>
internal sealed class ParticipantCorrections(
    ActivityRecorder activity,
    Registrants registrants,
    ParticipantLookup lookup,
    ParticipantLinks links,
    IEventStore store
)
{
    public async Task<Outcome<RegistrationView>> Correct(
        Command command,
        RegistrationId id,
        RegistrantDetails sent,
        int? party,
        CancellationToken cancellation
    )
    {
        var (who, isOwn, refusal) = await lookup.ForDetails(command.By, id, cancellation);
        if (who is not { IsEntered: true })
        {
            return refusal ?? ActivityRefusals.NotEntered;
        }

        if (who.LinkOf(command.By) == LinkKind.Seat)
        {
            return ActivityRefusals.SeatOnly;
        }

        if (isOwn)
        {
            sent = DetailsEdits.KeepingUnseen(sent, registrants.ForOwnLink(who).Details!);
        }

        var corrected = who with { Details = DetailsEdits.Apply(who.Details!, sent) };
        if (DetailsEdits.Check(who.Details!, corrected.Details, isOwn) is { } invalid)
        {
            return invalid;
        }

        var outcome = await links.Store(command, new(who, corrected, Statements: [], party), cancellation);
        var access = activity.AccessOf(command.By);
        return access.ReadsParticipants ? outcome : outcome.Select(it => access.WithOnly(sent, it));
    }

    public async Task<Outcome<RegistrationView>> Erase(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    )
    {
        var (who, isOwn, refusal) = await lookup.ForDetails(command.By, id, cancellation);
        if (refusal is not null || (!isOwn && who is { IsEntered: false }))
        {
            return refusal ?? ActivityRefusals.NotEntered;
        }

        // Somebody else can have made the first sign-up, or a concealed repeat of an earlier release. Only organisers
        // can tell that all are one person's.
        var isWholePerson = !isOwn && activity.AccessOf(command.By).ReadsParticipants;
        var repeats = activity.State.Seats.RepeatsOf(id).Where(it => isWholePerson || !it.IsConcealed);
        var forget = Registrants.Forget([id, .. repeats.Select(it => it.Id)]);
        var recorded = isOwn ? registrants.Anonymised(command) : command;
        var cancelled = await activity.Record(
            recorded,
            it => it.Cancel(id, isOwn, activity.Now),
            new([], forget),
            cancellation
        );
        if (cancelled.Refusal == ActivityRefusals.CountsStay)
        {
            // Attendance stays in the counts, anonymously.
            await store.Write(forget, activity.Now, cancellation);
        }
        else if (!cancelled.Succeeded)
        {
            return cancelled.Refusal;
        }

        return activity.Durable.View(id);
    }
}
