using NetworkBackend.Members;
using NetworkBackend.Shared.Calendars;

namespace NetworkBackend.Silo.WordPress;

/// <summary>Where the lists of a WordPress site are now: categories, tags, months, authors and feeds.</summary>
internal static class ListAddresses
{
    /// <summary>The first parts of the paths of categories and tags. Norwegian sites often translate them.</summary>
    private static readonly string[] categories = ["category", "kategori"];

    private static readonly string[] tags = ["tag", "stikkord"];

    /// <summary>Each old path or query, with its target for the site's own host, and for any other.</summary>
    public static IEnumerable<(string From, string To, string ToOfAny)> Of(ImportedSite site)
    {
        var posts = site.Export.Items.Where(it => it is { Type: "post", Status: "publish" }).ToArray();
        foreach (var category in posts.SelectMany(it => it.Categories).DistinctBy(it => it.Slug))
        {
            var centre = site.CentreOf(category);
            var tag = centre is null && !ImportedSite.IsNone(category) ? ImportedSite.TagOf(category) : null;
            var to = News(centre ?? site.Owner, tag);
            var any = News(centre, tag);
            foreach (
                var path in PathsOf(category.Slug, site.Export)
                    .SelectMany(_ => categories, (path, first) => $"{site.Folder}/{first}/{path}")
            )
            {
                yield return (path, to, any);
                yield return ($"{path}/feed", Feed(centre ?? site.Owner), Feed(centre));
            }

            if (site.Export.Categories.FirstOrDefault(it => it.Slug == category.Slug) is { Id: > 0 } known)
            {
                yield return ($"{site.Folder}?cat={known.Id}", to, any);
            }
        }

        foreach (var tag in posts.SelectMany(it => it.Tags).DistinctBy(it => it.Slug))
        {
            foreach (var first in tags)
            {
                yield return (
                    $"{site.Folder}/{first}/{tag.Slug}",
                    News(site.Owner, ImportedSite.TagOf(tag)),
                    News(null, ImportedSite.TagOf(tag))
                );
            }
        }

        foreach (
            var day in posts
                .Select(it => it.Published)
                .OfType<DateTimeOffset>()
                .Select(Oslo.DayOf)
                .DistinctBy(it => (it.Year, it.Month))
        )
        {
            yield return (
                $"{site.Folder}/{day:yyyy'/'MM}",
                News(site.Owner, null, $"maned={day:yyyy-MM}"),
                News(centre: null, tag: null, $"maned={day:yyyy-MM}")
            );
            yield return (
                $"{site.Folder}/{day:yyyy}",
                News(site.Owner, null, $"ar={day:yyyy}"),
                News(centre: null, tag: null, $"ar={day:yyyy}")
            );
        }

        yield return ($"{site.Folder}/author", News(site.Owner, null), News(centre: null, tag: null));
        foreach (var feed in new[] { "/feed", "/comments/feed" })
        {
            yield return ($"{site.Folder}{feed}", Feed(site.Owner), Feed(null));
        }
    }

    /// <summary>The path of a category, alone and below those above it.</summary>
    private static IEnumerable<string> PathsOf(string slug, WordPressExport export)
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

    private static string News(OrganisationId? centre, string? tag, string? time = null)
    {
        string?[] query =
        [
            centre is { } id ? $"senter={id}" : null,
            tag is null ? null : $"merke={Uri.EscapeDataString(tag)}",
            time,
        ];
        return $"/nyheter?{string.Join('&', query.OfType<string>())}".TrimEnd('?');
    }

    private static string Feed(OrganisationId? centre) =>
        centre is { } id ? $"/feeds/centres/{id}.rss" : "/feeds/all.rss";
}
