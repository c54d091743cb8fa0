using System.Globalization;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;

namespace NetworkBackend.ApiClient;

/// <summary>The filters of a list. An item has to match every property, and any of its values.</summary>
public sealed record Selection
{
    public IReadOnlyList<string> Centre { get; init; } = [];
    public IReadOnlyList<string> Member { get; init; } = [];
    public IReadOnlyList<string> Network { get; init; } = [];
    public IReadOnlyList<string> Region { get; init; } = [];
    public IReadOnlyList<string> Topic { get; init; } = [];
    public IReadOnlyList<string> Tag { get; init; } = [];
    public IReadOnlyList<string> Kind { get; init; } = [];

    /// <summary>In the agenda, where it happens; otherwise where its centres are.</summary>
    public IReadOnlyList<string> County { get; init; } = [];

    /// <summary>
    /// Offerings and materials for <c>users</c>, <c>relatives</c>, <c>young-people</c> or <c>staff</c>.
    /// </summary>
    public IReadOnlyList<string> ForWhom { get; init; } = [];

    /// <summary>Only in the agenda: how people take part, such as <c>walk-in</c>.</summary>
    public IReadOnlyList<string> Join { get; init; } = [];

    /// <summary>Only in the agenda: true for what people can join from home, false for what has a venue.</summary>
    public bool? Online { get; init; }

    /// <summary>Only in feeds of news: false leaves out the announcements of activities.</summary>
    public bool? WithActivities { get; init; }

    /// <summary>Only for the URL of the agenda's feed files: also offerings without times.</summary>
    public bool? AnyTime { get; init; }

    /// <summary>Only for the URL of feed files: one item instead of none.</summary>
    public bool? Placeholder { get; init; }

    /// <summary>Within 60 km of this town or postcode, or of several municipalities with commas between them.</summary>
    public string? Place { get; init; }

    /// <summary>Kilometres around <see cref="Place"/>, instead of 60.</summary>
    public int? Radius { get; init; }

    /// <summary>Only in the agenda, instead of <see cref="To"/>: so many days. Feeds then list every date.</summary>
    public int? Days { get; init; }

    /// <summary>Words to search for.</summary>
    public string? Q { get; init; }

    public DateOrTime? From { get; init; }
    public DateOrTime? To { get; init; }

    /// <summary>The language of the texts, where they have it.</summary>
    public string? Lang { get; init; }

    /// <summary>The size of each page. To get fewer items, use <c>Take</c>.</summary>
    public int? Limit { get; init; }

    /// <summary>Tags and regions can contain commas, so they are repeated instead of joined.</summary>
    internal string AddTo(string path) =>
        QueryHelpers.AddQueryString(
            path,
            new Dictionary<string, StringValues>
            {
                ["centre"] = Joined(Centre),
                ["network"] = Joined(Network),
                ["region"] = Region.ToArray(),
                ["topic"] = Joined(Topic),
                ["tag"] = Tag.ToArray(),
                ["kind"] = Joined(Kind),
                ["member"] = Joined(Member),
                ["county"] = Joined(County),
                ["forWhom"] = Joined(ForWhom),
                ["join"] = Joined(Join),
                ["online"] = Flag(Online),
                ["withActivities"] = Flag(WithActivities),
                ["anyTime"] = Flag(AnyTime),
                ["placeholder"] = Flag(Placeholder),
                ["place"] = Place,
                ["radius"] = Radius?.ToString(CultureInfo.InvariantCulture),
                ["days"] = Days?.ToString(CultureInfo.InvariantCulture),
                ["q"] = Q,
                ["from"] = From?.Text,
                ["to"] = To?.Text,
                ["lang"] = Lang,
                ["limit"] = Limit?.ToString(CultureInfo.InvariantCulture),
            }
        );

    private static string? Flag(bool? value) => value?.ToString().ToLowerInvariant();

    private static string? Joined(IReadOnlyList<string> values) => values.Count == 0 ? null : string.Join(',', values);
}

/// <summary>
/// One end of a period: a <see cref="DateOnly"/> in Norway, which is included, or a <see cref="DateTimeOffset"/>.
/// </summary>
public sealed record DateOrTime(string Text)
{
    public static implicit operator DateOrTime(DateOnly date) => new(date.ToString("O", CultureInfo.InvariantCulture));

    public static implicit operator DateOrTime(DateTimeOffset time) =>
        new(time.ToString("O", CultureInfo.InvariantCulture));
}
