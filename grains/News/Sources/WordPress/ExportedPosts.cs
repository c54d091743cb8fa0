using System.Globalization;
using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Formats.FeedParsing.Reading.Formats;
using NetworkBackend.Pages;
using NetworkBackend.Pictures;
using NetworkBackend.Updates;

namespace NetworkBackend.Sources.WordPress;

/// <summary>Finds what an export of a source's website has brought, by the redirects that the import left.</summary>
/// <remarks>
/// Rejected alternative: Letting the source write these updates. It would replace whole posts with a feed's summaries
/// and lose their documents, and an older export could write a removed name back.
/// </remarks>
internal sealed class ExportedPosts(IReadModel readModel, IGrainFactory grains) : ISingleton
{
    private const string PicturePath = "/pictures/";

    /// <summary>Leaves out the updates that a source or a mirror keeps up to date, and those that staff wrote.</summary>
    /// <param name="api">The root of the website's API.</param>
    public async Task<ImmutableArray<ExportedPost>> List(
        OrganisationId centre,
        string api,
        CancellationToken cancellation
    )
    {
        Uri site = new(WordPressApi.SiteOf(api));
        var prefix = $"{LegacyUrlRedirects.NormalisePath(site.AbsolutePath)}?p=";
        var rows = await readModel.Query(
            $"""
            SELECT u.id AS id, u.state AS state, u.created AS created, a.path AS path,
              EXISTS (SELECT 1 FROM update_label l
                WHERE l.update_id = u.id AND l.kind = {UpdatesToReview.HiddenLabel}) AS hidden,
              (u.attached IS NOT NULL AND NOT EXISTS (SELECT 1 FROM update_variant v
                JOIN content c ON c.stream = 'update/u:' || v.update_id AND c.hash = v.hash AND c.body <> ''
                WHERE v.update_id = u.id)) AS document
            FROM update_row u JOIN old_address a ON a.target = '/nyheter/' || u.id
            WHERE u.owner = {centre.Value} AND u.imported_from IS NULL AND u.state <> 'merged'
              AND a.host = {LegacyUrlRedirects.NormaliseHost(site.IdnHost)} AND a.path LIKE '%?p=%'
              AND NOT EXISTS (SELECT 1 FROM external_update e WHERE e.id = u.id)
              AND EXISTS (SELECT 1 FROM journal j
                WHERE j.stream = 'update/u:' || u.id AND j.command LIKE {PostHistory.ExportCommands + "%"})
            ORDER BY u.dated DESC, u.id
            """,
            row => (Post: ReadPost(row), Path: row.Text("path")),
            cancellation
        );
        return
        [
            .. from row in rows
            where row.Path.StartsWith(prefix, StringComparison.Ordinal)
            group row by row.Post.Update into same
            select same.First().Post with
            {
                Numbers = [.. same.Select(it => long.Parse(it.Path[prefix.Length..], CultureInfo.InvariantCulture))],
            },
        ];
    }

    /// <summary>Puts a post into the form that its export had. No photo is downloaded.</summary>
    public async Task<UpdateContent> ReadContent(
        PolledSource source,
        WordPressPost post,
        CancellationToken cancellation
    )
    {
        var language = source.Settings.Language;
        var clean = FeedCleaner.CleanPost(post.Item, source.CentreName, language, isWholePost: true);
        List<string?> paragraphs = [clean?.MarkdownBody];
        List<UpdatePicture> pictures = [];
        foreach (var figure in WantedPhoto.AllOf(post.Featured, clean?.Figures ?? []).Select(it => it.Figure!))
        {
            if (await FindPicture(figure.Url, cancellation) is { } picture)
            {
                pictures.Add(new(picture, figure.Caption));
            }
            else
            {
                // An import keeps the words of a picture that it lacks in the text.
                paragraphs.AddRange(figure.Caption, figure.Alt);
            }
        }

        var body = string.Join("\n\n", paragraphs.Where(it => !string.IsNullOrEmpty(it)));
        return PostWords.ContentOf([new(language, clean?.Title ?? "", body)]).WithPictures(pictures);
    }

    private async Task<PictureId?> FindPicture(string url, CancellationToken cancellation)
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
            cancellation
        );
        return target?.StartsWith(PicturePath, StringComparison.Ordinal) == true
            ? new PictureId(target[PicturePath.Length..target.LastIndexOf('-')])
            : null;
    }

    private static ExportedPost ReadPost(IRow row) =>
        new(
            new UpdateId(row.Text("id")),
            Numbers: [],
            IsLive: row.ReadEnum<UpdateState>("state") is UpdateState.Draft or UpdateState.Published
                || row.Bool("hidden"),
            IsDocument: row.Bool("document"),
            row.Time("created")
        );
}
