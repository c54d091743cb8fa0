using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Activities.Locations;
using NetworkBackend.Web.Desk.Activities.Schedules;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Editing;

/// <summary>The model of the question whether something unusual is meant.</summary>
/// <param name="CanSkipHolidays">True if leaving out the holidays is an answer.</param>
public sealed record UnusualInputQuestion(string WarningText, bool CanSkipHolidays);

/// <summary>
/// What is missing or contradictory in the form of an activity. A draft may be incomplete,
/// and a public activity is asked only about what the form changes.
/// </summary>
internal sealed class ActivityFormValidator(SubmittedActivityForm submitted)
{
    /// <summary>True if a new course can leave out the holidays that it is asked about.</summary>
    public bool CanSkipHolidays => submitted.StoredActivity is null && HolidaysAmongComputedDates.Length > 0;

    private DeskRequest Request => submitted.Request;

    private DeskWords Words => Request.Context.Words;

    private bool IsPublishing => submitted.IsDraft && Request.PressedButton == ActivityButtons.Publish;

    private bool RemovesSignUpWithParticipants =>
        ChangesInputOfPublishedActivity("adgang")
        && submitted.StoredActivity
            is { Profile.Access: OfferingAccess.SignUp, State: ActivityState.Open or ActivityState.Full }
        && submitted.StoredActivity.Pools.Any(it => it.Taken + it.Offered + it.Waiting > 0);

    /// <summary>Only among dates that nobody has typed: a party on 17 May is meant.</summary>
    private string[] HolidaysAmongComputedDates
    {
        get
        {
            var computed = submitted.StoredActivity is null
                ? CourseDates.FollowingWeeklyDates(Request)
                : submitted.Schedule.CourseDayFields?.AutomaticallyComputedDates(IsPublishing) ?? [];
            return
            [
                .. computed
                    .Where(CourseDates.IsHolidayOrEve)
                    .Select(it => CourseDates.DescribeDayWithHoliday(it, Request.Context.Site)),
            ];
        }
    }

    public async Task<PlaceDoubt> FindPlaceProblem(CancellationToken cancellation)
    {
        var isDue =
            ActivityForm.IsPublishRequest(Request)
            || ChangesInputOfPublishedActivity(LocationField.Name)
            || ChangesInputOfPublishedActivity("sted");
        if (!isDue || submitted.Format == ActivityFormat.Digital || LocationField.Read(Request) is not { } location)
        {
            return PlaceDoubt.None;
        }

        return await Request.Context.Grains.AgendaQueries.GetPlaceWarning(
            location,
            submitted.Profile.Place,
            cancellation
        );
    }

    /// <summary>What staff have to correct, in the order of the form; empty for nothing.</summary>
    public string DescribeErrors(PlaceDoubt place)
    {
        string?[] all = [TimeError(), PlaceError(place), AccessError(), DeadlineError(), ProgrammeError()];
        return string.Join(' ', all.OfType<string>());
    }

    /// <summary>What is unusual, but may be meant; empty for nothing.</summary>
    public string DescribeWarnings(PlaceDoubt place)
    {
        string?[] all =
        [
            IsPublishing && submitted.StartsInPast ? Words.TimeIsOver : null,
            HolidaysAmongComputedDates.Length > 0
                ? Words.MeetsOnHolidaysWarning(Words.JoinWithAnd([.. HolidaysAmongComputedDates]))
                : null,
            place == PlaceDoubt.UnknownTown ? Words.UnknownTownWarning(submitted.Profile.Place!) : null,
            RemovesSignUpWithParticipants ? Words.SignUpStaysOpen : null,
        ];
        return string.Join(' ', all.OfType<string>());
    }

    private bool ChangesInputOfPublishedActivity(string input) => !submitted.IsDraft && submitted.IsInputChanged(input);

    private string? TimeError() =>
        submitted.Schedule switch
        {
            { IsChanged: true } when Request.HasField("utkast") && !submitted.IsDraft => Words.PublishedMeanwhile,
            _ when submitted.StoredActivity is { } storedActivity
                    && CourseFields.HasOutdatedInput(Request, storedActivity) => Words.DaysChangedMeanwhile,
            { CourseDayFields: { } course } => course.ValidationError,
            { Start: null } or { End: null } when IsPublishing && submitted.StoredActivity?.Period is null =>
                Words.SayWhen,
            { End: null, HasChangedEnd: true, HasChangedStart: false, AreTimesAnnounced: true } => Words.SayWhen,
            { Start: null, HasChangedStart: true, AreTimesAnnounced: true }
                when Request.PressedButton is "" or DeskButtons.Save => Words.SayWhen,
            _ => null,
        };

    private string? PlaceError(PlaceDoubt doubt) =>
        doubt switch
        {
            PlaceDoubt.NoTown => Words.SayTown,
            PlaceDoubt.OutsideHouse => Words.PlaceIsOutsideHouse,
            _ when submitted.Format == ActivityFormat.Digital || LocationField.Read(Request) is not null => null,
            _ when IsPublishing || ChangesInputOfPublishedActivity(LocationField.Name) => Words.SayWhere,
            _ => null,
        };

    private string? AccessError()
    {
        var isDue = IsPublishing || ChangesInputOfPublishedActivity("adgang");
        var isOnline = submitted.Format == ActivityFormat.Digital;
        var hasSignUp = submitted.Profile.SignUpUrl is not null || submitted.SignUpUntil is not null;
        var hasSeats = Request.ReadNumber("plasser") > 0;
        return submitted.Profile.Access switch
        {
            null when isDue => Words.SayHowToJoin,
            OfferingAccess.WalkIn when isOnline && (isDue || ChangesInputOfPublishedActivity(LocationField.Name)) =>
                Words.OnlineNeedsLink,
            OfferingAccess.WalkIn when isDue && (hasSignUp || hasSeats) => Words.WalkInHasSignUp,
            _ => null,
        };
    }

    private string? DeadlineError()
    {
        if (submitted.SignUpUntil is not { } day)
        {
            return Request.ReadLine("frist").Length > 0 ? Words.NoSuchDay : null;
        }

        var isDue = submitted.IsInputChanged("frist") || (IsPublishing && !submitted.StartsInPast);
        return isDue && day < Request.Context.Site.Today ? Words.SignUpDayHasPassed : null;
    }

    private string? ProgrammeError() =>
        submitted.Schedule.ReadProgramme().Wrong is { } line ? Words.ProgrammeLineError(line) : null;
}
