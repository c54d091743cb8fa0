using NetworkBackend.Activities.Access;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Activities.Participants;

/// <summary>Corrected details of a participant.</summary>
/// <param name="CorrectedRegistrant">The registrant with the corrected details.</param>
/// <param name="ExtraStatements">Further statements for the same transaction.</param>
/// <param name="NewPartySize">The number of people, for the same transaction; null to keep it.</param>
internal sealed record RegistrantCorrection(
    Registrant StoredRegistrant,
    Registrant CorrectedRegistrant,
    ImmutableArray<Statement> ExtraStatements,
    int? NewPartySize = null
);

/// <summary>Who gets which private link, and what ends it (docs/design/privacy.md#private-links).</summary>
internal sealed class ParticipantLinks(
    ActivityRecorder activity,
    Registrants registrants,
    ParticipantLookup lookup,
    IEventStore store
)
{
    private PrivateLinkCodes LinkCodes => registrants.LinkCodes;

    public async Task<Outcome<string>> RevealSeatLinkCode(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    )
    {
        var (registrant, _, refusal) = await lookup.FindForEditingDetails(command.By, id, cancellation);
        if (registrant is not { IsEnteredByName: true })
        {
            return refusal ?? ActivityRefusals.NotEntered;
        }

        Statement[] activation = [.. LinkCodes.StatementsToActivateCode(registrant, PrivateLinkKind.Seat)];
        var shown = await activity.Execute(
            command,
            it => it.RecordSeatLinkShown(command.By, id).Writing(activation),
            cancellation
        );
        return shown.Select(_ => LinkCodes.CurrentCode(registrant, PrivateLinkKind.Seat));
    }

    public async Task<Outcome<RegistrationView>> ReplaceLinks(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    )
    {
        var (registrant, isOwn, refusal) = await lookup.FindForEditingDetails(command.By, id, cancellation);
        if (registrant is null)
        {
            return refusal ?? ActivityRefusals.NoRegistration;
        }

        var isSeatOnly = registrant.LinkKindHeldBy(command.By) == PrivateLinkKind.Seat;
        var links = CreateReplacementLinks(command, registrant);
        if (isSeatOnly)
        {
            // A repeated request gets the own link only if both have the same salt.
            links = links with { OwnLink = LinkCodes.CreateLink(id, PrivateLinkKind.Own, command.Step("own")) };
        }

        ImmutableArray<Statement> statements =
        [
            PrivateLinkCodes.ReplaceLinksStatement(registrant, links),
            RemovalLogStatement(ContactRemovals.ForEndedLinks(id)),
            .. QueueMailStatements(id, registrant.Details, ParticipantMail.NewLink),
        ];
        var replaced = await ChangeRegistrant(
            command,
            isOwn,
            _ => new PrivateLinkReplaced(id, activity.Now),
            statements,
            cancellation
        );
        var code = LinkCodes.CodeCreatedByCommand(
            id,
            isOwn && !isSeatOnly ? PrivateLinkKind.Own : PrivateLinkKind.Seat,
            command
        );
        return replaced.Select(it => it.ToView(id) with { PrivateCode = code });
    }

    /// <inheritdoc cref="IActivityPrivateLinks.GetPrivateLinkCreatedByCommand"/>
    public async Task<string?> FindLinkCodeCreatedByCommand(Command command, CancellationToken cancellation)
    {
        if (
            command.By.Key is not null
            || await registrants.FindByLinkCommand(activity.Id, command, cancellation) is not { } registrant
        )
        {
            return null;
        }

        return LinkCodes.CurrentCode(
            registrant,
            registrant.Links.OwnLink.Salt == registrant.Links.SeatLink.Salt ? PrivateLinkKind.Own : PrivateLinkKind.Seat
        );
    }

    /// <summary>Queues one e-mail with the links of a mailbox, if it has any.</summary>
    public async Task QueueMailWithLinks(string email, CancellationToken cancellation)
    {
        var foundRegistrants = await registrants.FindByContact(
            activity.Id,
            RegistrantDetailsEdits.Empty with
            {
                Email = email,
            },
            cancellation
        );
        RegistrationId[] signUps =
        [
            .. from registrant in foundRegistrants
            let registration = activity.State.Seats.FindRegistration(registrant.Registration)
            where registration is { GetsChangeNotices: true }
            orderby registration.IsSeatedOrWaiting descending, registration.Order
            select registration.Id,
        ];
        if (signUps.Length > 0)
        {
            await store.TryWrite(
                ParticipantMail.QueueLinkResendStatements(signUps, activity.Now),
                activity.Now,
                cancellation
            );
        }
    }

    /// <summary>Stores a correction. Another address or number ends the links, which a stranger may have.</summary>
    public async Task<Outcome<RegistrationView>> StoreCorrectionAndRenewLinks(
        Command command,
        RegistrantCorrection correction,
        CancellationToken cancellation
    )
    {
        var (registrant, corrected, further, party) = correction;
        var id = registrant.Registration;
        var before = registrant.Details!;
        var after = corrected.Details!;
        var isOwn = registrant.LinkKindHeldBy(command.By) is not null;
        var code = LinkCodes.CodeCreatedByCommand(id, isOwn ? PrivateLinkKind.Own : PrivateLinkKind.Seat, command);
        var nameDigest = registrants.Pseudonyms.NameDigest(after.Name!);
        ImmutableArray<Statement> statements =
        [
            RegistrantRows.ReplaceDetailsStatement(registrant, after, nameDigest),
            .. further,
        ];
        if (RegistrantDetailsEdits.HasOtherNeeds(before, after) && !IsOrganiserInPerson(command.By))
        {
            statements = statements.Add(RegistrantRows.MarkNeedsAsChangedStatement(id, activity.Now));
        }

        if (ContactComparison.HasOtherEmail(before, after) || ContactComparison.HasOtherPhone(before, after))
        {
            var removals = ContactRemovals.ForCorrection(id, before, after).Select(RemovalLogStatement);
            statements = [.. statements, .. StatementsForNewContact(command, registrant, after), .. removals];
            var replaced = await ChangeRegistrant(
                command,
                isOwn,
                it => Resize(it).Then(_ => new PrivateLinkReplaced(id, activity.Now)),
                statements,
                cancellation
            );
            return replaced.Select(it => it.ToView(id, corrected) with { PrivateCode = code });
        }

        if (party is not null && party != activity.State.Seats.FindRegistration(id)!.Party)
        {
            var resized = await ChangeRegistrant(command, isOwn, Resize, statements, cancellation);
            return resized.Select(it => it.ToView(id, corrected));
        }

        if (!await store.TryWrite(statements, activity.Now, cancellation))
        {
            return ActivityRefusals.ComingMeanwhile;
        }

        var isRepeatedRequest = registrant.Links.SeatLink.Salt == LinkCodes.SaltOf(command);
        return activity.CommittedStateWithVersion.ToView(id, corrected) with
        {
            PrivateCode = isRepeatedRequest ? code : null,
        };

        Decision<ActivityEvent> Resize(Activity state) =>
            party is { } people
                ? state.SignUps.ResizePartyFor(command.By, id, people, activity.Now)
                : Decision.AlreadySo;
    }

    /// <summary>Staff know what they write themselves. A program only passes on what nobody here has read.</summary>
    private bool IsOrganiserInPerson(Caller by) =>
        by.Person is not null && activity.ParticipantAccessFor(by).CanReadParticipants;

    /// <summary>
    /// New links, and the e-mail with one. Nothing has reached a new address yet, so it gets the confirmation. A
    /// partner or a key that only writes can give its own address, which therefore gets the seat link.
    /// </summary>
    private ImmutableArray<Statement> StatementsForNewContact(
        Command command,
        Registrant registrant,
        RegistrantDetails corrected
    )
    {
        var id = registrant.Registration;
        var links = CreateReplacementLinks(command, registrant);
        if (!ContactComparison.HasOtherEmail(registrant.Details!, corrected))
        {
            return
            [
                PrivateLinkCodes.ReplaceLinksStatement(registrant, links),
                .. QueueMailStatements(id, corrected, ParticipantMail.NewLink),
            ];
        }

        var mailed = activity.ParticipantAccessFor(command.By).SeesCorrectedDetails(registrant)
            ? PrivateLinkKind.Own
            : PrivateLinkKind.Seat;
        var state = activity.State;
        var isToCome =
            state.Seats.FindRegistration(id)!.IsNeitherCancelledNorAttended
            && state.Schedule.NextDayStart(activity.Now) is not null;
        return
        [
            PrivateLinkCodes.ReplaceLinksStatement(registrant, links with { LinkKindSentByMail = mailed }),
            ParticipantMail.DeleteQueuedMailStatement(id),
            .. QueueMailStatements(id, corrected, isToCome ? ParticipantMail.SignedUp : ParticipantMail.NewLink),
        ];
    }

    private Statement[] QueueMailStatements(RegistrationId id, RegistrantDetails? to, string type) =>
        to?.Email is null ? [] : [ParticipantMail.Add(id, type, activity.Now)];

    private Statement RemovalLogStatement(Removal removal) =>
        RemovalRows.LogRemovalStatement(activity.StreamName, removal, activity.Now);

    private StoredLinks CreateReplacementLinks(Command command, Registrant registrant) =>
        registrant.Links with
        {
            OwnLink = LinkCodes.CreateLink(registrant.Registration, PrivateLinkKind.Own, command),
            SeatLink = LinkCodes.CreateLink(registrant.Registration, PrivateLinkKind.Seat, command),
        };

    /// <summary>Records a decision together with changes to a registrant, without a trace of who that is.</summary>
    private async Task<Outcome<Versioned<Activity>>> ChangeRegistrant(
        Command command,
        bool isOwn,
        Func<Activity, Decision<ActivityEvent>> decide,
        ImmutableArray<Statement> statements,
        CancellationToken cancellation
    )
    {
        var stepCommand = registrants.Pseudonyms.WithDigestedFingerprint(command) with
        {
            Id = $"{command.Id}/link",
            Expected = null,
        };
        var outcome = await activity.Execute(
            isOwn ? registrants.Pseudonyms.AnonymiseCommand(stepCommand) : stepCommand,
            it => decide(it).Writing(statements),
            cancellation,
            CommandOptions.RepeatMayReturnCurrentState
        );
        var isContended = outcome.Refusal?.Code == ActivityRefusals.ComingMeanwhile.Code;
        return isContended ? ActivityRefusals.ComingMeanwhile : outcome;
    }
}
