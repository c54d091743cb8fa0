using System.Collections.Immutable;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Ids;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;
using Orleans.Concurrency;

namespace NetworkBackend.Pictures;

/// <summary>Reentrant, because it asks the things that show the picture, and they ask for it.</summary>
[GrainType("picture"), Reentrant]
internal sealed class PictureGrain(
    IJournal<Picture, PictureEvent> journal,
    IReadModel readModel,
    IEventStore store,
    PictureFeeds feeds,
    LostItems lost,
    TimeProvider clock
) : EventSourcedGrain<Picture, PictureEvent>(journal), IPictureGrain
{
    private PictureId Id => new(IdText);

    private bool IsExternalAndStored => DerivedId.Matches(IdText) && Journal.Durable.State.Owner is not null;

    protected override bool Exists => Journal.Durable.State is { Owner: not null, IsRemoved: false };

    public async Task<Outcome<PictureView>> Store(
        Command command,
        OrganisationId owner,
        PictureCaption caption,
        ImmutableArray<PictureFile> files,
        CancellationToken cancellation
    )
    {
        if (IsExternalAndStored)
        {
            return await StoredBefore(command.By, cancellation);
        }

        if (command.By.MayEditFor(owner) && await lost.IsErasedUpload(IdText, cancellation))
        {
            return PictureRefusals.Erased;
        }

        // A member that cannot publish still has a logo, which its leaders upload.
        var mayOwn = command.By.Role == Role.Leader || await GrainFactory.MayOwnMedia(owner, cancellation);
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var file in files)
        {
            hash.AppendData(file.Content.AsSpan());
        }

        hash.AppendData(Encoding.UTF8.GetBytes(HashOf(caption)));
        var digest = Convert.ToHexStringLower(hash.GetHashAndReset());
        var stored = await Viewed(
            await Record(
                command,
                it => it.Store(command.By, owner, mayOwn, digest).Unless(PictureCaptionFields.All.Check(caption)),
                AppendExtras.None with
                {
                    Personal = StoredPictures.Store(Id, caption, files),
                },
                cancellation
            ),
            cancellation
        );
        var isOvertaken = stored.Refusal == PictureRefusals.Exists && IsExternalAndStored;
        return isOvertaken ? await StoredBefore(command.By, cancellation) : stored;
    }

    public async Task<Outcome<PictureView>> Describe(
        Command command,
        PictureCaption caption,
        CancellationToken cancellation
    )
    {
        var tooLong = PictureCaptionFields.All.Check(caption, (await Get(cancellation)).Value?.Picture.Caption);
        var followers = await PictureUses.Followers(readModel, Id, isRemoved: false, cancellation);
        return await Viewed(
            await Record(
                command,
                it => it.Describe(command.By, HashOf(caption), followers).Unless(tooLong),
                AppendExtras.None with
                {
                    Personal = [StoredPictures.Describe(Id, caption)],
                },
                cancellation
            ),
            cancellation
        );
    }

    public async Task<bool> AnnounceCaption(Caller by, CancellationToken cancellation)
    {
        // The messages first: one that is written later belongs to a caption that is not read here.
        var messages = await store.ReadOutbox(Journal.Stream, cancellation);
        if ((await Get(cancellation)).Value is { Picture.Caption: var caption })
        {
            var followers = await PictureUses.Followers(readModel, Id, isRemoved: false, cancellation);
            Command command = new(by, $"{Id}:caption:{Guid.CreateVersion7():N}", Fingerprint: "");
            var outcome = await Record(
                command,
                it => it.Describe(by, HashOf(caption), followers),
                AppendExtras.Silent,
                cancellation
            );
            if (!outcome.Succeeded)
            {
                return false;
            }
        }

        await Task.WhenAll(messages.Select(it => store.MarkDelivered(Journal.Stream, it.Version, cancellation)));
        return true;
    }

    public async Task<bool> Tell(CancellationToken cancellation)
    {
        await Journal.Settled(cancellation);
        var updates = Journal.Durable.State.IsRemoved ? await PictureUses.Updates(readModel, Id, cancellation) : [];
        foreach (var update in updates)
        {
            if (!await GrainFactory.Update(update).ForgetPicture(Id, cancellation))
            {
                return false;
            }
        }

        return await AnnounceCaption(Caller.System, cancellation);
    }

    public async Task<Outcome<PictureId>> Remove(Command command, CancellationToken cancellation)
    {
        var followers = await PictureUses.Followers(readModel, Id, isRemoved: true, cancellation);

        // Captions can name the people in the picture. The outbox has them erased also after a crash.
        var extras = AppendExtras.None with
        {
            Personal = [.. StoredPictures.Erase(Id), OutboxCall.To(this, clock.Now())],
        };
        var outcome = await Record(command, it => it.Remove(command.By, followers), extras, cancellation);
        if (outcome.Succeeded)
        {
            await Tell(CancellationToken.None);
        }

        return outcome.Select(_ => Id);
    }

    public async Task<Outcome<PictureId>> RemoveUnused(Command command, CancellationToken cancellation) =>
        (await PictureUses.Of(readModel, Id, cancellation)).IsEmpty ? await Remove(command, cancellation) : Id;

    public async Task<Outcome<PictureView>> Get(CancellationToken cancellation) =>
        await Current(cancellation) is { } current ? await View(current, cancellation) : PictureRefusals.NotFound;

    protected override Task<Outcome<Versioned<Picture>>> Append(
        Command command,
        Func<Picture, Decision<PictureEvent>> decide,
        AppendExtras extras,
        CancellationToken cancellation
    ) => feeds.Record(Id, Journal, command, decide, extras, cancellation);

    public async Task<Outcome<PictureView>> See(Caller by, CancellationToken cancellation)
    {
        var found = await Get(cancellation);
        return !found.Succeeded || by.MayReadFor(found.Value.Owner) || await IsShownTo(by, cancellation)
            ? found
            : PictureRefusals.NotFound;
    }

    private async Task<bool> IsShownTo(Caller by, CancellationToken cancellation)
    {
        foreach (var use in await PictureUses.Of(readModel, Id, cancellation))
        {
            if (use.Audience == PictureAudience.Everybody)
            {
                return true;
            }

            if (by.Organisation is null)
            {
                return false;
            }

            var isShown = use.Kind switch
            {
                "update" => (await GrainFactory.Update(new(use.Id)).Get(by, cancellation)).Value?.Content.Pictures.Any(
                    it => it.Id == Id
                ),
                "activity" => (await GrainFactory.Activity(new(use.Id)).Get(by, cancellation)).Value?.Profile.Picture
                    == Id,
                _ => false,
            };
            if (isShown is true)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>An external id is used once, so that a nightly upload neither doubles a picture nor brings it back.</summary>
    private async Task<Outcome<PictureView>> StoredBefore(Caller by, CancellationToken cancellation)
    {
        if (!by.MayEditFor(Journal.Durable.State.Owner!.Value))
        {
            return PictureRefusals.NotAnEditor;
        }

        var found = await View(Journal.Durable, cancellation);
        return found.Succeeded ? found : PictureRefusals.Erased;
    }

    private async Task<Outcome<PictureView>> Viewed(Outcome<Versioned<Picture>> outcome, CancellationToken cancellation)
    {
        var view = await outcome.Then(it => View(it, cancellation));
        return view.Value is { Refusal: { } refusal } ? refusal : view.Select(it => it.Value!);
    }

    /// <summary>The files can be missing although the picture was never removed: redacting an update erases its pictures too.</summary>
    private async Task<Outcome<PictureView>> View(Versioned<Picture> of, CancellationToken cancellation) =>
        await GrainFactory.PictureQueries.Find([Id], cancellation) is [var picture]
            ? new PictureView(of.State.Owner!.Value, of.Version, picture)
            : PictureRefusals.NotFound;

    private static string HashOf(PictureCaption caption) =>
        Digest.Of(string.Create(CultureInfo.InvariantCulture, $"{caption.FocusX} {caption.FocusY} {caption.Alt}"));
}
