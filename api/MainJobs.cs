using NetworkBackend.Api.Activities;
using NetworkBackend.Api.Agendas;
using NetworkBackend.Api.Agendas.Reconciling;
using NetworkBackend.Api.Centres;
using NetworkBackend.Api.Changes;
using NetworkBackend.Api.Consultations;
using NetworkBackend.Api.Feeds;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Selections;
using NetworkBackend.Api.Statistics;
using NetworkBackend.Api.Updates;
using NetworkBackend.Api.Webhooks;

namespace NetworkBackend.Api;

/// <summary>
/// The few requests that a newcomer needs. <c>MainJobExamples</c> in the integration tests records the examples of the
/// steps that have no path or body here.
/// </summary>
internal static class MainJobs
{
    public static IReadOnlyList<MainJob> All { get; } =
    [ShowNewsAndActivities, PublishJointNews, SendYourProgramme, SignPeopleUp, KeepACopy, AnswerAConsultation];

    private static MainJob ShowNewsAndActivities =>
        new(
            "Show news and activities",
            "/docs/manual/partners/embed",
            [
                new(
                    CentreOperations.ListCentres,
                    "List the centres with their ids and names. News and the agenda have only the ids."
                )
                {
                    Path = "/v1/centres?limit=100",
                },
                new(FeedOperations.GetFeed, "List the news from centres near a town or municipality.")
                {
                    Path = "/v1/feeds/all?place=Hamar",
                },
                new(
                    AgendaOperations.ListAgenda,
                    "List what is on there in the next seven days. Show each item's `state`."
                )
                {
                    Path = "/v1/agenda?place=Hamar",
                },
                new(SelectionOperations.GetAgendaCalendar, "Subscribe to the same selection as a calendar.")
                {
                    Path = "/calendars/agenda.ics?place=Hamar",
                },
                new(ActivityOperations.ListActivities, "List a year's activities. Each has its attendance in `pools`.")
                {
                    Path = "/v1/activities?from=2026-01-01&to=2026-12-31",
                },
                new(StatisticsOperations.GetAttendance, "Get a centre's statistics of attendance for a year.")
                {
                    Path = "/v1/evidence/attendance?centre=sagatun&year=2026",
                },
            ]
        )
        {
            Advice = """
                These requests need no key, and also work from a browser. Follow `next` for the rest of a list. `place`
                takes a name or a postcode, but no municipality number, and selects everything within `radius`, by default 60 km.

                The statistics leave out weekly offerings, and count a joint activity for each organiser. For a total of
                several centres, add up `attended` in the activities' `pools` instead.
                """,
        };

    private static MainJob PublishJointNews =>
        new(
            "Publish joint news",
            "/docs/manual/api/quickstart",
            [
                new(UpdateOperations.DraftUpdate, "Publish an update, and invite another centre to co-publish it."),
                new(UpdateOperations.AnswerInvitation, "The invited centre accepts, at the desk or with its own key.")
                {
                    IsByInvitedCentre = true,
                },
                new(UpdateOperations.PutUpdateText, "Correct the text. The other centre remains a co-publisher."),
            ]
        )
        {
            Advice = "If the news is already on your website, [mirror its posts](/docs/manual/api/mirror) instead.",
        };

    private static MainJob SendYourProgramme =>
        new(
            "Send your programme",
            "/docs/manual/api/programme",
            [
                new(
                    ExternalProgrammeOperations.PutOffering,
                    "Send a weekly group under your own id, as often as you like."
                ),
                new(ExternalProgrammeOperations.PutActivity, "Send an event in the same way."),
                new(ExternalProgrammeOperations.ListActivities, "List the coming events that you have sent.")
                {
                    Path = "/v1/external-activities/sagatun",
                },
                new(ExternalProgrammeOperations.DeleteActivity, "Cancel one that your system no longer has."),
            ]
        )
        {
            Advice = "Only the fields that you change are applied, so staff's own edits and cancellations stay.",
        };

    private static MainJob SignPeopleUp =>
        new(
            "Sign people up",
            "/docs/manual/api/activities#walk-through",
            [
                new(
                    ActivityOperations.ProposeActivity,
                    "Publish an activity that is open for registration, and invite another centre to co-organise it."
                ),
                new(ActivityOperations.AcceptActivity, "The invited centre accepts, at the desk or with its own key.")
                {
                    IsByInvitedCentre = true,
                },
                new(ActivityOperations.Register, "Sign up a participant."),
                new(ActivityOperations.ListRegistrations, "List the participants, including those from the site.")
                {
                    Path = "/v1/activities/act-k3v9x2m7q4w8/registrations",
                },
                new(ActivityOperations.ReshapeActivity, "Move the activity to another day. Its participants stay."),
            ]
        )
        {
            Advice = """
                If staff manage the activity at the desk, you need only steps 3 and 4.
                [Recording attendance](/docs/attendance#attendActivity) needs the purpose of step 1.
                """,
        };

    private static MainJob KeepACopy =>
        new(
            "Keep a copy",
            "/docs/manual/api/changes",
            [
                new(ChangeOperations.ListExportParts, "Download all public data once, in the parts that this lists.")
                {
                    Path = "/v1/export",
                },
                new(ChangeOperations.ListChanges, "Read what has changed. Begin at the URL in the export's `changes`.")
                {
                    Path = "/v1/changes",
                },
                new(WebhookOperations.RegisterWebhook, "Have your server called when something changes.")
                {
                    Body = """
                    { "url": "https://example.org/hook", "types": ["activity.changed", "registration.changed"] }
                    """,
                },
            ]
        )
        {
            Advice = """
                Participants are in neither the export nor the change log. To keep a list of them, use these two types
                of event, and follow [the rule for registrations](/docs/manual/api/changes#registrations). To hear
                of a move or a cancellation, also subscribe to `activity.reshaped`.
                """,
        };

    private static MainJob AnswerAConsultation =>
        new(
            "Answer a consultation together",
            "/docs/manual/api/consultations#walk-through",
            [
                new(ConsultationOperations.ListConsultations, "See whether the hearing is already registered.")
                {
                    Path = "/v1/consultations",
                },
                new(ConsultationOperations.DiscoverConsultation, "Register the consultation."),
                new(ConsultationOperations.BeginResponse, "Send your draft, which asks both centres to sign it."),
                new(
                    ConsultationOperations.SubmitResponse,
                    "Wait until the centres' leaders have signed at the desk, because a program's key cannot sign. "
                        + "Then submit the response, which makes its letter."
                ),
                new(ConsultationOperations.GetSubmittedFile, "Download the letter, and send it to the authority.")
                {
                    OutputFile = "svar.docx",
                    NeedsKey = true,
                },
                new(ConsultationOperations.ChangeSubmission, "Mark the letter as sent, which publishes it."),
            ]
        )
        {
            Advice = "To discuss a draft before anybody signs it, ask for [feedback](/docs/feedback).",
        };
}
