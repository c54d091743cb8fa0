using NetworkBackend.Activities;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Activities;
using NetworkBackend.Web.Desk.Activities;
using NetworkBackend.Web.Desk.Activities.Evaluations;
using NetworkBackend.Web.Desk.ExternalCalendars;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings;
using NetworkBackend.Web.Desk.Offerings.Importing;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Agendas;

/// <summary>The model of the list of what a centre has on.</summary>
/// <param name="WeeklyOfferings">What it has every week; null on later pages.</param>
/// <param name="UpcomingActivities">Upcoming and ongoing activities, soonest first.</param>
/// <param name="PastActivities">Past activities, latest first.</param>
/// <param name="NextPageUrl">The URL of the next page, if there is one.</param>
public sealed record OwnAgenda(
    OfferingDays? WeeklyOfferings,
    ImmutableArray<ActivityView> UpcomingActivities,
    ImmutableArray<ActivityView> PastActivities,
    string? NextPageUrl
);

/// <summary>One list of a centre's activities and offerings, at the addresses of both.</summary>
internal sealed class AgendaPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private const int PageSize = 50;

    public static DeskMenuEntry MenuEntryForServiceEvaluation { get; } =
        new(7, links => links.ServiceEvaluation, at => at.Words.UsersEvaluate)
        {
            Part = MenuPart.More,
            IsVisibleTo = at => at.IsCentre && at.MayEdit,
        };

    public static DeskMenuEntry MenuEntry { get; } =
        new(3, links => links.Activities, at => at.Words.WhatIsOn)
        {
            HelpTopics = words => [.. words.HelpWithActivities, .. words.HelpWithOfferings],
            Icon = DeskIcon.Date,
            Subpages = [ImportPages.MenuEntry, ExternalCalendarPages.MenuEntry, MenuEntryForServiceEvaluation],
        };

    public static DeskMenuEntry MenuEntryForMembers { get; } =
        MenuEntry with
        {
            HelpTopics = words => words.HelpWithActivities,
            IsVisibleTo = at => at.IsMember,
        };

    public ImmutableArray<DeskPage> Pages =>
        [
            new("activitiesPage", "GET", DeskLinks.Routes.Activities, Role.Reader, ShowAgenda),
            new("offeringsPage", "GET", DeskLinks.Routes.Offerings, Role.Reader, ShowAgenda),
            new("mentionsPage", "GET", DeskLinks.Routes.Mentions, Role.Reader, ShowMentions),
            new("answerMention", "POST", DeskLinks.Routes.Mentions, Role.Editor, AnswerMention)
            {
                ButtonName = "svar",
                AllowedButtonValues = MentionButtons.All,
            },
        ];

    private async Task<DeskResponse> ShowMentions(DeskRequest request, CancellationToken cancellation)
    {
        var mentions = await grains.PartnerConsent.List(request.By, request.Organisation, state: null, cancellation);
        return await renderer.RenderDeskPage<MentionsPage>(request.Context, mentions);
    }

    private async Task<DeskResponse> AnswerMention(DeskRequest request, CancellationToken cancellation)
    {
        var answer = request.ReadText("svar");
        if (answer is not (MentionButtons.Accept or MentionButtons.Decline or MentionButtons.Acknowledge))
        {
            return DeskResponse.Redirect(request.Path);
        }

        var command = request.CreateCommand();
        var key = request.ReadText("om");
        var refusal =
            answer != MentionButtons.Decline && request.ReadNumber("sett") is { } seen
                ? await grains.PartnerConsent.GiveConsent(command, request.Organisation, key, seen, cancellation)
                : await grains.PartnerConsent.AnswerConsentRequest(
                    command,
                    request.Organisation,
                    key,
                    agrees: answer != MentionButtons.Decline,
                    cancellation
                );
        return refusal switch
        {
            null when answer == MentionButtons.Acknowledge => DeskResponse.Redirect(request.Context.HomePath),
            null => DeskResponse.Redirect(
                request.Path,
                answer == MentionButtons.Accept ? SharedMessages.Accepted : SharedMessages.Declined
            ),
            { Kind: RefusalKind.Stale } => await ShowMentions(
                request.WithError(request.Context.Words.ChangedWhileReading),
                cancellation
            ),
            _ => await ShowMentions(request.WithError(refusal), cancellation),
        };
    }

    private async Task<DeskResponse> ShowAgenda(DeskRequest request, CancellationToken cancellation)
    {
        var by = request.By;
        var centre = request.Organisation;
        var pastCutoff = request.Context.Site.Now.AddHours(-12);
        var before = PageQuery.ParseCursor<ActivityId>(request.Query["eldre"]) is var (dated, id)
            ? new ActivityCursor(dated, id)
            : null;
        ActivityFilter upcomingFilter = new(centre, Network: null, Kind: null, State: null, pastCutoff, To: null)
        {
            IsSoonestFirst = true,
        };
        ImmutableArray<ActivityView> coming = before is not null
            ? []
            : await PaginatedLists.ReadAll<ActivityView>(
                (last, limit) =>
                    grains.ActivityQueries.List(
                        by,
                        upcomingFilter,
                        last is null ? null : new(last.Dated, last.Id),
                        limit,
                        cancellation
                    )
            );
        var offerings = before is not null
            ? null
            : await grains.OfferingQueries.ListWithDates(
                by,
                centre,
                request.Context.Site.Now,
                OfferingEditPages.DaysAhead,
                OfferingEditPages.MaxDates,
                cancellation
            );
        var past = await grains.ActivityQueries.List(
            by,
            new ActivityFilter(centre, Network: null, Kind: null, State: null, From: null, pastCutoff),
            before,
            PageSize + 1,
            cancellation
        );
        var nextPageUrl =
            past.Length > PageSize
                ? $"{request.Path}?eldre={past[PageSize - 1].Dated.UtcTicks}_{past[PageSize - 1].Id}"
                : null;

        // A course that has begun is still on.
        var byIsOn = past.Take(PageSize).ToLookup(it => it.Ends > pastCutoff);
        return await renderer.RenderDeskPage<OwnAgendaPage>(
            request.Context,
            new OwnAgenda(offerings, [.. byIsOn[true], .. coming], [.. byIsOn[false]], nextPageUrl)
        );
    }
}
