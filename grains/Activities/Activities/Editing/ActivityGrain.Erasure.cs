using NetworkBackend.Agendas;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Activities;

/// <summary>The erasure of an activity's earlier texts and pictures.</summary>
internal sealed partial class ActivityGrain : IActivityErasure
{
    private ActivityTextHistory TextHistory => new(Journal);

    public Task<Outcome<ActivityView>> RedactEarlierTexts(
        Command command,
        string reason,
        CancellationToken cancellation
    ) =>
        ExecuteAsOrganiser(
            command,
            it => it.AuthoriseRedaction(command.By, reason),
            cancellation,
            erasure: SearchForEarlierTexts(reason, [ExternalItems.EraseStatement(IdText)], cancellation)
        );

    private ErasureSearch<Activity, ActivityEvent>? SearchForEarlierTextsIfAsked(
        ActivityChange change,
        CancellationToken cancellation
    ) => change.ErasesEarlier ? SearchForEarlierTexts(ErasedTexts.AfterCorrection, [], cancellation) : null;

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
                Journal,
                before.With(events),
                it => [it.Facts?.Profile.Picture],
                Clock.Now(),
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
        var loose = await store.ReadTexts(Journal.Stream, [.. earlier], cancellation);

        // Earlier releases erased descriptions and left them in the announcement, so that is always looked at.
        var hasNothingToErase =
            replaced.IsEmpty && loose.IsEmpty && !await outbox.HasOutdatedAnnouncementTexts(Id, before);
        return hasNothingToErase
            ? Decision.AlreadySo
            : after.RedactTexts(replaced, reason).Writing(loose.Keys.Select(DeleteUnlessQueued));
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
}
