using NetworkBackend.Activities.Access;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Persons;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities;

/// <summary>
/// Participants whom an organisation sends again, usually with a corrected spreadsheet. The external id says who they are, and the name proves it: the private
/// link of a registration must never reach somebody else.
/// </summary>
internal sealed partial class ActivityGrain
{
    /// <summary>The answer to a request that was carried out before; null if it was not.</summary>
    private async Task<Outcome<RegistrationView>?> Answered(Command command, CancellationToken cancellation)
    {
        if (Journal.Durable.State.Seats.Find(registrants.Made(command)) is not { } made)
        {
            return null;
        }

        if (await store.FindCommand(command.Id, cancellation) is { } first && first.Fingerprint != registrants.WithoutNames(command).Fingerprint)
        {
            return CommonRefusals.Mismatch;
        }

        // An earlier release can have carried it out, without a seat link.
        var who = await registrants.Of(made.Id, cancellation);
        if (who is not null && registrants.Links.Activate(who, LinkKind.Seat) is { Length: > 0 } activation)
        {
            await store.Write([.. activation], Clock.Now(), cancellation);
        }

        return new(View(Journal.Durable, made, who) with { PrivateCode = registrants.Links.FirstCode(made.Id, LinkKind.Seat) }, null, 0, true);
    }

    /// <summary>The registration that the organisation sent before with the same external id, corrected if necessary; null if there is none.</summary>
    private async Task<Outcome<RegistrationView>?> There(Command command, PersonId person, NewRegistration sent, CancellationToken cancellation)
    {
        var seats = Journal.Durable.State.Seats;
        if (sent.Details!.ExternalId is null)
        {
            return null;
        }

        var known = await registrants.Of(await WithinScopes(command.By, await registrants.Of(Id, person, cancellation), cancellation), cancellation);
        var earlier = known.Keys.Select(seats.Find).OfType<Registration>().OrderByDescending(it => it.Order).ToArray();

        // A key that only writes can have used the same id again, because it must not learn of the first use.
        var open = earlier.Where(it => it.State != RegistrationState.Cancelled)
            .OrderByDescending(it => IsSame(known[it.Id], sent)).ThenBy(it => it.RepeatOf is not null).ThenBy(it => it.DuplicateOf is not null);
        if (open.FirstOrDefault() is { } there)
        {
            var who = known[there.Id];
            return IsSame(who, sent) ? await Corrected(command, there, who, sent, cancellation) : OtherName(there, who, sent);
        }

        if (sent.Again)
        {
            return null;
        }

        if (earlier is [var cancelled, ..])
        {
            var who = known[cancelled.Id];
            return IsSame(who, sent) ? View(Journal.Durable, cancelled, who) with { WasThere = true } : OtherName(cancelled, who, sent);
        }

        var gone = await registrants.Left(Id, person, cancellation);
        var visible = await WithinScopes(command.By, gone.Select(it => it.Registration), cancellation);
        return gone.Where(it => visible.Contains(it.Registration)).MaxBy(it => seats.Find(it.Registration)?.Order) is not { } left
            || seats.Find(left.Registration) is not { } erased ? null
            : left.Name is null || left.Name == registrants.NameOf(sent.Details.Name!) ? View(Journal.Durable, erased) with { WasThere = true }
            : Refused(ActivityRefusals.OtherName, erased, null);
    }

    /// <summary>
    /// The external id says who somebody is, and the name proves it. A corrected spelling needs the same e-mail address or telephone number as before, too.
    /// </summary>
    private bool IsSame(Registrant who, NewRegistration sent) => registrants.IsNamed(who, sent.Details!.Name!)
        || (who.Sent is { } before && registrants.Sent(sent).IsReachedLike(before) && Contact.IsRespelled(who.Details!.Name!, sent.Details.Name!));

