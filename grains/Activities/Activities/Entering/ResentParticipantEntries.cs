using NetworkBackend.Activities.Access;
using NetworkBackend.Activities.Participants;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Persons;

namespace NetworkBackend.Activities.Entering;

/// <summary>
/// Participants whom an organisation sends again, usually with a corrected spreadsheet. The external id says who they
/// are, and the name proves it: the private link of a registration must never reach somebody else.
/// </summary>
internal sealed class ResentParticipantEntries(
    ActivityRecorder activity,
    Registrants registrants,
    ParticipantLookup lookup,
    ParticipantLinks links,
    IEventStore store
)
{
    /// <summary>The answer to a request that was carried out before; null if it was not.</summary>
    public async Task<Outcome<RegistrationView>?> ReplayEarlierResult(Command command, CancellationToken cancellation)
    {
        if (activity.State.Seats.FindRegistration(registrants.Pseudonyms.DeriveRegistrationId(command)) is not { } made)
        {
            return null;
        }

        var fingerprint = registrants.Pseudonyms.WithDigestedFingerprint(command).Fingerprint;
        if (await store.FindCommand(command.Id, cancellation) is { } first && first.Fingerprint != fingerprint)
        {
            return CommonRefusals.Mismatch;
        }

        // An earlier release can have carried it out, without a seat link.
        var who = await registrants.Find(made.Id, cancellation);
        if (
            who is not null
            && registrants.LinkCodes.StatementsToActivateCode(who, PrivateLinkKind.Seat) is { Length: > 0 } activation
        )
        {
            await store.Write([.. activation], activity.Now, cancellation);
        }

        var code = registrants.LinkCodes.InitialCode(made.Id, PrivateLinkKind.Seat);
        var view = activity.CommittedStateWithVersion.ToView(made, who) with { PrivateCode = code };
        return new(view, Refusal: null, Position: 0, Replayed: true);
    }

    /// <summary>The registration with the same external id, corrected if necessary; null if there is none.</summary>
    public async Task<Outcome<RegistrationView>?> FindAndCorrectByExternalId(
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
        var ofPerson = await registrants.Find(activity.Id, person, cancellation);
        var known = await registrants.Find(
            await lookup.FilterByKeyScopes(command.By, ofPerson, cancellation),
            cancellation
        );
        var earlier = known
            .Keys.Select(seats.FindRegistration)
            .OfType<Registration>()
            .OrderByDescending(it => it.Order)
            .ToArray();

        // A key that only writes can have used the same id again, because it must not learn of the first use.
        var active = earlier
            .Where(it => it.State != RegistrationState.Cancelled)
            .OrderByDescending(it => IsSamePerson(known[it.Id], sent))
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
            return await AnswerIfParticipantWasErased(command.By, person, sent, seats, cancellation);
        }

        var who = known[registration.Id];
        if (!IsSamePerson(who, sent))
        {
            return RefuseOtherName(registration, who, sent);
        }

        return active is null
            ? activity.CommittedStateWithVersion.AlreadyRegisteredOutcome(registration, who)
            : await ApplyResentChanges(command, active, who, sent, cancellation);
    }

    private async Task<Outcome<RegistrationView>?> AnswerIfParticipantWasErased(
        Caller by,
        PersonId person,
        NewRegistration sent,
        Seats seats,
        CancellationToken cancellation
    )
    {
        var all = await registrants.FindErased(activity.Id, person, cancellation);
        var visible = await lookup.FilterByKeyScopes(by, all.Select(it => it.Registration), cancellation);
        var last = all.Where(it => visible.Contains(it.Registration))
            .MaxBy(it => seats.FindRegistration(it.Registration)?.Order);
        if (last is null || seats.FindRegistration(last.Registration) is not { } erased)
        {
            return null;
        }

        return last.NameDigest is null || last.NameDigest == registrants.Pseudonyms.NameDigest(sent.Details!.Name!)
            ? activity.CommittedStateWithVersion.AlreadyRegisteredOutcome(erased, who: null)
            : activity.CommittedStateWithVersion.RefusalWithExistingRegistration(
                ActivityRefusals.OtherName,
                erased,
                who: null
            );
    }

    /// <summary>A corrected spelling needs the same e-mail address or telephone number as before.</summary>
    private bool IsSamePerson(Registrant who, NewRegistration sent) =>
        registrants.Pseudonyms.HasOrHadName(who, sent.Details!.Name!)
        || (HasSameContact(who, sent) && ContactComparison.AreSpellingVariants(who.Details!.Name!, sent.Details.Name!));

    private bool HasSameContact(Registrant who, NewRegistration sent) =>
        who.LastSentDigests is { } before && registrants.Pseudonyms.DigestSentFields(sent).HasSameEmailOrPhone(before);

    /// <summary>Refuses another name. A new surname alone is no sign that the ids of other rows have moved.</summary>
    private Outcome<RegistrationView> RefuseOtherName(Registration registration, Registrant who, NewRegistration sent)
    {
        var refused = activity.CommittedStateWithVersion.RefusalWithExistingRegistration(
            ActivityRefusals.OtherName,
            registration,
            who
        );
        var isRenamed =
            HasSameContact(who, sent) && ContactComparison.HasSameFirstName(who.Details!.Name!, sent.Details!.Name!);
        return refused with { Value = refused.Value! with { HasOtherId = !isRenamed } };
    }

    /// <summary>Corrects what the organisation changed since it last sent this participant.</summary>
    private async Task<Outcome<RegistrationView>> ApplyResentChanges(
        Command command,
        Registration registration,
        Registrant who,
        NewRegistration sent,
        CancellationToken cancellation
    )
    {
        var before = who.LastSentDigests;
        var after = registrants.Pseudonyms.DigestSentFields(sent).FillOmittedFrom(before, sent);
        if (before == after)
        {
            return activity.CommittedStateWithVersion.AlreadyRegisteredOutcome(registration, who);
        }

        if (sent.IdsMoved)
        {
            return activity.CommittedStateWithVersion.RefusalWithExistingRegistration(
                ActivityRefusals.IdsMoved,
                registration,
                who
            );
        }

        // The seats first: if they are refused, the same row is corrected next time.
        if (await CorrectModeAndPartySize(command, registration, before, after, sent, cancellation) is { } refusal)
        {
            return activity.CommittedStateWithVersion.RefusalWithExistingRegistration(
                refusal,
                activity.State.Seats.FindRegistration(registration.Id)!,
                who
            );
        }

        var newOrganisation = before?.Organisation == after.Organisation ? null : sent.Organisation;
        var corrected = who with
        {
            Details = RegistrantDetailsEdits.MergeSentIntoStored(
                who.Details!,
                RegistrantDetailsEdits.FieldsChangedSince(before, after, sent.Details!)
            ),
            Organisation = newOrganisation ?? who.Organisation,
        };
        var remember = RegistrantRows.UpdateLastSentStatement(registration.Id, corrected.Organisation, after);
        var outcome = await links.StoreCorrectionAndRenewLinks(
            command,
            new RegistrantCorrection(who, corrected, [remember]),
            cancellation
        );
        return outcome.Select(it => it with { WasThere = true });
    }

    private async Task<Refusal?> CorrectModeAndPartySize(
        Command command,
        Registration registration,
        SentParticipantDigests? before,
        SentParticipantDigests after,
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
            refusal = await RecordStep("mode", it => it.ChooseAttendanceMode(registration.Id, sent.Mode, activity.Now));
        }

        if (refusal is null && before.Party != after.Party)
        {
            refusal = await RecordStep("party", it => it.ResizeParty(registration.Id, sent.Party, activity.Now));
        }

        return refusal;

        async Task<Refusal?> RecordStep(string name, Func<Activity, Decision<ActivityEvent>> decide)
        {
            var step = registrants.Pseudonyms.WithDigestedFingerprint(command) with { Id = $"{command.Id}/{name}" };
            return (await activity.RecordDecision(step, decide, AppendExtras.None, cancellation)).Refusal;
        }
    }
}
