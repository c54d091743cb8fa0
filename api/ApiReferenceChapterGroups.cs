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
        new(
            "Activities",
            "Agenda",
            "Offerings",
            "External programme",
            "Activities",
            "Calendars",
            "Proceedings",
            "Evaluations",
            "Evidence"
        ),
        new("Operations", "Keys", "Changes", "Webhooks", "Streams", "Audit", "Status", "Health"),
    ];

    /// <summary>The subjects that are split off the long chapters, in the order of the menu.</summary>
    public static ImmutableArray<ChapterPart> Parts { get; } =
    [
        new("Consultations", "Sections", "The text of a joint response, and its versions.", "/sections"),
        new(
            "Consultations",
            "Feedback",
            "Comments on a joint response, and suggested changes to its text (amendments).",
            "/comments",
            "/amendments",
            "/reply-by",
            "/nothing-to-add"
        ),
        new(
            "Consultations",
            "Signing",
            "The centres' verdicts on a joint response, and the check for personal data.",
            "/signing",
            "/reopen",
            "/verdicts",
            "/findings"
        ),
        new(
            "Consultations",
            "Submissions",
            "The finished letter: its files, its submission and its outcome.",
            "/export.",
            "/submit",
            "/submission",
            "/responses"
        ),
        new(
            "Activities",
            "Registrations",
            "The participants of an activity, their seats and the waiting list.",
            "/registrations",
            "/waitlist"
        ),
        new(
            "Activities",
            "Attendance",
            "The record of who came to an activity, and certificates.",
            "/attend",
            "/door-link",
            "/certificate"
        ),
    ];
}
