using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.UnsavedTexts;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;
using static NetworkBackend.Web.Desk.Updates.AnnouncementPages;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The model of an update's edit form.</summary>
/// <param name="Id">The update's id.</param>
/// <param name="Saved">The stored update; null for a new one.</param>
/// <param name="Unattended">The centres for which nobody can answer at the desk.</param>
/// <param name="Preview">What was typed, to show it as it will look; else null.</param>
public sealed record UpdateFormModel(
    UpdateId Id,
    UpdateView? Saved,
    Form<UpdateContent> Form,
    ImmutableArray<OrganisationId> Unattended,
    UpdateContent? Preview = null
) : IFormModel<UpdateContent>
{
    public required GalleryForm Gallery { get; init; }

    /// <summary>True if other centres have their names on it, so that the writer has to say what a change is.</summary>
    public bool HasOtherNames => Saved?.Centres.Any(it => it.Consent == ConsentState.Accepted) == true;

    /// <summary>The networks that it can name.</summary>
    public NetworkChoice Networks { get; init; } = NetworkChoice.None;

    /// <summary>True if the writer came to write with others, so that the form begins with whom to ask.</summary>
    public bool IsJoint { get; init; }
}

/// <summary>Writes, publishes and edits an organisation's updates.</summary>
internal sealed class UpdateFormPages(IGrainFactory grains, PageRenderer renderer, FormEditor editor) : IDeskSection
{
    /// <summary>The query parameter for <see cref="UpdateFormModel.IsJoint"/>.</summary>
    public const string Joint = "felles";

    /// <summary>The query parameter after a form that asked other centres.</summary>
    private const string Asked = "spurt";

    public ImmutableArray<DeskPage> Pages =>
        [
            new("newItem", "GET", DeskLinks.Routes.NewUpdate, Role.Editor, Begin),
            new("itemPage", "GET", UpdateLinks.Route, Role.Reader, With<UpdateId>(Show)),
            new("saveItem", "POST", UpdateLinks.Route, Role.Editor, Save)
            {
                Buttons =
                [
                    UpdateButtons.Publish,
                    UpdateButtons.PublishNow,
                    UpdateButtons.Unschedule,
                    UpdateButtons.Preview,
                ],
                TakesFiles = true,
            },
        ];

    /// <summary>Redirects to a new id, under which the input is kept until it is saved.</summary>
    private async Task<DeskResponse> Begin(DeskRequest request, CancellationToken cancellation)
    {
        if (request.At.IsMember && (await grains.NetworkQueries.OpenToNews(request.Organisation, cancellation)).IsEmpty)
        {
            return await renderer.Desk<NoOpenNetworkPage>(request.At);
        }

        var query = request.Query.ContainsKey(Joint) ? $"?{Joint}=ja" : NetworkChoice.QueryOf(request);
        return DeskResponse.To($"{request.At.Links.Update(new(DeskRequest.NewId("upd")))}{query}");
    }

    private async Task<DeskResponse> Show(DeskRequest request, UpdateId id, CancellationToken cancellation)
    {
        var found = await grains.Update(id).Get(request.By, cancellation);
        if (
            found.Value?.Owner == request.Organisation
            && await AnnouncementIn(request, cancellation) is { } announcement
        )
        {
            await MarkRead(request, announcement.Update, cancellation);
            return await renderer.Desk<AnnouncementPage>(request.At, announcement);
        }

        if (
            found.Refusal?.Code == "update.deleted"
            || (found.Value is { State: UpdateState.Withdrawn } gone && gone.Owner == request.Organisation)
        )
        {
            return DeskResponse.To(request.At.Links.Update(id).Removed);
        }

        if (found is { Succeeded: false, Refusal.Kind: not RefusalKind.NotFound })
        {
            return DeskResponse.To(request.At.Links.Updates);
        }

        if (
            found.Succeeded
            && (
                found.Value.Owner != request.Organisation
                || !request.At.MayEdit
                || found.Value.State == UpdateState.Merged
            )
        )
        {
            return found.Value.Content.Texts.IsEmpty
                ? DeskResponse.To(request.At.Links.Updates)
                : await Shown(request, found.Value, cancellation);
        }

        await MarkRead(request, found.Value, cancellation);
        return await renderer.Desk<UpdateFormPage>(
            WithQuestions(request, found.Value),
            await Load(request, cancellation)
        );
    }

