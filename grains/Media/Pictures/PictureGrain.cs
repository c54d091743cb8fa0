using NetworkBackend.Ids;
using NetworkBackend.Shared.Removals;
using Orleans.Concurrency;

namespace NetworkBackend.Pictures;

/// <summary>Holds a picture's owner, and stores and erases its image files and caption.</summary>
/// <remarks>Reentrant, because it asks the things that show the picture, and they ask for it.</remarks>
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
    /// <summary>The files of further copies are erased as well, but the outbox sweeper erases their captions.</summary>
    private const int MaxCopiesAnnouncedAtOnce = 100;

    private PictureId Id => new(IdText);

    private PictureAppearances Appearances => new(Id, readModel, GrainFactory);

    private bool IsStoredUnderExternalId => DerivedId.Matches(IdText) && Committed.Owner is not null;

    protected override bool Exists => Committed is { Owner: not null, IsRemoved: false };

    public async Task<Outcome<PictureView>> Store(
        Command command,
        OrganisationId owner,
        PictureCaption caption,
        ImmutableArray<PictureFile> files,
        CancellationToken cancellation
    )
    {
        if (IsStoredUnderExternalId)
        {
            return await ViewForRepeatedUpload(command.By, cancellation);
        }

        NewPicture upload = new(owner, caption, files);
        var isErased = command.By.MayEditFor(owner) && await IsErasedEverywhere(upload.Photo, cancellation);
        if (Picture.CheckNotErased(isErased) is { } refusal)
        {
            return refusal;
        }

        var stored = await StoreUpload(command, upload, cancellation);
        if (stored.Succeeded && await IsErasedEverywhere(upload.Photo, CancellationToken.None))
        {
            // The erasure was committed between the check and this upload.
            await EraseThisCopy(command.Step("erased"), CancellationToken.None);
            return PictureRefusals.Erased;
        }

        return stored;
    }

    public Task<Outcome<PictureView>> StoreDespiteErasure(
        Command command,
        OrganisationId owner,
        PictureCaption caption,
        ImmutableArray<PictureFile> files,
        CancellationToken cancellation
    ) => StoreUpload(command, new NewPicture(owner, caption, files), cancellation);

    public async Task<Outcome<PictureView>> SetCaption(
        Command command,
        PictureCaption caption,
        CancellationToken cancellation
    )
    {
        var storedCaption = (await Get(cancellation)).Value?.Picture.Caption;
        var context = await LoadContext(command.By, isRemoved: false, cancellation);
        var outcome = await Execute(
            command,
            picture => picture.SetCaption(context, caption, storedCaption),
            (current, _, _) => BuildView(current, cancellation),
            cancellation
        );
        return outcome.WithRefusalOfView();
    }

    public async Task<bool> AnnounceCaption(Caller by, CancellationToken cancellation)
    {
        // The messages first: one that is written later belongs to a caption that is not read here.
        var messages = await store.ReadOutbox(Journal.Stream, cancellation);
        if ((await Get(cancellation)).Value is { Picture.Caption: var caption })
        {
            var context = await LoadContext(by, isRemoved: false, cancellation);
            var outcome = await Execute(
                Command.Internal(by, $"{Id}:caption:{Guid.CreateVersion7():N}"),
                picture => picture.Describe(context, caption, storedCaption: caption),
                cancellation,
                CommandOptions.SkipsEmptyCommand
            );
            if (!outcome.Succeeded)
            {
                return false;
            }
        }
        else if (Exists)
        {
            return false; // it has just been erased, and the messages stay for DispatchOutbox
        }

        await Task.WhenAll(messages.Select(it => store.MarkDelivered(Journal.Stream, it.Version, cancellation)));
        return true;
    }

    public override async Task<bool> DispatchOutbox(CancellationToken cancellation)
    {
        var found = await Get(cancellation);
        var hasLostItsFiles = Exists && !found.Succeeded;
        if (hasLostItsFiles && !await RemoveAfterErasure(cancellation))
        {
            return false;
        }

        var updates = Committed.IsRemoved ? await PictureUses.UpdatesShowing(readModel, Id, cancellation) : [];
        foreach (var update in updates)
        {
            if (!await GrainFactory.Update(update).RemoveDeletedPicture(Id, cancellation))
            {
                return false;
            }
        }

        return await AnnounceCaption(Caller.System, cancellation);
    }

    public async Task<Outcome<PictureId>> Remove(Command command, bool? everywhere, CancellationToken cancellation)
    {
        if (everywhere is false || await PhotoCopies.FindPhoto(readModel, Id, cancellation) is not { } photo)
        {
            return await EraseThisCopy(command, cancellation);
        }

        var copies = await PhotoCopies.ListCopies(readModel, photo, cancellation);
        var outcome = await Erase(
            command,
            (picture, context) => picture.RemoveEverywhere(context, copies, isConfirmed: everywhere is true),
            cancellation
        );
        if (outcome.Succeeded)
        {
            // One at a time, because copies share updates and feeds.
            foreach (var copy in copies.Ids.Remove(Id).Take(MaxCopiesAnnouncedAtOnce))
            {
                await GrainFactory.Picture(copy).DispatchOutbox(CancellationToken.None);
            }
        }

        return outcome;
    }

    public async Task<Outcome<PictureId>> RemoveUnused(Command command, CancellationToken cancellation)
    {
        var uses = await PictureUses.ListUses(readModel, Id, cancellation);
        return uses.IsEmpty ? await EraseThisCopy(command, cancellation) : Id;
    }

    public async Task<Outcome<PictureView>> Get(CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        return Exists ? await BuildView(current, cancellation) : PictureRefusals.NotFound;
    }

    public async Task<Outcome<PictureView>> GetForCaller(Caller by, CancellationToken cancellation)
    {
        var found = await Get(cancellation);
        if (!found.Succeeded || by.MayReadFor(found.Value.Owner))
        {
            return found;
        }

        return await Appearances.IsVisibleTo(by, cancellation) ? found : PictureRefusals.NotFound;
    }

    public async Task<OrganisationId?> GetOwner(CancellationToken cancellation)
    {
        var found = await Get(cancellation);
        return found.Succeeded ? found.Value.Owner : (await FindOwnErasedPhoto(cancellation))?.Owner;
    }

    public async Task<Outcome<ImmutableArray<PhotoUse>>> ListUsesOfCopies(Caller by, CancellationToken cancellation)
    {
        var (picture, _) = await Read(cancellation);
        return picture.CheckEditor(by) is { } refusal ? refusal : await Appearances.ListUsesOfCopies(by, cancellation);
    }

    protected override Task<Outcome<Versioned<Picture>>> AppendDecision(
        Command command,
        Func<Picture, Decision<PictureEvent>> decide,
        CommandOptions options,
        CancellationToken cancellation
    ) => feeds.AppendWithFeedEvents(Id, Journal, command, decide, options, cancellation);

    private async Task<Outcome<PictureView>> StoreUpload(
        Command command,
        NewPicture upload,
        CancellationToken cancellation
    )
    {
        var isErased = command.By.MayEditFor(upload.Owner) && await lost.IsErasedUpload(IdText, cancellation);
        if (Picture.CheckNotErased(isErased) is { } refusal)
        {
            return refusal;
        }

        // A member that cannot publish still has a logo, which its leaders upload.
        var mayOwn = command.By.Role == Role.Leader || await GrainFactory.MayOwnMedia(upload.Owner, cancellation);
        var outcome = await Execute(
            command,
            picture => picture.Store(Id, command.By, upload, mayOwn),
            (current, _, _) => BuildView(current, cancellation),
            cancellation
        );
        var stored = outcome.WithRefusalOfView();
        var isOvertaken = stored.Refusal == PictureRefusals.Exists && IsStoredUnderExternalId;
        return isOvertaken ? await ViewForRepeatedUpload(command.By, cancellation) : stored;
    }

    private Task<Outcome<PictureId>> EraseThisCopy(Command command, CancellationToken cancellation) =>
        Erase(command, (picture, context) => picture.Remove(context), cancellation);

    private async Task<Outcome<PictureId>> Erase(
        Command command,
        Func<Picture, PictureContext, Decision<PictureEvent>> decide,
        CancellationToken cancellation
    )
    {
        var context = await LoadContext(command.By, isRemoved: true, cancellation);
        var outcome = await Execute(command, picture => decide(picture, context), _ => Id, cancellation);
        if (outcome.Succeeded)
        {
            await DispatchOutbox(CancellationToken.None);
        }

        return outcome;
    }

    /// <summary>Records the removal of a picture that was erased with an item's text, or with another copy.</summary>
    private async Task<bool> RemoveAfterErasure(CancellationToken cancellation)
    {
        var context = await LoadContext(Caller.System, isRemoved: true, cancellation);
        var isCopy = await FindOwnErasedPhoto(cancellation) is not null;
        var command = Command.Internal(Caller.System, $"{Id}:erased");
        var outcome = await Execute(command, picture => picture.RemoveAfterErasure(context, isCopy), cancellation);
        return outcome.Succeeded;
    }

    private async Task<PictureContext> LoadContext(Caller by, bool isRemoved, CancellationToken cancellation)
    {
        var audience = await PictureUses.ReadChangeAudience(readModel, Id, isRemoved, cancellation);
        return new(Id, Journal.Stream, by, audience, clock.Now());
    }

    private async Task<bool> IsErasedEverywhere(Photo photo, CancellationToken cancellation) =>
        await ErasedPhotos.FindErasedCopy(readModel, photo, cancellation) is not null;

    /// <summary>Null unless this picture was erased everywhere.</summary>
    private async Task<Photo?> FindOwnErasedPhoto(CancellationToken cancellation)
    {
        var erased = await ErasedPhotos.FindAmong(readModel, [Id], cancellation);
        return erased.GetValueOrDefault(Id);
    }

    /// <summary>
    /// An external id is used once, so that a nightly upload neither doubles a picture nor brings it back.
    /// </summary>
    private async Task<Outcome<PictureView>> ViewForRepeatedUpload(Caller by, CancellationToken cancellation)
    {
        if (Committed.CheckRepeatedUpload(by) is { } refusal)
        {
            return refusal;
        }

        var found = await BuildView(Journal.LastCommit, cancellation);
        return found.Succeeded ? found : PictureRefusals.Erased;
    }

    /// <summary>
    /// The files can be missing although the picture was never removed: redacting an update erases its pictures too.
    /// </summary>
    private async Task<Outcome<PictureView>> BuildView(Versioned<Picture> current, CancellationToken cancellation) =>
        await GrainFactory.PictureQueries.ListByIds([Id], cancellation) is [var picture]
            ? new PictureView(current.State.Owner!.Value, current.Version, picture)
            : PictureRefusals.NotFound;
}
