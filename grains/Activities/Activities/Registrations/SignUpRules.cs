using NetworkBackend.Activities.Seating;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>Who can make a new registration, and when. Pure.</summary>
/// <param name="organisers">The centres that see who signs up.</param>
internal sealed class SignUpRules(
    Seats seats,
    SeatRules rules,
    ActivityTimeline timeline,
    ActivityFormat format,
    IEnumerable<OrganisationId> organisers,
    Func<Caller, CallerRights> rightsOf
)
{
    private Waitlist Waitlist => new(seats, rules, timeline);

    private Bookings Bookings => new(seats, rules, timeline);

    /// <summary>Registers a person, last in the order of arrival.</summary>
    /// <param name="id">The id of the new registration.</param>
    /// <param name="registration">The requested registration.</param>
    /// <param name="earlier">The same person's earlier registrations.</param>
    /// <param name="earlierRegistration">
    /// The registration that the same person has already, if that is no reason to refuse this one.
    /// </param>
    public Decision<ActivityEvent> Register(
        Caller by,
        RegistrationId id,
        NewRegistration registration,
        ImmutableArray<RegistrationId> earlier,
        DateTimeOffset now,
        EarlierRegistrationOfPerson? earlierRegistration = null
    )
    {
        var onlyMode = format == ActivityFormat.Digital ? AttendanceMode.Digital : AttendanceMode.Physical;
        Registration requested = new(
            id,
            seats.NextOrder,
            registration.IsModeOmitted ? onlyMode : registration.Mode,
            registration.Party,
            registration.ShareOf,
            RegistrationState.Registered,
            SeatCause.Free
        );
        var refusal = rightsOf(by).VisibilityRefusal
            ?? CheckCallerMayRegisterPerson(by, registration)
            ?? CheckNotRegistered(earlier, now)
            ?? CheckSignUpIsOpen(by, now)
            ?? CheckModeIsKnown(registration)
            ?? CheckRequestedSeats(by, requested)
            ?? CheckRegistrantTextLimits(registration.Details)
            ?? CheckNamedOrganisers(registration);
        if (refusal is not null)
        {
            return refusal;
        }

        var isWaitlisted = Waitlist.MustWait(requested, now);
        return new Registered(id, requested.Mode, requested.Party, requested.ShareOf, isWaitlisted)
        {
            // A repeat shares the seat of the first registration.
            RepeatOf = earlierRegistration is { IsKnownToCaller: true } ? earlierRegistration.Id : null,

            // A duplicate counts like any other, so that the caller does not learn that the person has signed up.
            DuplicateOf = earlierRegistration is { IsKnownToCaller: false } ? earlierRegistration.Id : null,
            EnteredWith = registration.Person is null ? null : by.Key,
            IsAddedLate = timeline.HasTakenPlace(now),
        };
    }

    /// <summary>A larger party adds people, which a key that only writes cannot do while the form is closed.</summary>
    public Decision<ActivityEvent> ResizePartyFor(Caller by, RegistrationId id, int party, DateTimeOffset now)
    {
        var addsPeople = party > seats.FindRegistration(id)?.Party;
        return addsPeople && IsClosedForWriteOnlyKey(by, now)
            ? ActivityRefusals.NotOpen
            : Bookings.ResizeParty(id, party, now);
    }

    /// <summary>
    /// The seats of somebody whom a centre adds: in the room if there is one, and from the centre's share if it has
    /// one.
    /// </summary>
    public NewRegistration NewRegistrationByCentre(OrganisationId centre, RegistrantDetails details, int party)
    {
        var mode = seats.Of(AttendanceMode.Physical) is null ? AttendanceMode.Digital : AttendanceMode.Physical;
        var hasShare = seats.Of(mode)?.Plan.Shares.Any(it => it.Centre == centre) == true;
        return new(mode, party, hasShare ? centre : null, Organisation: null, Person: null, details);
    }

    public Refusal? CheckSignUpIsOpen(Caller by, DateTimeOffset now)
    {
        if (IsOrganiser(by))
        {
            return IsClosedForWriteOnlyKey(by, now) ? ActivityRefusals.NotOpen : CheckOrganiserCanAddParticipants(now);
        }

        var mustSignUpElsewhere = timeline.Facts!.Profile.SignUpUrl is not null && !rightsOf(by).IsCoOrganiser;
        return timeline.TakesSignUps(now) && !mustSignUpElsewhere ? null : ActivityRefusals.NotOpen;
    }

    /// <summary>Refuses a sign-up if a centre has joined since its form promised who would see it.</summary>
    private Refusal? CheckNamedOrganisers(NewRegistration registration)
    {
        if (registration.NamedOrganisers is not { } named)
        {
            return null;
        }

        return organisers.All(named.Contains) ? null : ActivityRefusals.NewOrganiser;
    }

    private Refusal? CheckModeIsKnown(NewRegistration registration) =>
        registration.IsModeOmitted && format == ActivityFormat.Hybrid ? ActivityRefusals.ModeRequired : null;

    private static Refusal? CheckRegistrantTextLimits(RegistrantDetails? details) =>
        details is null ? null : RegistrantDetailsFields.All.Check(details);

    private Refusal? CheckCallerMayRegisterPerson(Caller by, NewRegistration registration)
    {
        var isForCaller = registration.Person is null;
        if (isForCaller)
        {
            return by.Person is null ? ActivityRefusals.NeedsAPerson : null;
        }

        // A co-organising partner can enter somebody's details, but cannot register a person by their id.
        var isEnteredByPartner = registration.Details is not null && rightsOf(by).IsCoOrganiser;
        return IsOrganiser(by) || isEnteredByPartner ? null : ActivityRefusals.ForOthers;
    }

    private Refusal? CheckNotRegistered(ImmutableArray<RegistrationId> earlier, DateTimeOffset now)
    {
        var isRegistered = earlier.Any(id =>
            seats.FindRegistration(id) is { } registration && timeline.IsExpectedToAttend(registration, now)
        );
        return isRegistered ? ActivityRefusals.AlreadyRegistered : null;
    }

    /// <summary>A key that cannot see the participants usually serves a public form, where nobody vets sign-ups.</summary>
    private bool IsClosedForWriteOnlyKey(Caller by, DateTimeOffset now) =>
        IsOrganiser(by) && !by.MayReadRegistrations() && !timeline.TakesSignUps(now);

    /// <summary>Organisers can add people who call or come, whether or not the public can sign up.</summary>
    private Refusal? CheckOrganiserCanAddParticipants(DateTimeOffset now)
    {
        if (timeline.Phase < ActivityPhase.Confirmed || timeline.IsHalted)
        {
            return ActivityRefusals.NotOpen;
        }

        // The retention period counts from the end, so without one the names would never be erased.
        if (timeline.Times.Ends is not { } ends)
        {
            return ActivityRefusals.NeedsTimes;
        }

        return now < ends.AddDays(rules.RetentionDays) ? null : ActivityRefusals.NotOpen;
    }

    /// <summary>A full activity is no reason to refuse, because it has a waiting list.</summary>
    private Refusal? CheckRequestedSeats(Caller by, Registration requested)
    {
        if (seats.Of(requested.Mode) is not { } pool)
        {
            return ActivityRefusals.NoSuchMode;
        }

        if (Bookings.IsPartyTooLarge(pool, requested))
        {
            return ActivityRefusals.PartyTooLarge;
        }

        if (requested.ShareOf is not { } centre)
        {
            return null;
        }

        if (!pool.Plan.Shares.Any(it => it.Centre == centre))
        {
            return ActivityRefusals.NoSuchShare;
        }

        var mayUseShare = by.Organisation == centre || IsOrganiser(by);
        return mayUseShare ? null : ActivityRefusals.ShareOfOthers;
    }

    private bool IsOrganiser(Caller by) => rightsOf(by).IsOrganiser;
}

/// <summary>The registration that a person already has when they are registered again.</summary>
/// <param name="IsKnownToCaller">
/// True if whoever registers them again may know of it. Only then does the new one take no seat.
/// </param>
internal sealed record EarlierRegistrationOfPerson(RegistrationId Id, bool IsKnownToCaller);
