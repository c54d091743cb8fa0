using System.Globalization;
using NetworkBackend.Pages;
using NetworkBackend.Pictures;
using NetworkBackend.Updates;

namespace NetworkBackend.Sources.WordPress;

/// <summary>Finds what an export of a source's website has brought, by the redirects that the import left.</summary>
internal sealed class ExportedPosts(IReadModel readModel, IGrainFactory grains) : ISingleton
{
    private const string PicturePath = "/pictures/";

    /// <summary>Lets the exported posts that a website lists follow its source, and returns the others.</summary>
    /// <param name="api">The root of the website's API.</param>
    public async Task<ImmutableArray<MissingPost>> AttachSource(
        PolledSource source,
        string api,
        IEnumerable<ListedPost> listed
    )
    {
        var site = WordPressApi.SiteOf(api);
        var imports = grains.NewsImport(source.Centre);
        var byNumber = listed.ToDictionary(it => it.Id);
        List<MissingPost> missing = [];
        foreach (var post in await ListWithoutSender(source, new Uri(site)))
        {
            // A post is created before its uploads, so it has the lowest number.
            var numbers = post.Select(it => it.Number).Order().ToList();
            var entry = numbers.Select(it => byNumber.GetValueOrDefault(it)).FirstOrDefault(it => it is not null);
            if (entry is not null)
            {
                var link = string.Create(CultureInfo.InvariantCulture, $"{site}?p={entry.Id}");
                await imports.AttachSource(post.Key, source.Id, entry.Key, link, CancellationToken.None);
            }
            else if (post.First().IsLivePost)
            {
                missing.Add(new(post.Key, numbers[0]));
            }
        }

        return [.. missing];
    }

    /// <summary>Counts the export's pictures as the copies of a post's photos, so that none is downloaded again.</summary>
    public async Task<PostChange> WithExportedPictures(OrganisationId centre, PostChange change)
    {
        if (change.Photos is not { } wanted)
        {
            return change;
        }

        var copies = change.Record.Photos ?? [];
        foreach (var photo in wanted.ExceptBy(copies.Select(it => it.UrlDigest), it => it.UrlDigest))
        {
            if (photo.Figure is { } figure && await FindOwnPicture(centre, figure.Url) is { } picture)
            {
                copies = copies.Add(new CopiedPicture(picture, photo.UrlDigest));
            }
        }

        return change with
        {
            Record = change.Record with { Photos = copies },
        };
    }

    /// <summary>Leaves out the updates that a source or a mirror keeps up to date, and those that staff wrote.</summary>
    private async Task<ILookup<UpdateId, ExportedNumber>> ListWithoutSender(PolledSource source, Uri site)
    {
        var prefix = $"{LegacyUrlRedirects.NormalisePath(site.AbsolutePath)}?p=";
        var rows = await readModel.Query(
            $"""
            SELECT u.id AS id, u.state AS state, a.path AS path,
              EXISTS (SELECT 1 FROM update_label l
                WHERE l.update_id = u.id AND l.kind = {UpdatesToReview.HiddenLabel}) AS hidden,
              (u.attached IS NOT NULL AND NOT EXISTS (SELECT 1 FROM update_variant v
                JOIN content c ON c.stream = 'update/u:' || v.update_id AND c.hash = v.hash AND c.body <> ''
                WHERE v.update_id = u.id)) AS document
            FROM update_row u JOIN old_address a ON a.target = '/nyheter/' || u.id
            WHERE u.owner = {source.Centre.Value} AND u.state <> 'merged'
              AND COALESCE(u.imported_from, '') <> {source.Id.Value}
              AND NOT EXISTS (SELECT 1 FROM source_poll p WHERE p.source = u.imported_from AND p.next IS NOT NULL)
              AND a.host = {LegacyUrlRedirects.NormaliseHost(site.IdnHost)} AND a.path LIKE '%?p=%'
              AND NOT EXISTS (SELECT 1 FROM external_update e WHERE e.id = u.id)
              AND EXISTS (SELECT 1 FROM journal j
                WHERE j.stream = 'update/u:' || u.id AND j.command LIKE {PostHistory.ExportCommands + "%"})
            ORDER BY u.dated DESC, u.id
            """,
            row => (Update: new UpdateId(row.Text("id")), Path: row.Text("path"), IsLivePost: IsLivePost(row)),
            CancellationToken.None
        );
        return rows.Where(it => it.Path.StartsWith(prefix, StringComparison.Ordinal))
            .ToLookup(
                it => it.Update,
                it => new ExportedNumber(
                    long.Parse(it.Path[prefix.Length..], CultureInfo.InvariantCulture),
                    it.IsLivePost
                )
            );
    }

    private async Task<PictureId?> FindOwnPicture(OrganisationId centre, string url)
    {
        Uri address = new(url);

        // Jetpack's CDN has the website's host as the first part of its paths.
        if (
            address.Host.EndsWith(".wp.com", StringComparison.Ordinal)
            && Uri.TryCreate($"https:/{address.AbsolutePath}", UriKind.Absolute, out var atWebsite)
        )
        {
            address = atWebsite;
        }

        var target = await grains.PageQueries.GetRedirectTarget(
            address.AbsolutePath,
            address.IdnHost,
            isOnlyOfHost: false,
            CancellationToken.None
        );
        if (target?.StartsWith(PicturePath, StringComparison.Ordinal) != true)
        {
            return null;
        }

        PictureId picture = new(target[PicturePath.Length..target.LastIndexOf('-')]);
        var stored = await grains.Picture(picture).Get(CancellationToken.None);
        return stored.Value?.Owner == centre ? picture : null;
    }

    /// <summary>An update that has only a file, which an import brought for a page, is no post.</summary>
    private static bool IsLivePost(IRow row)
    {
        var isShown = row.ReadEnum<UpdateState>("state") is UpdateState.Draft or UpdateState.Published;
        return (isShown || row.Bool("hidden")) && !row.Bool("document");
    }

    /// <param name="Number">The number in WordPress of the update's post, or of one of its uploads.</param>
    private sealed record ExportedNumber(long Number, bool IsLivePost);
}