    /// <summary>Refuses a row with another name. Somebody who only has a new surname is no sign that the ids of other rows have moved.</summary>
    private Outcome<RegistrationView> OtherName(Registration there, Registrant who, NewRegistration sent)
    {
        var refused = Refused(ActivityRefusals.OtherName, there, who);
        var isRenamed = who.Sent is { } before && registrants.Sent(sent).IsReachedLike(before)
            && Contact.HasSameFirstName(who.Details!.Name!, sent.Details!.Name!);
        return refused with { Value = refused.Value! with { HasOtherId = !isRenamed } };
    }

    /// <summary>Corrects what the organisation changed since it last sent this participant.</summary>
    private async Task<Outcome<RegistrationView>> Corrected(
        Command command, Registration there, Registrant who, NewRegistration sent, CancellationToken cancellation)
    {
        var (before, now, was, to) = (who.Sent, registrants.Sent(sent).After(who.Sent, sent), who.Details!, sent.Details!);
        if (before == now)
        {
            return View(Journal.Durable, there, who) with { WasThere = true };
        }

        if (sent.IdsMoved)
        {
            return Refused(ActivityRefusals.IdsMoved, there, who);
        }

        // Registrations of earlier releases do not know what was sent. Their seats stay as they are.
        var then = new RegistrantDetails(
            before is null || before.Name == now.Name ? was.Name : to.Name,
            before?.Email == now.Email ? was.Email : Corrected(was.Email, to.Email),
            before?.Phone == now.Phone ? was.Phone : Corrected(was.Phone, to.Phone),
            before?.Note == now.Note ? was.Note : Corrected(was.Note, to.Note),
            was.ExternalId)
        {
            Answers = Corrected(was.Answers, to.Answers is not { } answers ? null : new(
                before?.Food == now.Food ? null : answers.Food, before?.Overnight == now.Overnight ? null : answers.Overnight,
                before?.Transport == now.Transport ? null : answers.Transport)),
        };
        var organisation = before?.Organisation == now.Organisation ? who.Organisation : sent.Organisation ?? who.Organisation;

        // The seats first: if they are refused, the same row is corrected next time.
        if (before is not null && (before.Mode, before.Party, before.ShareOf) != (now.Mode, now.Party, now.ShareOf)
            && await SeatCorrected(command, there, before, now, sent, cancellation) is { } refusal)
        {
            return Refused(refusal, Journal.Durable.State.Seats.Find(there.Id)!, who);
        }

        var corrected = who with { Details = then, Organisation = organisation };
        var stored = await StoreCorrection(command, who, corrected, [Registrants.Resent(there.Id, organisation, now)], cancellation);
        return stored.Select(it => it with { WasThere = true });
    }

    private async Task<Refusal?> SeatCorrected(
        Command command, Registration there, SentParticipant before, SentParticipant now, NewRegistration sent, CancellationToken cancellation)
    {
        if (before.ShareOf != now.ShareOf && there.ShareOf != sent.ShareOf)
        {
            return ActivityRefusals.AlreadyRegistered;
        }

        var anonymous = registrants.WithoutNames(command);
        var mode = before.Mode == now.Mode ? null
            : (await Record(
                anonymous with { Id = $"{command.Id}/mode" }, it => it.Choose(there.Id, sent.Mode, Clock.Now()), AppendExtras.None, cancellation)).Refusal;
        return mode ?? (before.Party == now.Party ? null
            : (await Record(
                anonymous with { Id = $"{command.Id}/party" }, it => it.Resize(there.Id, sent.Party, Clock.Now()), AppendExtras.None, cancellation)).Refusal);
    }

    /// <summary>A refusal with the registration that it is about.</summary>
    private Outcome<RegistrationView> Refused(Refusal refusal, Registration there, Registrant? who) =>
        new(View(Journal.Durable, there, who) with
        {
            HasOtherId = refusal == ActivityRefusals.OtherName || refusal == ActivityRefusals.OtherId || refusal == ActivityRefusals.IdsMoved,
        }, refusal, 0, false);
}