    private async Task<DeskResponse> Save(DeskRequest request, CancellationToken cancellation)
    {
        if (await AnnouncementIn(request, cancellation) is not { } announcement)
        {
            return await editor.Saves<UpdateFormPage, UpdateFormModel>(Load, Write)(request, cancellation);
        }

        if (!request.Has(OnlyAnnouncement) || request.Button != UpdateButtons.Publish)
        {
            return DeskResponse.To(announcement.AddressOfSource(request.At));
        }

        var published = await grains.Update(announcement.Update.Id).Publish(request.Command(), cancellation);
        return published.Succeeded
            ? DeskResponse.To(request.Path, UpdateMessages.Published)
            : await renderer.Desk<AnnouncementPage>(request.At.With(published.Refusal), announcement);
    }

    /// <summary>Adds to the success message which centres are asked now.</summary>
    private static DeskContext WithQuestions(DeskRequest request, UpdateView? update)
    {
        var words = request.At.Words;
        ImmutableArray<OrganisationId> asked =
        [
            .. (update?.Centres ?? [])
                .Where(centre => centre.Consent == ConsentState.Invited)
                .Select(centre => centre.Id),
        ];
        if (request.Query.ContainsKey(InvitationPages.TakenBack))
        {
            return request.At with { Done = words.QuestionTakenBack };
        }

        if (request.At.Done is { } done && request.Query.ContainsKey(Asked) && !asked.IsEmpty)
        {
            return request.At with { Done = $"{done} {words.AreAsked(request.At.Site.Together(asked), asked.Length)}" };
        }

        return request.At;
    }

    /// <summary>Whoever opens an item has read the others' answers or corrections, which then leave the list of tasks.</summary>
    private async Task MarkRead(DeskRequest request, UpdateView? update, CancellationToken cancellation)
    {
        if (update is not null && request.At.MayEdit && update.Unread.Contains(request.Organisation))
        {
            var command = request.Command(string.Create(CultureInfo.InvariantCulture, $":read-{update.Version}"));
            await grains.Update(update.Id).Read(command, request.Organisation, cancellation);
        }
    }

    private async Task<UpdateFormModel?> Load(DeskRequest request, CancellationToken cancellation)
    {
        if (request.Id<UpdateId>() is not { } id)
        {
            return null;
        }

        var saved = (await grains.Update(id).Get(request.By, cancellation)).Value;
        var open = await grains.NetworkQueries.OpenToNews(request.Organisation, cancellation);
        var networks = await NetworkChoice.Among(request, open, saved?.Content.Networks, cancellation);
        var gallery = await GalleryForm.Load(
            request,
            $"{request.Path}#{id}",
            saved?.Content.Pictures ?? [],
            cancellation
        );
        var form = UpdateForm
            .Of(await UnsavedForms.WithText(request, $"{request.Path}#{id}"), saved, networks)
            .AddEach(gallery.Fields);
        ImmutableArray<OrganisationId> named = [.. saved?.Centres.Select(it => it.Id) ?? []];
        return new(id, saved, form, await grains.UpdateQueries.Unattended(named, cancellation))
        {
            IsJoint = request.Query.ContainsKey(Joint),
            Networks = networks,
            Gallery = gallery,
        };
    }

