using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Files;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>Changes the content, and erases files that it replaces if requested.</summary>
internal sealed partial class UpdateGrain
{
    /// <summary>The recorded reason, for readers and staff.</summary>
    private const string Replaced = "Fila er erstattet av en ny versjon.";

    /// <summary>The most attempts while others change the same files.</summary>
    private const int Attempts = 5;

    public async Task<Outcome<UpdateView>> Revise(Command command, UpdateChange change, CancellationToken cancellation)
    {
        for (var attempts = Attempts; ; attempts--)
        {
            var (outcome, isOld) = await TryRevise(command, change, cancellation);
            if (!isOld || attempts == 1)
            {
                return outcome;
            }
        }
    }

    /// <summary>A client may send back the list that it has read, although one of these pictures was deleted.</summary>
    private static IEnumerable<PictureId> NewPictures(UpdateChange change, Update before)
    {
        var added = (change.Pictures ?? []).Select(it => it.Id).Except(before.Said.PictureIds());
        return change.Picture is { } lead ? added.Prepend(lead).Distinct() : added;
    }

    private static UpdateContent WithPictures(UpdateContent content, UpdateChange change, UpdateContent stored)
    {
        var pictures = change.Pictures ?? stored.Pictures;
        return change.HasNoPicture
            ? content.WithPictures(pictures.Skip(1))
            : content.WithPictures(pictures).WithLead(change.Picture);
    }

    /// <summary>A conflict that is ambiguous stays in the change, to be refused once the caller is checked.</summary>
    private async Task<UpdateChange> ResolvePictures(UpdateChange change, Update before, CancellationToken cancellation)
    {
        if (change.Conflicting is not { } sent)
        {
            return change;
        }

        // A draft keeps its revision when it is edited, and is published with it.
        var hasReadCurrent = before.Revision > 1 && sent.Revision == before.Revision;
        var earlier = hasReadCurrent ? [] : await history.Writings(cancellation);
        var stored = await history.Content(cancellation);
        var pictures = PictureConflicts.Resolve(sent, stored, [.. earlier.Select(it => it.Said)]);
        change = change with { Pictures = pictures, Picture = null, HasNoPicture = false };
        return pictures is null ? change : change with { Conflicting = null };
    }

    /// <returns>The outcome, and true if the files or pictures changed meanwhile, so that nothing was decided.</returns>
    private async Task<(Outcome<UpdateView> Outcome, bool IsOld)> TryRevise(
        Command command, UpdateChange change, CancellationToken cancellation, PostRevision? post = null)
    {
        var before = Journal.Durable.State;
        change = await ResolvePictures(change, before, cancellation);
        change = post?.Merge(change) ?? change;
        var files = change.Files is { } ids ? await lookup.Files(before.Owner, ids, cancellation) : (ImmutableArray<AttachedFile>?)null;
        var networks = change.Then is { IsNow: true } && before.State != UpdateState.Published
            ? change.Networks ?? before.Said.Networks : [.. (change.Networks ?? []).Except(before.Said.Networks)];
        var facts = await lookup.Facts(before.Owner, change.Invite ?? [], networks, cancellation) with
        {
            LacksMember = await lookup.LacksMember(change.InviteMembers, cancellation),
            LacksPicture = await lookup.MissingPictures(before.Owner, NewPictures(change, before), cancellation) is not [],
            LacksFile = files?.Length < change.Files?.Distinct().Count(),
        };
        var now = await history.Content(cancellation);
        UpdateContent content = new(
            change.Texts ?? now.Texts, change.Topics ?? now.Topics, change.Tags ?? now.Tags, change.Networks ?? now.Networks, change.Audience ?? now.Audience)
        {
            Files = files ?? now.Files,
            Media = change.Media ?? now.Media,
            OriginalUrl = change.OriginalUrl is "" ? null : change.OriginalUrl ?? now.OriginalUrl,
            Material = change.MaterialFrom(now.Material),
        };
        content = WithPictures(content, change, now).WithByline(change.Byline ?? now.Byline);
        var (said, stored) = UpdateTexts.Of(content, now.Pictures.Zip(before.Said.Pictures()));
        var pictured = change is { Pictures: null, Picture: null, HasNoPicture: false } ? null : said;
        var attached = content.Files.SequenceEqual(now.Files) && content.Media.SequenceEqual(now.Media) && content.OriginalUrl == now.OriginalUrl
            && content.Byline == now.Byline ? null : said;
        var (replaced, writings) = change is { ErasesOldFiles: true, ErasesEarlier: false }
            ? await history.ReplacedBy(attached ?? before.Said, cancellation) : (null, 0);
        var reason = WrittenText.Of("", Replaced);
        AppendExtras extras = replaced is null ? AppendExtras.None with { Texts = stored, RememberNothing = post is not null }
            : new([.. stored, reason], [ErasedTexts.Erase(Journal.Stream, replaced.Attached), .. FileTables.EraseWith(replaced.Files, Id)]);

        var isOld = false;
        var invited = change.AskAgain.AddRange(change.Invite ?? []);
        var closed = await GrainFactory.ClosedAmong(change.Then is null && post is null ? invited : invited.Add(before.Owner), command.By, cancellation);
        var altTexts = change.AltTexts.AddRange(AltTextChange.Of(content.Picture, change.PictureAlt));
        var alt = await AltTextChange.Find(GrainFactory, command.By, altTexts, cancellation);
        var outcome = change.ErasesEarlier ? await EraseEarlier(command, Decide, stored, revision: null, cancellation)
            : await Record(command, Decide, extras, cancellation);
        await alt.Announce(outcome.Succeeded);
        return (outcome, isOld && !outcome.Succeeded);

        Decision<UpdateEvent> Decide(Update update, UpdateViewer who)
        {
            if (post is null)
            {
                return DecideChange(update, who);
            }

            // The change was worked out from the earlier state, and staff may have taken the update over since.
            isOld = post.History.IsBehind(update) || update.Writings != before.Writings;
            return isOld
                ? UpdateRefusals.WrittenMeanwhile
                : update.FollowPost(who, post.Takeover, it => DecideChange(it, who), Clock.Now())
                    .UnlessClosed(closed, update.Joining);
        }

        Decision<UpdateEvent> DecideChange(Update update, UpdateViewer who)
        {
            isOld = (attached is not null && update.Said.Attached != before.Said.Attached) || (replaced is not null && update.Writings != writings);
            isOld |= pictured is not null && !update.Said.Pictures().SequenceEqual(before.Said.Pictures());
            var erased = replaced is null ? null : replaced with { ReasonHash = reason.Hash };
            var decision = isOld ? UpdateRefusals.WrittenMeanwhile
                : update.Revise(who, change, UpdateTexts.Changed(update.Said, change, attached, pictured), content, facts, Clock.Now(), erased)
                    .Unless(change.Conflicting is null ? null : UpdateRefusals.PicturesAmbiguous)
                    .Unless(UpdateContentFields.All.Check(content, now))
                    .Then(events => update.With(events).AskAgain(who, change.AskAgain))
                    .Then(events => update.With(events).Advance(who, change.Then, facts, Clock.Now()))
                    .UnlessClosed(closed, update.Joining);
            return alt.AddTo(decision, Clock.Now());
        }
    }
}
