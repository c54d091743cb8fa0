using NetworkBackend.Calendars;
using NetworkBackend.Journals;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;
using NetworkBackend.Proceedings;

namespace NetworkBackend.Updates;

/// <summary>A piece of news that one centre owns and others can co-publish. Keyed by <see cref="UpdateId"/>.</summary>
/// <remarks>
/// A change is recorded together with the entries of its feeds. It returns when no gateway serves an older version of
/// them.
/// </remarks>
[Alias("update"), GrainKey<UpdateId>('u')]
public interface IUpdateGrain : ITells, IActsWhenDue
{
    /// <summary>Creates the update as <c>draft</c>, or as <c>inviting</c> if other centres are invited.</summary>
    [Alias("draft")]
    Task<Outcome<UpdateView>> Draft(Command command, UpdateDraft draft, CancellationToken cancellation);

    /// <summary>
    /// Saves a text of an activity's minutes, and creates the update as a draft with exactly that text. The minutes
    /// themselves are followed by the group work, if that fits. The version in
    /// <paramref name="source"/> is the one that the edit is based on. Nothing is saved if the caller cannot begin an
    /// update. A repeated command completes an interrupted one.
    /// </summary>
    [Alias("draft-from-minutes")]
    Task<Outcome<UpdateView>> DraftFromMinutes(
        Command command,
        OrganisationId owner,
        PartSource source,
        PartText text,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns what the caller may see of the update; <c>update.not_found</c> if it does not exist or the caller may
    /// see nothing.
    /// </summary>
    [Alias("get")]
    Task<Outcome<UpdateView>> Get(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Returns revisions after a cursor, oldest first, at most <paramref name="limit"/>. For callers who may see the
    /// update. Of an imported or mirrored one, the public gets only the current revision.
    /// </summary>
    [Alias("revisions")]
    Task<Outcome<ImmutableArray<RevisionSummary>>> Revisions(
        Caller by,
        int after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Returns one revision in full, or <c>update.no_revision</c>.</summary>
    [Alias("revision")]
    Task<Outcome<UpdateRevision>> Revision(Caller by, int number, CancellationToken cancellation);

    /// <summary>Changes the content, or invites more centres. Idempotent.</summary>
    [Alias("revise")]
    Task<Outcome<UpdateView>> Revise(Command command, UpdateChange change, CancellationToken cancellation);

    /// <summary>Publishes the update. Idempotent.</summary>
    [Alias("publish")]
    Task<Outcome<UpdateView>> Publish(Command command, CancellationToken cancellation);

    /// <summary>
    /// Schedules automatic publication at a future time, which replaces an earlier one. If it cannot be published then,
    /// <see cref="UpdateView.Missed"/> has the reason.
    /// </summary>
    [Alias("schedule")]
    Task<Outcome<UpdateView>> Schedule(Command command, Moment at, CancellationToken cancellation);

    /// <summary>Cancels the scheduled publication.</summary>
    [Alias("unschedule")]
    Task<Outcome<UpdateView>> Unschedule(Command command, CancellationToken cancellation);

    /// <summary>
    /// Withdraws the update permanently. Idempotent; another reason replaces the first one, which is erased.
    /// </summary>
    [Alias("withdraw")]
    Task<Outcome<UpdateView>> Withdraw(Command command, string reason, CancellationToken cancellation);

    /// <summary>
    /// Deletes the texts of a revision permanently and everywhere; the hash and the reason remain. A text that the
    /// current revision still contains must be redacted there as well (<c>update.text_still_stands</c>). An update
    /// without any remaining current text leaves its feeds until it is revised. Idempotent.
    /// </summary>
    [Alias("redact")]
    Task<Outcome<UpdateView>> Redact(Command command, RedactionRequest redaction, CancellationToken cancellation);

    /// <summary>
    /// Erases what an earlier revision says or shows and the update no longer does; with null, of all revisions and
    /// drafts, in one transaction. A picture stays if something else shows it. Idempotent.
    /// </summary>
    [Alias("erase-earlier")]
    Task<Outcome<UpdateView>> EraseEarlier(Command command, int? revision, CancellationToken cancellation);

    /// <summary>Drops a deleted picture, and erases its captions and credits in all revisions. Idempotent.</summary>
    [Alias("forget-picture")]
    Task<bool> ForgetPicture(PictureId picture, CancellationToken cancellation);

    /// <summary>
    /// Withdraws the update if it is not withdrawn yet, and redacts all its revisions. A repeated command completes an
    /// interrupted one. With the version that the caller has read, a draft that was published meanwhile is not erased.
    /// </summary>
    [Alias("erase"), ResponseTimeout("00:00:30")]
    Task<Outcome<UpdateView>> Erase(Command command, string reason, CancellationToken cancellation);

    /// <summary>
    /// Creates or revises an update from an external source. Edits by the centre are never overwritten, and a withdrawn
    /// or merged update is never restored. Only the centre's import grain calls it. Idempotent.
    /// </summary>
    [Alias("import")]
    Task<Outcome<UpdateView>> Import(Command command, ImportedNews news, CancellationToken cancellation);

    /// <summary>
    /// Creates or corrects the update from a post of another website, unless staff have taken it over. Idempotent.
    /// </summary>
    [Alias("mirror")]
    Task<Outcome<ExternalUpdate>> Mirror(Command command, ExternalPost post, CancellationToken cancellation);

    /// <summary>
    /// Gives an existing update a mirror's id, instead of any earlier one, unless its texts are erased. A new update
    /// with that external id would have been <paramref name="derived"/>. Only the owner's intake calls it.
    /// </summary>
    [Alias("assign-external-id")]
    Task AssignExternalId(Caller by, string externalId, UpdateId derived, CancellationToken cancellation);

    /// <summary>
    /// Brings in a WordPress post's tags, files and pictures, and its text unless a mirror writes that. Refused if
    /// staff have changed more than labels. Only the import calls it. Idempotent.
    /// </summary>
    [Alias("follow-export")]
    Task<Outcome<UpdateView>> FollowExport(Command command, UpdateChange change, CancellationToken cancellation);

    /// <summary>
    /// Makes an announcement agree with its source in one transaction. Only the source's grain calls it. It is never
    /// refused, and throws if it has to be repeated. Idempotent.
    /// </summary>
    [Alias("follow")]
    Task Follow(Command command, Announcement announcement, CancellationToken cancellation);

    /// <summary>
    /// Records a mirrored post without its words: as merged into an update that staff wrote, or as withdrawn if
    /// <paramref name="into"/> is null. Only the owner's intake calls it. It does nothing if the update exists.
    /// </summary>
    [Alias("suppress")]
    Task Suppress(OrganisationId owner, string externalId, UpdateId? into, CancellationToken cancellation);

    /// <summary>Merges it into another copy of the same post. Only the owner's intake calls it. Idempotent.</summary>
    [Alias("merge-copy")]
    Task<Outcome<UpdateView>> MergeCopy(Command command, UpdateId into, CancellationToken cancellation);

    /// <summary>Returns a mirrored update to its owner, in any state.</summary>
    [Alias("get-external")]
    Task<Outcome<ExternalUpdate>> GetExternal(Caller by, CancellationToken cancellation);

    /// <summary>Withdraws a mirrored update until it is mirrored again. Idempotent.</summary>
    [Alias("withdraw-at-source")]
    Task<Outcome<UpdateView>> WithdrawAtSource(Command command, CancellationToken cancellation);

    /// <summary>
    /// Merges an imported update permanently into the centre's own update with the same content, and redirects to that.
    /// Idempotent.
    /// </summary>
    [Alias("merge")]
    Task<Outcome<UpdateView>> Merge(Command command, UpdateId into, CancellationToken cancellation);

    /// <summary>
    /// Records an invited centre's answer. Accepting a version that has got new content since is refused
    /// (<c>consent.new_content</c>). Idempotent.
    /// </summary>
    [Alias("answer")]
    Task<Outcome<UpdateView>> Answer(Command command, InvitationAnswer answer, CancellationToken cancellation);

    /// <summary>Takes back an invitation that the centre has not answered. Idempotent.</summary>
    [Alias("take-back")]
    Task<Outcome<UpdateView>> TakeBack(Command command, OrganisationId centre, CancellationToken cancellation);

    /// <summary>
    /// Erases everything that a centre ever wrote with its answers. For that centre and the owner. Idempotent.
    /// </summary>
    [Alias("redact-comments")]
    Task<Outcome<UpdateView>> RedactComments(Command command, OrganisationId centre, CancellationToken cancellation);

    /// <summary>
    /// Records that a centre has read the answers or corrections in <see cref="UpdateView.Unread"/>. Idempotent.
    /// </summary>
    [Alias("read")]
    Task<Outcome<UpdateView>> Read(Command command, OrganisationId centre, CancellationToken cancellation);

    /// <summary>
    /// Compares the text that a co-publisher accepted last with the current one, by language. Empty if it is the same.
    /// </summary>
    [Alias("changes-for")]
    Task<Outcome<ImmutableArray<TextChange>>> ChangesFor(
        Caller by,
        OrganisationId centre,
        CancellationToken cancellation
    );

    /// <summary>
    /// Returns the content that a co-publisher accepted last; the current one if nothing has changed since.
    /// </summary>
    [Alias("accepted-by")]
    Task<Outcome<UpdateContent>> AcceptedBy(Caller by, OrganisationId centre, CancellationToken cancellation);

    /// <summary>
    /// Deletes a draft. Nobody can read or change it then, but staff can restore it for 30 days. After that, its texts
    /// and pictures are erased automatically. <see cref="Erase"/> does so at once. Idempotent.
    /// </summary>
    [Alias("delete")]
    Task<Outcome<UpdateView>> Delete(Command command, CancellationToken cancellation);

    /// <summary>Returns a deleted draft to staff of its owner; <c>update.not_found</c> if it is not deleted.</summary>
    [Alias("get-deleted")]
    Task<Outcome<DeletedUpdate>> GetDeleted(Caller by, CancellationToken cancellation);

    /// <summary>Restores a deleted draft, with its invitations and without its schedule. Idempotent.</summary>
    [Alias("restore")]
    Task<Outcome<UpdateView>> Restore(Command command, CancellationToken cancellation);

    /// <summary>
    /// Removes a network for good. A member's update, or one for members, is withdrawn with its last network. For
    /// leaders of the network's coordinators. Idempotent.
    /// </summary>
    [Alias("remove-network")]
    Task<Outcome<NetworkRemoval>> RemoveNetwork(
        Command command,
        NetworkRemoval removal,
        CancellationToken cancellation
    );

    /// <summary>Ends the task about a removal, and erases its reason. For the owner's editors. Idempotent.</summary>
    [Alias("acknowledge-removal")]
    Task<Refusal?> AcknowledgeRemoval(Command command, NetworkId network, CancellationToken cancellation);
}
