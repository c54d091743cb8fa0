using System.Globalization;
using Microsoft.AspNetCore.WebUtilities;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.Restores;
using NetworkBackend.Web.Desk.UnsavedTexts;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;
using static NetworkBackend.Web.Desk.Updates.AnnouncementPages;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The model of an update's edit form.</summary>
/// <param name="StoredUpdate">The stored update; null for a new one.</param>
/// <param name="CentresWithNobodyToAnswer">The centres for which nobody can answer at the desk.</param>
/// <param name="PreviewContent">What was typed, to show it as it will look; else null.</param>
public sealed record UpdateFormModel(
    UpdateId Id,
    UpdateView? StoredUpdate,
    Form<UpdateContent> Form,
    ImmutableArray<OrganisationId> CentresWithNobodyToAnswer,
    UpdateContent? PreviewContent = null
) : IFormModel<UpdateContent>
{
    public required GalleryForm Gallery { get; init; }

    /// <summary>True if other centres have their names on it, so that the writer has to say what a change is.</summary>
    public bool HasCoPublishers => StoredUpdate?.Centres.Any(it => it.Consent == ConsentState.Accepted) == true;

    /// <summary>The networks that it can name.</summary>
    public NetworkChoice Networks { get; init; } = NetworkChoice.None;

    /// <summary>
    /// The updates with the text or photos that the form is about to erase, once staff have asked for that.
    /// </summary>
    public ImmutableArray<SimilarUpdate> SimilarUpdates { get; init; } = [];

    /// <summary>The hidden field with the number of the original that the page shows.</summary>
    internal const string ComparedField = "sammenlignet";

    /// <summary>The box without which the form changes nothing that the update has from its website.</summary>
    internal const string TakeOverField = "overta";

    /// <summary>The box that discards the waiting translations.</summary>
    internal const string DiscardField = "forkast-oversettelser";

    /// <summary>The boxes with the organisations to ask again after a correction.</summary>
    internal const string AskAgainField = "spor-igjen";

    /// <summary>Those who said no with a comment, as the invitation tells them to if something must change.</summary>
    internal IEnumerable<CentreConsent> PartiesToAskAgain(DeskContext at) =>
        (StoredUpdate?.Centres ?? [])
            .Where(it => it is { Consent: ConsentState.Declined, Comment: not null, IsRemoved: false })
            .IntersectBy(at.OtherOrganisationOptions.Select(it => it.Value), it => it.Id.Value);
}

/// <summary>Writes, publishes and edits an organisation's updates.</summary>
internal sealed class UpdateFormPages(IGrainFactory grains, PageRenderer renderer, FormEditor editor) : IDeskSection
{
    /// <summary>The query parameter after a form that asked other centres.</summary>
    private const string Asked = "spurt";

    /// <summary>The query parameter after a form that erased the earlier versions.</summary>
    private const string Erased = "slettet";

    public ImmutableArray<DeskPage> Pages =>
        [
            new("newItem", "GET", DeskLinks.Routes.NewUpdate, Role.Editor, RedirectToNewDraft),
            new("itemPage", "GET", UpdateLinks.Route, Role.Reader, WithRouteItemOrRedirect<UpdateId>(Show)),
            new("saveItem", "POST", UpdateLinks.Route, Role.Editor, Save)
            {
                AllowedButtonValues =
                [
                    UpdateButtons.Publish,
                    UpdateButtons.PublishNow,
                    UpdateButtons.Unschedule,
                    UpdateButtons.Preview,
                    UpdateButtons.ShowAgain,
                ],
                AcceptsFileUploads = true,
            },
        ];

    /// <summary>Redirects to a new id, under which the input is kept until it is saved.</summary>
    private async Task<DeskResponse> RedirectToNewDraft(DeskRequest request, CancellationToken cancellation)
    {
        if (
            request.Context.IsMember
            && (await grains.NetworkQueries.ListOpenForNews(request.Organisation, cancellation)).IsEmpty
        )
        {
            return await renderer.RenderDeskPage<NoOpenNetworkPage>(request.Context);
        }

        var query = NetworkChoice.NetworkQueryString(request);
        return DeskResponse.Redirect($"{request.Context.Links.Update(new(DeskRequest.NewRandomId("upd")))}{query}");
    }

