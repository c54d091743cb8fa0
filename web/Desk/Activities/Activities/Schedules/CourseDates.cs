using NetworkBackend.Activities;
using NetworkBackend.Deadlines;
using NetworkBackend.Web.Desk.Activities.Editing;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities.Schedules;

/// <summary>The dates of a new activity that takes place several times, always at the hours of the first.</summary>
internal static class CourseDates
{
    public const int MaxWeeks = 52;

    /// <summary>The answer that leaves out holidays, and adds as many weeks at the end.</summary>
    public const string SkipHolidays = "hopp-over";

    /// <summary>
    /// The numbers of the times that the form has a date for. Further ones can be written into the programme.
    /// </summary>
    public static IEnumerable<int> DateInputNumbers => Enumerable.Range(2, 11);

    /// <summary>
    /// Returns the activity with its programme on each date: on the given ones, and then weekly up to the given number.
    /// </summary>
    public static Outcome<NewActivity> RepeatOnDates(NewActivity once, DeskRequest request)
    {
        if (ReadRepeatCount(request) == 1 && ReadAdditionalDates(request).Length == 0)
        {
            return once;
        }

        if (
            once.Time is not { Starts.Local: { } starts, Ends.Local: { } ends }
            || (ends - starts).TotalDays is <= 0 or >= 1
            || ReadTypedDates(request) is not { } typed
        )
        {
            return DeskWords.InvalidInputRefusal(request.Context.Words.WrongCourseDates);
        }

        // Only sessions say when the days in between begin and end.
        var fillsDay =
            once.Programme.Any(it => it.Starts.Local == starts) && once.Programme.Any(it => it.Ends.Local == ends);
        var offsets = typed
            .Concat(FollowingWeeklyDates(request))
            .Select(it => it.ToDateTime(default) - starts.Date)
            .ToArray();
        var sessions =
            from offset in offsets.Index()
            let wholeSession = new ProgrammeSession(
                new Moment(null, starts),
                new Moment(null, ends),
                request.Context.Words.SessionLabel(offset.Index + 1),
                Track: null,
                Room: null,
                Speakers: []
            )
            from session in fillsDay ? once.Programme : once.Programme.Insert(0, wholeSession)
            select session with
            {
                Starts = new(null, session.Starts.Local + offset.Item),
                Ends = new(null, session.Ends.Local + offset.Item),
            };
        return once with { Time = once.Time with { Ends = new(null, ends + offsets[^1]) }, Programme = [.. sessions] };
    }

    /// <summary>The dates that follow the typed ones, a week apart.</summary>
    public static IEnumerable<DateOnly> FollowingWeeklyDates(DeskRequest request)
    {
        if (ReadTypedDates(request) is not { } typed)
        {
            return [];
        }

        var skipsHolidays = request.ReadText(ActivityWriter.IsMeant) == SkipHolidays;
        var weeks = Enumerable.Range(1, 2 * MaxWeeks).Select(it => typed[^1].AddDays(7 * it));
        return weeks
            .Where(it => !skipsHolidays || !IsHolidayOrEve(it))
            .Take(ReadRepeatCount(request)!.Value - typed.Length);
    }

    /// <summary>True for public holidays, and for the eves on which many close.</summary>
    public static bool IsHolidayOrEve(DateOnly day) => HolidayOrEveOn(day) is not null;

    /// <summary>E.g. "torsdag 6. mai (Kristi himmelfartsdag)".</summary>
    public static string DescribeDayWithHoliday(DateOnly day, SiteContext at)
    {
        var date =
            $"{at.Words.NameOfWeekday(day.DayOfWeek)} {NorwegianDates.FormatDateRange(day, day, at.Words, at.Today)}";
        return HolidayOrEveOn(day) is { } name ? $"{date} ({at.Words[name.Bokmal, name.Nynorsk, name.English]})" : date;
    }

    private static NamedDay? HolidayOrEveOn(DateOnly day) => PublicHolidays.On(day) ?? PublicHolidays.EveOn(day);

    private static int? ReadRepeatCount(DeskRequest request) =>
        request.ReadLine("ganger").Length == 0 ? 1 : request.ReadNumber("ganger");

    private static DateOnly?[] ReadAdditionalDates(DeskRequest request) =>
        [
            .. DateInputNumbers
                .Select(it => request.ReadLine($"dato-{it}"))
                .Where(it => it.Length > 0)
                .Select(HoursForm.ParseDate)
                .Distinct(),
        ];

    /// <summary>
    /// The first date and the further ones, in order; null if these or the number of times are impossible.
    /// </summary>
    private static DateOnly[]? ReadTypedDates(DeskRequest request)
    {
        if (
            request.ReadLocalDateTime("fra")?.Local is not { Year: < 9990 } starts
            || ReadRepeatCount(request) is not (>= 1 and <= MaxWeeks)
        )
        {
            return null;
        }

        var first = DateOnly.FromDateTime(starts);
        var dates = ReadAdditionalDates(request);
        var arePossible = dates.All(it => it > first && it.Value.Year <= first.Year + 1);
        return arePossible ? [first, .. dates.OfType<DateOnly>().Order()] : null;
    }
}
