using NetworkBackend.Activities.Access;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities.Participants;

/// <summary>Reads registrations, with as much of each person as <see cref="ParticipantAccess"/> allows.</summary>
internal sealed class ParticipantViews(ActivityRecorder activity, Registrants registrants, ParticipantLookup lookup)
{
    public async Task<Outcome<RegistrationView>> Get(Caller by, RegistrationId id, CancellationToken cancellation)
    {
        var (registrant, refusal) = await lookup.FindForSeatAccess(by, id, cancellation);
        var durable = activity.CommittedStateWithVersion;
        if (refusal is not null || durable.State.Seats.FindRegistration(id) is not { } registration)
        {
            return refusal ?? ActivityRefusals.NoRegistration;
        }

        if (registrant is null)
        {
            return durable.ToView(registration).AsErased();
        }

        var relation = await lookup.LoadCallerRelation(by, id, registrant, cancellation);
        var access = activity.ParticipantAccessFor(by);
        var visible = access.VisibleDetailsFor(relation, activity.Now);
        if (!access.CanReadParticipants)
        {
            return ViewWithVisibleDetails(durable, registration, registrant, visible);
        }

        var namedRegistrant = await lookup.WithAccountName(by, registrant, cancellation);
        var view = ViewWithVisibleDetails(durable, registration, namedRegistrant, visible) with
        {
            IsFromBefore = relation.RegisteredBeforeCallerJoined,
        };
        return WithRepeatedSignUps(view, await LoadRepeatedSignUps(by, [id], cancellation));
    }

    /// <inheritdoc cref="IActivityRegistrations.ListRegistrations"/>
    public async Task<Outcome<ImmutableArray<RegistrationView>>> List(
        Caller by,
        RegistrationState? state,
        RegistrationId? after,
        int limit,
        CancellationToken cancellation
    )
    {
        var durable = activity.CommittedStateWithVersion;
        var access = activity.ParticipantAccessFor(by);
        if (access.ListParticipantsRefusal is { } refusal)
        {
            return refusal;
        }

        var page = durable
            .State.Seats.RegistrationsAfter(ArrivalOrderOf(after))
            .Where(it => it.RepeatOf is null && (state is null || it.State == state))
            .Take(limit)
            .ToArray();
        RegistrationId[] ids = [.. page.Select(it => it.Id)];
        var registrantsById = await lookup.WithAccountNames(
            by,
            await registrants.Find(ids, cancellation),
            cancellation
        );
        var earlier = await lookup.RegistrationsBeforeJoining(by, cancellation);
        var repeats = await LoadRepeatedSignUps(by, ids, cancellation);
        return page.Select(Row).ToImmutableArray();

        RegistrationView Row(Registration registration)
        {
            var registrant = registrantsById.GetValueOrDefault(registration.Id);
            var isFromBefore = registrant is not null && earlier.Contains(registration.Id);
            var view = ViewWithVisibleDetails(
                durable,
                registration,
                registrant,
                access.VisibleDetailsInList(isFromBefore, activity.Now)
            );
            return WithRepeatedSignUps(view with { IsFromBefore = isFromBefore }, repeats);
        }
    }

    /// <inheritdoc cref="IActivityRegistrations.ListVisibleRegistrations"/>
    public async Task<Outcome<ImmutableArray<RegistrationView>>> ListAllOrSentByCaller(
        Caller by,
        RegistrationState? state,
        RegistrationId? after,
        int limit,
        CancellationToken cancellation
    )
    {
        if (!activity.ParticipantAccessFor(by).ListsOnlyOwnEntries)
        {
            return await List(by, state, after, limit, cancellation);
        }

        var durable = activity.CommittedStateWithVersion;
        var last = ArrivalOrderOf(after);
        var entered = await registrants.EnteredByName(activity.Id, cancellation);
        var sent = entered
            .Where(it => registrants.Pseudonyms.IsSentByCaller(by, it))
            .ToDictionary(it => it.Registration);
        return sent
            .Keys.Select(durable.State.Seats.FindRegistration)
            .OfType<Registration>()
            .Where(it => it.Order > last && (state is null || it.State == state))
            .OrderBy(it => it.Order)
            .Take(limit)
            .Select(it => ViewWithVisibleDetails(durable, it, sent[it.Id], ParticipantDetailVisibility.AsSent))
            .ToImmutableArray();
    }

