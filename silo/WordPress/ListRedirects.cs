using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Members;

namespace NetworkBackend.Silo.WordPress;

/// <summary>Where the lists of a WordPress site are now: categories, tags, months, authors and feeds.</summary>
internal static class ListRedirects
{
    /// <summary>The first parts of the paths of categories and tags. Norwegian sites often translate them.</summary>
    private static readonly string[] categories = ["category", "kategori"];

    private static readonly string[] tags = ["tag", "stikkord"];

    /// <summary>Each old path or query, with its target for the site's own host, and for any other.</summary>
    public static IEnumerable<(string From, string To, string ToOfAny)> ListOldAndNewPaths(ImportedSite site)
    {
        var posts = site.Export.Items.Where(it => it is { Type: "post", Status: "publish" }).ToArray();
        foreach (var category in posts.SelectMany(it => it.Categories).DistinctBy(it => it.Slug))
        {
            var centre = site.CentreNamedByCategory(category);
            var tag =
                centre is null && !ImportedSite.IsUncategorised(category) ? ImportedSite.TagNameOf(category) : null;
            var to = NewsPath(centre ?? site.OwningCentre, tag);
            var any = NewsPath(centre, tag);
            foreach (
                var path in CategoryPaths(category.Slug, site.Export)
                    .SelectMany(_ => categories, (path, first) => $"{site.BasePath}/{first}/{path}")
            )
            {
                yield return (path, to, any);
                yield return ($"{path}/feed", FeedPath(centre ?? site.OwningCentre), FeedPath(centre));
            }

            if (site.Export.Categories.FirstOrDefault(it => it.Slug == category.Slug) is { Id: > 0 } known)
            {
                yield return ($"{site.BasePath}?cat={known.Id}", to, any);
            }
        }

        foreach (var tag in posts.SelectMany(it => it.Tags).DistinctBy(it => it.Slug))
        {
            foreach (var first in tags)
            {
                yield return (
                    $"{site.BasePath}/{first}/{tag.Slug}",
                    NewsPath(site.OwningCentre, ImportedSite.TagNameOf(tag)),
                    NewsPath(null, ImportedSite.TagNameOf(tag))
                );
            }
        }

        foreach (
            var day in posts
                .Select(it => it.PublishedAt)
                .OfType<DateTimeOffset>()
                .Select(Oslo.DayOf)
                .DistinctBy(it => (it.Year, it.Month))
        )
        {
            yield return (
                $"{site.BasePath}/{day:yyyy'/'MM}",
                NewsPath(site.OwningCentre, null, $"maned={day:yyyy-MM}"),
                NewsPath(centre: null, tag: null, $"maned={day:yyyy-MM}")
            );
            yield return (
                $"{site.BasePath}/{day:yyyy}",
                NewsPath(site.OwningCentre, null, $"ar={day:yyyy}"),
                NewsPath(centre: null, tag: null, $"ar={day:yyyy}")
            );
        }

        yield return ($"{site.BasePath}/author", NewsPath(site.OwningCentre, null), NewsPath(centre: null, tag: null));
        foreach (var feed in new[] { "/feed", "/comments/feed" })
        {
            yield return ($"{site.BasePath}{feed}", FeedPath(site.OwningCentre), FeedPath(null));
        }
    }

    /// <summary>The path of a category, alone and below those above it.</summary>
    private static IEnumerable<string> CategoryPaths(string slug, WordPressExport export)
    {
        yield return slug;
        var path = slug;
        HashSet<string> seen = [slug];
        while (
            export.Categories.FirstOrDefault(it => it.Slug == slug).Parent is { Length: > 0 } parent && seen.Add(parent)
        )
        {
            slug = parent;
            path = $"{parent}/{path}";
            yield return path;
        }
    }

    private static string NewsPath(OrganisationId? centre, string? tag, string? time = null)
    {
        string?[] query =
        [
            centre is { } id ? $"senter={id}" : null,
            tag is null ? null : $"merke={Uri.EscapeDataString(tag)}",
            time,
        ];
        return $"/nyheter?{string.Join('&', query.OfType<string>())}".TrimEnd('?');
    }

    private static string FeedPath(OrganisationId? centre) =>
        centre is { } id ? $"/feeds/centres/{id}.rss" : "/feeds/all.rss";
}
