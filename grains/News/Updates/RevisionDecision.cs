using System.Collections.Immutable;
using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Updates;

/// <summary>Decides on a change of an update, together with the invitations and the publication that it asks for. Pure.</summary>
/// <param name="Before">The state that the change was prepared from.</param>
/// <param name="Content">The change, merged into that state's content.</param>
/// <param name="Context">Facts from other grains.</param>
internal sealed record RevisionDecision(Update Before, MergedContent Content, UpdateContext Context)
{
    /// <summary>Null unless the change comes from a mirror or an import.</summary>
    public PostRevision? Post { get; init; }

    /// <summary>The files to erase; null to keep earlier ones.</summary>
    public ReplacedFiles? Replaced { get; init; }

    /// <summary>The centres that the change involves, and that have closed down.</summary>
    public ImmutableArray<OrganisationId> Closed { get; init; } = [];

    public AltTextChange AltTexts { get; init; } = new();

    /// <summary>Refuses with <see cref="UpdateRefusals.WrittenMeanwhile"/> if the change must be prepared again.</summary>
    public Decision<UpdateEvent> Decide(Update update, UpdateViewer who, DateTimeOffset now)
    {
        if (Post is null)
        {
            return Revise(update, who, now);
        }

        // The change was worked out from the earlier state, and staff may have taken the update over since.
        if (Post.History.IsBehind(update) || update.Writings != Before.Writings)
        {
            return UpdateRefusals.WrittenMeanwhile;
        }

        return update
            .FollowPost(who, Post.Takeover, it => Revise(it, who, now), now)
            .UnlessClosed(Closed, update.Joining);
    }

    private Decision<UpdateEvent> Revise(Update update, UpdateViewer who, DateTimeOffset now)
    {
        var mayMissFiles = Replaced is not null && update.Writings != Replaced.Writings;
        if (mayMissFiles || Content.ConflictsWith(update.Said))
        {
            return UpdateRefusals.WrittenMeanwhile;
        }

        var change = Content.Change;
        var decision = update
            .Revise(who, change, Content.ApplyTo(update.Said), Content.After, Context, now, Replaced?.Attachments)
            .Unless(change.Conflicting is null ? null : UpdateRefusals.PicturesAmbiguous)
            .Unless(UpdateContentFields.All.Check(Content.After, Content.Before))
            .Then(events => update.With(events).AskAgain(who, change.AskAgain))
            .Then(events => update.With(events).Advance(who, change.Then, Context, now))
            .UnlessClosed(Closed, update.Joining);
        return AltTexts.AddTo(decision, now);
    }
}

/// <summary>The files that only earlier versions of an update have.</summary>
/// <param name="Attachments">The files and their names.</param>
/// <param name="Writings">The number of writings that were searched for them.</param>
internal sealed record ReplacedFiles(ReplacedAttachments Attachments, int Writings);
