namespace NetworkBackend.Updates;

/// <summary>Adds to an erasure the tags that an update no longer has. One instance for each activation.</summary>
internal sealed class TagErasurePlanner(IJournal<Update, UpdateEvent> journal, UpdateLookup lookup, TimeProvider clock)
    : IScoped
{
    /// <param name="revision">The only revision whose tags are meant; null for all.</param>
    public async Task<Decision<UpdateEvent>> Plan(PendingErasure erasure, int? revision, CancellationToken cancellation)
    {
        var update = erasure.After;
        var writings = await ListUnerasedWritings(update, cancellation);
        var requested = writings.Where(it => revision is null || it.Revision == revision || update.HasNoTextLeft);
        var lostTags = requested.SelectMany(it => it.Tags).Except(update.Hashes.Tags).ToHashSet();
        var erased = writings.FindAll(it => lostTags.Overlaps(it.Tags));
        if (erased.Count == 0)
        {
            return Decision.AlreadySo;
        }

        var history = await lookup.LoadPostHistory(erasure.Id, cancellation);
        var corrector = erasure.IsFromWebsite ? PostWriter.Mirror : PostWriter.Staff;
        TagErasure tags = new(
            Writings: [.. erased.Select(it => it.Number)],
            Writers:
            [
                .. update.Hashes.Tags.Select(it => history.WriterByPart.GetValueOrDefault(PartOf(it), corrector)),
            ],
            RefusesNewTags: erased.SelectMany(it => it.Tags).Any(IsRemovedByStaff)
        );
        ImmutableArray<string> hashes = [.. erased.Select(it => it.TagsHash).OfType<string>()];
        return Decision.Of<UpdateEvent>(TextsRedacted.ForTags(hashes, tags, clock.Now())).Erasing(hashes);

        bool IsRemovedByStaff(string tag)
        {
            var isRemovedNow = erasure.Before.Hashes.Tags.Contains(tag) && lostTags.Contains(tag);
            return (isRemovedNow && !erasure.IsFromWebsite) || history.RemovedByStaff.Contains(PartOf(tag));
        }
    }

    private static PostLabelOrAttachment PartOf(string tag) => new(PostLabelOrAttachment.Tag, tag);

    private async Task<List<TaggedWriting>> ListUnerasedWritings(Update update, CancellationToken cancellation)
    {
        List<TaggedWriting> writings = [];
        await foreach (var (recorded, state) in journal.ReadHistory(cancellation))
        {
            if (state.WriteCount > writings.Count)
            {
                var hash = EventTexts.TextsHashOf(recorded.Payload);
                writings.Add(new TaggedWriting(state.WriteCount, state.Revision, state.Hashes.Tags, hash));
            }
        }

        return writings.FindAll(it => !update.HasErasedTagsOf(it.Number));
    }

    /// <param name="TagsHash">Null without tags, and if an earlier release put them into the event.</param>
    private sealed record TaggedWriting(int Number, int Revision, ImmutableArray<string> Tags, string? TagsHash);
}
