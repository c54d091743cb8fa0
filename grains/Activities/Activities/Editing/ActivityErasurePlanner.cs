using NetworkBackend.Agendas;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Activities;

/// <summary>Searches an activity's history for the texts and pictures that an erasure has to cover.</summary>
/// <remarks>Each plan takes the state before the command, and the events that the command has decided on.</remarks>
internal sealed class ActivityErasurePlanner(
    ActivityId id,
    IJournal<Activity, ActivityEvent> journal,
    IEventStore store,
    ActivityOutbox outbox,
    MailAvailability mail,
    TimeProvider clock
)
{
    private ActivityTextHistory TextHistory => new(journal);

    /// <summary>What an organiser's request to redact the earlier texts covers.</summary>
    public ErasureSearch<Activity, ActivityEvent> ForRedaction(string reason, CancellationToken cancellation) =>
        SearchForEarlierTexts(reason, [ExternalItems.EraseStatement(id.Value)], cancellation);

    /// <summary>What an edit replaces; null if it asks for no erasure.</summary>
    public ErasureSearch<Activity, ActivityEvent>? ForEdit(ActivityChange change, CancellationToken cancellation) =>
        change.ErasesEarlier ? SearchForEarlierTexts(ErasedTexts.AfterCorrection, [], cancellation) : null;

    /// <param name="otherErasures">Written after those that the search finds.</param>
    private ErasureSearch<Activity, ActivityEvent> SearchForEarlierTexts(
        string reason,
        ImmutableArray<Statement> otherErasures,
        CancellationToken cancellation
    )
    {
        return new(Plan, BasisOf: it => it.Revision);

        async Task<Decision<ActivityEvent>> Plan(Activity before, ImmutableArray<ActivityEvent> events)
        {
            var texts = await PlanTextErasure(before, events, reason, cancellation);
            var pictures = await ReplacedPictures.PlanErasure(
                journal,
                before.With(events),
                it => [it.Facts?.Profile.Picture],
                clock.Now(),
                cancellation
            );
            return texts.Writing(pictures).Writing(otherErasures);
        }
    }

    private async Task<Decision<ActivityEvent>> PlanTextErasure(
        Activity before,
        ImmutableArray<ActivityEvent> events,
        string reason,
        CancellationToken cancellation
    )
    {
        var after = before.With(events);
        var replaced = await TextHistory.FindReplaced(before, events, cancellation);
        var (reasons, messages) = await TextHistory.FindReasonsAndMessages(cancellation);
        var earlier = reasons.Union(messages).Where(it => it != after.ReasonHash);
        var loose = await store.ReadTexts(journal.Stream, [.. earlier], cancellation);

        // Earlier releases erased descriptions and left them in the announcement, so that is always looked at.
        var hasNothingToErase =
            replaced.IsEmpty && loose.IsEmpty && !await outbox.HasOutdatedAnnouncementTexts(id, before);
        return hasNothingToErase
            ? Decision.AlreadySo
            : after.RedactTexts(replaced, reason).Writing(loose.Keys.Select(DeleteUnlessQueued));
    }

    /// <summary>
    /// A message that is still to be sent stays: it may say that people must not come. Without a mail server, none is.
    /// </summary>
    private Statement DeleteUnlessQueued(string hash)
    {
        var mailType = ParticipantMail.MessageTypeFor(hash);
        return Statement.Of(
            $"""
            DELETE FROM content WHERE stream = {journal.Stream} AND hash = {hash}
              AND NOT EXISTS (
                SELECT 1 FROM mail m JOIN registrant r ON r.registration = m.recipient
                WHERE {mail.HasMailServer} AND r.activity = {id.Value} AND m.type = {mailType} AND m.next IS NOT NULL)
            """
        ) with
        {
            IsErasure = true,
            ErasesTextWithHash = it => it == hash,
        };
    }
}
