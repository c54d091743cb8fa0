using System.Collections.Immutable;
using NetworkBackend.Activities.Access;
using NetworkBackend.Attention;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities;

/// <summary>Registrations of people without an API key, entered by organisers or from the public form, and what they decide about their details.</summary>
internal sealed partial class ActivityGrain
{
    public async Task<Outcome<RegistrationView>> Enter(Command command, NewRegistration registration, CancellationToken cancellation)
    {
        if (CannotEnter(command.By) is { } refusal)
        {
            return refusal;
        }

        if (registration.Details is not { } details || string.IsNullOrWhiteSpace(details.Name))
        {
            return ActivityRefusals.NoName;
        }

        details = details with { ExternalId = details.ExternalId?.Trim() is { Length: > 0 } id ? id : null };
        if (details.ExternalId is null && !IsOrganiser(command.By))
        {
            return ActivityRefusals.NoExternalId;
        }

        registration = registration with { Person = null, Details = details };
        var person = registrants.Entered(command, details.ExternalId);
        return await AsSeenBy(command.By, registration, await OneAtATime(person, async () =>
            await Answered(command, cancellation)
            ?? await There(command, person, registration, cancellation)
            ?? await EnterOnce(command, person, registration with { Details = WithoutEmpty(details) }, cancellation)), cancellation);
    }

    public async Task<Outcome<RegistrationView>> Admit(
        Command command, OrganisationId centre, RegistrantDetails details, int party, DateOnly? day, CancellationToken cancellation)
    {
        var entered = await Enter(command, Journal.Durable.State.AdmissionFor(centre, details, party), cancellation);
        if (entered is not { Succeeded: true, Value.Id: var id } || Journal.Durable.State.Schedule.IsBetweenDays(Clock.Now()))
        {
            return entered;
        }

        // They are registered also if their day has not come. After a refusal, staff would add them a second time.
        var step = registrants.WithoutNames(command).Step("attend");
        var attended = await Ticked(step, id, it => it.Attend(command.By, id, Clock.Now(), day), CancellationToken.None);
        return attended.Succeeded ? attended : entered;
    }

    public async Task<Outcome<bool>> BeginList(Command command, CancellationToken cancellation) =>
        CannotEnter(command.By) is { } refusal ? refusal
            : (await Record(
                registrants.WithoutNames(command), _ => Decision.AlreadySo, AppendExtras.None with { NeedsNoHistory = true }, cancellation)).Select(_ => true);

    /// <summary>The minimum number of digits: some public services have five-digit numbers.</summary>
    private const int ShortestNumber = 5;

    public async Task<Outcome<RegistrationView>> SignUp(Command command, NewRegistration registration, CancellationToken cancellation)
    {
        ForgetIfUnknown();
        if (registration.Details is not { } details || string.IsNullOrWhiteSpace(details.Name) || !IsReachable(details))
        {
            return Journal.Durable.State.Hidden(Caller.Public) ?? ActivityRefusals.NoContact;
        }

        registration = registration with { Person = null, ShareOf = null, Details = WithoutEmpty(details) };
        var id = registrants.Made(command);
        var code = registrants.Links.FirstCode(id, LinkKind.Own);

        // The second click of a double click waits for the first one, and gets the same answer.
        var outcome = await OneAtATime(registrants.Reached(details), async () =>
        {
            var first = await FirstOf(id, details, cancellation);
            return await Register(
                command with { By = PrivateLink.Of(code) }, PrivateLink.PersonOf(code), isForOther: false, registration, cancellation,
                details.Email is null ? null : Confirm, first);
        });
        return outcome.Select(it => it with { Details = null });
    }

    public Task<Outcome<RegistrationView>> Correct(Command command, RegistrationId id, RegistrantDetails details, CancellationToken cancellation) =>
        CorrectParty(command, id, details, party: null, cancellation);

