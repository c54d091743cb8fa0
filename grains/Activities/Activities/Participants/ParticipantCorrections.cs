using NetworkBackend.Activities.Access;
using NetworkBackend.Evaluations;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Activities.Participants;

/// <summary>Corrects and erases a participant's details, for the person or for staff.</summary>
internal sealed class ParticipantCorrections(
    ActivityRecorder activity,
    RegistrantPseudonyms pseudonyms,
    ParticipantLookup lookup,
    ParticipantLinks links,
    IEventStore store
)
{
    public async Task<Outcome<RegistrationView>> CorrectDetailsAndPartySize(
        Command command,
        RegistrationId id,
        RegistrantDetails sentDetails,
        int? party,
        CancellationToken cancellation
    )
    {
        var (registrant, isOwn, refusal) = await lookup.FindForEditingDetails(command.By, id, cancellation);
        if (registrant is not { IsEnteredByName: true })
        {
            return refusal ?? ActivityRefusals.NotEntered;
        }

        if (registrant.LinkKindHeldBy(command.By) == PrivateLinkKind.Seat)
        {
            return ActivityRefusals.SeatOnly;
        }

        if (isOwn)
        {
            sentDetails = RegistrantDetailsEdits.IgnoreBlanksForUnseenFields(
                sentDetails,
                pseudonyms.WithoutOrganiserListDetails(registrant).Details!
            );
        }

        var corrected = registrant with
        {
            Details = RegistrantDetailsEdits.MergeSentIntoStored(registrant.Details!, sentDetails),
        };
        if (RegistrantDetailsEdits.CheckCorrection(registrant.Details!, corrected.Details, isOwn) is { } invalid)
        {
            return invalid;
        }

        var outcome = await links.StoreCorrectionAndRenewLinks(
            command,
            new RegistrantCorrection(registrant, corrected, ExtraStatements: [], party),
            cancellation
        );
        var access = activity.ParticipantAccessFor(command.By);
        return access.CanReadParticipants ? outcome : outcome.Select(it => access.WithOnlySentDetails(sentDetails, it));
    }

    /// <param name="visible">The registration as the caller sees it, so that nobody can probe what is hidden.</param>
    public async Task<Refusal?> RedactWords(
        Caller by,
        RegistrationView visible,
        ImmutableArray<string> words,
        CancellationToken cancellation
    )
    {
        var texts = SignUpText.ListIn(visible.Details);
        var (_, _, refusal) = await lookup.FindForEditingDetails(by, visible.Id, cancellation);
        refusal ??= AnswerRedaction.CheckEachPhraseOccurs([.. texts.Select(it => it.Text)], words);
        if (refusal is not null)
        {
            return refusal;
        }

        ImmutableArray<Statement> statements = [.. texts.SelectMany(it => RedactionStatements(visible.Id, it, words))];
        return await store.TryWrite(statements, activity.Now, cancellation) ? null : ActivityRefusals.ComingMeanwhile;
    }

    public async Task<Outcome<RegistrationView>> EraseDetails(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    )
    {
        var (registrant, isOwn, refusal) = await lookup.FindForEditingDetails(command.By, id, cancellation);
        if (refusal is not null || (!isOwn && registrant is { IsEnteredByName: false }))
        {
            return refusal ?? ActivityRefusals.NotEntered;
        }

        // Somebody else can have made the first sign-up, or a concealed repeat of an earlier release. Only organisers
        // can tell that all are one person's.
        var isWholePerson = !isOwn && activity.ParticipantAccessFor(command.By).CanReadParticipants;
        var repeats = activity.State.Seats.RepeatedSignUpsOf(id).Where(it => isWholePerson || !it.IsConcealed);
        var forget = RegistrantErasureStatements.EraseRegistrants([id, .. repeats.Select(it => it.Id)]);
        var recorded = isOwn ? pseudonyms.AnonymiseCommand(command) : command;
        var cancelled = await activity.Execute(
            recorded,
            it => it.Bookings.CancelRegistration(id, isOwn, activity.Now).Writing(forget),
            cancellation
        );
        if (cancelled.Refusal == ActivityRefusals.CountsStay)
        {
            // Attendance stays in the counts, anonymously.
            await store.Write(forget, activity.Now, cancellation);
        }
        else if (!cancelled.Succeeded)
        {
            return cancelled.Refusal;
        }

        return activity.CommittedStateWithVersion.ToView(id).AsErased();
    }

    private ImmutableArray<Statement> RedactionStatements(
        RegistrationId id,
        SignUpText text,
        ImmutableArray<string> words
    )
    {
        var remainder = AnswerRedaction.WithoutPhrases(text.Text, words);
        if (remainder == text.Text)
        {
            return [];
        }

        var statements = text.ShorteningStatements(id, remainder);
        if (text.Column != SignUpText.PhoneColumn)
        {
            return statements;
        }

        // No trigger logs a telephone number.
        var removal = ContactRemovals.ForRedactedPhone(id);
        var digest = RegistrantDigests.OfPhone(remainder);
        return
        [
            .. statements,
            Statement.Of($"UPDATE registrant SET phone_digest = {digest} WHERE registration = {id.Value}"),
            RemovalRows.LogRemovalStatement(activity.StreamName, removal, activity.Now),
        ];
    }
}
