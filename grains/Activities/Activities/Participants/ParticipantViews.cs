using System.Collections.Immutable;
using NetworkBackend.Activities.Access;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities.Participants;

/// <summary>Reads registrations, with as much of each person as <see cref="ParticipantAccess"/> allows.</summary>
internal sealed class ParticipantViews(ActivityRecorder activity, Registrants registrants, ParticipantLookup lookup)
{
    public async Task<Outcome<RegistrationView>> One(Caller by, RegistrationId id, CancellationToken cancellation)
    {
        var (who, refusal) = await lookup.ForSeat(by, id, cancellation);
        var durable = activity.Durable;
        if (refusal is not null || durable.State.Seats.Find(id) is not { } registration)
        {
            return refusal ?? ActivityRefusals.NoRegistration;
        }

        if (who is null)
        {
            return durable.View(registration);
        }

        var relation = await lookup.RelationOf(by, id, who, cancellation);
        var access = activity.AccessOf(by);
        var visible = access.Sees(relation, activity.Now);
        if (!access.ReadsParticipants)
        {
            return View(durable, registration, who, visible);
        }

        var named = await lookup.WithName(by, who, cancellation);
        var view = View(durable, registration, named, visible) with { IsFromBefore = relation.IsFromBefore };
        return WithRepeats(view, await Repeats(by, [id], cancellation));
    }

    /// <inheritdoc cref="IActivityGrain.Registrations"/>
    public async Task<Outcome<ImmutableArray<RegistrationView>>> List(
        Caller by,
        RegistrationState? state,
        RegistrationId? after,
        int limit,
        CancellationToken cancellation
    )
    {
        var durable = activity.Durable;
        var access = activity.AccessOf(by);
        if (access.ForList is { } refusal)
        {
            return refusal;
        }

        var page = durable
            .State.Seats.After(OrderOf(after))
            .Where(it => it.RepeatOf is null && (state is null || it.State == state))
            .Take(limit)
            .ToArray();
        RegistrationId[] ids = [.. page.Select(it => it.Id)];
        var known = await lookup.WithNames(by, await registrants.Of(ids, cancellation), cancellation);
        var earlier = await lookup.BeforeJoining(by, cancellation);
        var repeats = await Repeats(by, ids, cancellation);
        return page.Select(Row).ToImmutableArray();

        RegistrationView Row(Registration registration)
        {
            var who = known.GetValueOrDefault(registration.Id);
            var isFromBefore = who is not null && earlier.Contains(registration.Id);
            var view = View(durable, registration, who, access.SeesInList(isFromBefore, activity.Now));
            return WithRepeats(view with { IsFromBefore = isFromBefore }, repeats);
        }
    }

    /// <inheritdoc cref="IActivityGrain.VisibleRegistrations"/>
    public async Task<Outcome<ImmutableArray<RegistrationView>>> ListVisible(
        Caller by,
        RegistrationState? state,
        RegistrationId? after,
        int limit,
        CancellationToken cancellation
    )
    {
        if (!activity.AccessOf(by).ListsOnlySent)
        {
            return await List(by, state, after, limit, cancellation);
        }

        var durable = activity.Durable;
        var last = OrderOf(after);
        var entered = await registrants.Entered(activity.Id, cancellation);
        var sent = entered.Where(it => registrants.IsBy(by, it)).ToDictionary(it => it.Registration);
        return sent
            .Keys.Select(durable.State.Seats.Find)
            .OfType<Registration>()
            .Where(it => it.Order > last && (state is null || it.State == state))
            .OrderBy(it => it.Order)
            .Take(limit)
            .Select(it => View(durable, it, sent[it.Id], VisibleDetails.AsSent))
            .ToImmutableArray();
    }

    public async Task<Outcome<ImmutableArray<RegistrationView>>> ListOwn(Caller by, CancellationToken cancellation)
    {
        if (activity.AccessOf(by).ForOwn is { } refusal)
        {
            return refusal;
        }

        var own = await registrants.MadeBy(activity.Id, by, cancellation);
        var durable = activity.Durable;
        var found = own.Select(durable.State.Seats.Find).OfType<Registration>().OrderByDescending(it => it.Order);
        if (by.Key is not null)
        {
            // Programs with a key get the names as organisers only.
            return found.Select(it => durable.View(it)).ToImmutableArray();
        }

        var stored = await registrants.Of(own, cancellation);
        var known = await registrants.WithNames(stored, cancellation);
        return found.Select(ForLink).ToImmutableArray();

        RegistrationView ForLink(Registration registration)
        {
            var who = known.GetValueOrDefault(registration.Id);
            var hasAddress = stored.GetValueOrDefault(registration.Id)?.Details?.Email is not null;
            if (who?.LinkOf(by) != LinkKind.Own)
            {
                var mailsSeatLink = hasAddress && who?.Links.Mailed == LinkKind.Seat;
                return durable.View(registration) with { IsSeatOnly = true, MailsNewLink = mailsSeatLink };
            }

            // An address from an organiser's list stays hidden: it would tell a stranger that the person comes.
            var visible = registrants.ForOwnLink(who);
            var knowsAddress = hasAddress && visible.Details?.Email is not null;
            return durable.View(registration, visible) with { MailsNewLink = knowsAddress };
        }
    }

    public async Task<Outcome<ImmutableArray<RegistrationNotice>>> Notices(
        Caller by,
        RegistrationId id,
        long after,
        int limit,
        CancellationToken cancellation
    )
    {
        var (_, refusal) = await lookup.ForSeat(by, id, cancellation);
        if (refusal is not null || activity.State.Seats.Find(id) is null)
        {
            return refusal ?? ActivityRefusals.NoRegistration;
        }

        return await registrants.Notices(id, after, limit, cancellation);
    }