    public async Task<Outcome<RegistrationView>> CorrectParty(
        Command command, RegistrationId id, RegistrantDetails details, int? party, CancellationToken cancellation)
    {
        var (who, isOwn, refusal) = await LookForDetails(command.By, id, cancellation);
        if ((refusal ?? (who is { IsEntered: true } ? null : ActivityRefusals.NotEntered)) is { } no)
        {
            return no;
        }

        if (who!.LinkOf(command.By) == LinkKind.Seat)
        {
            return ActivityRefusals.SeatOnly;
        }

        var now = who.Details!;
        details = isOwn ? KeepingUnseen(details, registrants.ForOwnLink(who).Details!) : details;
        RegistrantDetails then = new(
            details.Name ?? now.Name, Corrected(now.Email, details.Email), Corrected(now.Phone, details.Phone), Corrected(now.Note, details.Note),
            now.ExternalId) { Answers = Corrected(now.Answers, details.Answers) };
        if (string.IsNullOrWhiteSpace(then.Name))
        {
            return ActivityRefusals.NoName;
        }

        if (isOwn && !IsReachable(then) && IsReachable(now))
        {
            return ActivityRefusals.NoContact;
        }

        if (RegistrantDetailsFields.All.Check(then, now) is { } tooLong)
        {
            return tooLong;
        }

        var corrected = await StoreCorrection(command, who, who with { Details = then }, [], cancellation, party);
        return ReadsParticipants(command.By) ? corrected : corrected.Select(it => ForSender(command.By, it, details));
    }

    public async Task<Outcome<RegistrationView>> EraseEntry(Command command, RegistrationId id, CancellationToken cancellation)
    {
        var (who, isOwn, refusal) = await LookForDetails(command.By, id, cancellation);
        if ((refusal ?? (isOwn || who is null or { IsEntered: true } ? null : ActivityRefusals.NotEntered)) is { } no)
        {
            return no;
        }

        // Somebody else can have made the first sign-up or a concealed repeat of an earlier release. Only organisers can tell that all are one person's.
        var isWholePerson = !isOwn && ReadsParticipants(command.By);
        var repeats = Journal.Durable.State.Seats.RepeatsOf(id).Where(it => isWholePerson || !it.IsConcealed);
        var forget = Registrants.Forget([id, .. repeats.Select(it => it.Id)]);
        var cancelled = await Record(
            isOwn ? registrants.Nobodys(command) : command,
            it => it.Cancel(id, isOwn, Clock.Now()), new([], forget), cancellation);
        if (!cancelled.Succeeded)
        {
            if (cancelled.Refusal != ActivityRefusals.CountsStay)
            {
                return cancelled.Refusal;
            }

            // Attendance stays in the counts, anonymously.
            await store.Write(forget, Clock.Now(), cancellation);
        }

        return View(Journal.Durable, Journal.Durable.State.Seats.Find(id)!);
    }

    public async Task<Outcome<ImmutableArray<OriginCount>>> Origins(Caller by, CancellationToken cancellation)
    {
        if (NotForOrganiser(by) is { } refusal)
        {
            return refusal;
        }

        var origins = await registrants.Origins(Id, cancellation);
        var seats = Journal.Durable.State.Seats;
        return origins
            .Select(it => (it.Organisation, Who: seats.Find(it.Registration)!))
            .Where(it => it.Who is { State: not RegistrationState.Cancelled, RepeatOf: null })
            .GroupBy(it => it.Organisation, it => it.Who).OrderBy(it => it.Key?.Value, StringComparer.Ordinal)
            .Select(it => new OriginCount(
                it.Key,
                it.Where(who => who.State is RegistrationState.Registered or RegistrationState.Attended).Sum(who => who.Party),
                it.Where(who => who.State is RegistrationState.Waitlisted or RegistrationState.Offered).Sum(who => who.Party),
                it.Where(who => who.State == RegistrationState.Attended).Sum(who => who.Party)))
            .ToImmutableArray();
    }

