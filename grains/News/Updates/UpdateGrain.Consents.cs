using NetworkBackend.Centres;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>Invitations to co-publish, and their answers.</summary>
internal sealed partial class UpdateGrain
{
    public async Task<Outcome<UpdateView>> Answer(
        Command command,
        InvitationAnswer answer,
        CancellationToken cancellation
    )
    {
        var comment = string.IsNullOrWhiteSpace(answer.Comment)
            ? null
            : StoredTextFactory.ToSalted(answer.Comment.Trim());
        ConsentContext context = new(
            ReadWritingNumber: await WritingNumberAt(answer.Version, cancellation),
            CommentHash: comment?.Hash,
            AnsweringCentreIfClosedDown: await GrainFactory.ClosedAmong([answer.Centre], command.By, cancellation)
        );
        var extras = AppendExtras.None with { Texts = comment is null ? [] : [comment] };
        return await RecordAndView(command, (it, viewer) => it.Answer(viewer, answer, context), extras, cancellation);
    }

    public Task<Outcome<UpdateView>> TakeBack(Command command, OrganisationId centre, CancellationToken cancellation) =>
        RecordAndView(command, (it, viewer) => it.TakeBack(viewer, centre), AppendExtras.None, cancellation);

    public Task<Outcome<UpdateView>> Read(Command command, OrganisationId centre, CancellationToken cancellation) =>
        RecordAndView(command, (it, viewer) => it.Read(viewer, centre), AppendExtras.None, cancellation);

    public Task<Outcome<UpdateView>> RedactComments(
        Command command,
        OrganisationId centre,
        CancellationToken cancellation
    ) => RedactComments(command, (OrganisationId?)centre, cancellation);

    public async Task<Outcome<ImmutableArray<TextChange>>> ChangesFor(
        Caller by,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        var update = Committed;
        if (CheckVisible(await LoadViewer(by, cancellation)) is { } hidden)
        {
            return hidden;
        }

        var accepted = update.Unconfirmed.FirstOrDefault(it => it.Centre == centre);
        if (accepted is null || !by.MayReadFor(centre))
        {
            return ImmutableArray<TextChange>.Empty;
        }

        return await history.TextChangesSinceWriting(accepted.Writing, cancellation);
    }

    public async Task<Outcome<UpdateContent>> AcceptedBy(
        Caller by,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var update = await Get(by, cancellation);
        return
            update.Succeeded
            && by.MayReadFor(centre)
            && update.Value.Unconfirmed.FirstOrDefault(it => it.Centre == centre) is { } accepted
            ? await history.ContentOfWriting(accepted.Writing, cancellation)
            : update.Select(it => it.Content);
    }

    /// <summary>The number of the text that the update had at a version; null without a version.</summary>
    private async Task<int?> WritingNumberAt(long? version, CancellationToken cancellation)
    {
        if (version is null)
        {
            return null;
        }

        var current = Journal.LastCommit;
        var update =
            version >= current.Version ? current.State : await Journal.ReadStateAtVersion(version.Value, cancellation);
        return update.Writings;
    }

    /// <param name="centre">The centre that wrote them; null for all.</param>
    /// <param name="cancellation">Stops waiting.</param>
    private async Task<Outcome<UpdateView>> RedactComments(
        Command command,
        OrganisationId? centre,
        CancellationToken cancellation
    )
    {
        var hashes = await history.CommentHashesOf(centre, cancellation);
        var outcome = await RecordAndView(
            command,
            (it, viewer) => it.RedactComments(viewer, centre, hashes, Clock.Now()),
            ErasedTexts.ErasureAppendExtras(Journal.Stream, hashes),
            cancellation
        );
        if (outcome.Succeeded)
        {
            history.EvictTexts(hashes);
        }

        return outcome;
    }
}
