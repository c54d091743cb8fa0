using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Files;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>
/// Decides on a change of an update, together with the invitations and the publication that it asks for. Pure.
/// </summary>
/// <param name="UpdateWhenPrepared">The state that the change was prepared from.</param>
/// <param name="Content">The change, merged into that state's content.</param>
/// <param name="Context">Facts from other grains.</param>
internal sealed record RevisionDecision(Update UpdateWhenPrepared, MergedContent Content, UpdateContext Context)
{
    /// <summary>The recorded reason for erasing replaced files, for readers and staff.</summary>
    public static StoredText FileReplacedReason { get; } =
        StoredTextFactory.FromBody("Fila er erstattet av en ny versjon.");

    /// <summary>Null unless the change comes from a mirror or an import.</summary>
    public PostRevision? MirrorOrImportRevision { get; init; }

    /// <inheritdoc cref="Command.IsFromDesk"/>
    public bool IsFromDesk { get; init; }

    /// <summary>The files to erase; null to keep earlier ones.</summary>
    public ReplacedFiles? FilesToErase { get; init; }

    /// <summary>Null if the change is not checked for identity numbers.</summary>
    public PublicationReview? Review { get; init; }

    /// <summary>A mirror sends every post again and again, so a plain change that changes nothing is not remembered.</summary>
    public CommandOptions Options =>
        MirrorOrImportRevision is not null && FilesToErase is null
            ? CommandOptions.SkipsEmptyCommand
            : CommandOptions.None;

    /// <summary>
    /// Refuses with <see cref="UpdateRefusals.WrittenMeanwhile"/> if the change must be prepared again.
    /// </summary>
    public Decision<UpdateEvent> Decide(Update update, UpdateViewer viewer, DateTimeOffset now)
    {
        var revision = MirrorOrImportRevision is { } post
            ? ReviseFromPost(update, viewer, post, now)
            : Revise(update, viewer, now);
        revision = Review?.RefuseOpenFindings(update, revision) ?? revision;
        return WithReplacedFilesErased(revision.Storing(Content.TextsToStore));
    }

    private Decision<UpdateEvent> WithReplacedFilesErased(Decision<UpdateEvent> decision)
    {
        if (FilesToErase is not { Attachments: var replaced })
        {
            return decision;
        }

        return decision
            .Storing(FileReplacedReason)
            .Erasing(replaced.AttachmentHashes)
            .Writing(FileTables.EraseUnusedFilesStatements(replaced.Files, FilesToErase.Update));
    }

    private Decision<UpdateEvent> ReviseFromPost(
        Update update,
        UpdateViewer viewer,
        PostRevision post,
        DateTimeOffset now
    )
    {
        // The change was worked out from the earlier state, and staff may have taken the update over since.
        if (post.History.IsOutdatedBy(update) || update.WriteCount != UpdateWhenPrepared.WriteCount)
        {
            return UpdateRefusals.WrittenMeanwhile;
        }

        // An export can be older than the version that staff are asked to compare.
        return update
            .ReviseFromPost(viewer, post.WriterTakeoverEvent, it => Revise(it, viewer, now), now)
            .Then(events => post.IsFromMirror ? update.With(events).DropComparison(now) : Decision.AlreadySo)
            .RefuseIfCentreClosed(Context.ClosedCentres, update.CentresJoiningWith);
    }

    private Decision<UpdateEvent> Revise(Update update, UpdateViewer viewer, DateTimeOffset now)
    {
        var mayMissFiles = FilesToErase is not null && update.WriteCount != FilesToErase.SearchedWritingCount;
        if (mayMissFiles || Content.WouldUndoConcurrentChange(update.Hashes))
        {
            return UpdateRefusals.WrittenMeanwhile;
        }

        // Closed centres are checked last and for all events together, so that the refusal names each of them.
        var publishing = Context with { ClosedCentres = [] };
        var change = Content.Change;
        var decision = update
            .Revise(
                viewer,
                change,
                Content.ApplyChangeToHashes(update.Hashes),
                Content.After,
                Context,
                now,
                FilesToErase?.Attachments
            )
            .WithFallbackRefusal(change.Conflicting is null ? null : UpdateRefusals.PicturesAmbiguous)
            .WithFallbackRefusal(UpdateContentFields.All.Check(Content.After, Content.Before))
            .Then(events => update.TakeOver(events, change.TakesOver, IsFromDesk))
            .Then(events => update.With(events).DiscardTranslations(change.DiscardsTranslations))
            .Then(events => update.With(events).EndComparison(viewer, change.ComparedOriginal, now))
            .Then(events => update.With(events).ReinviteDeclined(viewer, change.AskAgain))
            .Then(events => update.With(events).ApplyPublicationRequest(viewer, change.Then, publishing, now))
            .RefuseIfCentreClosed(Context.ClosedCentres, update.CentresJoiningWith);
        return Context.AltTextChanges.ValidateAndAddToDecision(decision, now);
    }
}

/// <summary>The files that only earlier versions of an update have.</summary>
/// <param name="Attachments">The files and their names.</param>
/// <param name="SearchedWritingCount">The number of writings that were searched for them.</param>
internal sealed record ReplacedFiles(UpdateId Update, ReplacedAttachments Attachments, int SearchedWritingCount);
