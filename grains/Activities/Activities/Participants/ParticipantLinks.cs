using System.Collections.Immutable;
using NetworkBackend.Activities.Access;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Activities.Participants;

/// <summary>Corrected details of a participant.</summary>
/// <param name="Stored">The registrant as stored.</param>
/// <param name="Corrected">The registrant with the corrected details.</param>
/// <param name="Statements">Further statements for the same transaction.</param>
/// <param name="Party">The number of people, for the same transaction; null to keep it.</param>
internal sealed record RegistrantCorrection(
    Registrant Stored,
    Registrant Corrected,
    ImmutableArray<Statement> Statements,
    int? Party = null
);

/// <summary>Who gets which private link, and what ends it (docs/design/privacy.md#private-links).</summary>
internal sealed class ParticipantLinks(
    ActivityRecorder activity,
    Registrants registrants,
    ParticipantLookup lookup,
    IEventStore store
)
{
    private PrivateLinks Codes => registrants.Links;

    public async Task<Outcome<string>> Show(Command command, RegistrationId id, CancellationToken cancellation)
    {
        var (who, _, refusal) = await lookup.ForDetails(command.By, id, cancellation);
        if (who is not { IsEntered: true })
        {
            return refusal ?? ActivityRefusals.NotEntered;
        }

        AppendExtras extras = new([], [.. Codes.Activate(who, LinkKind.Seat)]);
        var shown = await activity.Record(command, it => it.ShowPrivateLink(command.By, id), extras, cancellation);
        return shown.Select(_ => Codes.CurrentCode(who, LinkKind.Seat));
    }

    public async Task<Outcome<RegistrationView>> Replace(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    )
    {
        var (who, isOwn, refusal) = await lookup.ForDetails(command.By, id, cancellation);
        if (who is null)
        {
            return refusal ?? ActivityRefusals.NoRegistration;
        }

        // Whoever has only the seat link must neither get the participant's own link, nor end it.
        var isSeatOnly = who.LinkOf(command.By) == LinkKind.Seat;
        var links = NewLinks(command, who);
        if (isSeatOnly)
        {
            links = links with { Own = who.Links.Own };
        }

        var mail = links[links.Mailed] == who.Links[links.Mailed] ? [] : Mail(id, who.Details, ParticipantMail.NewLink);
        ImmutableArray<Statement> statements =
        [
            PrivateLinks.Replace(who, links),
            Logged(ContactRemovals.OfLinks(id, isSeatOnly)),
            .. mail,
        ];
        var replaced = await RecordStep(command, isOwn, _ => new PrivateLinkReplaced(id), statements, cancellation);
        var code = Codes.NewCode(id, isOwn && !isSeatOnly ? LinkKind.Own : LinkKind.Seat, command);
        return replaced.Select(it => it.View(id) with { PrivateCode = code });
    }

    /// <inheritdoc cref="IActivityGrain.PrivateLinkMadeBy"/>
    public async Task<string?> MadeBy(Command command, CancellationToken cancellation)
    {
        if (command.By.Key is not null || await registrants.LinkedBy(activity.Id, command, cancellation) is not { } who)
        {
            return null;
        }

        return Codes.CurrentCode(who, who.Links.Own.Salt == who.Links.Seat.Salt ? LinkKind.Own : LinkKind.Seat);
    }

    /// <summary>Queues one e-mail with the links of a mailbox, if it has any.</summary>
    public async Task Resend(string email, CancellationToken cancellation)
    {
        var found = await registrants.ReachedBy(activity.Id, DetailsEdits.Empty with { Email = email }, cancellation);
        RegistrationId[] signUps =
        [
            .. from who in found
            let registration = activity.State.Seats.Find(who.Registration)
            where registration is { GetsNotices: true }
            orderby registration.TakesPart descending, registration.Order
            select registration.Id,
        ];
        if (signUps.Length > 0)
        {
            await store.TryWrite(ParticipantMail.Resend(signUps, activity.Now), activity.Now, cancellation);
        }
    }

    /// <summary>Stores a correction. Another address or number ends the links, which a stranger may have.</summary>
    public async Task<Outcome<RegistrationView>> Store(
        Command command,
        RegistrantCorrection correction,
        CancellationToken cancellation
    )
    {
        var (who, corrected, further, party) = correction;
        var id = who.Registration;
        var before = who.Details!;
        var after = corrected.Details!;
        var isOwn = who.LinkOf(command.By) is not null;
        var code = Codes.NewCode(id, isOwn ? LinkKind.Own : LinkKind.Seat, command);
        ImmutableArray<Statement> statements = [Registrants.Correct(who, after), .. further];
        if (Contact.HasOtherAddress(before, after) || Contact.HasOtherNumber(before, after))
        {
            var removals = ContactRemovals.OfCorrection(id, before, after).Select(Logged);
            statements = [.. statements, .. ForNewContact(command, who, after), .. removals];
            var replaced = await RecordStep(
                command,
                isOwn,
                it => Resize(it).Then(_ => new PrivateLinkReplaced(id)),
                statements,
                cancellation
            );
            return replaced.Select(it => it.View(id, corrected) with { PrivateCode = code });
        }

        if (party is not null && party != activity.State.Seats.Find(id)!.Party)
        {
            var resized = await RecordStep(command, isOwn, Resize, statements, cancellation);
            return resized.Select(it => it.View(id, corrected));
        }

        if (!await store.TryWrite(statements, activity.Now, cancellation))
        {
            return ActivityRefusals.ComingMeanwhile;
        }

        var isRepeatedRequest = who.Links.Seat.Salt == Codes.SaltOf(command);
        return activity.Durable.View(id, corrected) with { PrivateCode = isRepeatedRequest ? code : null };

        Decision<ActivityEvent> Resize(Activity state) =>
            party is { } people ? state.Resize(id, people, activity.Now) : Decision.AlreadySo;
    }

    /// <summary>
    /// New links, and the e-mail with one. Nothing has reached a new address yet, so it gets the confirmation. A
    /// partner or a key that only writes can give its own address, which therefore gets the seat link.
    /// </summary>
    private ImmutableArray<Statement> ForNewContact(Command command, Registrant who, RegistrantDetails corrected)
    {
        var id = who.Registration;
        var links = NewLinks(command, who);
        if (!Contact.HasOtherAddress(who.Details!, corrected))
        {
            return [PrivateLinks.Replace(who, links), .. Mail(id, corrected, ParticipantMail.NewLink)];
        }

        var mailed = activity.AccessOf(command.By).SeesCorrections(who) ? LinkKind.Own : LinkKind.Seat;
        var state = activity.State;
        var isToCome = state.Seats.Find(id)!.IsActive && state.Schedule.NextStart(activity.Now) is not null;
        return
        [
            PrivateLinks.Replace(who, links with { Mailed = mailed }),
            ParticipantMail.Forget(id),
            .. Mail(id, corrected, isToCome ? ParticipantMail.SignedUp : ParticipantMail.NewLink),
        ];
    }

    private Statement[] Mail(RegistrationId id, RegistrantDetails? to, string type) =>
        to?.Email is null ? [] : [ParticipantMail.Add(id, type, activity.Now)];

    private Statement Logged(Removal removal) => RemovalRows.Log(activity.Stream, removal, activity.Now);

    private StoredLinks NewLinks(Command command, Registrant who) =>
        who.Links with
        {
            Own = Codes.New(who.Registration, LinkKind.Own, command),
            Seat = Codes.New(who.Registration, LinkKind.Seat, command),
        };

    /// <summary>Records a decision together with changes to a registrant, without a trace of who that is.</summary>
    private async Task<Outcome<Versioned<Activity>>> RecordStep(
        Command command,
        bool isOwn,
        Func<Activity, Decision<ActivityEvent>> decide,
        ImmutableArray<Statement> statements,
        CancellationToken cancellation
    )
    {
        var step = registrants.WithoutNames(command) with { Id = $"{command.Id}/link", Expected = null };
        AppendExtras extras = new([], statements) { NeedsNoHistory = true };
        var outcome = await activity.Record(isOwn ? registrants.Anonymised(step) : step, decide, extras, cancellation);
        var isContended = outcome.Refusal?.Code == ActivityRefusals.ComingMeanwhile.Code;
        return isContended ? ActivityRefusals.ComingMeanwhile : outcome;
    }
}
