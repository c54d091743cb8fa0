using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Updates;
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
/// <param name="IsCorrected">True if it has anything that the update no longer has.</param>
public sealed record EarlierVersionModel(UpdateView Update, UpdateRevision Version, bool IsCorrected);

/// <summary>Shows the earlier versions of an organisation's published update, and takes one back or erases it.</summary>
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
                UnlessAnnouncement(With(Own, List))
            ),
            new(
                "eraseEarlierVersions",
                "POST",
                UpdateLinks.Route.Versions,
                Role.Editor,
                UnlessAnnouncement(With(Own, EraseAll))
            ),
            new(
                "earlierVersionPage",
                "GET",
                UpdateLinks.Route.Version("{versjon}"),
                Role.Editor,
                UnlessAnnouncement(renderer.Shows<EarlierVersionPage, EarlierVersionModel>(Find))
            ),
            new(
                "eraseEarlierVersion",
                "POST",
                UpdateLinks.Route.Version("{versjon}"),
                Role.Editor,
                UnlessAnnouncement(With(Find, Change))
            )
            {
                Publishes = Public,
                Buttons = [UpdateButtons.RestoreVersion],
            },
        ];

    private async Task<DeskResponse> List(DeskRequest request, UpdateView update, CancellationToken cancellation)
    {
        var versions = await grains
            .Update(update.Id)
            .Revisions(request.By, Math.Max(0, update.Revision - 1 - MaxVersions), MaxVersions, cancellation);
        var colleagues = await new Authors(grains).Of(request, cancellation);
        var earlier = versions
            .OrEmpty()
            .Where(one => one.Number < update.Revision)
            .Reverse()
            .Select(one => (one, Authors.NameOf(new(one.At, one.Person, one.Organisation), colleagues, request.At)));
        return await renderer.Desk<EarlierVersionsPage>(request.At, new EarlierVersionsModel(update, [.. earlier]));
    }

    /// <summary>Also erases the drafts, which the list does not show. It is no edit, so a source or a mirror can still correct the update.</summary>
    private async Task<DeskResponse> EraseAll(DeskRequest request, UpdateView update, CancellationToken cancellation)
    {
        var erased = await grains.Update(update.Id).EraseEarlier(request.Command(), revision: null, cancellation);
        return erased.Succeeded
            ? DeskResponse.To(request.At.Links.Update(update.Id).Versions, SharedMessages.Deleted)
            : await List(request.With(erased.Refusal), update, cancellation);
    }

    /// <summary>Takes a version back, or erases it.</summary>
    private async Task<DeskResponse> Change(
        DeskRequest request,
        EarlierVersionModel found,
        CancellationToken cancellation
    )
    {
        if (request.Button == UpdateButtons.RestoreVersion)
        {
            // No centre's name stands under a text that it did not accept, so the others are asked about this one.
            UpdateChange change = new(
                found.Version.Content.Texts,
                Topics: null,
                Tags: null,
                Networks: null,
                Invite: null
            )
            {
                Kind = UpdateChangeKind.NewContent,
                Pictures = await RemainingPictures(request, found.Version.Content, cancellation),
                Byline = found.Version.Content.Byline ?? "",
            };
            var taken = await grains
                .Update(found.Update.Id)
                .Revise(request.Command(expected: found.Update.Version), change, cancellation);
            return taken.Succeeded
                ? DeskResponse.To(request.At.Links.Update(found.Update.Id), SharedMessages.Saved)
                : await renderer.Desk<EarlierVersionPage>(request.At.With(taken.Refusal), found);
        }

        var erased = await grains
            .Update(found.Update.Id)
            .EraseEarlier(request.Command(), found.Version.Number, cancellation);
        return erased.Succeeded
            ? DeskResponse.To(request.At.Links.Update(found.Update.Id).Versions, SharedMessages.Deleted)
            : await renderer.Desk<EarlierVersionPage>(request.At.With(erased.Refusal), found);
    }

    private async Task<EarlierVersionModel?> Find(DeskRequest request, CancellationToken cancellation)
    {
        if (
            await Own(request, cancellation) is not { } update
            || request.NumberInPath("versjon") is not { } number
            || number >= update.Revision
            || (await grains.Update(update.Id).Revision(request.By, number, cancellation)).Value is not { } version
        )
        {
            return null;
        }

        var earlier = version.Content;
        var current = update.Content;
        var isCorrected =
            earlier.Texts.Any(old => !current.Texts.Any(text => (text.Title, text.Body) == (old.Title, old.Body)))
            || (earlier.Byline is not null && earlier.Byline != current.Byline)
            || (await RemainingPictures(request, earlier, cancellation)).Any(old =>
                !current.Pictures.Any(picture => Contains(picture, old))
            );
        return new(update, version, isCorrected);
    }

    private static bool Contains(UpdatePicture current, UpdatePicture earlier) =>
        current == earlier || earlier == new UpdatePicture(current.Id);

    private static async Task<ImmutableArray<UpdatePicture>> RemainingPictures(
        DeskRequest request,
        UpdateContent content,
        CancellationToken cancellation
    )
    {
        var figures = await PictureUploads.Figures(request.At, content, cancellation);
        return [.. figures.Select(it => new UpdatePicture(it.Picture.Id, it.Caption, it.Credit))];
    }

    private static IEnumerable<string> TextsOf(UpdateContent? content) =>
        content is null
            ? []
            :
            [
                .. content.Texts.Select(PublicForm.TextOf),
                .. content.Pictures.SelectMany(it => UpdatePictureFields.All.Values(it)),
                .. UpdateContentFields.Byline.Values(content),
            ];

    private async Task<UpdateView?> Own(DeskRequest request, CancellationToken cancellation) =>
        request.Id<UpdateId>() is { } id
        && (await grains.Update(id).Get(request.By, cancellation)).Value is { State: UpdateState.Published } update
        && update.Owner == request.Organisation
            ? update
            : null;

    /// <summary>An earlier text of a published item that becomes the current one: it may have been corrected for what it said about somebody.</summary>
    private async Task<PublicForm?> Public(DeskRequest request, CancellationToken cancellation)
    {
        if (
            request.Button != UpdateButtons.RestoreVersion
            || request.Id<UpdateId>() is not { } id
            || request.NumberInPath("versjon") is not { } number
        )
        {
            return null;
        }

        var current = (await grains.Update(id).Get(request.By, cancellation)).Value;
        var earlier = (await grains.Update(id).Revision(request.By, number, cancellation)).Value;
        return PublicForm.Of([.. TextsOf(current?.Content)], TextsOf(earlier?.Content));
    }
}
