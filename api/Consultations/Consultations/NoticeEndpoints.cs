using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Centres;
using NetworkBackend.Consultations;
using NetworkBackend.Sources;
using NetworkBackend.Updates;
using NetworkBackend.Webhooks;

namespace NetworkBackend.Api.Consultations;

/// <summary>A notification to a centre.</summary>
/// <param name="Seq">Its position in the event log.</param>
/// <param name="Type">The type of event.</param>
/// <param name="Consultation">The consultation, also for events of its response; otherwise null.</param>
/// <param name="Activity">The activity; otherwise null.</param>
/// <param name="At">The time of the event.</param>
/// <param name="Sections">The sections concerned; empty for the whole response.</param>
/// <param name="Source">The source; otherwise null.</param>
/// <param name="Update">The update imported from the source; null for events of the source itself.</param>
/// <param name="Webhook">The webhook; otherwise null.</param>
internal sealed record NoticeResponse(
    long Seq,
    string Type,
    ConsultationId? Consultation,
    ActivityId? Activity,
    DateTimeOffset At,
    ImmutableArray<int> Sections,
    SourceId? Source,
    UpdateId? Update,
    WebhookId? Webhook
)
{
    public static NoticeResponse From(CentreNotice notice) =>
        new(
            Seq: notice.Seq,
            Type: notice.Type,
            Consultation: notice.Consultation,
            Activity: notice.Activity,
            At: notice.At,
            Sections: notice.Sections,
            Source: notice.Source,
            Update: notice.Update,
            Webhook: notice.Webhook
        );
}

internal sealed class NoticeEndpoints : IEndpoints
{
    public static void Map(ApiRoutes routes) =>
        routes
            .V1.MapGroup("/centres")
            .InChapter(ConsultationEndpoints.Chapter)
            .MapMethods("/{id}/notices", Endpoints.GetAndHeadMethods, List)
            .WithOperation(ConsultationOperations.ListNotices);

    private static async Task<ApiResult<ListResponse<NoticeResponse>>> List(
        OrganisationId id,
        Page page,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var (after, isWrong) = ParseCursor(page.After);
        if (isWrong)
        {
            return GatewayProblems.CursorInvalid;
        }

        var outcome = await grains.CentreQueries.ListNotices(caller, id, after, page.Fetch, cancellation);
        return outcome.Succeeded
            ? page.ToListResponse(outcome.Value, CursorKeyOf, NoticeResponse.From)
            : outcome.Refusal.ToProblem();
    }

    private static string CursorKeyOf(CentreNotice notice) =>
        string.Create(CultureInfo.InvariantCulture, $"{notice.Seq} {notice.Type}");

    private static (NoticeCursor? After, bool IsWrong) ParseCursor(string? key) =>
        key?.Split(' ') switch
        {
            null => (null, false),
            [var seq, var type]
                when long.TryParse(seq, NumberStyles.None, CultureInfo.InvariantCulture, out var number) => (
                new(number, type),
                false
            ),
            _ => (null, true),
        };
}