    public async Task<Outcome<ImmutableArray<RegistrationView>>> ListOwn(Caller by, CancellationToken cancellation)
    {
        if (activity.ParticipantAccessFor(by).OwnRegistrationRefusal is { } refusal)
        {
            return refusal;
        }

        var ownRegistrations = await registrants.FindOwnRegistrations(activity.Id, by, cancellation);
        var durable = activity.CommittedStateWithVersion;
        var found = ownRegistrations
            .Select(durable.State.Seats.FindRegistration)
            .OfType<Registration>()
            .OrderByDescending(it => it.Order);
        if (by.Key is not null)
        {
            // Programs with a key get the names as organisers only.
            return found.Select(it => durable.ToView(it)).ToImmutableArray();
        }

        var stored = await registrants.Find(ownRegistrations, cancellation);
        var registrantsById = await registrants.WithNamesOfSelfRegistered(stored, cancellation);
        return found.Select(ForLink).ToImmutableArray();

        RegistrationView ForLink(Registration registration)
        {
            var registrant = registrantsById.GetValueOrDefault(registration.Id);
            var hasAddress = stored.GetValueOrDefault(registration.Id)?.Details?.Email is not null;
            if (registrant?.LinkKindHeldBy(by) != PrivateLinkKind.Own)
            {
                return durable.ToView(registration) with { IsSeatOnly = true, MailsNewLink = hasAddress };
            }

            // An address from an organiser's list stays hidden: it would reveal to a stranger that the person comes.
            var visible = registrants.Pseudonyms.WithoutOrganiserListDetails(registrant);
            var knowsAddress = hasAddress && visible.Details?.Email is not null;
            return durable.ToView(registration, visible) with { MailsNewLink = knowsAddress };
        }
    }

    public async Task<Outcome<ImmutableArray<RegistrationNotice>>> ListRegistrationNotices(
        Caller by,
        RegistrationId id,
        long after,
        int limit,
        CancellationToken cancellation
    )
    {
        var (_, refusal) = await lookup.FindForSeatAccess(by, id, cancellation);
        if (refusal is not null || activity.State.Seats.FindRegistration(id) is null)
        {
            return refusal ?? ActivityRefusals.NoRegistration;
        }

        return await registrants.LoadNotices(id, after, limit, cancellation);
    }

    public async Task<Outcome<ImmutableArray<OriginCount>>> CountByOrigin(Caller by, CancellationToken cancellation)
    {
        if (activity.ParticipantAccessFor(by).OrganiserActionRefusal is { } refusal)
        {
            return refusal;
        }

        var origins = await registrants.LoadRegistrantOrganisations(activity.Id, cancellation);
        var seats = activity.State.Seats;
        return origins
            .Select(it => (it.Organisation, Who: seats.FindRegistration(it.Registration)!))
            .Where(it => it.Who is { IsSeatedOrWaiting: true })
            .GroupBy(it => it.Organisation, it => it.Who)
            .OrderBy(it => it.Key?.Value, StringComparer.Ordinal)
            .Select(origin => new OriginCount(
                origin.Key,
                People(origin, RegistrationState.Registered, RegistrationState.Attended),
                People(origin, RegistrationState.Waitlisted, RegistrationState.Offered),
                People(origin, RegistrationState.Attended)
            ))
            .ToImmutableArray();

        static int People(IEnumerable<Registration> allRegistrations, params RegistrationState[] states) =>
            allRegistrations.Where(it => states.Contains(it.State)).Sum(it => it.Party);
    }