    private async Task<Outcome<DeskResponse>> Write(Edit edit, UpdateFormModel model, CancellationToken cancellation)
    {
        var request = edit.Request;
        var update = grains.Update(model.Id);
        var publishes = edit.Request.Button is UpdateButtons.Publish or UpdateButtons.PublishNow;
        var content = model.Form.Bind(request).WithPictures(model.Gallery.Pictures(edit)) with { Files = edit.Files };
        if (UpdateForm.OnlyShows(request))
        {
            return await renderer.Desk<UpdateFormPage>(
                request.At,
                model with
                {
                    Preview = request.Button == UpdateButtons.Preview ? content : null,
                }
            );
        }

        if (request.At.Conflicts.IsEmpty && model.Gallery.Undescribed(edit) is { } undescribed)
        {
            return undescribed;
        }

        var change = ChangeIn(request, content, model.Saved) with
        {
            AltTexts = model.Gallery.AltTexts(edit),
            RequiresBody = publishes,
        };
        var invited = change.InviteMembers.AddRange(change.Invite ?? []);
        if (content.Audience == Audience.Public && model.Networks.ForJoint(request, invited) is { } national)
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
            request.Text("nar").Length > 0 && request.Time("nar") is null
                ? DeskWords.Unreadable(request.At.Words.GiveTime)
                : await (
                    model.Saved is null
                        ? update.Draft(request.Command(), draft, cancellation)
                        : update.Revise(edit.Command, change, cancellation)
                );
        var address =
            !invited.IsEmpty || request.Text("endring") == UpdateForm.NewContent
                ? $"{request.Path}?{Asked}=ja"
                : request.Path;
        address = UnchangedTranslations.AddTo(address, model.Saved?.Content.Texts ?? [], content.Texts);
        if (saved.Succeeded)
        {
            await model.Gallery.EraseDiscarded(edit, cancellation);
        }

        return saved.Select(view =>
            DeskResponse.To(
                address,
                view switch
                {
                    { PublishAt: not null } => UpdateMessages.Scheduled,
                    _ when publishes => UpdateMessages.Published,
                    _ => request.Text("nar").Length > 0 ? UpdateMessages.NotScheduled : SharedMessages.Saved,
                }
            )
        );
    }

    /// <summary>What differs from the stored update. The rest is left out, so that it is not checked again.</summary>
    private static UpdateChange ChangeIn(DeskRequest request, UpdateContent typed, UpdateView? saved)
    {
        var stored = saved?.Content ?? new(Texts: [], Topics: [], Tags: [], Networks: []);
        var asked = request.Centres("spor").Except([request.Organisation, .. saved?.Centres.Select(it => it.Id) ?? []]);
        return new(
            Changed(it => it.Texts),
            Changed(it => it.Topics),
            Changed(it => it.Tags),
            Changed(it => it.Networks),
            asked.Any() ? [.. asked] : null
        )
        {
            Pictures = Changed(it => it.Pictures),
            Byline = typed.Byline == stored.Byline ? null : typed.Byline ?? "",
            Files = Changed(it => it.Files.Select(file => file.Id)),
            Media = Changed(it => it.Media),
            OriginalUrl = typed.OriginalUrl == stored.OriginalUrl ? null : typed.OriginalUrl ?? "",
            OriginalDate = typed.OriginalDate,
            HasNoOriginalDate = typed.OriginalDate is null,
            Material = typed.Material == stored.Material ? null : typed.Material,
            IsNoMaterial = typed.Material is null && stored.Material is not null,
            Kind =
                request.Text("endring") == UpdateForm.Correction
                    ? UpdateChangeKind.Correction
                    : UpdateChangeKind.NewContent,
            IsKindUndecided = !request.Has("endring"),
            Then = UpdateForm.PublicationIn(request, saved),
            ErasesEarlier = request.ErasesEarlier,
            InviteMembers = request.Members("spor"),
            Audience = typed.Audience == stored.Audience ? null : typed.Audience,
        };

        ImmutableArray<T>? Changed<T>(Func<UpdateContent, IEnumerable<T>> part) =>
            part(typed).SequenceEqual(part(stored)) ? null : [.. part(typed)];
    }

    private async Task<DeskResponse> Shown(DeskRequest request, UpdateView update, CancellationToken cancellation)
    {
        await MarkRead(request, update, cancellation);
        var grain = grains.Update(update.Id);
        var hasChanged = update.Unconfirmed.Any(it => it.Centre == request.Organisation);
        var accepted = hasChanged
            ? (await grain.AcceptedBy(request.By, request.Organisation, cancellation)).Value
            : null;
        var changes = await Task.WhenAll(
            (await grain.ChangesFor(request.By, request.Organisation, cancellation))
                .OrEmpty()
                .Select(async it => it with { Runs = await grains.VersionQueries.AsRead(it.Runs, cancellation) })
        );
        var overtaken = request.Query.ContainsKey(InvitationPages.Overtaken) ? request.At.Words.HasNewContent : null;
        InvitationModel model = new(update, accepted, [.. changes], await AnnouncementIn(request, cancellation));
        return await renderer.Desk<InvitationPage>(request.At.With(overtaken), model);
    }
}
