using NetworkBackend.Pictures;
using NetworkBackend.Sources;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Sources;
using NetworkBackend.Web.Desk.UnsavedTexts;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The model of an organisation's list of updates.</summary>
/// <param name="SearchText">The search words or address; empty for none.</param>
/// <param name="StatusFilter">The chosen status; null for an overview.</param>
/// <param name="Groups">The updates. A search gives one group, with updates of any status.</param>
/// <param name="NextPageUrl">The URL of the next page, if there is one.</param>
public sealed record UpdateListModel(
    string SearchText,
    UpdateStatus? StatusFilter,
    ImmutableArray<UpdateGroup> Groups,
    string? NextPageUrl
)
{
    /// <summary>The owner of the sought update, if it is another centre's.</summary>
    public OrganisationId? OtherOwnerOfSoughtUpdate { get; init; }

    /// <summary>True if the list has the updates of one source.</summary>
    public bool IsFilteredBySource { get; init; }

    /// <summary>True if the list has both withdrawn updates and deleted drafts.</summary>
    public bool ListsWithdrawnAndDeleted { get; init; }

    /// <inheritdoc cref="UnsavedTextSubjects.Load"/>
    public ImmutableDictionary<string, string> SubjectsOfUnsavedTexts { get; init; } =
        ImmutableDictionary<string, string>.Empty;

    /// <summary>The first picture of each update that has one.</summary>
    public ImmutableArray<ShownPicture> Thumbnails { get; init; } = [];

    /// <summary>Those of them that have a public address, whose file a browser may keep.</summary>
    public ImmutableArray<PictureId> PublicPictures { get; init; } = [];
}

/// <summary>Updates in a list.</summary>
/// <param name="Status">Their status; null for any.</param>
/// <param name="HasMore">True if there are more than these.</param>
public sealed record UpdateGroup(UpdateStatus? Status, ImmutableArray<StaffUpdate> Updates, bool HasMore)
{
    /// <summary>The cursor of the next page: planned updates are shown in another order.</summary>
    public UpdateCursor? NextCursor { get; init; }
}

