using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Persons;

namespace NetworkBackend.Activities;

/// <summary>Participants whom an organisation sends for the first time. They can be registered already: on the site, or by a partner.</summary>
internal sealed partial class ActivityGrain
{
    /// <summary>
    /// Registers somebody whom the organisation sends for the first time. Whoever has a seat already keeps that one. A caller who may not know of it
    /// makes a registration like any other. One who may, and has an external id of its own, makes a repeat, which takes no seat.
    /// </summary>
    private async Task<Outcome<RegistrationView>> EnterOnce(Command command, PersonId person, NewRegistration sent, CancellationToken cancellation)
    {
        async Task<Outcome<RegistrationView>> Once()
        {
            var same = sent.IsNamesake ? [] : await Namesakes(command.By, sent, cancellation);
            var visible = await WithinScopes(command.By, same.Select(it => it.Registration), cancellation);
            if (await Known(command, person, sent, [.. same.Where(it => visible.Contains(it.Registration))], cancellation) is { } known)
            {
                return known;
            }

            var first = await FirstAmong(same.Select(it => it.Registration), command.By, cancellation);
            var isConfirmed = sent.Details!.Email is not null && first is not { IsKnownToCaller: true };
            return await Register(command, person, isForOther: true, sent, cancellation, isConfirmed ? Confirm : null, first);
        }

        // Somebody else can register the same person at this moment, or they sign up on the site.
        return sent.Details is { Email: null, Phone: null } ? await Once() : await OneAtATime(registrants.Reached(sent.Details!), Once);
    }

    /// <summary>The registration of the same person that the caller knows of; null if there is none.</summary>
    private async Task<Outcome<RegistrationView>?> Known(
        Command command, PersonId person, NewRegistration sent, Registrant[] same, CancellationToken cancellation)
    {
        var (by, seats, externalId) = (command.By, Journal.Durable.State.Seats, sent.Details!.ExternalId);
        bool IsActive(Registrant it) => seats.Find(it.Registration) is { State: not RegistrationState.Cancelled };
        if (same.FirstOrDefault(it => registrants.IsBy(by, it) && IsActive(it)) is { } own)
        {
            var there = seats.Find(own.Registration)!;
            return externalId is null ? View(Journal.Durable, there, own) with { WasThere = true } : Refused(ActivityRefusals.OtherId, there, own);
        }

        if (externalId is not null && sent is { IsListed: true, Again: false } && same.LastOrDefault(it => registrants.IsBy(by, it)) is { } cancelled)
        {
            // A list whose ids are written in another way, such as 17 for 017, brings nobody back.
            return Refused(ActivityRefusals.OtherId, seats.Find(cancelled.Registration)!, cancelled);
        }

        if (same.Length == 0 || !IsOrganiser(by))
        {
            return null;
        }

        // To a key that only writes, its repeats are registrations like any other.
        var (before, seesRepeats) = (await BeforeJoining(by, cancellation), ReadsParticipants(by));
        var seen = same.Where(it => !before.Contains(it.Registration) && seats.Find(it.Registration) is { } one && !(seesRepeats && one.RepeatOf is not null))
            .ToArray();
        if (externalId is not null)
        {
            return seen.FirstOrDefault(it => it.Details!.ExternalId is null && IsActive(it)) is { } without
                ? await Identified(command, without, person, sent, cancellation) : null;
        }

        var found = seen.FirstOrDefault(IsActive) ?? (sent is { IsListed: true, Again: false } ? seen.LastOrDefault() : null);
        return found is null ? null : (Outcome<RegistrationView>)(View(Journal.Durable, seats.Find(found.Registration)!, found) with { WasThere = true });
    }

    /// <summary>Gives an external id to somebody who signed up on the site or was entered without one. What they wrote stays.</summary>
    private async Task<Outcome<RegistrationView>> Identified(
        Command command, Registrant who, PersonId person, NewRegistration sent, CancellationToken cancellation)
    {
        var (was, to, there) = (who.Details!, sent.Details!, Journal.Durable.State.Seats.Find(who.Registration)!);
        if (sent.IdsMoved)
        {
            return View(Journal.Durable, there, who) with { WasThere = true }; // the id can be somebody else's
        }

        var then = was with { Phone = was.Phone ?? to.Phone, Note = was.Note ?? to.Note, Answers = was.Answers ?? to.Answers, ExternalId = to.ExternalId };
        var organisation = who.Organisation ?? sent.Organisation;
        var identify = registrants.Identify(who, person, to.ExternalId!, isMerged: there.EnteredWith is null);
        var stored = await StoreCorrection(
            command, who, who with { Details = then, Organisation = organisation },
            [Registrants.Resent(who.Registration, organisation, registrants.Sent(sent)), .. identify], cancellation);
        return stored.Select(it => it with { WasThere = true });
    }

    /// <summary>
    /// The same person's registrations: of the same name, and with the same e-mail address, telephone number or id, apart from leading zeros. If ids in the
    /// list have moved, the name is enough among the caller's own, unless the address or number is another.
    /// </summary>
    private async Task<Registrant[]> Namesakes(Caller by, NewRegistration sent, CancellationToken cancellation)
    {
        var to = sent.Details!;
        var isAny = to.ExternalId is null && IsOrganiser(by);
        return [.. (await registrants.Named(Id, to.Name!, cancellation)).Where(it =>
            (Same(it.Details!.Email, to.Email, Contact.Address), Same(it.Details.Phone, to.Phone, Contact.Digits)) is var (email, phone)
            && (email == true || phone == true || IsOneId(it.Details.ExternalId, to.ExternalId)
                || (sent.IdsMoved && email is null && phone is null && (isAny || registrants.IsBy(by, it)))))];

        // Spreadsheets take 017 for the number 17.
        static bool IsOneId(string? one, string? other) => one is not null && other is not null && one.TrimStart('0') == other.TrimStart('0');

        static bool? Same(string? one, string? other, Func<string, string> normal) =>
            string.IsNullOrWhiteSpace(one) || string.IsNullOrWhiteSpace(other) ? null : normal(one) == normal(other);
    }
}
