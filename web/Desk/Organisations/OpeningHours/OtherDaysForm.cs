using NetworkBackend.Formats.Prose;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.OpeningHours;

/// <summary>What a form for days that differ asks for.</summary>
internal enum OtherDaysAction
{
    Add,
    Remove,
    EraseReason,

    /// <summary>Lets an exception's times apply also on days that are usually closed.</summary>
    Widen,
}

/// <summary>Reads the forms for days that differ from other weeks.</summary>
internal static class OtherDaysForm
{
    /// <summary>The buttons in the list. Their value begins with <see cref="KeyOf"/> an exception.</summary>
    public const string Remove = "fjern";
    public const string Widen = "utvid";

    /// <summary>
    /// The fields that answer whether the times apply to closed days, and what becomes of other exceptions.
    /// </summary>
    public const string ClosedDays = "stengte-dager";
    public const string Others = "andre-dager";

    /// <summary>The name of the button that erases the reason of days that are over.</summary>
    public const string EraseReason = "slett-grunn";

    private const int VersionLength = 12;

    /// <summary>A day can have a break.</summary>
    private static readonly (string Starts, string Ends)[] timeFields =
    [
        ("kl-fra", "kl-til"),
        ("kl-fra-2", "kl-til-2"),
    ];

    /// <summary>Each button in the list has a name of its own. The form for a new exception has none of these.</summary>
    public static OtherDaysAction ReadAction(DeskRequest request) =>
        request switch
        {
            _ when request.HasField(Remove) => OtherDaysAction.Remove,
            _ when request.HasField(EraseReason) => OtherDaysAction.EraseReason,
            _ when request.HasField(Widen) => OtherDaysAction.Widen,
            _ => OtherDaysAction.Add,
        };

    /// <summary>
    /// The new exception, or what is wrong with the form. Without a button, as after Enter, it is open if the form has
    /// times.
    /// </summary>
    public static (WeeklyException? Exception, string? Error) ReadNewException(DeskRequest request)
    {
        var words = request.Context.Words;
        var answer = request.ReadText("svar");
        var until = HoursForm.ParseDate(request.ReadLine("dag-til"));
        if (
            HoursForm.ParseDate(request.ReadLine("dag-fra")) is not { } date
            || (until is null && request.ReadLine("dag-til").Length > 0)
        )
        {
            return (null, words.NoSuchDay);
        }

        var typedDays = timeFields
            .Where(field => !HoursForm.IsTimeRangeEmpty(request, field.Starts, field.Ends))
            .Select(field => HoursForm.ReadTimeRange(request, field.Starts, field.Ends))
            .ToArray();
        ImmutableArray<TimeOfDay> times = [.. typedDays.OfType<TimeOfDay>()];
        if (answer == HoursButtons.Closed && typedDays.Length > 0)
        {
            return (null, words.ClosedWithTimes);
        }

        if (times.Length < typedDays.Length || (answer == HoursButtons.OtherTimes && times.IsEmpty))
        {
            return (null, words.NoSuchTime);
        }

        bool? onClosedDays = request.HasField(ClosedDays) ? request.ReadText(ClosedDays) == HoursButtons.AllDays : null;
        WeeklyException exception = new(
            date,
            until == date ? null : until,
            times,
            AsUsual: answer == HoursButtons.AsUsual,
            Reason: answer == HoursButtons.AsUsual ? null : request.ReadLineOrNull("grunn"),
            OnClosedDays: onClosedDays
        );
        return (exception, null);
    }

    /// <summary>
    /// The times with the chosen exception also on closed days. One that a colleague has removed meanwhile stays away.
    /// </summary>
    public static WeeklyTimes WidenChosenException(DeskRequest request, WeeklyTimes week) =>
        FindChosen(request, Widen, week) is { } chosen ? week.With(chosen with { OnClosedDays = true }) : week;

    /// <summary>The exception that is now on the days whose button was pressed; null if there is none.</summary>
    public static WeeklyException? FindChosen(DeskRequest request, string button, WeeklyTimes week) =>
        week.Exceptions.FirstOrDefault(it => request.ReadText(button).StartsWith(KeyOf(it), StringComparison.Ordinal));

    /// <summary>False if a colleague or a program has changed the exception since its button was shown.</summary>
    public static bool IsAsShown(DeskRequest request, string button, WeeklyException exception) =>
        request.ReadText(button) == VersionedKeyOf(exception);

    /// <summary>The times without the reason whose button was pressed. The days stay as they were.</summary>
    public static WeeklyTimes EraseChosenReason(DeskRequest request, WeeklyTimes week)
    {
        var chosen = request.ReadText(EraseReason);
        var exceptions = week.Exceptions.Select(it => KeyOf(it) == chosen ? it with { Reason = null } : it);
        return week with { Exceptions = [.. exceptions] };
    }

    /// <summary>Identifies an exception by its days.</summary>
    public static string KeyOf(WeeklyException exception) =>
        FormattableString.Invariant($"{exception.Date:yyyy-MM-dd}/{exception.Last:yyyy-MM-dd}");

    /// <summary>Identifies an exception by its days, and by what it says about them.</summary>
    public static string VersionedKeyOf(WeeklyException exception)
    {
        var times = exception.Times.Select(it => FormattableString.Invariant($"{it.Starts:O}-{it.Ends:O}"));
        var content = $"{string.Join(',', times)} {exception.AsUsual} {exception.OpensClosedDays} {exception.Reason}";
        return $"{KeyOf(exception)}/{Digest.Of(content, VersionLength)}";
    }
}
