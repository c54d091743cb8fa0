using System.ComponentModel;
using NetworkBackend.Networks;
using NetworkBackend.Updates;

/// <summary>
/// Keeps source compiling that calls methods which <see cref="IUpdateGrain"/> had in earlier releases.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierUpdateMethods
{
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<UpdateView>> Draft(
        this IUpdateGrain grain,
        Command command,
        UpdateDraft draft,
        CancellationToken cancellation
    ) => grain.CreateDraft(command, draft, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<UpdateView>> EraseEarlier(
        this IUpdateGrain grain,
        Command command,
        int? revision,
        CancellationToken cancellation
    ) => grain.EraseEarlierRevisions(command, revision, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<UpdateView>> FollowExport(
        this IUpdateGrain grain,
        Command command,
        UpdateChange change,
        CancellationToken cancellation
    ) => grain.ReviseFromWordPressExport(command, change, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task Follow(
        this IUpdateGrain grain,
        Command command,
        Announcement announcement,
        CancellationToken cancellation
    ) => grain.SyncWithAnnouncedItem(command, announcement, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task Suppress(
        this IUpdateGrain grain,
        OrganisationId owner,
        string externalId,
        UpdateId? into,
        CancellationToken cancellation
    ) => grain.SuppressMirroredPost(owner, externalId, into, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<UpdateView>> Merge(
        this IUpdateGrain grain,
        Command command,
        UpdateId into,
        CancellationToken cancellation
    ) => grain.MergeIntoOwnUpdate(command, into, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<UpdateView>> Answer(
        this IUpdateGrain grain,
        Command command,
        InvitationAnswer answer,
        CancellationToken cancellation
    ) => grain.AnswerInvitation(command, answer, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<UpdateView>> TakeBack(
        this IUpdateGrain grain,
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => grain.TakeBackInvitation(command, centre, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<UpdateView>> Read(
        this IUpdateGrain grain,
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => grain.MarkNoticesAsRead(command, centre, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ImmutableArray<TextChange>>> ChangesFor(
        this IUpdateGrain grain,
        Caller by,
        OrganisationId centre,
        CancellationToken cancellation
    ) => grain.ListChangesSinceConsent(by, centre, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<UpdateContent>> AcceptedBy(
        this IUpdateGrain grain,
        Caller by,
        OrganisationId centre,
        CancellationToken cancellation
    ) => grain.GetContentAcceptedBy(by, centre, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<UpdateView>> Delete(
        this IUpdateGrain grain,
        Command command,
        CancellationToken cancellation
    ) => grain.DeleteDraft(command, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<UpdateView>> Restore(
        this IUpdateGrain grain,
        Command command,
        CancellationToken cancellation
    ) => grain.RestoreDraft(command, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Refusal?> AcknowledgeRemoval(
        this IUpdateGrain grain,
        Command command,
        NetworkId network,
        CancellationToken cancellation
    ) => grain.AcknowledgeNetworkRemoval(command, network, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<UpdateView>> Redact(
        this IUpdateGrain grain,
        Command command,
        RedactionRequest redaction,
        CancellationToken cancellation
    ) => grain.RedactRevision(command, redaction, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ExternalUpdate>> Mirror(
        this IUpdateGrain grain,
        Command command,
        ExternalPost post,
        CancellationToken cancellation
    ) => grain.MirrorExternalPost(command, post, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<UpdateView>> WithdrawAtSource(
        this IUpdateGrain grain,
        Command command,
        CancellationToken cancellation
    ) => grain.WithdrawMirroredPost(command, cancellation);

    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<ExternalUpdate>> GetExternal(
        this IUpdateGrain grain,
        Caller by,
        CancellationToken cancellation
    ) => grain.GetMirroredPost(by, cancellation);
}
