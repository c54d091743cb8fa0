using NetworkBackend.DeclaredTexts;
using NetworkBackend.Sources;

namespace NetworkBackend.Updates;

/// <summary>Updates that follow a post of another website.</summary>
[Alias("update-mirroring")]
public interface IUpdateMirroring : IGrainWithStringKey
{
    /// <summary>
    /// Creates or revises an update from an external source. A withdrawn or merged update is never restored. One that
    /// is taken over keeps its text, and is hidden if the item has lost words that it still has.
    /// Only the centre's import grain calls it. Idempotent.
    /// </summary>
    /// <param name="news">The feed's reader has cleaned its links, and the import knows it by its hash.</param>
    [Alias("import")]
    Task<Outcome<UpdateView>> ImportPost(Command command, [Verbatim] ImportedNews news, CancellationToken cancellation);

    /// <summary>
    /// True if an import may add a picture. False once staff have taken the update over, withdrawn it or erased words.
    /// </summary>
    [Alias("takes-imported-pictures")]
    Task<bool> CanImportPictures(CancellationToken cancellation);

    /// <summary>
    /// Withdraws an update whose post its website has removed, until that is imported or mirrored again. Only the
    /// owner's import grain calls it. Idempotent.
    /// </summary>
    [Alias("withdraw-removed-post")]
    Task<Outcome<UpdateView>> WithdrawRemovedPost(Command command, PostRemoval removal, CancellationToken cancellation);

    /// <summary>
    /// Creates or corrects the update from a post of another website, unless staff have taken it over. Idempotent.
    /// </summary>
    [Alias("mirror-external-post")]
    Task<Outcome<ExternalUpdate>> MirrorExternalPost(
        Command command,
        ExternalPost post,
        CancellationToken cancellation
    );

    /// <summary>
    /// Brings in a WordPress post's tags, files and pictures, and its text unless a sender writes that. Refused if
    /// staff have taken the update over. Only the import calls it. Idempotent.
    /// </summary>
    [Alias("revise-from-word-press-export")]
    Task<Outcome<UpdateView>> ReviseFromWordPressExport(
        Command command,
        UpdateChange change,
        CancellationToken cancellation
    );

    /// <summary>
    /// Hides an update that no longer follows its WordPress post, if that has lost words or a photo which still show
    /// here. Removes the files, links and tags that it has lost. Only the import calls it. Idempotent.
    /// </summary>
    /// <param name="post">The post's text, pictures and tags.</param>
    /// <param name="knowsPictures">False if the export does not tell which pictures the post has.</param>
    /// <param name="cancellation">Stops waiting.</param>
    [Alias("compare-with-word-press-export")]
    Task HideIfCutInWordPressExport(UpdateContent post, bool knowsPictures, CancellationToken cancellation);

    /// <summary>
    /// Makes a source the sender of an update that came from a WordPress export, unless a mirror is. It changes no
    /// content. Only the owner's import grain calls it. Idempotent.
    /// </summary>
    /// <param name="link">The post's URL; null if it has none.</param>
    /// <returns>True if this call has done so.</returns>
    [Alias("attach-source")]
    Task<bool> AttachSource(SourceId source, string? link, CancellationToken cancellation);

    /// <summary>
    /// Asks staff about a new post that may be a copy of this update, if they have withdrawn it or erased words from
    /// it. Only the owner's import grain calls it. Idempotent.
    /// </summary>
    [Alias("ask-about-copy")]
    Task AskAboutPossibleCopy(UpdateId copy, CancellationToken cancellation);

    /// <summary>
    /// Lets an update that is taken over follow again, with the content of <see cref="UpdateView.OriginalToFollow"/>.
    /// Refused if words were erased from it. Idempotent.
    /// </summary>
    /// <param name="command">Its expected version changes with that content.</param>
    [Alias("follow-original")]
    Task<Outcome<UpdateView>> FollowOriginal(Command command, CancellationToken cancellation);

    /// <summary>
    /// Withdraws an update whose post an export marks as not public, unless staff wrote it here. Only the owner's
    /// import grain calls it. Idempotent.
    /// </summary>
    /// <returns>True if this call has withdrawn it.</returns>
    [Alias("withdraw-private-post")]
    Task<bool> WithdrawPrivatePost(CancellationToken cancellation);

    /// <summary>
    /// Gives an existing update a mirror's id, instead of any earlier one, unless its texts are erased. A new update
    /// with that external id would have been <paramref name="derived"/>. Only the owner's import grain calls it.
    /// </summary>
    [Alias("assign-external-id")]
    Task AssignExternalId(Caller by, string externalId, UpdateId derived, CancellationToken cancellation);

    /// <summary>
    /// Records a mirrored post without its words, as merged into an update that staff wrote. Only the owner's import
    /// grain calls it. It does nothing if the update exists.
    /// </summary>
    [Alias("suppress-mirrored-post")]
    Task SuppressMirroredPost(OrganisationId owner, string externalId, UpdateId into, CancellationToken cancellation);

    /// <summary>
    /// Merges an imported update permanently into the centre's own update with the same content, and redirects to that.
    /// Idempotent.
    /// </summary>
    [Alias("merge-into-own-update")]
    Task<Outcome<UpdateView>> MergeIntoOwnUpdate(Command command, UpdateId into, CancellationToken cancellation);

    /// <summary>Merges it into another copy of its post. Only the owner's import grain calls it. Idempotent.</summary>
    [Alias("merge-copy")]
    Task<Outcome<UpdateView>> MergeCopy(Command command, UpdateId into, CancellationToken cancellation);
}

/// <summary>How the server learned that a website has removed a post.</summary>
public enum PostRemoval
{
    /// <summary>A poll of its source no longer found it.</summary>
    MissingFromSource,

    /// <summary>The program that mirrors it has deleted it.</summary>
    DeletedByMirror,
}
