using NetworkBackend.Api.Activities;
using NetworkBackend.Api.Agendas;
using NetworkBackend.Api.Agendas.Reconciling;
using NetworkBackend.Api.Centres;
using NetworkBackend.Api.Feeds;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Members;
using NetworkBackend.Api.Networks;
using NetworkBackend.Api.Offerings;
using NetworkBackend.Api.OpeningHours;
using NetworkBackend.Api.Pages;
using NetworkBackend.Api.Selections;
using NetworkBackend.Api.Updates;

namespace NetworkBackend.Api;

/// <summary>
/// Says which of two similar operations to use, and where resources differ although a reader expects them to agree.
/// </summary>
internal static class OverlapApiRules
{
    public static ApiRule PutOrPatch =>
        new(
            [
                CentreOperations.PutCentre,
                OpeningHoursOperations.PutHours,
                NetworkOperations.PutNetwork,
                MemberOperations.PutMember,
                PageOperations.PutPage,
                OfferingOperations.ChangeOffering,
            ],
            """
            **Which to use.** To change a resource that exists, prefer `PATCH` on the same path, which takes only the
            fields that change.
            """
        );

    public static ApiRule TakingBackAnInvitationToOrganise =>
        new(
            [ActivityOperations.UninviteOrganiser],
            """
            **Which to use.** Prefer [`POST …/remove`](/docs/activities#removeOrganiser), which also takes an invitation
            back. Use this request only if an organiser that has just accepted should stay. For an update, the same step
            is [a `DELETE`](/docs/updates#takeBackInvitation).
            """
        );

    public static ApiRule TakingBackAnInvitationToCoPublish =>
        new(
            [UpdateOperations.TakeBackInvitation],
            """
            **Which to use.** Prefer [`POST …/remove`](/docs/updates#removeCoPublisher), which also takes an invitation
            back. Use this request only if a centre that has just accepted should stay. For an activity, the same step
            is [a `POST`](/docs/activities#uninviteOrganiser).
            """
        );

    public static ApiRule PublicReasons =>
        new(
            [
                ActivityOperations.ChangeActivity,
                ActivityOperations.ReshapeActivity,
                ExternalProgrammeOperations.PutActivity,
                ExternalProgrammeOperations.PutOffering,
                OfferingOperations.CreateOffering,
                OfferingOperations.ChangeOffering,
                OfferingOperations.PatchOffering,
                OfferingOperations.PutOfferingDate,
                OpeningHoursOperations.PutHours,
                OpeningHoursOperations.PatchHours,
                ClosingOperations.CloseDays,
            ],
            """
            **Reasons.** A new `reason` is [public](/docs/manual/api/conventions#public-reasons) only with
            `reasonIsPublic: true`. Otherwise everybody reads a general sentence, and the change still applies. A stored
            reason that you send back without the flag stays.
            """
        );

    public static ApiRule DatesOfOfferings =>
        new(
            [OfferingOperations.ListOfferingDates],
            """
            **Which to use.** Prefer [`GET /v1/agenda`](/docs/agenda#listAgenda), which has these dates and those of
            activities.
            """
        );

    public static ApiRule FiltersThatOnlyTheAgendaTakes =>
        new(
            [ActivityOperations.ListActivities, OfferingOperations.ListOfferings],
            """
            **Which to use.** To show what is on, use [`GET /v1/agenda`](/docs/agenda#listAgenda). It takes `place`,
            `county` and `q`, which this list refuses.
            """
        );

    public static ApiRule PagesAsPaths =>
        new(
            [ActivityOperations.ListActivities, FeedOperations.GetFeed],
            """
            `page` is a path here, so put the server's address before it. In the agenda, it is a full URL.
            """
        );

    public static ApiRule PagesAsUrls =>
        new(
            [AgendaOperations.ListAgenda, SelectionOperations.ListResponses],
            """
            `page` is a full URL here. In updates, feeds and activities, it is a path. Offerings have no `page`.
            """
        );

    public static ApiRule PlacesAndCentresInTheAgenda =>
        new(
            [AgendaOperations.ListAgenda],
            """
            An item's `place` is an object, whereas an activity's is a text. `centres` has only ids: take the names from
            [`GET /v1/centres`](/docs/centres#listCentres). The parameter `place` reads four digits as a postcode, and
            never as a municipality number.
            """
        );
}