    private async Task<DeskResponse> Show(DeskRequest request, UpdateId id, CancellationToken cancellation)
    {
        var found = await grains.Update(id).Get(request.By, cancellation);
        if (
            found.Value?.Owner == request.Organisation
            && await FindAnnouncement(request, cancellation) is { } announcement
        )
        {
            await MarkAnswersAsRead(request, announcement.Update, cancellation);
            return await renderer.RenderDeskPage<AnnouncementPage>(request.Context, announcement);
        }

        if (
            found.Refusal?.Code == "update.deleted"
            || (
                found.Value is { State: UpdateState.Withdrawn, ChangedOriginal: null } gone
                && gone.Owner == request.Organisation
            )
        )
        {
            return DeskResponse.Redirect(request.Context.Links.Update(id).RemovedPage);
        }

        if (found is { Succeeded: false, Refusal.Kind: not RefusalKind.NotFound })
        {
            return DeskResponse.Redirect(request.Context.Links.Updates);
        }

        if (!found.Succeeded && await IsIdTaken(id, cancellation))
        {
            return DeskResponse.Redirect(request.Context.Links.Updates, UpdateMessages.NoAccess);
        }

        if (
            found.Succeeded
            && (
                found.Value.Owner != request.Organisation
                || !request.Context.MayEdit
                || found.Value.State == UpdateState.Merged
            )
        )
        {
            var explanation = found.Value.IsEmptied ? UpdateMessages.Emptied : null;

            // Co-publishers must learn of a withdrawal even if the texts were erased with it.
            var hasWithdrawalNotice = found.Value is { State: UpdateState.Withdrawn, Published: not null };
            var isRemoved = found.Value.Centres.Any(it => it.Id == request.Organisation && it.IsRemoved);
            var hasNotice = hasWithdrawalNotice || isRemoved || found.Value.UnreadErasure is not null;
            return found.Value.Content.Texts.IsEmpty && !hasNotice
                ? DeskResponse.Redirect(request.Context.Links.Updates, explanation)
                : await ShowOthersUpdate(request, found.Value, cancellation);
        }

        await MarkAnswersAsRead(request, found.Value, cancellation);
        return await renderer.RenderDeskPage<UpdateFormPage>(
            WithAskedCentresMessage(WithErasureMessage(request), found.Value),
            await LoadFormModel(request, cancellation)
        );
    }

    /// <summary>A hidden update is refused like a new id, but an empty form at its address could never be saved.</summary>
    private async Task<bool> IsIdTaken(UpdateId id, CancellationToken cancellation)
    {
        var found = await grains.Update(id).Get(Caller.System, cancellation);
        return found.Refusal?.Kind != RefusalKind.NotFound;
    }

    private async Task<DeskResponse> Save(DeskRequest request, CancellationToken cancellation)
    {
        if (await FindAnnouncement(request, cancellation) is not { } announcement)
        {
            return await editor.CreateMergeAndSaveHandler<UpdateFormPage, UpdateFormModel>(LoadFormModel, SaveUpdate)(
                request,
                cancellation
            );
        }

        if (!request.HasField(OnlyAnnouncement) || request.PressedButton != UpdateButtons.Publish)
        {
            return DeskResponse.Redirect(announcement.AddressOfSource(request.Context));
        }

        var published = await grains.Update(announcement.Update.Id).Publish(request.CreateCommand(), cancellation);
        return published.Succeeded
            ? DeskResponse.Redirect(request.Path, UpdateMessages.Published)
            : await renderer.RenderDeskPage<AnnouncementPage>(
                request.Context.WithError(published.Refusal),
                announcement
            );
    }

    private static DeskRequest WithErasureMessage(DeskRequest request)
    {
        if (request.Context.SuccessMessage is not { } done || !request.Query.ContainsKey(Erased))
        {
            return request;
        }

        var message = $"{done} {request.Context.Words.EarlierContentIsErased}";
        return request with { Context = request.Context with { SuccessMessage = message } };
    }

