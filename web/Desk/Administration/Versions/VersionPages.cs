using System.Globalization;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Versions;

/// <summary>A version with the name of its author.</summary>
/// <param name="AuthorName">The author's name; null for the operator and for programs.</param>
public sealed record VersionWithAuthor(VersionInList Version, string? AuthorName);

/// <summary>The model of the list of versions.</summary>
/// <param name="Title">The title of what was written.</param>
/// <param name="VersionListLinks">The path of the list.</param>
/// <param name="CurrentVersion">The number of the current version.</param>
/// <param name="Versions">The versions, newest first.</param>
/// <param name="NextPageBefore">The number before which the next page begins; null on the last.</param>
public sealed record VersionListModel(
    string Title,
    string TextPageUrl,
    HistoryLinks VersionListLinks,
    long CurrentVersion,
    ImmutableArray<VersionWithAuthor> Versions,
    long? NextPageBefore
);

/// <summary>The model of one version.</summary>
/// <param name="Title">The title of what was written.</param>
/// <param name="VersionListLinks">The path of the list.</param>
/// <param name="CurrentVersion">The number of the current version.</param>
/// <param name="ChangesByField">Its fields, each with what changed since the version before.</param>
/// <param name="MayRestore">True if it can become the current one again.</param>
public sealed record VersionModel(
    string Title,
    HistoryLinks VersionListLinks,
    long CurrentVersion,
    VersionWithAuthor Version,
    ImmutableArray<(string Label, ImmutableArray<DifferenceRun> Runs)> ChangesByField,
    bool MayRestore
)
{
    /// <summary>True if <c>^[…]</c> in this version is a footnote.</summary>
    public bool AllowsFootnotes { get; init; }
}

/// <summary>
/// Shows the earlier versions of what several people write, and takes one back. Only for those who may write it.
/// </summary>
internal sealed class VersionPages(IEnumerable<IVersionedTextKind> kinds, IGrainFactory grains, PageRenderer renderer)
    : IDeskSection
{
    private const int AtOnce = 50;

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("versionsPage", "GET", HistoryLinks.Route, Role.Editor, WithRouteItemOrRedirect(FindText, List)),
        new("versionPage", "GET", HistoryLinks.Route.Version("{versjon}"), Role.Editor, WithRouteItemOrRedirect(FindText, Show)),
        new("takeBackVersion", "POST", HistoryLinks.Route.Version("{versjon}"), Role.Editor, WithRouteItemOrRedirect(FindText, RestoreVersion))
            { FindPublicTexts = LoadTextsToPublish },
    ];

    private async Task<DeskResponse> List(DeskRequest request, VersionedText text, CancellationToken cancellation)
    {
        var hasCursor = long.TryParse(
            request.Query["for"],
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var number
        );
        var before = hasCursor ? number : long.MaxValue;
        var versions = await WithAuthorNames(
            request,
            [.. await text.ListVersionsBefore(before, AtOnce + 1)],
            cancellation
        );
        long? older = versions.Length > AtOnce ? versions[AtOnce - 1].Version.Number : null;
        VersionListModel list = new(
            text.Title,
            text.DeskPageUrl,
            ReadHistoryKey(request).LinksFor(request.Context),
            text.CurrentVersion,
            [.. versions.Take(AtOnce)],
            older
        );
        return await renderer.RenderDeskPage<VersionListPage>(request.Context, list);
    }

    private async Task<DeskResponse> Show(DeskRequest request, VersionedText text, CancellationToken cancellation)
    {
        var number = request.RouteNumber("versjon") ?? 0;
        var versions = await WithAuthorNames(request, [.. await text.ListVersionsBefore(number + 1L, 2)], cancellation);
        if (versions.IsEmpty || versions[0].Version.Number != number)
        {
            return request.RedirectToSectionList();
        }

        var shown = await text.ReadVersion(number);
        var fields = shown?.Fields ?? [];
        var before = versions is [_, var olderVersion] ? await text.ReadVersion(olderVersion.Version.Number) : null;
        List<(string, ImmutableArray<DifferenceRun>)> changes = [];
        foreach (var field in fields)
        {
            // Without a text before it, nothing of it is marked as new.
            var old = before?.Fields.FirstOrDefault(it => it.Name == field.Name)?.DisplayValue ?? field.DisplayValue;
            changes.Add(
                (
                    field.Label,
                    old == field.DisplayValue
                        ? [new(RunKind.Kept, field.DisplayValue)]
                        : await grains.VersionQueries.ListDifferences(old, field.DisplayValue, cancellation)
                )
            );
        }

        var mayTakeBack = text.IsEditable && number != text.CurrentVersion && !fields.IsEmpty;
        VersionModel model = new(
            text.Title,
            ReadHistoryKey(request).LinksFor(request.Context),
            text.CurrentVersion,
            versions[0],
            [.. changes],
            mayTakeBack
        )
        {
            AllowsFootnotes = shown is { AllowsFootnotes: true },
        };
        return await renderer.RenderDeskPage<VersionPage>(request.Context, model);
    }

    private async Task<DeskResponse> RestoreVersion(
        DeskRequest request,
        VersionedText text,
        CancellationToken cancellation
    )
    {
        if (
            !text.IsEditable
            || request.RouteNumber("versjon") is not { } number
            || await text.ReadVersion(number) is not { } earlier
        )
        {
            return await Show(request, text, cancellation);
        }

        // Somebody who has not seen the current text must not replace it. A repeated request gets its first answer all
        // the same.
        return await earlier.RestoreAsNewVersion(
            request.CreateCommand(),
            request.ReadNumber("versjon") == text.CurrentVersion ? text.ExpectedVersion : -1
        ) switch
        {
            null => DeskResponse.Redirect(text.DeskPageUrl, SharedMessages.VersionRestored),
            { Kind: RefusalKind.Stale } => await Show(
                request.WithError(request.Context.Words.ChangedSinceYouLooked),
                text,
                cancellation
            ),
            var refusal => await Show(request.WithError(refusal), text, cancellation),
        };
    }

    private Task<VersionedText?> FindText(DeskRequest request, CancellationToken cancellation) =>
        kinds.FindVersionedText(request, ReadHistoryKey(request), cancellation);

    private async Task<ImmutableArray<VersionWithAuthor>> WithAuthorNames(
        DeskRequest request,
        ImmutableArray<VersionInList> versions,
        CancellationToken cancellation
    )
    {
        var colleagues = await new AuthorNameLookup(grains).LoadColleagueNames(request, cancellation);
        return
        [
            .. versions.Select(one => new VersionWithAuthor(
                one,
                AuthorNameLookup.NameOf(one.By, colleagues, request.Context)
            )),
        ];
    }

    private static HistoryKey ReadHistoryKey(DeskRequest request) =>
        new(request.RouteValues["slag"], request.RouteValues["id"], request.RouteValues["del"]);

    /// <summary>An earlier version that becomes the current one of something public.</summary>
    private async Task<TextsToPublish?> LoadTextsToPublish(DeskRequest request, CancellationToken cancellation)
    {
        if (
            request.RouteNumber("versjon") is not { } number
            || await FindText(request, cancellation) is not { IsPublic: true } text
        )
        {
            return null;
        }

        var texts = TextsToPublish.FromFormTexts([.. await ReadTexts(text.CurrentVersion)], await ReadTexts(number));
        return texts with { AsksAboutPersonNames = text.AsksAboutNames, ReportedActivity = text.ReportedActivity };

        async Task<IEnumerable<string>> ReadTexts(long version) =>
            (await text.ReadVersion(version))?.Fields.Select(field => field.DisplayValue) ?? [];
    }
}
