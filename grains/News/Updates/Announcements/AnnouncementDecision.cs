using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>Decides how an announcement follows its source. Pure, and never refuses.</summary>
/// <param name="wantedAnnouncement">What the source asks for.</param>
/// <param name="sourceTexts">The texts that the source has written so far. Any other is an edit by staff.</param>
internal sealed class AnnouncementDecision(
    Announcement wantedAnnouncement,
    ImmutableArray<TextHash> sourceTexts,
    DateTimeOffset now
)
{
    /// <summary>The reason, in case the announcement is withdrawn.</summary>
    private readonly StoredText _reason = StoredTextFactory.FromBody(
        wantedAnnouncement.Reason ?? "Nettverket har tatt ut saken."
    );

    public Decision<UpdateEvent> Decide(Update update)
    {
        var events = EventsFor(update);
        return Decision.Of(events).Storing(TextsToStore(update.With(events)));
    }

    private ImmutableArray<UpdateEvent> EventsFor(Update update)
    {
        Func<Update, IEnumerable<UpdateEvent>>[] steps =
        [
            NetworkRemovalEvents,
            WithdrawalEvents,
            ContentChangeEvents,
            ConsentEvents,
            PublicationEvents,
        ];
        ImmutableArray<UpdateEvent> events = [.. CreationEvents(update)];
        foreach (var step in steps)
        {
            var current = update.With(events);
            if (current.State is UpdateState.Unknown or UpdateState.Withdrawn)
            {
                break;
            }

            events = events.AddRange(step(current));
        }

        return events;
    }

    /// <summary>The texts to store. One that no event names could never be erased.</summary>
    private ImmutableArray<StoredText> TextsToStore(Update after)
    {
        ImmutableArray<StoredText> texts = [WantedTextToStore(after), _reason];
        return texts.RemoveAll(text =>
            text.Hash != after.ReasonHash && after.Hashes.Texts.All(it => it.Hash != text.Hash)
        );
    }

    private IEnumerable<UpdateEvent> CreationEvents(Update update)
    {
        if (
            update.State != UpdateState.Unknown
            || wantedAnnouncement.State is not (UpdateState.Draft or UpdateState.Published)
        )
        {
            yield break;
        }

        var content = ContentWithMergedLabels(update) with { Texts = [WantedTextHashFor(update)] };
        var isOfMember = wantedAnnouncement.Members.Contains(wantedAnnouncement.Owner);
        if (!isOfMember || !content.Networks.IsEmpty)
        {
            var published = wantedAnnouncement.FirstPublished?.ToUniversalTime();
            yield return new UpdateDrafted(
                wantedAnnouncement.Owner,
                content,
                published,
                now,
                OfMember: isOfMember ? true : null
            );
        }
    }

    private IEnumerable<UpdateEvent> NetworkRemovalEvents(Update update) =>
        update
            .Hashes.Networks.Intersect(wantedAnnouncement.RemovedFrom)
            .Select(it => new UpdateNetworkRemoved(it, CommentHash: null));

    private IEnumerable<UpdateEvent> WithdrawalEvents(Update update)
    {
        var needsNetwork = update.IsOwnedByMember || update.IsForMembers;
        if (
            wantedAnnouncement.State == UpdateState.Withdrawn
            || (needsNetwork && ContentWithMergedLabels(update).Networks.IsEmpty)
        )
        {
            yield return new UpdateWithdrawn(_reason.Hash, now, AtSource: true);
        }
    }

    private IEnumerable<UpdateEvent> ContentChangeEvents(Update update)
    {
        var content = ContentWithMergedLabels(update) with { Texts = WantedTextHashes(update) };
        if (content.Equals(update.Hashes))
        {
            yield break;
        }

        yield return update.State == UpdateState.Published
            ? new UpdateRevised(update.Revision + 1, content, now, AtSource: true, Kind: UpdateChangeKind.Automatic)
            : new UpdateEdited(content, AtSource: true, Kind: UpdateChangeKind.Automatic);
    }

    private IEnumerable<UpdateEvent> ConsentEvents(Update update)
    {
        foreach (
            var party in wantedAnnouncement
                .Left.Except(wantedAnnouncement.Parties)
                .Intersect(update.CoPublisherConsents.AcceptedOrInvitedIds)
        )
        {
            yield return new ConsentGiven(party, ConsentState.Withdrawn);
        }

        var parties = wantedAnnouncement.Parties.Remove(update.Owner);
        foreach (
            var unasked in parties
                .Where(it => update.CoPublisherConsents.ConsentOf(it) is null)
                .GroupBy(wantedAnnouncement.Members.Contains)
        )
        {
            yield return new CentresInvited([.. unasked], AreMembers: unasked.Key ? true : null);
        }

        foreach (var party in parties.Except(update.AcceptedCentres))
        {
            if (
                wantedAnnouncement.Joined.Contains(party)
                || update.CoPublisherConsents.ConsentOf(party) is null or ConsentState.Invited
            )
            {
                yield return new ConsentGiven(party, ConsentState.Accepted);
            }
        }
    }

    private IEnumerable<UpdateEvent> PublicationEvents(Update update)
    {
        if (
            wantedAnnouncement.State == UpdateState.Published
            && update.State is UpdateState.Draft or UpdateState.Inviting
        )
        {
            yield return new UpdatePublished(update.FirstPublished ?? now);
        }
    }

    private ContentHashes ContentWithMergedLabels(Update update)
    {
        SourceLabels current = new(update.Hashes.Topics, update.Hashes.Tags, update.Hashes.Networks);
        var labels = wantedAnnouncement.Labels.Union(current.Except(wantedAnnouncement.Dropped));
        var networks = labels.Networks.Except(update.RemovedFromNetworks).Except(wantedAnnouncement.RemovedFrom);
        if (update.IsForMembers)
        {
            // Staff chose who may read it.
            networks = networks.Intersect(current.Networks);
        }

        return update.Hashes with
        {
            Topics = labels.Topics,
            Tags = [.. labels.Tags.Take(UpdateContentLimits.TagsItems)],
            Networks = [.. networks],
        };
    }

    private ImmutableArray<TextHash> WantedTextHashes(Update update)
    {
        // An edit can repeat the words that are erased.
        if (wantedAnnouncement.ReplacesEdits || wantedAnnouncement.ErasesEarlier)
        {
            return [WantedTextHashFor(update)];
        }

        var unedited = update
            .UnredactedTexts.Intersect(sourceTexts)
            .FirstOrDefault(it => it.Language == wantedAnnouncement.Text.Language);
        return unedited is null
            ? update.Hashes.Texts
            : update.Hashes.Texts.Replace(unedited, WantedTextHashFor(update));
    }

    private TextHash WantedTextHashFor(Update update) =>
        new(wantedAnnouncement.Text.Language, WantedTextToStore(update).Hash);

    /// <summary>
    /// A source can return to what an erased revision said, such as its first date. That hash stays erased, also in
    /// backups, so trailing line breaks give the text another one.
    /// </summary>
    private StoredText WantedTextToStore(Update update)
    {
        var title = string.Concat(wantedAnnouncement.Text.Title.Select(it => char.IsControl(it) ? ' ' : it));
        var body = wantedAnnouncement.Text.Body;
        while (update.IsRedacted(StoredTextFactory.Hash(title, body)))
        {
            body += "\n";
        }

        return StoredTextFactory.ToSearchable(title, body);
    }
}
