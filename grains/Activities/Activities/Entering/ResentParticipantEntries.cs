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
        if (
            activity.State.Seats.FindRegistration(registrants.Pseudonyms.DeriveRegistrationId(command))
            is not { } newRegistration
        )
        {
            return null;
        }

        var fingerprint = registrants.Pseudonyms.WithDigestedFingerprint(command).Fingerprint;
        if (await store.FindCommand(command.Id, cancellation) is { } first && first.Fingerprint != fingerprint)
        {
            return CommonRefusals.Mismatch;
        }

        // An earlier release can have carried it out, without a seat link.
        var registrant = await registrants.Find(newRegistration.Id, cancellation);
        if (
            registrant is not null
            && registrants.LinkCodes.StatementsToActivateCode(registrant, PrivateLinkKind.Seat)
                is { Length: > 0 } activation
        )
        {
            await store.Write([.. activation], activity.Now, cancellation);
        }

        var code = registrants.LinkCodes.InitialCode(newRegistration.Id, PrivateLinkKind.Seat);
        var view = activity.CommittedStateWithVersion.ToView(newRegistration, registrant) with { PrivateCode = code };
        return new(view, Refusal: null, Position: 0, Replayed: true);
    }

    /// <summary>The registration with the same external id, corrected if necessary; null if there is none.</summary>
    public async Task<Outcome<RegistrationView>?> FindAndCorrectByExternalId(
        Command command,
        PersonId person,
        NewRegistration sentRegistration,
        CancellationToken cancellation
    )
    {
        if (sentRegistration.Details!.ExternalId is null)
        {
            return null;
        }

        var seats = activity.State.Seats;
        var ofPerson = await registrants.Find(activity.Id, person, cancellation);
        var registrantsById = await registrants.Find(
            await lookup.FilterByKeyScopes(command.By, ofPerson, cancellation),
            cancellation
        );
        var earlier = registrantsById
            .Keys.Select(seats.FindRegistration)
            .OfType<Registration>()
            .OrderByDescending(it => it.Order)
            .ToArray();

        // A key that only writes can have used the same id again, because it must not learn of the first use.
        var active = earlier
            .Where(it => it.State != RegistrationState.Cancelled)
            .OrderByDescending(it => IsSamePerson(registrantsById[it.Id], sentRegistration))
            .ThenBy(it => it.RepeatOf is not null)
            .ThenBy(it => it.DuplicateOf is not null)
            .FirstOrDefault();
        if (active is null && sentRegistration.Again)
        {
            return null;
        }

        var registration = active ?? earlier.FirstOrDefault();
        if (registration is null)
        {
            return await AnswerIfParticipantWasErased(command.By, person, sentRegistration, seats, cancellation);
        }

        var registrant = registrantsById[registration.Id];
        if (!IsSamePerson(registrant, sentRegistration))
        {
            return RefuseOtherName(registration, registrant, sentRegistration);
        }

        return active is null
            ? activity.CommittedStateWithVersion.AlreadyRegisteredOutcome(registration, registrant)
            : await ApplyResentChanges(command, active, registrant, sentRegistration, cancellation);
    }

    /// <summary>
    /// An erasure holds for all keys of the organisation. Two of its programs can use one id for different people, so
    /// the name must match too, unless the caller's key knows the registration.
    /// </summary>
    private async Task<Outcome<RegistrationView>?> AnswerIfParticipantWasErased(
        Caller by,
        PersonId person,
        NewRegistration sentRegistration,
        Seats seats,
        CancellationToken cancellation
    )
    {
        var erased = await registrants.FindErased(activity.Id, person, cancellation);
        var knownIds = await lookup.FilterByKeyScopes(by, erased.Select(it => it.Registration), cancellation);
        var known = erased.Where(it => knownIds.Contains(it.Registration));
        var nameDigest = registrants.Pseudonyms.NameDigest(sentRegistration.Details!.Name!);
        var durable = activity.CommittedStateWithVersion;
        if (FindNewest(known.Where(it => it.NameDigest is null || it.HadName(nameDigest))) is { } same)
        {
            return durable.AlreadyRegisteredOutcome(same, registrant: null).Select(it => it.AsErased());
        }

        if (FindNewest(erased.Where(it => it.HadName(nameDigest))) is { } ofOtherKey)
        {
            return durable.AlreadyRegisteredOutcome(AsCancelledRow(ofOtherKey, sentRegistration), registrant: null);
        }

        return FindNewest(known) is { } somebodyElse
            ? durable.RefusalWithExistingRegistration(ActivityRefusals.OtherName, somebodyElse, registrant: null)
            : null;

        Registration? FindNewest(IEnumerable<ErasedParticipant> participants) =>
            participants.Select(it => seats.FindRegistration(it.Registration)).MaxBy(it => it?.Order);
    }

    /// <summary>Has only what the caller sent, which must not learn whether the person came.</summary>
    private static Registration AsCancelledRow(Registration erased, NewRegistration sentRegistration) =>
        new(
            erased.Id,
            erased.Order,
            sentRegistration.Mode,
            sentRegistration.Party,
            sentRegistration.ShareOf,
            RegistrationState.Cancelled,
            SeatCause.Erased
        );

    /// <summary>A corrected spelling needs the same e-mail address or telephone number as before.</summary>
    private bool IsSamePerson(Registrant registrant, NewRegistration sentRegistration) =>
        registrants.Pseudonyms.HasOrHadName(registrant, sentRegistration.Details!.Name!)
        || (
            HasSameContact(registrant, sentRegistration)
            && ContactComparison.AreSpellingVariants(registrant.Details!.Name!, sentRegistration.Details.Name!)
        );

    private bool HasSameContact(Registrant registrant, NewRegistration sentRegistration) =>
        registrant.LastSentDigests is { } before
        && registrants.Pseudonyms.DigestSentFields(sentRegistration).HasSameEmailOrPhone(before);

    /// <summary>Refuses another name. A new surname alone is no sign that the ids of other rows have moved.</summary>
    private Outcome<RegistrationView> RefuseOtherName(
        Registration registration,
        Registrant registrant,
        NewRegistration sentRegistration
    )
    {
        var refused = activity.CommittedStateWithVersion.RefusalWithExistingRegistration(
            ActivityRefusals.OtherName,
            registration,
            registrant
        );
        var isRenamed =
            HasSameContact(registrant, sentRegistration)
            && ContactComparison.HasSameFirstName(registrant.Details!.Name!, sentRegistration.Details!.Name!);
        return refused with { Value = refused.Value! with { HasOtherId = !isRenamed } };
    }

    /// <summary>Corrects what the organisation changed since it last sent this participant.</summary>
    private async Task<Outcome<RegistrationView>> ApplyResentChanges(
        Command command,
        Registration registration,
        Registrant registrant,
        NewRegistration sentRegistration,
        CancellationToken cancellation
    )
    {
        var before = registrant.LastSentDigests;
        var after = registrants.Pseudonyms.DigestSentFields(sentRegistration).FillOmittedFrom(before, sentRegistration);
        if (before == after)
        {
            return activity.CommittedStateWithVersion.AlreadyRegisteredOutcome(registration, registrant);
        }

        if (sentRegistration.IdsMoved)
        {
            return activity.CommittedStateWithVersion.RefusalWithExistingRegistration(
                ActivityRefusals.IdsMoved,
                registration,
                registrant
            );
        }

        // The seats first: if they are refused, the same row is corrected next time.
        if (
            await CorrectModeAndPartySize(command, registration, before, after, sentRegistration, cancellation) is
            { } refusal
        )
        {
            return activity.CommittedStateWithVersion.RefusalWithExistingRegistration(
                refusal,
                activity.State.Seats.FindRegistration(registration.Id)!,
                registrant
            );
        }

        var newOrganisation = before?.Organisation == after.Organisation ? null : sentRegistration.Organisation;
        var corrected = registrant with
        {
            Details = RegistrantDetailsEdits.MergeSentIntoStored(
                registrant.Details!,
                RegistrantDetailsEdits.FieldsChangedSince(before, after, sentRegistration.Details!)
            ),
            Organisation = newOrganisation ?? registrant.Organisation,
        };
        var remember = RegistrantRows.UpdateLastSentStatement(registration.Id, corrected.Organisation, after);
        var outcome = await links.StoreCorrectionAndRenewLinks(
            command,
            new RegistrantCorrection(registrant, corrected, [remember]),
            cancellation
        );
        return outcome.Select(it => it with { WasThere = true });
    }

    private async Task<Refusal?> CorrectModeAndPartySize(
        Command command,
        Registration registration,
        SentParticipantDigests? before,
        SentParticipantDigests after,
        NewRegistration sentRegistration,
        CancellationToken cancellation
    )
    {
        // Registrations of earlier releases do not know what was sent. Their seats stay as they are.
        if (before is null)
        {
            return null;
        }

        if (before.ShareOf != after.ShareOf && registration.ShareOf != sentRegistration.ShareOf)
        {
            return ActivityRefusals.AlreadyRegistered;
        }

        Refusal? refusal = null;
        if (before.Mode != after.Mode)
        {
            refusal = await ExecuteStep("mode", it =>
                it.Bookings.ChooseAttendanceMode(registration.Id, sentRegistration.Mode, activity.Now)
            );
        }

        if (refusal is null && before.Party != after.Party)
        {
            refusal = await ExecuteStep("party", it =>
                it.SignUps.ResizePartyFor(command.By, registration.Id, sentRegistration.Party, activity.Now)
            );
        }

        return refusal;

        async Task<Refusal?> ExecuteStep(string name, Func<Activity, Decision<ActivityEvent>> decide)
        {
            var stepCommand = registrants.Pseudonyms.WithDigestedFingerprint(command) with
            {
                Id = $"{command.Id}/{name}",
            };
            var outcome = await activity.Execute(stepCommand, decide, cancellation);
            return outcome.Refusal;
        }
    }
}
