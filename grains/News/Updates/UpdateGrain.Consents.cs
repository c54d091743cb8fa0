using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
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
        var now = Journal.Durable;
        int? read =
            answer.Version is not { } version ? null
            : version >= now.Version ? now.State.Writings
            : (await Journal.StateAt(version, cancellation)).Writings;
        var comment = string.IsNullOrWhiteSpace(answer.Comment) ? null : WrittenText.Salted(answer.Comment.Trim());
        return await UnlessClosed(
            command,
            [answer.Centre],
            (update, who) =>
                update
                    .Answer(who, answer.Centre, answer.Answer, read, comment?.Hash)
                    .Unless(InvitationAnswerFields.Comment.Check(answer.Comment)),
            AppendExtras.None with
            {
                Texts = comment is null ? [] : [comment],
            },
            cancellation
        );
    }

    public Task<Outcome<UpdateView>> TakeBack(Command command, OrganisationId centre, CancellationToken cancellation) =>
        Record(command, (it, who) => it.TakeBack(who, centre), AppendExtras.None, cancellation);

    public Task<Outcome<UpdateView>> Read(Command command, OrganisationId centre, CancellationToken cancellation) =>
        Record(command, (it, who) => it.Read(who, centre), AppendExtras.None, cancellation);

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
        await Journal.Settled(cancellation);
        var now = Journal.Durable.State;
        return Hidden(await ViewerOf(by, cancellation)) is { } hidden ? hidden
            : by.MayReadFor(centre) && now.Unconfirmed.FirstOrDefault(it => it.Centre == centre) is { } accepted
                ? await history.ChangesSinceText(accepted.Writing, cancellation)
            : ImmutableArray<TextChange>.Empty;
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
            ? await history.ContentOf(accepted.Writing, cancellation)
            : update.Select(it => it.Content);
    }

    /// <param name="centre">The centre that wrote them; null for all.</param>
    /// <param name="cancellation">Stops waiting.</param>
    private async Task<Outcome<UpdateView>> RedactComments(
        Command command,
        OrganisationId? centre,
        CancellationToken cancellation
    )
    {
        var hashes = await history.CommentsOf(centre, cancellation);
        var outcome = await Record(
            command,
            (it, who) => it.RedactComments(who, centre, hashes, Clock.Now()),
            ErasedTexts.Of(Journal.Stream, hashes),
            cancellation
        );
        if (outcome.Succeeded)
        {
            history.Forget(hashes);
        }

        return outcome;
    }
}