    /// <summary>Adds to the success message which centres are asked now.</summary>
    private static DeskContext WithAskedCentresMessage(DeskRequest request, UpdateView? update)
    {
        var words = request.Context.Words;
        ImmutableArray<OrganisationId> askedIds =
        [
            .. (update?.Centres ?? [])
                .Where(centre => centre.Consent == ConsentState.Invited)
                .Select(centre => centre.Id),
        ];
        if (request.Query.ContainsKey(InvitationPages.TakenBack))
        {
            return request.Context with { SuccessMessage = words.QuestionTakenBack };
        }

        if (request.Context.SuccessMessage is { } done && request.Query.ContainsKey(Asked) && !askedIds.IsEmpty)
        {
            return request.Context with
            {
                SuccessMessage =
                    $"{done} {words.AwaitingAnswerFrom(request.Context.Site.JoinNames(askedIds), askedIds.Length)}",
            };
        }

        return request.Context;
    }

    /// <summary>
    /// Whoever opens an item has read the others' answers or corrections, which then leave the list of tasks.
    /// </summary>
    private async Task MarkAnswersAsRead(DeskRequest request, UpdateView? update, CancellationToken cancellation)
    {
        if (update is not null && request.Context.MayEdit && update.Unread.Contains(request.Organisation))
        {
            var command = request.CreateCommand(string.Create(CultureInfo.InvariantCulture, $":read-{update.Version}"));
            await grains.Update(update.Id).MarkNoticesAsRead(command, request.Organisation, cancellation);
        }
    }

    private async Task<UpdateFormModel?> LoadFormModel(DeskRequest request, CancellationToken cancellation)
    {
        if (request.RouteId<UpdateId>() is not { } id)
        {
            return null;
        }

        var savedUpdate = (await grains.Update(id).Get(request.By, cancellation)).Value;
        var open = await grains.NetworkQueries.ListOpenForNews(request.Organisation, cancellation);
        var networks = await NetworkChoice.LoadFromAllowedNetworks(
            request,
            open,
            savedUpdate?.Content.Networks,
            cancellation
        );
        var gallery = await GalleryForm.Load(request, $"{request.Path}#{id}", savedUpdate, cancellation);
        var form = UpdateForm
            .Build(await UnsavedForms.WithUnsavedText(request, $"{request.Path}#{id}"), savedUpdate, networks)
            .AddFields(gallery.Fields);
        ImmutableArray<OrganisationId> namedIds = [.. savedUpdate?.Centres.Select(it => it.Id) ?? []];
        return new(id, savedUpdate, form, await grains.UpdateQueries.ListCentresWithoutStaff(namedIds, cancellation))
        {
            Networks = networks,
            Gallery = gallery,
        };
    }

