using NetworkBackend.Feeds;

namespace NetworkBackend.Selections;

/// <summary>
/// A list that partners can select from: a public feed of news, the agenda, open consultations, or submitted responses.
/// </summary>
/// <param name="Name">Its name in the addresses of feed files, as in <c>/feeds/{name}.rss</c>.</param>
/// <param name="Rules">What applies to it.</param>
/// <param name="Feed">The feed; null for a list that is not news.</param>
public sealed record PublicList(string Name, SelectionRules Rules, FeedId? Feed = null)
{
    /// <summary>What is on.</summary>
    public static PublicList Agenda { get; } = new("activities", SelectionRules.Agenda);

    /// <summary>The submitted responses.</summary>
    public static PublicList Responses { get; } = new("responses", SelectionRules.Responses);

    /// <summary>The consultations that are not closed.</summary>
    public static PublicList Consultations { get; } = new("consultations", SelectionRules.Consultations);

    /// <summary>Returns the list of a feed.</summary>
    public static PublicList Of(FeedId feed) => new(feed.Value, SelectionRules.News, feed);

    /// <summary>Returns the list with a name; null if no public list can have it.</summary>
    public static PublicList? Named(string name) =>
        name switch
        {
            "activities" => Agenda,
            "consultations" => Consultations,
            "responses" => Responses,
            _ => FeedId.TryFrom(name, out var feed) && feed.MembersOf is null ? Of(feed) : null,
        };

    /// <summary>Returns the list at a path, in any of its formats; null if there is none.</summary>
    public static PublicList? At(string path) =>
        path.Split('.') switch
        {
            ["/v1/agenda"] or ["/calendars/agenda", "ics"] => Agenda,
            ["/calendars/consultations", "ics"] => Consultations,
            ["/v1/responses"] => Responses,
            [var json] => FindInFolder("/v1/feeds/", json),
            [var file, "rss" or "atom" or "json" or "html"] => FindInFolder("/feeds/", file),
            _ => null,
        };

    private static PublicList? FindInFolder(string folder, string path) =>
        path.StartsWith(folder, StringComparison.Ordinal) ? Named(path[folder.Length..]) : null;
}
