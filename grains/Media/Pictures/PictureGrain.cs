using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Ids;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Updates;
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

        var photo = Photo.Of(owner, files);
        var isErased = command.By.MayEditFor(owner) && await IsErasedEverywhere(photo, cancellation);
        if (Picture.CheckNotErased(isErased) is { } refusal)
        {
            return refusal;
        }

        var stored = await StoreDespiteErasure(command, owner, caption, files, cancellation);
        if (stored.Succeeded && await IsErasedEverywhere(photo, CancellationToken.None))
        {
            // The erasure was committed between the check and this upload.
            await Erase(command.Step("erased"), statementsForCopies: [], CancellationToken.None);
            return PictureRefusals.Erased;
        }

        return stored;
    }

    public async Task<Outcome<PictureView>> StoreDespiteErasure(
        Command command,
        OrganisationId owner,
        PictureCaption caption,
        ImmutableArray<PictureFile> files,
        CancellationToken cancellation
    )
    {
        var isErased = command.By.MayEditFor(owner) && await lost.IsErasedUpload(IdText, cancellation);
        if (Picture.CheckNotErased(isErased) is { } refusal)
        {
            return refusal;
        }

        // A member that cannot publish still has a logo, which its leaders upload.
        var mayOwn = command.By.Role == Role.Leader || await GrainFactory.MayOwnMedia(owner, cancellation);
        var digest = DigestOfFilesAndCaption(files, caption);
        var statements = StoredPictures.StoreStatements(Id, Photo.Of(owner, files), caption, files);
        var outcome = await Record(
            command,
            it => it.Store(command.By, owner, caption, mayOwn, digest),
            AppendExtras.None with
            {
                ExtraStatements = statements,
            },
            cancellation
        );
        var stored = await ViewOfOutcome(outcome, cancellation);
        var isOvertaken = stored.Refusal == PictureRefusals.Exists && IsStoredUnderExternalId;
        return isOvertaken ? await ViewForRepeatedUpload(command.By, cancellation) : stored;
    }

    public async Task<Outcome<PictureView>> SetCaption(
        Command command,
        PictureCaption caption,
        CancellationToken cancellation
    )
    {
        var storedCaption = (await Get(cancellation)).Value?.Picture.Caption;
        var audience = await PictureUses.ReadChangeAudience(readModel, Id, isRemoved: false, cancellation);
        var logged = PictureRemovals.LogStatements(Journal.Stream, storedCaption?.Alt ?? "", caption.Alt, clock.Now());
        var extras = AppendExtras.None with
        {
            ExtraStatements = [StoredPictures.SetCaptionStatement(Id, caption), .. logged],
        };
        var outcome = await Record(
            command,
            it => it.Describe(command.By, caption, storedCaption, audience),
            extras,
            cancellation
        );
        return await ViewOfOutcome(outcome, cancellation);
    }

    public async Task<bool> AnnounceCaption(Caller by, CancellationToken cancellation)
    {
        // The messages first: one that is written later belongs to a caption that is not read here.
        var messages = await store.ReadOutbox(Journal.Stream, cancellation);
        if ((await Get(cancellation)).Value is { Picture.Caption: var caption })
        {
            var audience = await PictureUses.ReadChangeAudience(readModel, Id, isRemoved: false, cancellation);
            Command command = new(by, $"{Id}:caption:{Guid.CreateVersion7():N}", Fingerprint: "");
            var outcome = await Record(
                command,
                it => it.Describe(by, caption, storedCaption: caption, audience),
                AppendExtras.SkipIfNoEvents,
                cancellation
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
        await Journal.WaitForCommitsInFlight(cancellation);
        var isErased = Exists && !(await Get(cancellation)).Succeeded;
        if (isErased && !await RecordErasure(cancellation))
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

    public async Task<Outcome<PictureId>> Remove(Command command, CancellationToken cancellation)
    {
        // A restore has deleted the files before it repeats an erasure, so it reaches no other copy.
        if (await PhotoCopies.FindPhoto(readModel, Id, cancellation) is not { } photo)
        {
            return await Erase(command, statementsForCopies: [], cancellation);
        }

        var copies = await PhotoCopies.ListCopies(readModel, photo, cancellation);
        var outcome = await Erase(command, ErasedPhotos.EraseStatements(photo, copies, clock.Now()), cancellation);
        if (outcome.Succeeded)
        {
            // One at a time, because copies share updates and feeds.
            foreach (var copy in copies.Remove(Id).Take(MaxCopiesAnnouncedAtOnce))
            {
                await GrainFactory.Picture(copy).DispatchOutbox(CancellationToken.None);
            }
        }

        return outcome;
    }

    public async Task<Outcome<PictureId>> RemoveUnused(Command command, CancellationToken cancellation)
    {
        var uses = await PictureUses.ListUses(readModel, Id, cancellation);
        return uses.IsEmpty ? await Erase(command, statementsForCopies: [], cancellation) : Id;
    }

    public async Task<Outcome<PictureView>> Get(CancellationToken cancellation) =>
        await LoadCurrent(cancellation) is { } current
            ? await BuildView(current, cancellation)
            : PictureRefusals.NotFound;

    protected override Task<Outcome<Versioned<Picture>>> AppendDecision(
        Command command,
        Func<Picture, Decision<PictureEvent>> decide,
        CommandOptions options,
        CancellationToken cancellation
    ) => feeds.RecordWithFeedEvents(Id, Journal, command, decide, options, cancellation);

    public async Task<Outcome<PictureView>> GetForCaller(Caller by, CancellationToken cancellation)
    {
        var found = await Get(cancellation);
        return !found.Succeeded || by.MayReadFor(found.Value.Owner) || await IsVisibleToCaller(by, cancellation)
            ? found
            : PictureRefusals.NotFound;
    }

    public async Task<OrganisationId?> GetOwner(CancellationToken cancellation)
    {
        var found = await Get(cancellation);
        return found.Succeeded ? found.Value.Owner : (await FindOwnErasedPhoto(cancellation))?.Owner;
    }

    public async Task<Outcome<ImmutableArray<PhotoUse>>> ListUsesOfCopies(Caller by, CancellationToken cancellation)
    {
        await LoadCurrent(cancellation);
        if (Committed.CheckEditor(by) is { } refusal)
        {
            return refusal;
        }

        var photo = await PhotoCopies.FindPhoto(readModel, Id, cancellation);
        var uses = photo is null ? [] : await PhotoCopies.ListUses(readModel, photo, cancellation);
        List<PhotoUse> named = [];
        foreach (var use in uses)
        {
            named.Add(use.Place == PhotoPlace.Activity ? await WithActivityTitle(use, by, cancellation) : use);
        }

        return named
            .OrderByDescending(it => it.IsCurrent)
            .ThenBy(it => it.Place)
            .ThenBy(it => it.Title, StringComparer.OrdinalIgnoreCase)
            .ToImmutableArray();
    }

    private async Task<Outcome<PictureId>> Erase(
        Command command,
        ImmutableArray<Statement> statementsForCopies,
        CancellationToken cancellation
    )
    {
        var audience = await PictureUses.ReadChangeAudience(readModel, Id, isRemoved: true, cancellation);

        // Captions can name the people in the picture. The outbox has them erased also after a crash.
        var extras = AppendExtras.None with
        {
            ExtraStatements =
            [
                .. StoredPictures.EraseStatements(Id),
                OutboxCall.EnqueueStatement(this, clock.Now()),
                .. statementsForCopies,
            ],
        };
        var outcome = await Record(command, it => it.Remove(command.By, audience), extras, cancellation);
        if (outcome.Succeeded)
        {
            await DispatchOutbox(CancellationToken.None);
        }

        return outcome.Select(_ => Id);
    }

    /// <summary>Records the removal of a picture that was erased with an item's text, or with another copy.</summary>
    private async Task<bool> RecordErasure(CancellationToken cancellation)
    {
        var audience = await PictureUses.ReadChangeAudience(readModel, Id, isRemoved: true, cancellation);
        var isCopy = await FindOwnErasedPhoto(cancellation) is not null;
        Command command = new(Caller.System, $"{Id}:erased", Fingerprint: "");
        var outcome = await Record(command, it => it.RecordErasure(audience, isCopy), AppendExtras.None, cancellation);
        return outcome.Succeeded;
    }

    private async Task<bool> IsErasedEverywhere(Photo photo, CancellationToken cancellation) =>
        await ErasedPhotos.FindErasedCopy(readModel, photo, cancellation) is not null;

    /// <summary>Null unless this picture was erased everywhere.</summary>
    private async Task<Photo?> FindOwnErasedPhoto(CancellationToken cancellation)
    {
        var erased = await ErasedPhotos.FindAmong(readModel, [Id], cancellation);
        return erased.GetValueOrDefault(Id);
    }

    private async Task<PhotoUse> WithActivityTitle(PhotoUse use, Caller by, CancellationToken cancellation)
    {
        var activity = await GrainFactory.Activity(new(use.Item)).Get(by, cancellation);
        return use with { Title = activity.Value?.Profile.Title };
    }

    private async Task<bool> IsVisibleToCaller(Caller by, CancellationToken cancellation)
    {
        foreach (var use in await PictureUses.ListUses(readModel, Id, cancellation))
        {
            if (use.Audience == PictureAudience.Everybody)
            {
                return true;
            }

            if (by.Organisation is null)
            {
                return false;
            }

            if (await IsInItemVisibleToCaller(use.GrainType, use.Id, by, cancellation))
            {
                return true;
            }
        }

        return false;
    }

    private async Task<bool> IsInItemVisibleToCaller(string kind, string id, Caller by, CancellationToken cancellation)
    {
        switch (kind)
        {
            case "update":
                var update = await GrainFactory.Update(new(id)).Get(by, cancellation);
                return update.Value?.Content.Pictures.Any(it => it.Id == Id) is true;
            case "activity":
                var activity = await GrainFactory.Activity(new(id)).Get(by, cancellation);
                return activity.Value?.Profile.Picture == Id;
            default:
                return false;
        }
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

    private async Task<Outcome<PictureView>> ViewOfOutcome(
        Outcome<Versioned<Picture>> outcome,
        CancellationToken cancellation
    )
    {
        var view = await outcome.Then(it => BuildView(it, cancellation));
        return view.Value is { Refusal: { } refusal } ? refusal : view.Select(it => it.Value!);
    }

    /// <summary>
    /// The files can be missing although the picture was never removed: redacting an update erases its pictures too.
    /// </summary>
    private async Task<Outcome<PictureView>> BuildView(Versioned<Picture> current, CancellationToken cancellation) =>
        await GrainFactory.PictureQueries.ListByIds([Id], cancellation) is [var picture]
            ? new PictureView(current.State.Owner!.Value, current.Version, picture)
            : PictureRefusals.NotFound;

    private static string DigestOfFilesAndCaption(ImmutableArray<PictureFile> files, PictureCaption caption)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var file in files)
        {
            hash.AppendData(file.Content.AsSpan());
        }

        hash.AppendData(Encoding.UTF8.GetBytes(Picture.HashOfCaption(caption)));
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}
