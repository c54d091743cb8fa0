using NetworkBackend.Agendas;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Activities;

/// <summary>The erasure of an activity's earlier texts and pictures.</summary>
internal sealed partial class ActivityGrain : IActivityErasure
{
    public async Task<Outcome<ActivityView>> RedactEarlierTexts(
        Command command,
        string reason,
        CancellationToken cancellation
    ) =>
        await EraseEarlierTexts(
            command,
            await LoadOrganiserCommandChecks(command.By, [], cancellation),
            it => it.AuthoriseRedaction(command.By, reason),
            reason,
            AppendExtras.None with
            {
                ExtraStatements = [ExternalItems.EraseStatement(IdText)],
            },
            cancellation
        );

    /// <param name="additions">Its texts and statements are written in the same transaction.</param>
    private async Task<Outcome<ActivityView>> EraseEarlierTexts(
        Command command,
        OrganiserCommandChecks checks,
        Func<Activity, Decision<ActivityEvent>> decide,
        string reason,
        AppendExtras additions,
        CancellationToken cancellation
    )
    {
        var outcome = await RecordAndErase(
            command,
            it => checks.EnforceAndAddNotifications(it, decide(it), Clock.Now()),
            Plan,
            it => it.Revision,
            cancellation
        );
        return await DispatchOutboxAndBuildView(outcome, command.By, cancellation);

        async Task<ErasurePlan<ActivityEvent>> Plan(Activity before, ImmutableArray<ActivityEvent> events)
        {
            var replaced = await ErasedTexts.FindReplacedHashes(
                Journal,
                events,
                it => it is ActivityProposed or ActivityChanged,
                cancellation
            );
            replaced = before.NetworkRemovals.IsEmpty
                ? replaced
                : [.. replaced.Union(await RemovalReasonHashes(network: null, cancellation))];
            var (reasons, messages) = await ReasonAndMessageHashes(cancellation);
            var after = before.With(events);
            var earlier = reasons.Union(messages).Where(it => it != after.ReasonHash);
            var loose = await store.ReadTexts(Journal.Stream, [.. earlier], cancellation);
            var extras = ErasedTexts.ErasureAppendExtras(Journal.Stream, replaced) with { Texts = additions.Texts };

            // Earlier releases erased descriptions and left them in the announcement, so that is always looked at.
            var hasNothingToErase =
                replaced.IsEmpty && loose.IsEmpty && !await outbox.HasOutdatedAnnouncementTexts(Id, before);
            var pictures = await ReplacedPictures.PlanErasure(
                Journal,
                after,
                it => [it.Facts?.Profile.Picture],
                Clock.Now(),
                cancellation
            );
            extras = extras with
            {
                ExtraStatements =
                [
                    .. extras.ExtraStatements,
                    .. loose.Keys.Select(DeleteUnlessQueued),
                    .. pictures,
                    .. additions.ExtraStatements,
                ],
            };
            ActivityRedacted redacted = new(replaced, reason)
            {
                DaysAtErasedPlaces = ErasablePlaces.DaysAtEarlierPlaces(after),
            };
            return new(hasNothingToErase ? Decision.AlreadySo : redacted, extras);
        }
    }

    /// <summary>Messages are for the participants, and go with their names.</summary>
    private async Task<ImmutableArray<Statement>> StatementsToDeleteMessages(CancellationToken cancellation)
    {
        var (reasons, messages) = await ReasonAndMessageHashes(cancellation);
        return ErasedTexts.DeleteReplacedStatements(Journal.Stream, messages.Except(reasons));
    }

    /// <summary>
    /// A message that is still to be sent stays: it may say that people must not come. Without a mail server, none is.
    /// </summary>
    private Statement DeleteUnlessQueued(string hash) =>
        Statement.Of(
            $"""
            DELETE FROM content WHERE stream = {Journal.Stream} AND hash = {hash}
              AND NOT EXISTS (
                SELECT 1 FROM mail m JOIN registrant r ON r.registration = m.recipient
                WHERE {mail.HasMailServer} AND r.activity = {Id.Value} AND m.type = {ParticipantMail.MessageTypeFor(
                hash
            )} AND m.next IS NOT NULL)
            """
        ) with
        {
            IsErasure = true,
            ErasesTextWithHash = it => it == hash,
        };

    /// <summary>The hashes of the texts that are no part of a description.</summary>
    private async Task<(HashSet<string> Reasons, HashSet<string> Messages)> ReasonAndMessageHashes(
        CancellationToken cancellation
    )
    {
        HashSet<string> reasons = [];
        HashSet<string> messages = [];
        await foreach (var (recorded, after) in Journal.ReadHistory(cancellation))
        {
            if (EventJson<ActivityEvent>.Read(recorded.Type, recorded.Payload) is ActivityMessageSent sent)
            {
                messages.Add(sent.TextHash);
            }
            else if (after.ReasonHash is { } hash)
            {
                reasons.Add(hash);
            }
        }

        return (reasons, messages);
    }
}
