using System.Collections.Immutable;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.OpenDoors;

/// <summary>Reads the forms for days that differ from other weeks.</summary>
internal static class OtherDaysForm
{
    /// <summary>The buttons in the list. Their value is the first and the last day of an exception.</summary>
    public const string Remove = "fjern";
    public const string Widen = "utvid";

    /// <summary>The fields that answer whether the times apply to closed days, and what becomes of other exceptions.</summary>
    public const string ClosedDays = "stengte-dager";
    public const string Others = "andre-dager";

    /// <summary>A day can have a break.</summary>
    private static readonly (string Starts, string Ends)[] timeFields =
    [
        ("kl-fra", "kl-til"),
        ("kl-fra-2", "kl-til-2"),
    ];

    /// <summary>The new exception, or what is wrong with the form. Without a button, as after Enter, it is open if the form has times.</summary>
    public static (WeeklyException? Exception, string? Error) Read(DeskRequest request)
    {
        var words = request.At.Words;
        var answer = request.Text("svar");
        var until = HoursForm.Day(request.Line("dag-til"));
        if (
            HoursForm.Day(request.Line("dag-fra")) is not { } date
            || (until is null && request.Line("dag-til").Length > 0)
        )
        {
            return (null, words.NoSuchDay);
        }

        var typed = timeFields
            .Where(field => !HoursForm.IsEmpty(request, field.Starts, field.Ends))
            .Select(field => HoursForm.TimesIn(request, field.Starts, field.Ends))
            .ToArray();
        ImmutableArray<TimeOfDay> times = [.. typed.OfType<TimeOfDay>()];
        if (answer == HoursButtons.Closed && typed.Length > 0)
        {
            return (null, words.ClosedWithTimes);
        }

        if (times.Length < typed.Length || (answer == HoursButtons.OtherTimes && times.IsEmpty))
        {
            return (null, words.NoSuchTime);
        }

        bool? onClosedDays = request.Has(ClosedDays) ? request.Text(ClosedDays) == HoursButtons.AllDays : null;
        WeeklyException exception = new(
            date,
            until == date ? null : until,
            times,
            AsUsual: answer == HoursButtons.AsUsual,
            Reason: answer == HoursButtons.AsUsual ? null : request.LineOrNull("grunn"),
            OnClosedDays: onClosedDays
        );
        return (exception, null);
    }

    /// <summary>The times after a button in the list. An exception that a colleague has removed meanwhile stays away.</summary>
    public static WeeklyTimes Changed(DeskRequest request, WeeklyTimes week)
    {
        var chosen = week.Exceptions.FirstOrDefault(one =>
            NameOf(one) == request.Text(request.Has(Remove) ? Remove : Widen)
        );
        if (chosen is not { } exception)
        {
            return week;
        }

        return request.Has(Remove)
            ? week.Without(exception.Date, exception.Until)
            : week.With(exception with { OnClosedDays = true });
    }

    /// <summary>Names an exception by its days.</summary>
    public static string NameOf(WeeklyException exception) =>
        FormattableString.Invariant($"{exception.Date:yyyy-MM-dd}/{exception.Last:yyyy-MM-dd}");
}
