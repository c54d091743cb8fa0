using NetworkBackend.Activities.Participants;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Persons;

namespace NetworkBackend.Activities.Entering;

/// <summary>
/// Participants whom an organisation sends for the first time. They can be registered already: on the site, or by a
/// partner.
/// </summary>
internal sealed class FirstTimeParticipantEntries(
    ActivityRecorder activity,
    Registrants registrants,
    ParticipantLookup lookup,
    Registrar registrar,
    ParticipantLinks links
)
{
    /// <summary>
    /// Somebody who has a seat already keeps that one. A caller who may not know of it makes a registration like any
    /// other. One who may, and has an external id of its own, makes a repeat, which takes no seat.
    /// </summary>
    public Task<Outcome<RegistrationView>> RegisterOrKeepExistingSeat(
        Command command,
        PersonId person,
        NewRegistration sentRegistration,
        CancellationToken cancellation
    )
    {
        if (sentRegistration.Details is { Email: null, Phone: null })
        {
            return EnterOnce();
        }

        // Somebody else can register the same person at this moment, or they sign up on the site.
        return registrar.RunOneAtATime(registrants.Pseudonyms.DeriveContactId(sentRegistration.Details!), EnterOnce);

        async Task<Outcome<RegistrationView>> EnterOnce()
        {
            var same = sentRegistration.IsNamesake
                ? []
                : await FindSamePerson(command.By, sentRegistration, cancellation);
            var visibleIds = await lookup.FilterByKeyScopes(
                command.By,
                same.Select(it => it.Registration),
                cancellation
            );
            Registrant[] visible = [.. same.Where(it => visibleIds.Contains(it.Registration))];
            var known = AnswerIfSentUnderOtherId(command.By, sentRegistration, visible)
                ?? await ReuseRegistrationKnownToOrganiser(command, person, sentRegistration, visible, cancellation);
            if (known is not null)
            {
                return known;
            }

            var first = await lookup.FindFirstRegistration(
                same.Select(it => it.Registration),
                command.By,
                cancellation
            );
            var getsMail = sentRegistration.Details!.Email is not null && first is not { IsKnownToCaller: true };
            return await registrar.Add(
                command,
                new NewParticipant(person, sentRegistration, IsRegisteredByOther: true, first, getsMail),
                cancellation
            );
        }
    }

    /// <summary>The answer if the caller's organisation has sent the person under another id; else null.</summary>
    private Outcome<RegistrationView>? AnswerIfSentUnderOtherId(
        Caller by,
        NewRegistration sentRegistration,
        Registrant[] same
    )
    {
        var durable = activity.CommittedStateWithVersion;
        var seats = durable.State.Seats;
        Registrant[] ownRegistrants = [.. same.Where(it => registrants.Pseudonyms.IsSentByCaller(by, it))];
        if (sentRegistration.Details!.ExternalId is null)
        {
            var active = ownRegistrants.FirstOrDefault(it => IsNotCancelled(seats, it));
            return active is null
                ? null
                : durable.AlreadyRegisteredOutcome(seats.FindRegistration(active.Registration)!, active);
        }

        var registrant = FindRegistrationToKeep(seats, ownRegistrants, sentRegistration);
        return registrant is null
            ? null
            : durable.RefusalWithExistingRegistration(
                ActivityRefusals.OtherId,
                seats.FindRegistration(registrant.Registration)!,
                registrant
            );
    }

    /// <summary>The same person's registration that an organiser sees; null if there is none.</summary>
    private async Task<Outcome<RegistrationView>?> ReuseRegistrationKnownToOrganiser(
        Command command,
        PersonId person,
        NewRegistration sentRegistration,
        Registrant[] same,
        CancellationToken cancellation
    )
    {
        if (same.Length == 0 || !activity.ParticipantAccessFor(command.By).IsOrganiser)
        {
            return null;
        }

        // To a key that only writes, its repeats are registrations like any other.
        var seats = activity.State.Seats;
        var hidden = await lookup.RegistrationsBeforeJoining(command.By, cancellation);
        var seesRepeats = activity.ParticipantAccessFor(command.By).CanReadParticipants;
        Registrant[] seenRegistrants =
        [
            .. from registrant in same
            let registration = seats.FindRegistration(registrant.Registration)
            where registration is not null && !hidden.Contains(registration.Id)
            where !seesRepeats || registration.RepeatOf is null
            select registrant,
        ];
        if (sentRegistration.Details!.ExternalId is not null)
        {
            var withoutId = seenRegistrants.FirstOrDefault(it =>
                it.Details!.ExternalId is null && IsNotCancelled(seats, it)
            );
            return withoutId is null
                ? null
                : await AssignExternalId(command, withoutId, person, sentRegistration, cancellation);
        }

        var foundRegistrant = FindRegistrationToKeep(seats, seenRegistrants, sentRegistration);
        return foundRegistrant is null
            ? null
            : activity.CommittedStateWithVersion.AlreadyRegisteredOutcome(
                seats.FindRegistration(foundRegistrant.Registration)!,
                foundRegistrant
            );
    }

    /// <summary>The registration that stays instead of a new one. A list brings back nobody who cancelled.</summary>
    private static Registrant? FindRegistrationToKeep(Seats seats, Registrant[] same, NewRegistration sentRegistration)
    {
        var cancelled = sentRegistration is { IsListed: true, Again: false } ? same.LastOrDefault() : null;
        return same.FirstOrDefault(it => IsNotCancelled(seats, it)) ?? cancelled;
    }

    private static bool IsNotCancelled(Seats seats, Registrant registrant) =>
        seats.FindRegistration(registrant.Registration) is { State: not RegistrationState.Cancelled };

    /// <summary>Gives an external id to somebody who has none. What they wrote stays.</summary>
    private async Task<Outcome<RegistrationView>> AssignExternalId(
        Command command,
        Registrant registrant,
        PersonId person,
        NewRegistration sentRegistration,
        CancellationToken cancellation
    )
    {
        var registration = activity.State.Seats.FindRegistration(registrant.Registration)!;
        if (sentRegistration.IdsMoved)
        {
            // The id can be somebody else's.
            return activity.CommittedStateWithVersion.AlreadyRegisteredOutcome(registration, registrant);
        }

        var storedDetails = registrant.Details!;
        var added = sentRegistration.Details!;
        var details = storedDetails with
        {
            Phone = storedDetails.Phone ?? added.Phone,
            Note = storedDetails.Note ?? added.Note,
            Answers = storedDetails.Answers ?? added.Answers,
            ExternalId = added.ExternalId,
        };
        var corrected = registrant with
        {
            Details = details,
            Organisation = registrant.Organisation ?? sentRegistration.Organisation,
        };
        var remember = RegistrantRows.UpdateLastSentStatement(
            registrant.Registration,
            corrected.Organisation,
            registrants.Pseudonyms.DigestSentFields(sentRegistration)
        );
        var identify = RegistrantRows.AssignExternalIdStatements(
            registrants.LinkCodes,
            registrant,
            person,
            added.ExternalId!,
            isMerged: registration.EnteredWith is null
        );
        var outcome = await links.StoreCorrectionAndRenewLinks(
            command,
            new RegistrantCorrection(registrant, corrected, [remember, .. identify]),
            cancellation
        );
        return outcome.Select(it => it with { WasThere = true });
    }

    /// <summary>
    /// The registrations of the same name, and with the same e-mail address, telephone number or id. If ids in the
    /// list have moved, the name is enough among the caller's own, unless the address or number is another.
    /// </summary>
    private async Task<Registrant[]> FindSamePerson(
        Caller by,
        NewRegistration sentRegistration,
        CancellationToken cancellation
    )
    {
        var details = sentRegistration.Details!;
        var matchesAnybody = details.ExternalId is null && activity.ParticipantAccessFor(by).IsOrganiser;
        var namesakes = await registrants.FindByName(activity.Id, details.Name!, cancellation);
        return [.. namesakes.Where(IsSame)];

        bool IsSame(Registrant registrant)
        {
            var email = AreEqualIfBothGiven(registrant.Details!.Email, details.Email, ContactComparison.NormaliseEmail);
            var phone = AreEqualIfBothGiven(registrant.Details.Phone, details.Phone, ContactComparison.NormalisePhone);
            if (email == true || phone == true || IsSameId(registrant.Details.ExternalId, details.ExternalId))
            {
                return true;
            }

            return sentRegistration.IdsMoved
                && email is null
                && phone is null
                && (matchesAnybody || registrants.Pseudonyms.IsSentByCaller(by, registrant));
        }
    }

    /// <summary>Spreadsheets take 017 for the number 17.</summary>
    private static bool IsSameId(string? one, string? other) =>
        one is not null && other is not null && one.TrimStart('0') == other.TrimStart('0');

    /// <summary>Null if one of the two is missing.</summary>
    private static bool? AreEqualIfBothGiven(string? one, string? other, Func<string, string> normalise) =>
        string.IsNullOrWhiteSpace(one) || string.IsNullOrWhiteSpace(other) ? null : normalise(one) == normalise(other);
}