    /// <summary>The result of entering somebody. Organisers see the first registration, which has the seat.</summary>
    public async Task<Outcome<RegistrationView>> ViewOfEnteredRegistration(
        Caller by,
        NewRegistration sentRegistration,
        Outcome<RegistrationView> outcome,
        CancellationToken cancellation
    )
    {
        if (outcome.Value is not { } entered)
        {
            return outcome;
        }

        if (!activity.ParticipantAccessFor(by).CanReadParticipants)
        {
            var details = await DetailsKnownToSender(by, sentRegistration, outcome, cancellation);
            return outcome with { Value = activity.ParticipantAccessFor(by).WithOnlySentDetails(details, entered) };
        }

        var first = activity.State.Seats.FindFirstOfPerson(entered.Id);
        if (!outcome.Succeeded || first is not { State: not RegistrationState.Cancelled } || first.Id == entered.Id)
        {
            return outcome;
        }

        var madeBeforeJoining = await lookup.RegistrationsBeforeJoining(by, cancellation);
        if (madeBeforeJoining.Contains(first.Id))
        {
            return outcome;
        }

        var view = activity.CommittedStateWithVersion.ToView(first, await registrants.Find(first.Id, cancellation));
        var repeats = await LoadRepeatedSignUps(by, [first.Id], cancellation);
        return outcome with { Value = WithRepeatedSignUps(view, repeats) with { WasThere = true } };
    }

    private async Task<RegistrantDetails?> DetailsKnownToSender(
        Caller by,
        NewRegistration sentRegistration,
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
            return sentRegistration.Details;
        }

        return by.MayReadRegistrations() ? DetailsAsSent(await registrants.Find(entered.Id, cancellation)) : null;
    }

    private long ArrivalOrderOf(RegistrationId? cursor) =>
        cursor is { } id ? activity.State.Seats.FindRegistration(id)?.Order ?? 0 : 0;

    private RegistrationView ViewWithVisibleDetails(
        Versioned<Activity> durable,
        Registration registration,
        Registrant? registrant,
        ParticipantDetailVisibility visible
    ) =>
        visible switch
        {
            _ when registrant is null => durable.ToView(registration).AsErased(),
            ParticipantDetailVisibility.All => durable.ToView(registration, registrant),
            ParticipantDetailVisibility.AsSent => durable.ToView(registration) with
            {
                Details = DetailsAsSent(registrant),
            },
            ParticipantDetailVisibility.Name when registrant?.Details?.Name is { } name => durable.ToView(
                registration
            ) with
            {
                Details = RegistrantDetailsEdits.Empty with { Name = name },
            },
            _ => durable.ToView(registration),
        };

    private RegistrantDetails? DetailsAsSent(Registrant? registrant)
    {
        if (registrant?.Details is not { } details)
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
        return registrant.LastSentDigests?.DetailsStillAsSent(details, registrants.Pseudonyms.DigestSentFields(current))
            ?? RegistrantDetailsEdits.Empty with
            {
                ExternalId = details.ExternalId,
            };
    }

    /// <summary>A centre that joined later does not see what people wrote before.</summary>
    private static RegistrationView WithRepeatedSignUps(
        RegistrationView first,
        ILookup<RegistrationId, RepeatedSignUp> repeats
    ) => first.IsFromBefore ? first : first with { Repeats = [.. repeats[first.Id]] };

    /// <summary>What people sent who signed up again, by their first registration. For organisers.</summary>
    private async Task<ILookup<RegistrationId, RepeatedSignUp>> LoadRepeatedSignUps(
        Caller by,
        RegistrationId[] firsts,
        CancellationToken cancellation
    )
    {
        var seats = activity.State.Seats;
        var hidden = await lookup.RegistrationsBeforeJoining(by, cancellation);
        var again = firsts.SelectMany(seats.LaterSignUps).Where(it => !hidden.Contains(it.Id)).ToArray();
        var registrantsById = await registrants.Find([.. again.Select(it => it.Id)], cancellation);
        return again.ToLookup(
            it => First(it).Id,
            it => ToRepeatedSignUp(it, First(it), registrantsById.GetValueOrDefault(it.Id)?.Details)
        );

        Registration First(Registration later) => seats.FindRegistration((later.RepeatOf ?? later.DuplicateOf)!.Value)!;
    }

    private static RepeatedSignUp ToRepeatedSignUp(Registration again, Registration first, RegistrantDetails? details)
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
