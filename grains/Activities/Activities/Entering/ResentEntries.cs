using NetworkBackend.Activities.Access;
using NetworkBackend.Activities.Participants;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Persons;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities.Entering;

/// <summary>
/// Participants whom an organisation sends again, usually with a corrected spreadsheet. The external id says who they
/// are, and the name proves it: the private link of a registration must never reach somebody else.
/// </summary>
internal sealed class ResentEntries(
    ActivityRecorder activity,
    Registrants registrants,
    ParticipantLookup lookup,
    ParticipantLinks links,
    IEventStore store
)
{
    /// <summary>The answer to a request that was carried out before; null if it was not.</summary>
    public async Task<Outcome<RegistrationView>?> Replay(Command command, CancellationToken cancellation)
    {
        if (activity.State.Seats.Find(registrants.Made(command)) is not { } made)
        {
            return null;
        }

        var fingerprint = registrants.WithoutNames(command).Fingerprint;
        if (await store.FindCommand(command.Id, cancellation) is { } first && first.Fingerprint != fingerprint)
        {
            return CommonRefusals.Mismatch;
        }

        // An earlier release can have carried it out, without a seat link.
        var who = await registrants.Of(made.Id, cancellation);
        if (who is not null && registrants.Links.Activate(who, LinkKind.Seat) is { Length: > 0 } activation)
        {
            await store.Write([.. activation], activity.Now, cancellation);
        }

        var code = registrants.Links.FirstCode(made.Id, LinkKind.Seat);
        var view = activity.Durable.View(made, who) with { PrivateCode = code };
        return new(view, Refusal: null, Position: 0, Replayed: true);
    }

    /// <summary>The registration with the same external id, corrected if necessary; null if there is none.</summary>
    public async Task<Outcome<RegistrationView>?> Match(
        Command command,
        PersonId person,
        NewRegistration sent,
        CancellationToken cancellation
    )
    {
        if (sent.Details!.ExternalId is null)
        {
            return null;
        }

        var seats = activity.State.Seats;
        var ofPerson = await registrants.Of(activity.Id, person, cancellation);
        var known = await registrants.Of(await lookup.WithinScopes(command.By, ofPerson, cancellation), cancellation);
        var earlier = known.Keys.Select(seats.Find).OfType<Registration>().OrderByDescending(it => it.Order).ToArray();

        // A key that only writes can have used the same id again, because it must not learn of the first use.
        var active = earlier
            .Where(it => it.State != RegistrationState.Cancelled)
            .OrderByDescending(it => IsSame(known[it.Id], sent))
            .ThenBy(it => it.RepeatOf is not null)
            .ThenBy(it => it.DuplicateOf is not null)
            .FirstOrDefault();
        if (active is null && sent.Again)
        {
            return null;
        }

        var registration = active ?? earlier.FirstOrDefault();
        if (registration is null)
        {
            return await MatchErased(command.By, person, sent, seats, cancellation);
        }

        var who = known[registration.Id];
        if (!IsSame(who, sent))
        {
            return OtherName(registration, who, sent);
        }

        return active is null
            ? activity.Durable.AlreadyThere(registration, who)
            : await Correct(command, active, who, sent, cancellation);
    }

    private async Task<Outcome<RegistrationView>?> MatchErased(
        Caller by,
        PersonId person,
        NewRegistration sent,
        Seats seats,
        CancellationToken cancellation
    )
    {
        var all = await registrants.Left(activity.Id, person, cancellation);
        var visible = await lookup.WithinScopes(by, all.Select(it => it.Registration), cancellation);
        var last = all.Where(it => visible.Contains(it.Registration)).MaxBy(it => seats.Find(it.Registration)?.Order);
        if (last is null || seats.Find(last.Registration) is not { } erased)
        {
            return null;
        }

        return last.Name is null || last.Name == registrants.NameOf(sent.Details!.Name!)
            ? activity.Durable.AlreadyThere(erased, who: null)
            : activity.Durable.Refused(ActivityRefusals.OtherName, erased, who: null);
    }

    /// <summary>A corrected spelling needs the same e-mail address or telephone number as before.</summary>
    private bool IsSame(Registrant who, NewRegistration sent) =>
        registrants.IsNamed(who, sent.Details!.Name!)
        || (HasSameContact(who, sent) && Contact.IsRespelled(who.Details!.Name!, sent.Details.Name!));

    private bool HasSameContact(Registrant who, NewRegistration sent) =>
        who.Sent is { } before && registrants.Sent(sent).IsReachedLike(before);

    /// <summary>Refuses another name. A new surname alone is no sign that the ids of other rows have moved.</summary>
    private Outcome<RegistrationView> OtherName(Registration registration, Registrant who, NewRegistration sent)
    {
        var refused = activity.Durable.Refused(ActivityRefusals.OtherName, registration, who);
        var isRenamed = HasSameContact(who, sent) && Contact.HasSameFirstName(who.Details!.Name!, sent.Details!.Name!);
        return refused with { Value = refused.Value! with { HasOtherId = !isRenamed } };
    }

    /// <summary>Corrects what the organisation changed since it last sent this participant.</summary>
    private async Task<Outcome<RegistrationView>> Correct(
        Command command,
        Registration registration,
        Registrant who,
        NewRegistration sent,
        CancellationToken cancellation
    )
    {
        var before = who.Sent;
        var after = registrants.Sent(sent).After(before, sent);
        if (before == after)
        {
            return activity.Durable.AlreadyThere(registration, who);
        }

        if (sent.IdsMoved)
        {
            return activity.Durable.Refused(ActivityRefusals.IdsMoved, registration, who);
        }

        // The seats first: if they are refused, the same row is corrected next time.
        if (await CorrectSeat(command, registration, before, after, sent, cancellation) is { } refusal)
        {
            return activity.Durable.Refused(refusal, activity.State.Seats.Find(registration.Id)!, who);
        }

        var newOrganisation = before?.Organisation == after.Organisation ? null : sent.Organisation;
        var corrected = who with
        {
            Details = DetailsEdits.Apply(who.Details!, DetailsEdits.ChangedSince(before, after, sent.Details!)),
            Organisation = newOrganisation ?? who.Organisation,
        };
        var remember = Registrants.Resent(registration.Id, corrected.Organisation, after);
        var outcome = await links.Store(command, new(who, corrected, [remember]), cancellation);
        return outcome.Select(it => it with { WasThere = true });
    }

    private async Task<Refusal?> CorrectSeat(
        Command command,
        Registration registration,
        SentParticipant? before,
        SentParticipant after,
        NewRegistration sent,
        CancellationToken cancellation
    )
    {
        // Registrations of earlier releases do not know what was sent. Their seats stay as they are.
        if (before is null)
        {
            return null;
        }

        if (before.ShareOf != after.ShareOf && registration.ShareOf != sent.ShareOf)
        {
            return ActivityRefusals.AlreadyRegistered;
        }

        Refusal? refusal = null;
        if (before.Mode != after.Mode)
        {
            refusal = await RecordStep("mode", it => it.Choose(registration.Id, sent.Mode, activity.Now));
        }

        if (refusal is null && before.Party != after.Party)
        {
            refusal = await RecordStep("party", it => it.Resize(registration.Id, sent.Party, activity.Now));
        }

        return refusal;

        async Task<Refusal?> RecordStep(string name, Func<Activity, Decision<ActivityEvent>> decide)
        {
            var step = registrants.WithoutNames(command) with { Id = $"{command.Id}/{name}" };
            return (await activity.Record(step, decide, AppendExtras.None, cancellation)).Refusal;
        }
    }
}
