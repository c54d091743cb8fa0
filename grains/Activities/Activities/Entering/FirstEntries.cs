using NetworkBackend.Activities.Participants;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Persons;

namespace NetworkBackend.Activities.Entering;

/// <summary>
/// Participants whom an organisation sends for the first time. They can be registered already: on the site, or by a
/// partner.
/// </summary>
internal sealed class FirstEntries(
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
    public Task<Outcome<RegistrationView>> Enter(
        Command command,
        PersonId person,
        NewRegistration sent,
        CancellationToken cancellation
    )
    {
        if (sent.Details is { Email: null, Phone: null })
        {
            return EnterOnce();
        }

        // Somebody else can register the same person at this moment, or they sign up on the site.
        return registrar.OneAtATime(registrants.Reached(sent.Details!), EnterOnce);

        async Task<Outcome<RegistrationView>> EnterOnce()
        {
            var same = sent.IsNamesake ? [] : await SamePerson(command.By, sent, cancellation);
            var visibleIds = await lookup.WithinScopes(command.By, same.Select(it => it.Registration), cancellation);
            Registrant[] visible = [.. same.Where(it => visibleIds.Contains(it.Registration))];
            var known = SentBefore(command.By, sent, visible)
                ?? await KnownToOrganiser(command, person, sent, visible, cancellation);
            if (known is not null)
            {
                return known;
            }

            var first = await lookup.FirstAmong(same.Select(it => it.Registration), command.By, cancellation);
            var getsMail = sent.Details!.Email is not null && first is not { IsKnownToCaller: true };
            return await registrar.Add(command, new(person, sent, IsForOther: true, first, getsMail), cancellation);
        }
    }

    /// <summary>The answer if the caller's organisation has sent the person under another id; else null.</summary>
    private Outcome<RegistrationView>? SentBefore(Caller by, NewRegistration sent, Registrant[] same)
    {
        var durable = activity.Durable;
        var seats = durable.State.Seats;
        Registrant[] own = [.. same.Where(it => registrants.IsBy(by, it))];
        if (sent.Details!.ExternalId is null)
        {
            var active = own.FirstOrDefault(it => IsActive(seats, it));
            return active is null ? null : durable.AlreadyThere(seats.Find(active.Registration)!, active);
        }

        var found = Standing(seats, own, sent);
        return found is null ? null : durable.Refused(ActivityRefusals.OtherId, seats.Find(found.Registration)!, found);
    }

    /// <summary>The same person's registration that an organiser sees; null if there is none.</summary>
    private async Task<Outcome<RegistrationView>?> KnownToOrganiser(
        Command command,
        PersonId person,
        NewRegistration sent,
        Registrant[] same,
        CancellationToken cancellation
    )
    {
        if (same.Length == 0 || !activity.AccessOf(command.By).IsOrganiser)
        {
            return null;
        }

        // To a key that only writes, its repeats are registrations like any other.
        var seats = activity.State.Seats;
        var hidden = await lookup.BeforeJoining(command.By, cancellation);
        var seesRepeats = activity.AccessOf(command.By).ReadsParticipants;
        Registrant[] seen =
        [
            .. from who in same
            let registration = seats.Find(who.Registration)
            where registration is not null && !hidden.Contains(registration.Id)
            where !seesRepeats || registration.RepeatOf is null
            select who,
        ];
        if (sent.Details!.ExternalId is not null)
        {
            var withoutId = seen.FirstOrDefault(it => it.Details!.ExternalId is null && IsActive(seats, it));
            return withoutId is null ? null : await Identify(command, withoutId, person, sent, cancellation);
        }

        var found = Standing(seats, seen, sent);
        return found is null ? null : activity.Durable.AlreadyThere(seats.Find(found.Registration)!, found);
    }

    /// <summary>The registration that stays instead of a new one. A list brings back nobody who cancelled.</summary>
    private static Registrant? Standing(Seats seats, Registrant[] same, NewRegistration sent)
    {
        var cancelled = sent is { IsListed: true, Again: false } ? same.LastOrDefault() : null;
        return same.FirstOrDefault(it => IsActive(seats, it)) ?? cancelled;
    }

    private static bool IsActive(Seats seats, Registrant who) =>
        seats.Find(who.Registration) is { State: not RegistrationState.Cancelled };

    /// <summary>Gives an external id to somebody who has none. What they wrote stays.</summary>
    private async Task<Outcome<RegistrationView>> Identify(
        Command command,
        Registrant who,
        PersonId person,
        NewRegistration sent,
        CancellationToken cancellation
    )
    {
        var registration = activity.State.Seats.Find(who.Registration)!;
        if (sent.IdsMoved)
        {
            // The id can be somebody else's.
            return activity.Durable.AlreadyThere(registration, who);
        }

        var stored = who.Details!;
        var added = sent.Details!;
        var details = stored with
        {
            Phone = stored.Phone ?? added.Phone,
            Note = stored.Note ?? added.Note,
            Answers = stored.Answers ?? added.Answers,
            ExternalId = added.ExternalId,
        };
        var corrected = who with { Details = details, Organisation = who.Organisation ?? sent.Organisation };
        var remember = Registrants.Resent(who.Registration, corrected.Organisation, registrants.Sent(sent));
        var identify = registrants.Identify(who, person, added.ExternalId!, isMerged: registration.EnteredWith is null);
        var outcome = await links.Store(command, new(who, corrected, [remember, .. identify]), cancellation);
        return outcome.Select(it => it with { WasThere = true });
    }

    /// <summary>
    /// The registrations of the same name, and with the same e-mail address, telephone number or id. If ids in the
    /// list have moved, the name is enough among the caller's own, unless the address or number is another.
    /// </summary>
    private async Task<Registrant[]> SamePerson(Caller by, NewRegistration sent, CancellationToken cancellation)
    {
        var details = sent.Details!;
        var matchesAnybody = details.ExternalId is null && activity.AccessOf(by).IsOrganiser;
        var namesakes = await registrants.Named(activity.Id, details.Name!, cancellation);
        return [.. namesakes.Where(IsSame)];

        bool IsSame(Registrant who)
        {
            var email = Matches(who.Details!.Email, details.Email, Contact.Address);
            var phone = Matches(who.Details.Phone, details.Phone, Contact.Digits);
            if (email == true || phone == true || IsSameId(who.Details.ExternalId, details.ExternalId))
            {
                return true;
            }

            return sent.IdsMoved && email is null && phone is null && (matchesAnybody || registrants.IsBy(by, who));
        }
    }

    /// <summary>Spreadsheets take 017 for the number 17.</summary>
    private static bool IsSameId(string? one, string? other) =>
        one is not null && other is not null && one.TrimStart('0') == other.TrimStart('0');

    /// <summary>Null if one of the two is missing.</summary>
    private static bool? Matches(string? one, string? other, Func<string, string> normalise) =>
        string.IsNullOrWhiteSpace(one) || string.IsNullOrWhiteSpace(other) ? null : normalise(one) == normalise(other);
}