    private async Task<Outcome<DeskResponse>> SaveUpdate(
        SubmittedEdit edit,
        UpdateFormModel model,
        CancellationToken cancellation
    )
    {
        var request = edit.MergedRequest;
        var update = grains.Update(model.Id);
        var publishes = edit.MergedRequest.PressedButton is UpdateButtons.Publish or UpdateButtons.PublishNow;
        var content = model.Form.ApplySubmittedChanges(request).WithPictures(model.Gallery.ReadPictures(edit)) with
        {
            Files = edit.Files,
        };
        if (UpdateForm.IsNonSavingButton(request))
        {
            return await renderer.RenderDeskPage<UpdateFormPage>(
                WithWaitingTranslation(request, model.StoredUpdate).Context,
                model with
                {
                    PreviewContent = request.PressedButton == UpdateButtons.Preview ? content : null,
                }
            );
        }

        if (request.Context.MergeConflicts.IsEmpty && SuggestedTitles.ForEmptyFields(content) is [_, ..] titles)
        {
            var withTitles = request.WithFields(titles).WithError(request.Context.Words.CheckSuggestedTitle);
            return await renderer.RenderDeskPage<UpdateFormPage>(withTitles.Context, model);
        }

        if (request.Context.MergeConflicts.IsEmpty && model.Gallery.CheckAltTexts(edit) is { } undescribed)
        {
            return undescribed;
        }

        if (await AskAboutSimilarUpdates(request, model, content, cancellation) is { } question)
        {
            return question;
        }

        var change = ChangeFromStored(request, content, model.StoredUpdate) with
        {
            AltTexts = model.Gallery.ReadAltTexts(edit),
            RequiresBody = publishes,
        };
        ImmutableArray<OrganisationId> askedAgain =
        [
            .. model
                .PartiesToAskAgain(request.Context)
                .Select(it => it.Id)
                .Intersect(request.TickedOrganisations(UpdateFormModel.AskAgainField)),
        ];
        change = change with { AskAgain = change.Texts is null ? [] : askedAgain };
        var invited = change.InviteMembers.AddRange(change.Invite ?? []);
        if (
            content.Audience == Audience.Public
            && model.Networks.NationalNetworkIfRequested(request, invited) is { } national
        )
        {
            content = content with { Networks = [.. content.Networks.Union([national])] };
        }

        UpdateDraft draft = new(
            request.Organisation,
            content with
            {
                Files = [],
            },
            change.Invite ?? [],
            PublishAt: change.Then?.At
        )
        {
            Publish = change.Then is { IsNow: true },
            Files = change.Files ?? [],
            InviteMembers = change.InviteMembers,
            AltTexts = change.AltTexts,
            RequiresBody = publishes,
        };
        var saved =
            request.ReadText("nar").Length > 0 && request.ReadLocalDateTime("nar") is null
                ? DeskWords.InvalidInputRefusal(request.Context.Words.GiveTime)
                : await (
                    model.StoredUpdate is null
                        ? update.CreateDraft(request.CreateCommand(), draft, cancellation)
                        : update.Revise(edit.Command, change, cancellation)
                );
        if (change.ErasesEarlier)
        {
            saved = await SimilarUpdateChoice.SendAfter(saved, request, update, cancellation);
        }

        // A change can ask again only together with a new text, but the comment may have been about a picture.
        foreach (var organisation in askedAgain.Except(change.AskAgain))
        {
            saved = saved.Succeeded
                ? await update.ReinviteCoPublisher(
                    request.CreateCommand($":{organisation}"),
                    organisation,
                    cancellation
                )
                : saved;
        }

        var address =
            !invited.IsEmpty || !askedAgain.IsEmpty || request.ReadText("endring") == UpdateForm.NewContent
                ? $"{request.Path}?{Asked}=ja"
                : request.Path;
        address = UnchangedTranslations.AddToUrl(address, model.StoredUpdate?.Content.Texts ?? [], content.Texts);
        if (change.ErasesEarlier)
        {
            address = QueryHelpers.AddQueryString(address, Erased, "ja");
        }

        if (saved.Succeeded)
        {
            await model.Gallery.EraseDiscardedUploads(edit, cancellation);
        }

        return saved.Select(view =>
            DeskResponse.Redirect(
                address,
                view switch
                {
                    _ when view.IsHiddenUntilCompared => UpdateMessages.StillHidden,
                    { PublishAt: not null } => UpdateMessages.Scheduled,
                    _ when publishes => UpdateMessages.Published,
                    { State: UpdateState.Published } => UpdateMessages.ChangesPublished,
                    _ when request.ReadText("nar").Length > 0 => UpdateMessages.NotScheduled,
                    _ => UpdateMessages.DraftSaved,
                }
            )
        );
    }

    /// <summary>
    /// What is erased depends on the correction, so the form can list similar updates only after it is sent.
    /// </summary>
    private async Task<DeskResponse?> AskAboutSimilarUpdates(
        DeskRequest request,
        UpdateFormModel model,
        UpdateContent content,
        CancellationToken cancellation
    )
    {
        var erases = request.ErasesEarlierVersions;
        var hasTicks = request.HasField(SimilarUpdateChoice.EraseField);
        if (!request.Context.MergeConflicts.IsEmpty || !(erases || hasTicks))
        {
            return null;
        }

        var erasure = PlannedErasure.EarlierVersions with { Correction = content };
        var similar = await grains.Update(model.Id).ListSimilarBeforeErasure(request.By, erasure, cancellation);
        if (erases && SimilarUpdateChoice.HasShownAll(request, similar))
        {
            return null;
        }

        var words = request.Context.Words;
        var context = request.Context.WithError(erases ? words.ChooseAmongSimilar : words.SimilarNeedErasure);
        return await renderer.RenderDeskPage<UpdateFormPage>(context, model with { SimilarUpdates = similar });
    }