    /// <summary>True with a plausible e-mail address, or without one with a telephone number.</summary>
    private static bool IsReachable(RegistrantDetails details) =>
        details.Email is { } email ? EmailAddress.IsPossible(email) : details.Phone?.Count(char.IsAsciiDigit) >= ShortestNumber;

    /// <summary>Sends the private link.</summary>
    private Statement Confirm(RegistrationId registration) => ParticipantMail.Add(registration, ParticipantMail.SignedUp, Clock.Now());

    private static string? Corrected(string? now, string? to) => to is null ? now : to.Length == 0 ? null : to;

    private static SignUpAnswers? Corrected(SignUpAnswers? now, SignUpAnswers? to) => to is null ? now
        : new(Corrected(now?.Food, to.Food), to.Overnight ?? now?.Overnight, Corrected(now?.Transport, to.Transport));

    /// <summary>A field that was shown empty and comes back empty has not been cleared.</summary>
    private static RegistrantDetails KeepingUnseen(RegistrantDetails sent, RegistrantDetails shown)
    {
        static string? Changed(string? sent, string? shown) => sent is "" && shown is null ? null : sent;
        return sent with
        {
            Phone = Changed(sent.Phone, shown.Phone),
            Note = Changed(sent.Note, shown.Note),
            Answers = sent.Answers is not { } answers ? null
                : answers with { Food = Changed(answers.Food, shown.Answers?.Food), Transport = Changed(answers.Transport, shown.Answers?.Transport) },
        };
    }

    /// <summary>Empty cells of a spreadsheet.</summary>
    private static RegistrantDetails WithoutEmpty(RegistrantDetails it) => it with
    {
        Email = Corrected(null, it.Email), Phone = Corrected(null, it.Phone), Note = Corrected(null, it.Note), Answers = Corrected(null, it.Answers),
    };

    /// <summary>Why the caller may not register others by name; null if they may. Partners that co-organise an activity register their own people.</summary>
    private Refusal? CannotEnter(Caller by)
    {
        ForgetIfUnknown();
        var of = Journal.Durable.State;
        return of.HidesParticipants(by) ?? (IsOrganiser(by) || of.IsCoOrganiser(by) ? null : NotEvenReading(by, ActivityRefusals.ForOthers));
    }

    /// <summary>The refusal, or for staff of an organiser that their key only reads.</summary>
    private Refusal NotEvenReading(Caller by, Refusal refusal) =>
        Journal.Durable.State.ForOrganisers(by) is { } it && it == CommonRefusals.NotAnEditor ? it : refusal;

    private Refusal? NotForOrganiser(Caller by)
    {
        ForgetIfUnknown();
        return Journal.Durable.State.Hidden(by) ?? (IsOrganiser(by) ? null : NotEvenReading(by, ActivityRefusals.ForOthers));
    }

    /// <summary>The registrant, for those who may correct and erase the details: the person, and the organisers who see them.</summary>
    private async Task<(Registrant? Who, bool IsOwn, Refusal? Refusal)> LookForDetails(Caller by, RegistrationId id, CancellationToken cancellation)
    {
        ForgetIfUnknown();
        var of = Journal.Durable.State;
        if (of.HidesParticipants(by) is { } hidden)
        {
            return (null, false, hidden);
        }

        var who = await registrants.Of(id, cancellation);
        if ((await registrants.MadeBy(Id, by, cancellation)).Contains(id))
        {
            return (who, true, null);
        }

        var isWithinScopes = !(await WithinScopes(by, [id], cancellation)).IsEmpty;
        var refusal = isWithinScopes && IsPartnerOf(by, who) ? null
            : !IsOrganiser(by) ? NotEvenReading(by, ActivityRefusals.ForOthers)
            : !isWithinScopes || of.Seats.Find(id) is null ? ActivityRefusals.NoRegistration
            : (await BeforeJoining(by, cancellation)).Contains(id) ? ActivityRefusals.FromBefore
            : null;
        return (refusal is null ? who : null, false, refusal);
    }
}
