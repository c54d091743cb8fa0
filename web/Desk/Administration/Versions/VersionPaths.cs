using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Versions;

/// <summary>The addresses of earlier versions.</summary>
internal static class VersionPaths
{
    /// <summary>The part of the path after the organisation. It has no page of its own.</summary>
    public const string Segment = "versjoner";

    extension(DeskLinks links)
    {
        public HistoryLinks History(string kind, string id, string part) =>
            new($"{links.HomePath}/{Segment}/{kind}/{id}/{part}");
    }
}

/// <summary>The list of a text's versions, and the page of each.</summary>
public sealed record HistoryLinks(string Path) : DeskAddress(Path)
{
    public static HistoryLinks Route { get; } = DeskLinks.Routes.History("{slag}", "{id}", "{del}");

    public string Version(object number) => $"{Path}/{number}";
}
