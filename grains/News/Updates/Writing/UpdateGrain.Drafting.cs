using NetworkBackend.Centres;
using NetworkBackend.Minutes;

namespace NetworkBackend.Updates;

/// <summary>Creating, deleting and restoring a draft.</summary>
internal sealed partial class UpdateGrain : IUpdateDrafting
{
    /// <summary>The recorded reason, for the centre's staff.</summary>
    private const string NotRestored = "Utkastet ble slettet, og ingen hentet det tilbake.";

    public async Task<Outcome<UpdateView>> CreateDraft(
        Command command,
        UpdateDraft draft,
        CancellationToken cancellation
    )
    {
        var reader = Update.AsReaderOfMinutes(command.By);
        var quoted = draft.Source is { } source
            ? await GrainFactory
                .Minutes(source.Activity)
                .GetPartForQuoting(reader, source.Part, source.Version, cancellation)
            : null;
        if (quoted?.Refusal is { } refusal)
        {
            return refusal;
        }

        if (quoted?.Value is { } part && draft.Content.Texts.IsEmpty)
        {
            draft = draft with { Content = draft.Content with { Texts = [new(part.Language, part.Title, part.Text)] } };
        }

        var filled = draft.CopyOf is { } original
            ? await FillDraftFromOriginal(command.By, original, draft, cancellation)
            : draft;

        // A refusal goes through the journal, which answers a repeated command although the original is gone.
        return filled.Succeeded
            ? await CreateDraft(command, filled.Value, quoted?.Value?.Source, cancellation)
            : await Execute(command, (_, _) => filled.Refusal, cancellation);
    }

    public async Task<Outcome<UpdateView>> CreateDraftFromMinutes(
        Command command,
        OrganisationId owner,
        PartSource source,
        PartText text,
        CancellationToken cancellation
    )
    {
        await Read(cancellation);
        var activity = await GrainFactory.Activity(source.Activity).Get(command.By, cancellation);
        var open = await GrainFactory.NetworkQueries.ListOpenForNews(owner, cancellation);
        UpdateContent content = new(
            Texts: [],
            Topics: [],
            Tags: [],
            Networks: [.. open.Where(it => it == activity.Value?.Profile.Network)]
        );
        var trial = content with { Texts = [new("nb", text.Title, text.Text)] };
        if (await CheckCanDraft(command.By, owner, trial, cancellation) is { } refusal)
        {
            return refusal;
        }

        if (!activity.Succeeded)
        {
            return activity.Refusal;
        }

        var saved = await GrainFactory
            .Minutes(source.Activity)
            .WritePart(command, source.Part, basedOn: source.Version ?? 0, text, cancellation);
        if (!saved.Succeeded)
        {
            return saved.Refusal;
        }

        // Not the caller's token: a browser that leaves must not stop the command halfway.
        source = source with { Version = saved.Value.Part.Version };
        var whole = await MinutesWithGroupWork.ComposeBody(
            GrainFactory.Minutes(source.Activity),
            command.By,
            source,
            CancellationToken.None
        );
        var profile = activity.Value.Profile;
        var title = MinutesWithGroupWork.ComposeTitle(profile.Title, saved.Value.Part.Title);
        content = content with { Texts = [new(profile.Language, title, whole ?? saved.Value.Text)] };
        UpdateDraft draft = new(owner, content, Invite: [], Source: source);
        return await CreateDraft(command.Step("draft"), draft, CancellationToken.None);
    }

    public Task<Outcome<UpdateView>> DeleteDraft(Command command, CancellationToken cancellation) =>
        Execute(command, (it, viewer) => it.DeleteDraft(viewer, Clock.Now()), cancellation);

    public Task<Outcome<UpdateView>> RestoreDraft(Command command, CancellationToken cancellation) =>
        Execute(command, (it, viewer) => it.RestoreDraft(viewer), cancellation);

    public async Task<Outcome<DeletedUpdate>> GetDeleted(Caller by, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        if (current.State.CheckCanReadDeletedDraft(by) is { } refusal)
        {
            return refusal;
        }

        var view = await LoadView(current, by, cancellation);
        return new DeletedUpdate(view, current.State.EraseAt!.Value);
    }