    public async Task<Outcome<ImmutableArray<OriginCount>>> Origins(Caller by, CancellationToken cancellation)
    {
        if (activity.AccessOf(by).ForOthers is { } refusal)
        {
            return refusal;
        }

        var origins = await registrants.Origins(activity.Id, cancellation);
        var seats = activity.State.Seats;
        return origins
            .Select(it => (it.Organisation, Who: seats.Find(it.Registration)!))
            .Where(it => it.Who is { TakesPart: true })
            .GroupBy(it => it.Organisation, it => it.Who)
            .OrderBy(it => it.Key?.Value, StringComparer.Ordinal)
            .Select(origin => new OriginCount(
                origin.Key,
                People(origin, RegistrationState.Registered, RegistrationState.Attended),
                People(origin, RegistrationState.Waitlisted, RegistrationState.Offered),
                People(origin, RegistrationState.Attended)
            ))
            .ToImmutableArray();

        static int People(IEnumerable<Registration> all, params RegistrationState[] states) =>
            all.Where(it => states.Contains(it.State)).Sum(it => it.Party);
    }

    /// <summary>The result of entering somebody. Organisers see the first registration, which has the seat.</summary>
    public async Task<Outcome<RegistrationView>> OfEntry(
        Caller by,
        NewRegistration sent,
        Outcome<RegistrationView> outcome,
        CancellationToken cancellation
    )
    {
        if (outcome.Value is not { } entered)
        {
            return outcome;
        }

        if (!activity.AccessOf(by).ReadsParticipants)
        {
            var details = await KnownToSender(by, sent, outcome, cancellation);
            return outcome with { Value = activity.AccessOf(by).WithOnly(details, entered) };
        }

        var first = activity.State.Seats.First(entered.Id);
        if (!outcome.Succeeded || first is not { State: not RegistrationState.Cancelled } || first.Id == entered.Id)
        {
            return outcome;
        }

        var madeBeforeJoining = await lookup.BeforeJoining(by, cancellation);
        if (madeBeforeJoining.Contains(first.Id))
        {
            return outcome;
        }

        var view = activity.Durable.View(first, await registrants.Of(first.Id, cancellation));
        var repeats = await Repeats(by, [first.Id], cancellation);
        return outcome with { Value = WithRepeats(view, repeats) with { WasThere = true } };
    }

    private async Task<RegistrantDetails?> KnownToSender(
        Caller by,
        NewRegistration sent,
        Outcome<RegistrationView> outcome,
        CancellationToken cancellation
    )
    {
        if (outcome.Value is not { Details: not null } entered)
        {
            return null;
        }

        if (outcome.Succeeded)
        {
            return sent.Details;
        }

        return by.MayReadRegistrations() ? AsSent(await registrants.Of(entered.Id, cancellation)) : null;
    }

    private long OrderOf(RegistrationId? cursor) => cursor is { } id ? activity.State.Seats.Find(id)?.Order ?? 0 : 0;

    private RegistrationView View(
        Versioned<Activity> durable,
        Registration registration,
        Registrant? who,
        VisibleDetails visible
    ) =>
        visible switch
        {
            VisibleDetails.All => durable.View(registration, who),
            VisibleDetails.AsSent => durable.View(registration) with { Details = AsSent(who) },
            VisibleDetails.Name when who?.Details?.Name is { } name => durable.View(registration) with
            {
                Details = DetailsEdits.Empty with { Name = name },
            },
            _ => durable.View(registration),
        };

    private RegistrantDetails? AsSent(Registrant? who)
    {
        if (who?.Details is not { } details)
        {
            return null;
        }

        NewRegistration current = new(
            Mode: default,
            Party: 1,
            ShareOf: null,
            Organisation: null,
            Person: null,
            details
        );
        return who.Sent?.Unchanged(details, registrants.Sent(current))
            ?? DetailsEdits.Empty with
            {
                ExternalId = details.ExternalId,
            };
    }

    /// <summary>A centre that joined later does not see what people wrote before.</summary>
    private static RegistrationView WithRepeats(
        RegistrationView first,
        ILookup<RegistrationId, RepeatedSignUp> repeats
    ) => first.IsFromBefore ? first : first with { Repeats = [.. repeats[first.Id]] };

    /// <summary>What people sent who signed up again, by their first registration. For organisers.</summary>
    private async Task<ILookup<RegistrationId, RepeatedSignUp>> Repeats(
        Caller by,
        RegistrationId[] firsts,
        CancellationToken cancellation
    )
    {
        var seats = activity.State.Seats;
        var hidden = await lookup.BeforeJoining(by, cancellation);
        var again = firsts.SelectMany(seats.LaterSignUps).Where(it => !hidden.Contains(it.Id)).ToArray();
        var known = await registrants.Of([.. again.Select(it => it.Id)], cancellation);
        return again.ToLookup(
            it => First(it).Id,
            it => Repeated(it, First(it), known.GetValueOrDefault(it.Id)?.Details)
        );

        Registration First(Registration later) => seats.Find((later.RepeatOf ?? later.DuplicateOf)!.Value)!;
    }

    private static RepeatedSignUp Repeated(Registration again, Registration first, RegistrantDetails? details)
    {
        var hasEnded = again.State == RegistrationState.Cancelled;
        var hasFirstEnded = first.State == RegistrationState.Cancelled;
        return new(again.Party, details?.Note, IsCancelled: hasEnded && !hasFirstEnded)
        {
            Answers = details?.Answers,
            LeftOver = again.RepeatOf is not null && hasFirstEnded && !hasEnded ? details : null,
            Registration = again.RepeatOf is null ? again.Id : null,
        };
    }
}
