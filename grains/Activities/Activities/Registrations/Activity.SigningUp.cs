using System.Text.Json.Serialization;
using NetworkBackend.Activities.Seating;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>Who can make a new registration, and when.</summary>
internal sealed partial record Activity
{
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
        var onlyMode = Format == ActivityFormat.Digital ? AttendanceMode.Digital : AttendanceMode.Physical;
        Registration requested = new(
            id,
            Seats.NextOrder,
            registration.IsModeOmitted ? onlyMode : registration.Mode,
            registration.Party,
            registration.ShareOf,
            RegistrationState.Registered,
            SeatCause.Free
        );
        var refusal = CheckVisible(by)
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

        var isWaitlisted = MustWait(requested, now);
        return new Registered(id, requested.Mode, requested.Party, requested.ShareOf, isWaitlisted)
        {
            // A repeat shares the seat of the first registration.
            RepeatOf = earlierRegistration is { IsKnownToCaller: true } ? earlierRegistration.Id : null,

            // A duplicate counts like any other, so that the caller does not learn that the person has signed up.
            DuplicateOf = earlierRegistration is { IsKnownToCaller: false } ? earlierRegistration.Id : null,
            EnteredWith = registration.Person is null ? null : by.Key,
            IsAddedLate = HasTakenPlace(now),
        };
    }

    /// <summary>After the last start, no free seat is offered, but those who wait still come first.</summary>
    private bool MustWait(Registration requested, DateTimeOffset now)
    {
        var pool = Seats.Of(requested.Mode)!;
        var isSeatOwed = !IsAllocatingSeats(now) && pool.NextArrivalNumberToSeat(SeatRules.MostPasses) is not null;
        return isSeatOwed || !pool.HasRoomFor(requested, SeatRules.MostPasses);
    }

    /// <summary>Refuses a sign-up if a centre has joined since its form promised who would see it.</summary>
    private Refusal? CheckNamedOrganisers(NewRegistration registration)
    {
        if (registration.NamedOrganisers is not { } named)
        {
            return null;
        }

        return OwnerAndAcceptedCentres.All(named.Contains) ? null : ActivityRefusals.NewOrganiser;
    }

    private Refusal? CheckModeIsKnown(NewRegistration registration) =>
        registration.IsModeOmitted && Format == ActivityFormat.Hybrid ? ActivityRefusals.ModeRequired : null;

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
        var isEnteredByPartner = registration.Details is not null && IsCoOrganiser(by);
        return EditsForOrganiser(by) || isEnteredByPartner ? null : ActivityRefusals.ForOthers;
    }

    private Refusal? CheckNotRegistered(ImmutableArray<RegistrationId> earlier, DateTimeOffset now)
    {
        var isRegistered = earlier.Any(id =>
            Seats.FindRegistration(id) is { } registration && IsExpectedToAttend(registration, now)
        );
        return isRegistered ? ActivityRefusals.AlreadyRegistered : null;
    }

    public Refusal? CheckSignUpIsOpen(Caller by, DateTimeOffset now)
    {
        if (EditsForOrganiser(by))
        {
            return IsClosedForWriteOnlyKey(by, now) ? ActivityRefusals.NotOpen : CheckOrganiserCanAddParticipants(now);
        }

        var mustSignUpElsewhere = Facts!.Profile.SignUpUrl is not null && !IsCoOrganiser(by);
        return TakesSignUps(now) && !mustSignUpElsewhere ? null : ActivityRefusals.NotOpen;
    }

    /// <summary>A key that cannot see the participants usually serves a public form, where nobody vets sign-ups.</summary>
    private bool IsClosedForWriteOnlyKey(Caller by, DateTimeOffset now) =>
        EditsForOrganiser(by) && !by.MayReadRegistrations() && !TakesSignUps(now);

    /// <summary>Organisers can add people who call or come, whether or not the public can sign up.</summary>
    private Refusal? CheckOrganiserCanAddParticipants(DateTimeOffset now)
    {
        if (!IsPublic || HaltState != ActivityHaltState.None)
        {
            return ActivityRefusals.NotOpen;
        }

        // The retention period counts from the end, so without one the names would never be erased.
        if (Times.Ends is not { } ends)
        {
            return ActivityRefusals.NeedsTimes;
        }

        return now < ends.AddDays(SeatRules.RetentionDays) ? null : ActivityRefusals.NotOpen;
    }

    /// <summary>A full activity is no reason to refuse, because it has a waiting list.</summary>
    private Refusal? CheckRequestedSeats(Caller by, Registration requested)
    {
        if (Seats.Of(requested.Mode) is not { } pool)
        {
            return ActivityRefusals.NoSuchMode;
        }

        if (IsPartyTooLarge(pool, requested))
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

        var mayUseShare = by.Organisation == centre || EditsForOrganiser(by);
        return mayUseShare ? null : ActivityRefusals.ShareOfOthers;
    }

    private bool IsPartyTooLarge(SeatPool pool, Registration registration) =>
        registration.Party > SeatRules.LargestParty || !pool.CanEverFit(registration);

    private bool EditsForOrganiser(Caller by) => CheckIsOrganiser(by) is null;

    /// <summary>True while registration is open to the public.</summary>
    [JsonIgnore]
    public bool IsRegistrationOpen => Phase == ActivityPhase.Open && HaltState == ActivityHaltState.None;

    /// <summary>True once it has ended, or is marked as held.</summary>
    public bool IsOver(DateTimeOffset now) => Phase >= ActivityPhase.Held || Times.Ends <= now;

    /// <summary>True while seats and offers can move, also if only organisers can add people.</summary>
    [JsonIgnore]
    public bool IsGoingAhead =>
        Phase is ActivityPhase.Confirmed or ActivityPhase.Open && HaltState == ActivityHaltState.None;

    private bool TakesSignUps(DateTimeOffset now) => IsRegistrationOpen && now < PlannedDays.SignUpClosesAt(Facts!);
}

/// <summary>The registration that a person already has when they are registered again.</summary>
/// <param name="IsKnownToCaller">
/// True if whoever registers them again may know of it. Only then does the new one take no seat.
/// </param>
internal sealed record EarlierRegistrationOfPerson(RegistrationId Id, bool IsKnownToCaller);
