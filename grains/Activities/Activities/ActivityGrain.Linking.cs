using System.Collections.Immutable;
using NetworkBackend.Activities.Access;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities;

/// <summary>Who gets which private link, and what ends it (docs/design/access.md#private-links).</summary>
internal sealed partial class ActivityGrain
{
    public async Task<Outcome<string>> ShowPrivateLink(Command command, RegistrationId id, CancellationToken cancellation)
    {
        var (who, _, refusal) = await LookForDetails(command.By, id, cancellation);
        if ((refusal ?? (who is { IsEntered: true } ? null : ActivityRefusals.NotEntered)) is { } no)
        {
            return no;
        }

        AppendExtras extras = new([], [.. registrants.Links.Activate(who!, LinkKind.Seat)]);
        var shown = await Record(command, it => it.ShowPrivateLink(command.By, id), extras, cancellation);
        return shown.Select(_ => registrants.Links.CurrentCode(who!, LinkKind.Seat));
    }

    public async Task<Outcome<RegistrationView>> ReplacePrivateLink(Command command, RegistrationId id, CancellationToken cancellation)
    {
        var (who, isOwn, refusal) = await LookForDetails(command.By, id, cancellation);
        if (who is null)
        {
            return refusal ?? ActivityRefusals.NoRegistration;
        }

        // Whoever has only the seat link must neither get the participant's own link, nor end it.
        var isSeatOnly = who.LinkOf(command.By) == LinkKind.Seat;
        var links = isSeatOnly ? who.Links with { Seat = registrants.Links.New(id, LinkKind.Seat, command) } : NewLinks(command, who);
        var mail = links[links.Mailed] == who.Links[links.Mailed] ? [] : Mail(id, who.Details, ParticipantMail.NewLink);
        var logged = Logged(ContactRemovals.OfLinks(id, isSeatOnly));
        var replaced = await RecordStep(
            command, isOwn, _ => new PrivateLinkReplaced(id), [PrivateLinks.Replace(who, links), logged, .. mail], cancellation);
        var code = registrants.Links.NewCode(id, isOwn && !isSeatOnly ? LinkKind.Own : LinkKind.Seat, command);
        return replaced.Select(it => View(it, it.State.Seats.Find(id)!) with { PrivateCode = code });
    }

    public async Task<string?> PrivateLinkMadeBy(Command command, CancellationToken cancellation)
    {
        ForgetIfUnknown();
        return command.By.Key is null && await registrants.LinkedBy(Id, command, cancellation) is { } who
            ? registrants.Links.CurrentCode(who, who.Links.Own.Salt == who.Links.Seat.Salt ? LinkKind.Own : LinkKind.Seat) : null;
    }

    /// <summary>Stores corrected details. Another address or number ends the links, because they may have reached a stranger.</summary>
    /// <param name="command">The caller and the idempotency key.</param>
    /// <param name="who">The registrant as stored.</param>
    /// <param name="corrected">The registrant with the corrected details.</param>
    /// <param name="besides">Additional statements for the same transaction.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    /// <param name="party">The number of people, for the same transaction; null to keep it.</param>
    private async Task<Outcome<RegistrationView>> StoreCorrection(
        Command command, Registrant who, Registrant corrected, ImmutableArray<Statement> besides, CancellationToken cancellation,
        int? party = null)
    {
        var (id, was, then) = (who.Registration, who.Details!, corrected.Details!);
        var isOwn = who.LinkOf(command.By) is not null;
        var code = registrants.Links.NewCode(id, isOwn ? LinkKind.Own : LinkKind.Seat, command);
        ImmutableArray<Statement> correction = [Registrants.Correct(who, then), .. besides];
        Decision<ActivityEvent> Resized(Activity activity) =>
            party is { } people ? activity.Resize(id, people, Clock.Now()) : Decision.AlreadySo;

        if (Contact.HasOtherAddress(was, then) || Contact.HasOtherNumber(was, then))
        {
            var replaced = await RecordStep(
                command, isOwn, it => Resized(it).Then(_ => new PrivateLinkReplaced(id)),
                [.. correction, .. ForNewContact(command, who, then), .. ContactRemovals.OfCorrection(id, was, then).Select(Logged)], cancellation);
            return replaced.Select(it => View(it, it.State.Seats.Find(id)!, corrected) with { PrivateCode = code });
        }

        if (party is not null && party != Journal.Durable.State.Seats.Find(id)!.Party)
        {
            var resized = await RecordStep(command, isOwn, Resized, correction, cancellation);
            return resized.Select(it => View(it, it.State.Seats.Find(id)!, corrected));
        }

        if (!await store.TryWrite(correction, Clock.Now(), cancellation))
        {
            return ActivityRefusals.ComingMeanwhile;
        }

        var isRepeatedRequest = who.Links.Seat.Salt == registrants.Links.SaltOf(command);
        return View(Journal.Durable, Journal.Durable.State.Seats.Find(id)!, corrected) with { PrivateCode = isRepeatedRequest ? code : null };
    }

    /// <summary>
    /// New links, and the e-mail with one. Nothing has reached a new address yet, so it gets the confirmation. A partner or a key that only writes can give its
    /// own address, which therefore gets the seat link.
    /// </summary>
    private ImmutableArray<Statement> ForNewContact(Command command, Registrant who, RegistrantDetails then)
    {
        var (id, links) = (who.Registration, NewLinks(command, who));
        if (!Contact.HasOtherAddress(who.Details!, then))
        {
            return [PrivateLinks.Replace(who, links), .. Mail(id, then, ParticipantMail.NewLink)];
        }

        var mayRead = who.LinkOf(command.By) == LinkKind.Own || ReadsParticipants(command.By);
        var isToCome = Journal.Durable.State.Seats.Find(id)!.IsActive && Journal.Durable.State.Schedule.NextStart(Clock.Now()) is not null;
        var type = isToCome ? ParticipantMail.SignedUp : ParticipantMail.NewLink;
        return
        [
            PrivateLinks.Replace(who, links with { Mailed = mayRead ? LinkKind.Own : LinkKind.Seat }),
            ParticipantMail.Forget(id),
            .. Mail(id, then, type),
        ];
    }

    private Statement[] Mail(RegistrationId id, RegistrantDetails? to, string type) => to?.Email is null ? [] : [ParticipantMail.Add(id, type, Clock.Now())];

    private StoredLinks NewLinks(Command command, Registrant who) => who.Links with
    {
        Own = registrants.Links.New(who.Registration, LinkKind.Own, command), Seat = registrants.Links.New(who.Registration, LinkKind.Seat, command),
    };

    /// <summary>Records a decision together with changes to a registrant, without a trace of who that is.</summary>
    private async Task<Outcome<Versioned<Activity>>> RecordStep(
        Command command, bool isOwn, Func<Activity, Decision<ActivityEvent>> decide, ImmutableArray<Statement> statements,
        CancellationToken cancellation)
    {
        var step = registrants.WithoutNames(command) with { Id = $"{command.Id}/link", Expected = null };
        var outcome = await Record(
            isOwn ? registrants.Nobodys(step) : step, decide, new([], statements) { NeedsNoHistory = true }, cancellation);
        return outcome.Refusal?.Code == ActivityRefusals.ComingMeanwhile.Code ? ActivityRefusals.ComingMeanwhile : outcome;
    }
}
