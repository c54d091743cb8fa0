using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api;

/// <summary>The order of the API reference. A test fails for a chapter that is in no group.</summary>
internal static class ApiReferenceChapterGroups
{
    public static ImmutableArray<TagGroup> All { get; } =
    [
        new("Directory", "Centres", "Networks", "Members", "Persons", "Topics", "Pages", "Search"),
        new("News", "Updates", "External updates", "Feeds", "Feed files", "Pictures", "Files", "Sources", "WebSub"),
        new("Consultations", "Consultations"),
        new("Activities", "Agenda", "Offerings", "Activities", "Calendars", "Proceedings", "Evaluations", "Evidence"),
        new("Operations", "Keys", "Changes", "Webhooks", "Streams", "Audit", "Status", "Health"),
    ];
}