    /// <summary>A language that is added begins with the translation that waits, so that saving it is a decision.</summary>
    private static DeskRequest WithWaitingTranslation(DeskRequest request, UpdateView? update)
    {
        var text = update?.WaitingTranslations.FirstOrDefault(it => it.Language == request.ReadText("sprak"));
        return text is null
            ? request
            : request.WithFields(($"tittel-{text.Language}", text.Title), ($"tekst-{text.Language}", text.Body));
    }

    private static int? ReadComparedOriginal(DeskRequest request)
    {
        var hasNumber = int.TryParse(
            request.ReadText(UpdateFormModel.ComparedField),
            CultureInfo.InvariantCulture,
            out var number
        );
        return hasNumber && request.PressedButton == UpdateButtons.ShowAgain ? number : null;
    }

    /// <summary>What differs from the stored update. The rest is left out, so that it is not checked again.</summary>
    private static UpdateChange ChangeFromStored(
        DeskRequest request,
        UpdateContent typedContent,
        UpdateView? savedUpdate
    )
    {
        var storedContent = savedUpdate?.Content ?? new(Texts: [], Topics: [], Tags: [], Networks: []);
        var askedIds = request
            .TickedCentres("spor")
            .Except([request.Organisation, .. savedUpdate?.Centres.Select(it => it.Id) ?? []]);
        return new(
            Changed(it => it.Texts),
            Changed(it => it.Topics),
            Changed(it => it.Tags),
            Changed(it => it.Networks),
            askedIds.Any() ? [.. askedIds] : null
        )
        {
            Pictures = Changed(it => it.Pictures),
            Byline = typedContent.Byline == storedContent.Byline ? null : typedContent.Byline ?? "",
            Files = Changed(it => it.Files.Select(file => file.Id)),
            Media = Changed(it => it.Media),
            OriginalUrl = typedContent.OriginalUrl == storedContent.OriginalUrl ? null : typedContent.OriginalUrl ?? "",
            OriginalDate = typedContent.OriginalDate,
            HasNoOriginalDate = typedContent.OriginalDate is null,
            Material = typedContent.Material == storedContent.Material ? null : typedContent.Material,
            IsNoMaterial = typedContent.Material is null && storedContent.Material is not null,
            Kind =
                request.ReadText("endring") == UpdateForm.Correction
                    ? UpdateChangeKind.Correction
                    : UpdateChangeKind.NewContent,
            IsKindUndecided = !request.HasField("endring"),
            Then = UpdateForm.ReadPublicationSchedule(request, savedUpdate),
            ErasesEarlier = request.ErasesEarlierVersions,
            ComparedOriginal = ReadComparedOriginal(request),
            TakesOver = request.HasField(UpdateFormModel.TakeOverField),
            DiscardsTranslations = request.HasField(UpdateFormModel.DiscardField),
            InviteMembers = request.TickedMembers("spor"),
            Audience = typedContent.Audience == storedContent.Audience ? null : typedContent.Audience,
        };

        ImmutableArray<T>? Changed<T>(Func<UpdateContent, IEnumerable<T>> part) =>
            part(typedContent).SequenceEqual(part(storedContent)) ? null : [.. part(typedContent)];
    }

    private async Task<DeskResponse> ShowOthersUpdate(
        DeskRequest request,
        UpdateView update,
        CancellationToken cancellation
    )
    {
        await MarkAnswersAsRead(request, update, cancellation);
        var grain = grains.Update(update.Id);
        var changes = await grain.GetChangesSinceAnswer(request.By, request.Organisation, cancellation);
        var overtaken = request.Query.ContainsKey(InvitationPages.Overtaken)
            ? request.Context.Words.HasNewContent
            : null;
        InvitationModel model = new(update, changes, await FindAnnouncement(request, cancellation));
        return await renderer.RenderDeskPage<InvitationPage>(request.Context.WithError(overtaken), model);
    }
}
