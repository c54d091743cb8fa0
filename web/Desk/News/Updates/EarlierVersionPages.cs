using NetworkBackend.DeclaredTexts;
using NetworkBackend.Updates;
using NetworkBackend.Versions;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;
using static NetworkBackend.Web.Desk.Updates.AnnouncementPages;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The model of the list of an update's earlier versions.</summary>
/// <param name="Versions">Its earlier versions with the names of their authors, newest first.</param>
public sealed record EarlierVersionsModel(
    UpdateView Update,
    ImmutableArray<(RevisionSummary Version, string? Author)> Versions
);

/// <summary>The model of an earlier version of an update.</summary>
/// <param name="ContainsSinceRemovedContent">True if it has anything that the update no longer has.</param>
public sealed record EarlierVersionModel(UpdateView Update, UpdateRevision Version, bool ContainsSinceRemovedContent);

/// <summary>
/// Shows the earlier versions of an organisation's published update, and takes one back or erases it.
/// </summary>
internal sealed class EarlierVersionPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    /// <summary>The most versions on the page: the newest ones.</summary>
    private const int MaxVersions = 100;

    public ImmutableArray<DeskPage> Pages =>
        [
            new(
                "earlierVersionsPage",
                "GET",
                UpdateLinks.Route.Versions,
                Role.Editor,
                RedirectAnnouncementToSource(WithRouteItemOrRedirect(FindOwnPublishedUpdate, List))
            ),
            new(
                "eraseEarlierVersions",
                "POST",
                UpdateLinks.Route.Versions,
                Role.Editor,
                RedirectAnnouncementToSource(WithRouteItemOrRedirect(FindOwnPublishedUpdate, EraseAllEarlierVersions))
            ),
            new(
                "earlierVersionPage",
                "GET",
                UpdateLinks.Route.Version("{versjon}"),
                Role.Editor,
                RedirectAnnouncementToSource(
                    renderer.CreateShowPageHandler<EarlierVersionPage, EarlierVersionModel>(FindEarlierVersion)
                )
            ),
            new(
                "eraseEarlierVersion",
                "POST",
                UpdateLinks.Route.Version("{versjon}"),
                Role.Editor,
                RedirectAnnouncementToSource(WithRouteItemOrRedirect(FindEarlierVersion, RestoreOrErase))
            )
            {
                FindPublicTexts = LoadTextsToPublish,
                AllowedButtonValues = [UpdateButtons.RestoreVersion],
            },
        ];

    private async Task<DeskResponse> List(DeskRequest request, UpdateView update, CancellationToken cancellation)
    {
        var versions = await grains
            .Update(update.Id)
            .ListRevisions(request.By, Math.Max(0, update.Revision - 1 - MaxVersions), MaxVersions, cancellation);
        var colleagues = await new AuthorNameLookup(grains).LoadColleagueNames(request, cancellation);
        var earlier = versions
            .OrEmpty()
            .Where(one => one.Number < update.Revision)
            .Reverse()
            .Select(one =>
                (
                    one,
                    AuthorNameLookup.NameOf(
                        new Authorship(one.At, one.Person, one.Organisation),
                        colleagues,
                        request.Context
                    )
                )
            );
        return await renderer.RenderDeskPage<EarlierVersionsPage>(
            request.Context,
            new EarlierVersionsModel(update, [.. earlier])
        );
    }

    /// <summary>
    /// Also erases the drafts, which the list does not show. It is no edit, so a source or a mirror can still correct
    /// the update.
    /// </summary>
    private async Task<DeskResponse> EraseAllEarlierVersions(
        DeskRequest request,
        UpdateView update,
        CancellationToken cancellation
    )
    {
        var erased = await grains
            .Update(update.Id)
            .EraseEarlierRevisions(request.CreateCommand(), revision: null, cancellation);
        erased = await SimilarUpdateChoice.SendAfter(erased, request, grains.Update(update.Id), cancellation);
        return erased.Succeeded
            ? DeskResponse.Redirect(
                request.Context.Links.Update(update.Id).Versions,
                UpdateMessages.EarlierVersionsErased
            )
            : await List(request.WithError(erased.Refusal), update, cancellation);
    }

    /// <summary>Takes a version back, or erases it.</summary>
    private async Task<DeskResponse> RestoreOrErase(
        DeskRequest request,
        EarlierVersionModel model,
        CancellationToken cancellation
    )
    {
        if (request.PressedButton == UpdateButtons.RestoreVersion)
        {
            // No centre's name stands under a text that it did not accept, so the others are asked about this one.
            UpdateChange change = new(
                model.Version.Content.Texts,
                Topics: null,
                Tags: null,
                Networks: null,
                Invite: null
            )
            {
                Kind = UpdateChangeKind.NewContent,
                Pictures = await LoadUndeletedPictures(request, model.Version.Content, cancellation),
                Byline = model.Version.Content.Byline ?? "",
            };
            var taken = await grains
                .Update(model.Update.Id)
                .Revise(request.CreateCommand(expected: model.Update.Version), change, cancellation);
            return taken.Succeeded
                ? DeskResponse.Redirect(request.Context.Links.Update(model.Update.Id), SharedMessages.VersionRestored)
                : await renderer.RenderDeskPage<EarlierVersionPage>(request.Context.WithError(taken.Refusal), model);
        }

        var erased = await grains
            .Update(model.Update.Id)
            .EraseEarlierRevisions(request.CreateCommand(), model.Version.Number, cancellation);
        erased = await SimilarUpdateChoice.SendAfter(erased, request, grains.Update(model.Update.Id), cancellation);
        return erased.Succeeded
            ? DeskResponse.Redirect(
                request.Context.Links.Update(model.Update.Id).Versions,
                UpdateMessages.VersionErased
            )
            : await renderer.RenderDeskPage<EarlierVersionPage>(request.Context.WithError(erased.Refusal), model);
    }

    private async Task<EarlierVersionModel?> FindEarlierVersion(DeskRequest request, CancellationToken cancellation)
    {
        if (
            await FindOwnPublishedUpdate(request, cancellation) is not { } update
            || request.RouteNumber("versjon") is not { } number
            || number >= update.Revision
            || (await grains.Update(update.Id).GetRevision(request.By, number, cancellation)).Value is not { } version
        )
        {
            return null;
        }

        var earlier = version.Content;
        var current = update.Content;
        var isCorrected =
            earlier.Texts.Any(old => !current.Texts.Any(text => (text.Title, text.Body) == (old.Title, old.Body)))
            || earlier.Tags.Except(current.Tags).Any()
            || (earlier.Byline is not null && earlier.Byline != current.Byline)
            || (await LoadUndeletedPictures(request, earlier, cancellation)).Any(old =>
                !current.Pictures.Any(picture => KeepsEarlierPictureAndCaption(picture, old))
            );
        return new(update, version, isCorrected);
    }

    private static bool KeepsEarlierPictureAndCaption(UpdatePicture current, UpdatePicture earlier) =>
        current == earlier || earlier == new UpdatePicture(current.Id);

    private static async Task<ImmutableArray<UpdatePicture>> LoadUndeletedPictures(
        DeskRequest request,
        UpdateContent content,
        CancellationToken cancellation
    )
    {
        var figures = await PictureUploads.LoadFigures(request.Context, content, cancellation);
        return [.. figures.Select(it => new UpdatePicture(it.Picture.Id, it.Caption, it.Credit))];
    }

    private static IEnumerable<string> TextsOf(UpdateContent? content) =>
        content is null
            ? []
            :
            [
                .. content.Texts.Select(TextsToPublish.JoinTitleAndBody),
                .. content.Pictures.SelectMany(it => UpdatePictureFields.All.Values(it)),
                .. UpdateContentFields.Byline.Values(content),
            ];

    private async Task<UpdateView?> FindOwnPublishedUpdate(DeskRequest request, CancellationToken cancellation) =>
        request.RouteId<UpdateId>() is { } id
        && (await grains.Update(id).Get(request.By, cancellation)).Value is { State: UpdateState.Published } update
        && update.Owner == request.Organisation
            ? update
            : null;

    /// <summary>
    /// An earlier text of a published item that becomes the current one: it may have been corrected for what it said
    /// about somebody.
    /// </summary>
    private async Task<TextsToPublish?> LoadTextsToPublish(DeskRequest request, CancellationToken cancellation)
    {
        if (
            request.PressedButton != UpdateButtons.RestoreVersion
            || request.RouteId<UpdateId>() is not { } id
            || request.RouteNumber("versjon") is not { } number
        )
        {
            return null;
        }

        var current = (await grains.Update(id).Get(request.By, cancellation)).Value;
        var earlier = (await grains.Update(id).GetRevision(request.By, number, cancellation)).Value;
        var texts = TextsToPublish.FromFormTexts([.. TextsOf(current?.Content)], TextsOf(earlier?.Content));
        return texts with
        {
            AsksAboutPersonNames = current?.Source is not null,
            ReportedActivity = current?.Source?.Activity,
        };
    }
}
