using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Callers;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Versions;

/// <summary>A version with the name of its author.</summary>
/// <param name="Author">The author's name; null for the operator and for programs.</param>
public sealed record NamedVersion(VersionInList Version, string? Author);

/// <summary>The model of the list of versions.</summary>
/// <param name="Title">The title of what was written.</param>
/// <param name="Address">Its page.</param>
/// <param name="Here">The path of the list.</param>
/// <param name="Now">The number of the current version.</param>
/// <param name="Versions">The versions, newest first.</param>
/// <param name="Older">The number before which the next page begins; null on the last.</param>
public sealed record VersionListModel(
    string Title,
    string Address,
    HistoryLinks Here,
    long Now,
    ImmutableArray<NamedVersion> Versions,
    long? Older
);

/// <summary>The model of one version.</summary>
/// <param name="Title">The title of what was written.</param>
/// <param name="Here">The path of the list.</param>
/// <param name="Now">The number of the current version.</param>
/// <param name="Changes">Its fields, each with what changed since the version before.</param>
/// <param name="MayTakeBack">True if it can become the current one again.</param>
public sealed record VersionModel(
    string Title,
    HistoryLinks Here,
    long Now,
    NamedVersion Version,
    ImmutableArray<(string Label, ImmutableArray<DifferenceRun> Runs)> Changes,
    bool MayTakeBack
);

/// <summary>Shows the earlier versions of what several people write, and takes one back. Only for those who may write it.</summary>
internal sealed class VersionPages(IEnumerable<IWrittenTogether> kinds, IGrainFactory grains, PageRenderer renderer)
    : IDeskSection
{
    private const int AtOnce = 50;

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("versionsPage", "GET", HistoryLinks.Route, Role.Editor, With(Find, List)),
        new("versionPage", "GET", HistoryLinks.Route.Version("{versjon}"), Role.Editor, With(Find, Show)),
        new("takeBackVersion", "POST", HistoryLinks.Route.Version("{versjon}"), Role.Editor, With(Find, TakeBack)) { Publishes = Public },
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
        var found = await Named(request, [.. await text.Before(before, AtOnce + 1)], cancellation);
        long? older = found.Length > AtOnce ? found[AtOnce - 1].Version.Number : null;
        VersionListModel list = new(
            text.Title,
            text.Address,
            KeyIn(request).AddressAt(request.At),
            text.Now,
            [.. found.Take(AtOnce)],
            older
        );
        return await renderer.Desk<VersionListPage>(request.At, list);
    }

    private async Task<DeskResponse> Show(DeskRequest request, VersionedText text, CancellationToken cancellation)
    {
        var number = request.NumberInPath("versjon") ?? 0;
        var found = await Named(request, [.. await text.Before(number + 1L, 2)], cancellation);
        if (found.IsEmpty || found[0].Version.Number != number)
        {
            return request.ToSection();
        }

        var fields = (await text.Read(number))?.Fields ?? [];
        var before = found is [_, var older] ? await text.Read(older.Version.Number) : null;
        List<(string, ImmutableArray<DifferenceRun>)> changes = [];
        foreach (var field in fields)
        {
            // Without a text before it, nothing of it is marked as new.
            var old = before?.Fields.FirstOrDefault(it => it.Name == field.Name)?.Shown ?? field.Shown;
            changes.Add(
                (
                    field.Label,
                    old == field.Shown
                        ? [new(RunKind.Kept, field.Shown)]
                        : await grains.VersionQueries.CompareAsRead(old, field.Shown, cancellation)
                )
            );
        }

        var mayTakeBack = text.IsOpen && number != text.Now && !fields.IsEmpty;
        VersionModel model = new(
            text.Title,
            KeyIn(request).AddressAt(request.At),
            text.Now,
            found[0],
            [.. changes],
            mayTakeBack
        );
        return await renderer.Desk<VersionPage>(request.At, model);
    }

    private async Task<DeskResponse> TakeBack(DeskRequest request, VersionedText text, CancellationToken cancellation)
    {
        if (
            !text.IsOpen
            || request.NumberInPath("versjon") is not { } number
            || await text.Read(number) is not { } earlier
        )
        {
            return await Show(request, text, cancellation);
        }

        // Somebody who has not seen the current text must not replace it. A repeated request gets its first answer all the same.
        return await earlier.TakeBack(
            request.Command(),
            request.Number("versjon") == text.Now ? text.Expected : -1
        ) switch
        {
            null => DeskResponse.To(text.Address, SharedMessages.Saved),
            { Kind: RefusalKind.Stale } => await Show(
                request.With(request.At.Words.ChangedSinceYouLooked),
                text,
                cancellation
            ),
            var refusal => await Show(request.With(refusal), text, cancellation),
        };
    }

    private Task<VersionedText?> Find(DeskRequest request, CancellationToken cancellation) =>
        kinds.Find(request, KeyIn(request), cancellation);

    private async Task<ImmutableArray<NamedVersion>> Named(
        DeskRequest request,
        ImmutableArray<VersionInList> versions,
        CancellationToken cancellation
    )
    {
        var colleagues = await new Authors(grains).Of(request, cancellation);
        return [.. versions.Select(one => new NamedVersion(one, Authors.NameOf(one.By, colleagues, request.At)))];
    }

    private static HistoryKey KeyIn(DeskRequest request) =>
        new(request.Values["slag"], request.Values["id"], request.Values["del"]);

    /// <summary>An earlier version that becomes the current one of something public.</summary>
    private async Task<PublicForm?> Public(DeskRequest request, CancellationToken cancellation) =>
        request.NumberInPath("versjon") is { } number && await Find(request, cancellation) is { IsPublic: true } text
            ? PublicForm.Of(
                [.. (await text.Read(text.Now))?.Fields.Select(field => field.Shown) ?? []],
                (await text.Read(number))?.Fields.Select(field => field.Shown) ?? []
            )
            : null;
}