/// <summary>Lists and finds updates.</summary>
internal sealed class OwnUpdatePages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    /// <summary>The key in URLs for withdrawn updates and deleted drafts together.</summary>
    public const string RemovedUrlKey = "fjernet";

    private const int PageSize = 20;

    public static DeskMenuEntry MenuEntry { get; } =
        new(2, links => links.Updates, at => at.Words.News)
        {
            HelpTopics = it => it.HelpWithNews,
            Icon = DeskIcon.Update,
            Subpages = [SourcePages.MenuEntry],
            IsVisibleTo = at => at.IsCentre || at.IsMember,
        };

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("itemsPage", "GET", DeskLinks.Routes.Updates, Role.Reader, List),
        new("searchItems", "POST", DeskLinks.Routes.Updates, Role.Reader, List) { SkipsKeepingUnsavedText = true, DropsFormFromHistory = true },
    ];

    /// <summary>The keys of the statuses in URLs.</summary>
    public static ImmutableArray<(string Key, UpdateStatus Status)> StatusUrlKeys { get; } =
    [
        ("planlagt", UpdateStatus.Planned),
        ("utkast", UpdateStatus.Draft),
        ("publisert", UpdateStatus.Published),
        ("trukket", UpdateStatus.Withdrawn),
        ("slettet", UpdateStatus.Deleted),
    ];

    private async Task<DeskResponse> List(DeskRequest request, CancellationToken cancellation)
    {
        var list = await LoadList(request, cancellation);
        var listed = list.Groups.SelectMany(group => group.Updates);
        ImmutableArray<PictureId> pictures = [.. listed.Select(it => it.Picture).OfType<PictureId>()];
        var audiences = pictures.IsEmpty ? [] : await grains.PictureQueries.ListAudiences(pictures, cancellation);
        var model = list with
        {
            PublicPictures = [.. pictures.Where((_, index) => audiences[index] == PictureAudience.Everybody)],
            SubjectsOfUnsavedTexts = await UnsavedTextSubjects.Load(request, grains, cancellation),
            Thumbnails = await grains.PictureQueries.ListByIds(pictures, cancellation),
        };
        return await renderer.RenderDeskPage<OwnUpdatesPage>(request.Context, model);
    }

    private async Task<UpdateListModel> LoadList(DeskRequest request, CancellationToken cancellation)
    {
        var sought = SearchForm.ReadSearchWords(request);
        var before = PageQuery.ParseCursor<UpdateId>(request.Query["eldre"]) is var (dated, last)
            ? new UpdateCursor(dated, last)
            : null;
        if (SourceId.TryParse(request.Query["kilde"].ToString(), provider: null, out var source))
        {
            return await LoadBySource(request, source, before, cancellation);
        }

        var chosenStatus = StatusUrlKeys
            .Where(status => status.Key == request.Query["vis"])
            .Select(status => (UpdateStatus?)status.Status)
            .FirstOrDefault();
        if (sought.Length > 0)
        {
            return await LoadSearchResults(request, sought, before, cancellation);
        }

        if (chosenStatus is not null || before is not null)
        {
            return await LoadByStatus(request, chosenStatus ?? UpdateStatus.Published, before, cancellation);
        }

        if (request.Query["vis"] == RemovedUrlKey)
        {
            var removed = await LoadFirstPagePerStatus(
                request,
                [UpdateStatus.Deleted, UpdateStatus.Withdrawn],
                cancellation
            );
            return removed with { ListsWithdrawnAndDeleted = true };
        }

        return await LoadFirstPagePerStatus(
            request,
            [UpdateStatus.Planned, UpdateStatus.Draft, UpdateStatus.Published],
            cancellation
        );
    }

    /// <summary>The first page of each status.</summary>
    private async Task<UpdateListModel> LoadFirstPagePerStatus(
        DeskRequest request,
        UpdateStatus[] statuses,
        CancellationToken cancellation
    )
    {
        var groups = await Task.WhenAll(
            statuses.Select(status =>
                LoadGroup(
                    request,
                    new StaffUpdateFilter(request.Organisation, status, Words: null, Update: null),
                    null,
                    cancellation
                )
            )
        );
        return new("", StatusFilter: null, [.. groups.Where(group => !group.Updates.IsEmpty)], NextPageUrl: null);
    }

    private async Task<UpdateListModel> LoadByStatus(
        DeskRequest request,
        UpdateStatus status,
        UpdateCursor? before,
        CancellationToken cancellation
    )
    {
        var group = await LoadGroup(
            request,
            new StaffUpdateFilter(request.Organisation, status, Words: null, Update: null),
            before,
            cancellation
        );
        return new(
            "",
            status,
            [group],
            NextPageUrl(request, group, $"vis={StatusUrlKeys.First(known => known.Status == status).Key}&")
        );
    }

    private async Task<UpdateListModel> LoadBySource(
        DeskRequest request,
        SourceId source,
        UpdateCursor? before,
        CancellationToken cancellation
    )
    {
        StaffUpdateFilter filter = new(request.Organisation, Status: null, Words: null, Update: null)
        {
            Source = source,
        };
        var group = await LoadGroup(request, filter, before, cancellation);
        return new(SearchText: "", StatusFilter: null, [group], NextPageUrl(request, group, $"kilde={source}&"))
        {
            IsFilteredBySource = true,
        };
    }

    /// <summary>The updates with the words, or the one with the address.</summary>
    private async Task<UpdateListModel> LoadSearchResults(
        DeskRequest request,
        string sought,
        UpdateCursor? before,
        CancellationToken cancellation
    )
    {
        var address = await new UpdateAddresses(grains).FindUpdateByUrl(sought, cancellation);
        StaffUpdateFilter filter = new(request.Organisation, null, address is null ? sought : null, address);
        var group = await LoadGroup(request, filter, before, cancellation);
        var other =
            address is { } id && group.Updates.IsEmpty
                ? (await grains.Update(id).Get(request.By, cancellation)).Value
                : null;
        return new(sought, null, [group], NextPageUrl(request, group, filter: ""))
        {
            OtherOwnerOfSoughtUpdate = other?.Owner == request.Organisation ? null : other?.Owner,
        };
    }

    private async Task<UpdateGroup> LoadGroup(
        DeskRequest request,
        StaffUpdateFilter filter,
        UpdateCursor? before,
        CancellationToken cancellation
    )
    {
        var updates = await grains.StaffUpdateQueries.List(request.By, filter, before, PageSize + 1, cancellation);
        var shownUpdates = updates[..Math.Min(PageSize, updates.Length)];
        return new(
            filter.Status,
            filter.Status == UpdateStatus.Planned ? [.. shownUpdates.OrderBy(update => update.At)] : shownUpdates,
            updates.Length > PageSize
        )
        {
            NextCursor = shownUpdates.IsEmpty ? null : shownUpdates[^1].Place,
        };
    }

    private static string? NextPageUrl(DeskRequest request, UpdateGroup group, string filter) =>
        group is { HasMore: true, NextCursor: { } last }
            ? $"{request.Context.Links.Updates}?{filter}eldre={last.Dated.UtcTicks}_{last.Id}"
            : null;
}
