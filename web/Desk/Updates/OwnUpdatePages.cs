using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Sources;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Sources;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The model of an organisation's list of updates.</summary>
/// <param name="Sought">The search words or address; empty for none.</param>
/// <param name="Status">The chosen status; null for an overview.</param>
/// <param name="Groups">The updates. A search gives one group, with updates of any status.</param>
/// <param name="Older">The URL of the next page, if there is one.</param>
public sealed record UpdateListModel(
    string Sought,
    UpdateStatus? Status,
    ImmutableArray<UpdateGroup> Groups,
    string? Older
)
{
    /// <summary>The owner of the sought update, if it is another centre's.</summary>
    public OrganisationId? Elsewhere { get; init; }

    /// <summary>True if the list has the updates of one source.</summary>
    public bool IsOfSource { get; init; }
}

/// <summary>Updates in a list.</summary>
/// <param name="Status">Their status; null for any.</param>
/// <param name="Updates">The updates.</param>
/// <param name="HasMore">True if there are more than these.</param>
public sealed record UpdateGroup(UpdateStatus? Status, ImmutableArray<StaffUpdate> Updates, bool HasMore)
{
    /// <summary>The cursor of the next page: planned updates are shown in another order.</summary>
    public UpdateCursor? Last { get; init; }
}

/// <summary>Lists and finds updates.</summary>
internal sealed class OwnUpdatePages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private const int PageSize = 20;

    public static DeskMenuEntry Menu { get; } =
        new(2, links => links.Updates, at => at.Words.News)
        {
            Help = it => [.. it.HelpWithNews, .. it.HelpWithSources],
        };

    public static DeskMenuEntry MenuOfMembers { get; } =
        Menu with
        {
            Help = it => it.HelpWithNews,
            IsFor = at => at.IsMember,
        };

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("itemsPage", "GET", DeskLinks.Routes.Updates, Role.Reader, List),
        new("searchItems", "POST", DeskLinks.Routes.Updates, Role.Reader, List) { KeepsNothing = true, HasPersonalData = true },
    ];

    /// <summary>The keys of the statuses in URLs.</summary>
    public static ImmutableArray<(string Key, UpdateStatus Status)> Statuses { get; } =
    [
        ("planlagt", UpdateStatus.Planned),
        ("utkast", UpdateStatus.Draft),
        ("publisert", UpdateStatus.Published),
        ("trukket", UpdateStatus.Withdrawn),
        ("slettet", UpdateStatus.Deleted),
    ];

    private async Task<DeskResponse> List(DeskRequest request, CancellationToken cancellation)
    {
        var sought = SearchForm.WordsIn(request);
        var before = PageQuery.Position<UpdateId>(request.Query["eldre"]) is var (dated, last)
            ? new UpdateCursor(dated, last)
            : null;
        if (SourceId.TryParse(request.Query["kilde"].ToString(), provider: null, out var source))
        {
            return await renderer.Desk<OwnUpdatesPage>(
                request.At,
                await OfSource(request, source, before, cancellation)
            );
        }

        var chosen = Statuses
            .Where(status => status.Key == request.Query["vis"])
            .Select(status => (UpdateStatus?)status.Status)
            .FirstOrDefault();
        if (sought.Length > 0)
        {
            var results = await Found(request, sought, before, cancellation);
            return await renderer.Desk<OwnUpdatesPage>(request.At, results);
        }

        var model =
            chosen is not null || before is not null
                ? await Page(request, chosen ?? UpdateStatus.Published, before, cancellation)
                : await Overview(request, cancellation);
        return await renderer.Desk<OwnUpdatesPage>(request.At, model);
    }

    /// <summary>What is planned, the newest drafts, and the newest published updates.</summary>
    private async Task<UpdateListModel> Overview(DeskRequest request, CancellationToken cancellation)
    {
        var groups = await Task.WhenAll(
            new[] { UpdateStatus.Planned, UpdateStatus.Draft, UpdateStatus.Published }.Select(status =>
                Group(request, new(request.Organisation, status, Words: null, Update: null), null, cancellation)
            )
        );
        return new("", Status: null, [.. groups.Where(group => !group.Updates.IsEmpty)], Older: null);
    }

    private async Task<UpdateListModel> Page(
        DeskRequest request,
        UpdateStatus status,
        UpdateCursor? before,
        CancellationToken cancellation
    )
    {
        var group = await Group(
            request,
            new(request.Organisation, status, Words: null, Update: null),
            before,
            cancellation
        );
        return new(
            "",
            status,
            [group],
            Older(request, group, $"vis={Statuses.First(known => known.Status == status).Key}&")
        );
    }

    private async Task<UpdateListModel> OfSource(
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
        var group = await Group(request, filter, before, cancellation);
        return new(Sought: "", Status: null, [group], Older(request, group, $"kilde={source}&")) { IsOfSource = true };
    }

    /// <summary>The updates with the words, or the one with the address.</summary>
    private async Task<UpdateListModel> Found(
        DeskRequest request,
        string sought,
        UpdateCursor? before,
        CancellationToken cancellation
    )
    {
        var address = await new UpdateAddresses(grains).Find(sought, cancellation);
        StaffUpdateFilter filter = new(request.Organisation, null, address is null ? sought : null, address);
        var group = await Group(request, filter, before, cancellation);
        var other =
            address is { } id && group.Updates.IsEmpty
                ? (await grains.Update(id).Get(request.By, cancellation)).Value
                : null;
        return new(sought, null, [group], Older(request, group, filter: ""))
        {
            Elsewhere = other?.Owner == request.Organisation ? null : other?.Owner,
        };
    }

    private async Task<UpdateGroup> Group(
        DeskRequest request,
        StaffUpdateFilter filter,
        UpdateCursor? before,
        CancellationToken cancellation
    )
    {
        var found = await grains.StaffUpdateQueries.List(request.By, filter, before, PageSize + 1, cancellation);
        var shown = found[..Math.Min(PageSize, found.Length)];
        return new(
            filter.Status,
            filter.Status == UpdateStatus.Planned ? [.. shown.OrderBy(update => update.At)] : shown,
            found.Length > PageSize
        )
        {
            Last = shown.IsEmpty ? null : shown[^1].Place,
        };
    }

    private static string? Older(DeskRequest request, UpdateGroup group, string filter) =>
        group is { HasMore: true, Last: { } last }
            ? $"{request.At.Links.Updates}?{filter}eldre={last.Dated.UtcTicks}_{last.Id}"
            : null;
}