    private async Task<Outcome<UpdateView>> CreateDraft(
        Command command,
        UpdateDraft draft,
        Provenance? source,
        CancellationToken cancellation,
        StoredText? externalId = null
    )
    {
        var erasedPictures = await lookup.FindErasedPictures(draft, cancellation);
        draft = erasedPictures.ApplyTo(draft);
        var files = await lookup.FindFiles(draft.Owner, draft.Files, cancellation);
        draft = draft with { Content = draft.Content with { Files = files } };
        var context = await lookup.LoadContext(command.By, draft, cancellation);
        var (hashes, texts) = UpdateTexts.ToHashesAndTexts(draft.Content);
        var finding = IdentityNumberCheck.AppliesTo(command, draft, isFromPost: externalId is not null)
            ? await GrainFactory.CheckIdentityNumbers(draft.Content, published: null, cancellation)
            : null;
        context = context with { DraftTexts = texts, IdentityNumberRefusal = finding };

        var outcome = await Execute(
            command,
            (update, viewer) => update.CreateDraft(viewer, draft, hashes, context, Clock.Now(), source, externalId),
            cancellation,
            CommandOptions.IsLikelyFirstAppend
        );
        await context.AltTextChanges.InvalidateCachesIfSaved(outcome.Succeeded);
        if (outcome is { Replayed: false, Value.State: UpdateState.Published })
        {
            // Feeds show it from the read model. Kept for a minute, it would only make garbage collection expensive.
            DeactivateOnIdle();
        }

        return outcome;
    }

    /// <summary>
    /// A dry run. Updates have every language that activities have, so any one gives the same answer.
    /// </summary>
    private async Task<Refusal?> CheckCanDraft(
        Caller by,
        OrganisationId owner,
        UpdateContent content,
        CancellationToken cancellation
    )
    {
        UpdateDraft draft = new(owner, content, Invite: []);
        var (hashes, _) = UpdateTexts.ToHashesAndTexts(draft.Content);
        var context = await lookup.LoadPublisherContext(owner, [owner], content.Networks, cancellation);
        context = context with { ClosedCentres = await GrainFactory.ClosedAmong([owner], by, cancellation) };
        return Update.None.CreateDraft(by, draft, hashes, context, Clock.Now()).Refusal;
    }

    /// <summary>
    /// Fills a draft from another update, without networks that the owner has left, and without what was erased.
    /// </summary>
    private async Task<Outcome<UpdateDraft>> FillDraftFromOriginal(
        Caller by,
        UpdateId from,
        UpdateDraft draft,
        CancellationToken cancellation
    )
    {
        var found = await GrainFactory.Update(from).Get(by, cancellation);
        if (Update.CheckCanCopyOriginal(found, draft) is { } refusal)
        {
            return refusal;
        }

        var original = found.Value!.Content;
        var open = await GrainFactory.NetworkQueries.ListOpenForNews(draft.Owner, cancellation);
        var deleted = await lookup.MissingPictures(draft.Owner, original.Pictures.Select(it => it.Id), cancellation);
        var files = await lookup.FindFiles(draft.Owner, [.. original.Files.Select(it => it.Id)], cancellation);
        var usable = original.WithPictures(original.Pictures.ExceptBy(deleted, it => it.Id)) with
        {
            Networks = [.. original.Networks.Intersect(open)],
            Files = files,
        };
        return CopiedDraft.FillFrom(usable, draft);
    }

    private async Task EraseDeletedDraft(Update update, CancellationToken cancellation)
    {
        var command = Command.Internal(update.SystemEditor, $"{Id}@{update.EraseAt:O}") with { IsExpiry = true };
        var outcome = await Execute(
            command,
            (it, _) => it.WithdrawForErasureWhenDue(NotRestored, Clock.Now()),
            cancellation
        );
        if (outcome is { Succeeded: true, Value.State: UpdateState.Withdrawn })
        {
            await Erase(command with { Id = $"{command.Id}:erase" }, NotRestored, cancellation);
        }
    }
}
