using Microsoft.AspNetCore.Http;
using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Activities.Schedules;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities.Editing;

/// <summary>Says what holds after the form of an activity is saved. Its address has only keys and numbers.</summary>
internal static class ActivitySaveFeedback
{
    /// <summary>The query parameter with the organisation that the message is about.</summary>
    public const string Organisation = "gjelder";

    private const string Mails = "eposter",
        Calls = "ringes",
        Erased = "slettet",
        HeadingLeftOut = "uten-overskrift";

    /// <param name="request">The form that was saved.</param>
    /// <param name="savedActivity">The grain's answer.</param>
    /// <param name="affected">The participants in that answer; null for none.</param>
    /// <param name="showsList">True to go to the list of participants instead of the activity's page.</param>
    public static DeskResponse RedirectAfterSaving(
        DeskRequest request,
        ActivityView savedActivity,
        AffectedPeople? affected = null,
        bool showsList = false
    )
    {
        var query = affected is null ? QueryString.Empty : QueryWithCounts(affected);

        if (request.ErasesEarlierVersions)
        {
            query = query.Add(Erased, "ja");
        }

        if (ProgrammeParser.BeginsWithHeading(request.SubmittedFields["program"].ToString()))
        {
            query = query.Add(HeadingLeftOut, "ja");
        }

        var activity = request.Context.Links.Activity(savedActivity.Id);
        var page = showsList ? activity.AttendanceList : activity.Path;
        var message = SuccessMessageFor(request, savedActivity);
        var redirect = DeskResponse.Redirect($"{page}{query}", message);
        return FindCancelledDays(request, savedActivity, message) is { } days
            ? redirect.WithShareOffer(days.First, days.Last, savedActivity.Id.Value)
            : redirect;
    }

    public static QueryString QueryWithCounts(AffectedPeople affected) =>
        QueryString.Create(Mails, $"{affected.MailCount}").Add(Calls, $"{affected.CallCount}");

    /// <summary>Completes the success message of the page that <see cref="RedirectAfterSaving"/> leads to.</summary>
    public static DeskRequest WithFullSuccessMessage(DeskRequest request)
    {
        if (request.Context.SuccessMessage is not { } done)
        {
            return request;
        }

        var names = request.Context.Site.OrganisationNames;
        if (OrganisationId.TryFrom(request.Query[Organisation], out var other) && names.ContainsKey(other))
        {
            done = $"{request.Context.Site.NameOf(other)}: {done}";
        }

        var words = request.Context.Words;
        var erased = request.Query.ContainsKey(Erased) ? words.EarlierContentIsErased : "";
        var heading = request.Query.ContainsKey(HeadingLeftOut) ? words.ProgrammeHeadingLeftOut : "";
        string[] sentences = [done, words.MailAndCallCountsText(Number(Mails), Number(Calls)), erased, heading];
        return request with
        {
            Context = request.Context with { SuccessMessage = string.Join(' ', sentences.Where(it => it.Length > 0)) },
        };

        int Number(string name) => int.TryParse(request.Query[name], out var number) ? number : 0;
    }

    /// <summary>The coming days that the form has cancelled; null for none.</summary>
    private static DayRange? FindCancelledDays(DeskRequest request, ActivityView activity, DeskMessage message)
    {
        if (message == ActivityMessages.DayCancelled)
        {
            return DayRange.Parse(request.ReadLine(ScheduleFields.Cancelled));
        }

        var isOff = message == ActivityMessages.Cancelled || message == ActivityMessages.Postponed;
        if (!isOff || activity is not { IsUnlisted: false, Starts: { } starts })
        {
            return null;
        }

        var coming = activity
            .CourseDays.Select(it => it.Day)
            .DefaultIfEmpty(DateOnly.FromDateTime(NorwegianDates.ToLocal(starts)))
            .Where(it => it >= request.Context.Site.Today)
            .ToArray();
        return coming.Length == 0 ? null : new(coming[0], coming[^1]);
    }

    private static DeskMessage SuccessMessageFor(DeskRequest request, ActivityView savedActivity)
    {
        var day = HoursForm.ParseDate(request.ReadLine(ScheduleFields.Cancelled));
        return (savedActivity.State, request.PressedButton) switch
        {
            (ActivityState.Cancelled, ActivityButtons.Cancel) => ActivityMessages.Cancelled,
            (ActivityState.Postponed, ActivityButtons.Postpone) => ActivityMessages.Postponed,
            (ActivityState.Cancelled or ActivityState.Postponed, _) => ActivityMessages.ChangesSaved,
            (_, ActivityButtons.Cancel) when day is not null && !savedActivity.Days.Contains(day.Value) =>
                ActivityMessages.DayCancelled,
            (_, ActivityButtons.Postpone) => ActivityMessages.Rescheduled,
            (_, ActivityButtons.Resume) => ActivityMessages.Resumed,
            _ when ActivityForm.IsPublishRequest(request) => ActivityMessages.Published,
            (ActivityState.Proposed, _) => ActivityMessages.DraftSaved,
            _ => ActivityMessages.ChangesSaved,
        };
    }
}
