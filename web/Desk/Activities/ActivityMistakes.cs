using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>The model of the question whether something unusual is meant.</summary>
/// <param name="Text">What is unusual.</param>
/// <param name="CanSkipHolidays">True if leaving out the holidays is an answer.</param>
public sealed record UnusualInput(string Text, bool CanSkipHolidays);

/// <summary>
/// What is missing or contradictory in the form of an activity. A draft may be incomplete,
/// and a public activity is asked only about what the form changes.
/// </summary>
internal sealed class ActivityMistakes(TypedActivity typed)
{
    /// <summary>True if a new course can leave out the holidays that it is asked about.</summary>
    public bool CanSkipHolidays => typed.Stored is null && Holidays.Length > 0;

    private DeskRequest Request => typed.Request;

    private DeskWords Words => Request.At.Words;

    private bool Publishes => typed.IsDraft && Request.Button == ActivityButtons.Publish;

    private bool DropsSignUpInUse =>
        Changes("adgang")
        && typed.Stored is { Profile.Access: OfferingAccess.SignUp, State: ActivityState.Open or ActivityState.Full }
        && typed.Stored.Pools.Any(it => it.Taken + it.Offered + it.Waiting > 0);

    /// <summary>Only among dates that nobody has typed: a party on 17 May is meant.</summary>
    private string[] Holidays
    {
        get
        {
            var computed = typed.Stored is null
                ? CourseDates.Weekly(Request)
                : typed.Schedule.Course?.ComputedDates(Publishes) ?? [];
            return [.. computed.Where(CourseDates.IsHoliday).Select(it => CourseDates.NameOf(it, Request.At.Site))];
        }
    }

    public async Task<PlaceDoubt> CheckPlace(CancellationToken cancellation)
    {
        var isDue = ActivityForm.Publishes(Request) || Changes(LocationField.Name) || Changes("sted");
        if (!isDue || typed.Format == ActivityFormat.Digital || LocationField.In(Request) is not { } location)
        {
            return PlaceDoubt.None;
        }

        return await Request.At.Grains.AgendaQueries.CheckPlace(location, typed.Profile.Place, cancellation);
    }

    /// <summary>What staff have to correct, in the order of the form; empty for nothing.</summary>
    public string ToCorrect(PlaceDoubt place)
    {
        string?[] all = [OfTime(), OfPlace(place), OfAccess(), OfDeadline(), OfProgramme()];
        return string.Join(' ', all.OfType<string>());
    }

    /// <summary>What is unusual, but may be meant; empty for nothing.</summary>
    public string ToConfirm(PlaceDoubt place)
    {
        string?[] all =
        [
            Publishes && typed.IsPast ? Words.TimeIsOver : null,
            Holidays.Length > 0 ? Words.MeetsOnHolidays(Words.InARow([.. Holidays])) : null,
            place == PlaceDoubt.UnknownTown ? Words.TownIsUnknown(typed.Profile.Place!) : null,
            DropsSignUpInUse ? Words.SignUpStaysOpen : null,
        ];
        return string.Join(' ', all.OfType<string>());
    }

    private bool Changes(string input) => !typed.IsDraft && typed.IsChanged(input);

    private string? OfTime() =>
        typed.Schedule switch
        {
            { IsChanged: true } when Request.Has("utkast") && !typed.IsDraft => Words.PublishedMeanwhile,
            _ when typed.Stored is { } stored && CourseFields.HasOutdatedInput(Request, stored) =>
                Words.DaysChangedMeanwhile,
            { Course: { } course } => course.Mistake,
            { Start: null } or { End: null } when Publishes && typed.Stored?.Period is null => Words.SayWhen,
            { End: null, HasOtherEnd: true, HasOtherStart: false, IsAnnounced: true } => Words.SayWhen,
            { Start: null, HasOtherStart: true, IsAnnounced: true } when Request.Button is "" or DeskButtons.Save =>
                Words.SayWhen,
            _ => null,
        };

    private string? OfPlace(PlaceDoubt doubt) =>
        doubt switch
        {
            PlaceDoubt.NoTown => Words.SayTown,
            PlaceDoubt.OutsideHouse => Words.PlaceIsOutsideHouse,
            _ when typed.Format == ActivityFormat.Digital || LocationField.In(Request) is not null => null,
            _ when Publishes || Changes(LocationField.Name) => Words.SayWhere,
            _ => null,
        };

    private string? OfAccess()
    {
        var isDue = Publishes || Changes("adgang");
        var isOnline = typed.Format == ActivityFormat.Digital;
        var hasSignUp = typed.Profile.SignUpUrl is not null || typed.SignUpUntil is not null;
        var hasSeats = Request.Number("plasser") > 0;
        return typed.Profile.Access switch
        {
            null when isDue => Words.SayHowToJoin,
            OfferingAccess.WalkIn when isOnline && (isDue || Changes(LocationField.Name)) => Words.OnlineNeedsLink,
            OfferingAccess.WalkIn when isDue && (hasSignUp || hasSeats) => Words.WalkInHasSignUp,
            _ => null,
        };
    }

    private string? OfDeadline()
    {
        if (typed.SignUpUntil is not { } day)
        {
            return Request.Line("frist").Length > 0 ? Words.NoSuchDay : null;
        }

        var isDue = typed.IsChanged("frist") || (Publishes && !typed.IsPast);
        return isDue && day < Request.At.Site.Today ? Words.SignUpDayHasPassed : null;
    }

    private string? OfProgramme() =>
        typed.Schedule.ReadProgramme().Wrong is { } line ? Words.ProgrammeLine(line) : null;
}
