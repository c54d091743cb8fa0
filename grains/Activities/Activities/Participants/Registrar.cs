using NetworkBackend.Activities.Access;
using NetworkBackend.Centres;
using NetworkBackend.Persons;

namespace NetworkBackend.Activities.Participants;

/// <summary>A person who is about to be registered.</summary>
/// <param name="Registration">The requested registration.</param>
/// <param name="IsRegisteredByOther">True if an organiser or a partner registers them.</param>
/// <param name="ExistingRegistration">The registration that the same person has already.</param>
/// <param name="GetsLinkByMail">True if the private link is sent by e-mail.</param>
internal sealed record NewParticipant(
    PersonId Person,
    NewRegistration Registration,
    bool IsRegisteredByOther,
    EarlierRegistrationOfPerson? ExistingRegistration,
    bool GetsLinkByMail
);

/// <summary>
/// Makes registrations, and changes their seats. What people do with their own is recorded anonymously: only a table
/// outside the event log links a registration to a person.
/// </summary>
/// <remarks>
/// <para>Rejected alternative: Confirming a repeated sign-up without reserving a seat for it. More people could be
/// promised a seat than there are seats. When only one seat is left, an observer could still tell whether a sign-up
/// took it.</para>
/// <para>Rejected alternative: Showing only "free", "few" or "full" instead of the number of free seats. API clients
/// use the number. Anybody could also work it out by signing up groups of up to ten people until the activity is
/// full.</para>
/// <para>Rejected alternative: Merging the two registrations. A stranger who signed up in a person's name would get a
/// link that can read or cancel that person's real registration.</para>
/// </remarks>
internal sealed class Registrar(
    ActivityRecorder activity,
    Registrants registrants,
    ParticipantLookup lookup,
    UnreachedOffers offers,
    IGrainFactory grains
)
{
    private readonly Dictionary<PersonId, Task> _inProgress = [];

    /// <inheritdoc cref="IActivityRegistrations.RegisterParticipant"/>
    public async Task<Outcome<RegistrationView>> Register(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    )
    {
        var by = command.By;
        var registrant = registration.Person ?? by.Person;
        if (registrant is not { } person)
        {
            return activity.ParticipantAccessFor(by).OwnRegistrationRefusal!;
        }

        // Refuse before any look-up, so that neither the response nor its duration reveals whether the person exists.
        var isForOther = person != by.Person;
        if (isForOther && activity.ParticipantAccessFor(by).OrganiserActionRefusal is { } refusal)
        {
            return refusal;
        }

        if (isForOther && !await grains.Person(person).IsRegistered(cancellation))
        {
            return activity.State.CheckVisible(by) ?? ActivityRefusals.NoSuchPerson;
        }

        return await RunOneAtATime(person, async () =>
        {
            var earlier = isForOther ? await registrants.Find(activity.Id, person, cancellation) : [];
            var first = await lookup.FindFirstRegistration(earlier, by, cancellation);
            return await Add(
                command,
                new NewParticipant(person, registration, isForOther, first, GetsLinkByMail: false),
                cancellation
            );
        });
    }

    /// <summary>
    /// Registers somebody from the public form. Anybody can type a name, so a second sign-up counts like a new one,
    /// and only organisers learn that two seem to be one person's.
    /// </summary>
    public async Task<Outcome<RegistrationView>> SignUpFromPublicForm(
        Command command,
        NewRegistration registration,
        CancellationToken cancellation
    )
    {
        var details = registration.Details;
        if (
            details is null
            || string.IsNullOrWhiteSpace(details.Name)
            || !RegistrantDetailsEdits.HasUsableEmailOrPhone(details)
        )
        {
            return activity.State.CheckVisible(Caller.Public) ?? ActivityRefusals.NoContact;
        }

        var sentRegistration = registration with
        {
            Person = null,
            ShareOf = null,
            Details = RegistrantDetailsEdits.WithoutEmptyFields(details),
        };
        var id = registrants.Pseudonyms.DeriveRegistrationId(command);
        var code = registrants.LinkCodes.InitialCode(id, PrivateLinkKind.Own);

        // The second click of a double click waits for the first one, and gets the same answer.
        var outcome = await RunOneAtATime(registrants.Pseudonyms.DeriveContactId(details), async () =>
        {
            var reached = await registrants.FindByContact(activity.Id, details, cancellation);
            var same = reached.Where(it =>
                it.Registration != id && ContactComparison.IsSamePerson(it.Details!, details)
            );
            var first = await lookup.FindFirstRegistration(
                same.Select(it => it.Registration),
                Caller.Public,
                cancellation
            );
            NewParticipant participant = new(
                PrivateLink.PersonOf(code),
                sentRegistration,
                IsRegisteredByOther: false,
                first,
                GetsLinkByMail: details.Email is not null
            );
            return await Add(command with { By = PrivateLink.Of(code) }, participant, cancellation);
        });
        return outcome.Select(it => it with { Details = null });
    }

    public Task<Outcome<RegistrationView>> Cancel(
        Command command,
        RegistrationCancellation request,
        CancellationToken cancellation
    ) =>
        ChangeSeat(
            command,
            request.Id,
            (it, isOwn) => it.Bookings.CancelAndEraseNotes(request, isOwn, activity.Now),
            cancellation
        );

    public async Task<Outcome<RegistrationView>> AcceptSeatOffer(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    )
    {
        var waiting = await offers.FindWaitingForCall([id], cancellation);
        return await ChangeSeat(
            command,
            id,
            (it, _) => it.Bookings.AcceptSeatOffer(id, activity.Now, waiting.Contains(id)),
            cancellation
        );
    }

    public Task<Outcome<RegistrationView>> ChooseAttendanceMode(
        Command command,
        RegistrationId id,
        AttendanceMode mode,
        CancellationToken cancellation
    ) => ChangeSeat(command, id, (it, _) => it.Bookings.ChooseAttendanceMode(id, mode, activity.Now), cancellation);

    /// <summary>
    /// Records a registration together with its registrant. Call it within <see cref="RunOneAtATime"/>.
    /// </summary>
    public async Task<Outcome<RegistrationView>> Add(
        Command command,
        NewParticipant participant,
        CancellationToken cancellation
    )
    {
        var (person, registration, isForOther, first, getsMail) = participant;
        var id = registrants.Pseudonyms.DeriveRegistrationId(command);
        var registrant = CreateRegistrant(command.By, id, participant);
        var requested = registration with { Person = isForOther ? person : null };
        var code = registrants.LinkCodes.InitialCode(id, isForOther ? PrivateLinkKind.Seat : PrivateLinkKind.Own);

        // Closing down closes the sign-up, so the many sign-ups of an open activity need not ask the centre.
        var isOwnerClosed =
            activity.State is { IsPublic: true, Timeline.IsRegistrationOpen: false }
            && await grains.IsClosed(activity.State.Owner, cancellation);
        var registered = await OptimisticWrite.RetryWhileOutdated(async () =>
        {
            var allRegistrations = (await registrants.Find(activity.Id, person, cancellation)).Remove(id);

            // A credential that somebody else made for the person must not reveal that they are registered, so only its
            // own registrations count.
            var earlier = isForOther
                ? await lookup.FilterByKeyScopes(command.By, allRegistrations, cancellation)
                : (await registrants.FindOwnRegistrations(activity.Id, command.By, cancellation)).Remove(id);
            var confirmsSeat = getsMail && !activity.State.Timeline.IsOver(activity.Now);
            Statement[] mail = confirmsSeat ? [ParticipantMail.Add(id, ParticipantMail.SignedUp, activity.Now)] : [];
            var row = RegistrantRows.InsertStatement(activity.Id, registrant, allRegistrations.Length);
            var outcome = await activity.Execute(
                AnonymiseCommand(command, participant),
                it =>
                    it.SignUps.Register(command.By, id, requested, earlier, activity.Now, first)
                        .WithFallbackRefusal(ClosedOrganisers.CheckTakesParticipants(it, isOwnerClosed, activity.Now))
                        .Writing([row, .. mail]),
                cancellation,
                CommandOptions.RepeatMayReturnCurrentState
            );

            // Another activation may have registered the same person after the look-up.
            return outcome.ToAttemptOutdatedOnConflict(ActivityRefusals.ComingMeanwhile);
        });
        return registered.Select(it =>
            it.ToView(id, registrant.IsEnteredByName ? registrant : null) with
            {
                PrivateCode = code,
            }
        );
    }

    /// <summary>
    /// Serialises registrations of one person. Two decisions based on the same look-up would conflict, and the
    /// conflict would fail other writes of the batch.
    /// </summary>
    public async Task<Outcome<RegistrationView>> RunOneAtATime(
        PersonId person,
        Func<Task<Outcome<RegistrationView>>> register
    )
    {
        while (_inProgress.TryGetValue(person, out var other))
        {
            await other;
        }

        TaskCompletionSource done = new();
        _inProgress.Add(person, done.Task);
        try
        {
            return await register();
        }
        finally
        {
            _inProgress.Remove(person);
            done.SetResult();
        }
    }

    public static bool IsOwn(Caller by, Registrant registrant) =>
        registrant.Person == by.Person || registrant.LinkKindHeldBy(by) is not null;

    private Command AnonymiseCommand(Command command, NewParticipant participant) =>
        participant switch
        {
            { IsRegisteredByOther: false } => registrants.Pseudonyms.AnonymiseCommand(command),
            { Registration.Details: not null } => registrants.Pseudonyms.WithDigestedFingerprint(command),
            _ => command,
        };

    private Registrant CreateRegistrant(Caller by, RegistrationId id, NewParticipant participant)
    {
        var registration = participant.Registration;
        var details = registration.Details;
        var access = activity.ParticipantAccessFor(by);

        // A partner can give its own address, and must not read what the participant or the organisers add.
        var isSentByPartner = participant.IsRegisteredByOther && !access.IsOrganiser;
        var linkSentByMail = isSentByPartner ? PrivateLinkKind.Seat : PrivateLinkKind.Own;
        var remembersSent =
            participant.IsRegisteredByOther
            && details is not null
            && (details.ExternalId is not null || !access.CanReadParticipants);
        return new(id, participant.Person, registration.Organisation ?? (details is null ? by.Organisation : null))
        {
            Details = details,
            IsEnteredByName = details is not null,
            MadeWithKey = participant.IsRegisteredByOther ? null : by.Key,
            LastSentDigests = remembersSent ? registrants.Pseudonyms.DigestSentFields(registration) : null,
            Links = registrants.LinkCodes.CreateFirstLinks(id, linkSentByMail),
            SignUpLanguage = registration.Language,
        };
    }

    private async Task<Outcome<RegistrationView>> ChangeSeat(
        Command command,
        RegistrationId id,
        Func<Activity, bool, Decision<ActivityEvent>> decide,
        CancellationToken cancellation
    )
    {
        var (registrant, refusal) = await lookup.FindForSeatAccess(command.By, id, cancellation);
        if (refusal is not null)
        {
            return refusal;
        }

        var isOwn = registrant is not null && IsOwn(command.By, registrant);
        var recorded = isOwn ? registrants.Pseudonyms.AnonymiseCommand(command) : command;
        var outcome = await activity.Execute(recorded, it => decide(it, isOwn), cancellation);

        // If this call is lost, the mailer's next round sends the e-mail.
        grains.Mailer.SendQueuedMail(CancellationToken.None).Ignore();
        return outcome.Select(it => registrant is null ? it.ToView(id).AsErased() : it.ToView(id));
    }
}
