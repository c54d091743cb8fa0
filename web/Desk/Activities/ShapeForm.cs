using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>Reads the form that moves or cancels an activity, or changes its format.</summary>
internal static class ShapeForm
{
    /// <summary>The buttons that keep the format. They are in the same list as the values of <see cref="ActivityShape"/>.</summary>
    public const string Moved = "Flyttet", Resized = "Plasser", Relocated = "Sted";

    /// <summary>The beginnings of the names of the fields about one day, which end with its date.</summary>
    public const string MoveDay = "flytt-", DropDay = "avlys-";

    public static Outcome<ShapeChange> Read(DeskRequest request, ActivityView activity)
    {
        var button = request.Text("form");
        var starts = request.Time("fra");
        var isMoved = button is Moved or "" or "lagre" or "gjor" || (button == nameof(ActivityShape.Postponed) && starts is not null);
        var keepsFormat = isMoved || button is Resized or Relocated;
        var to = keepsFormat ? Enum.Parse<ActivityShape>(activity.Format.ToString()) : request.Choice("form", ActivityShape.Postponed);
        var reason = request.Line("grunn", ShapeChangeLimits.Reason);
        ShapeChange change = new(to, Physical: null, Digital: null, Starts: null, Ends: null, Unanswered.Keep, reason)
        {
            Days = DaysIn(request),
        };
        if (to is ActivityShape.Postponed or ActivityShape.Cancelled)
        {
            // Somebody who has ticked single days does not mean the whole course.
            return change.Days.IsEmpty ? change : change with { To = Enum.Parse<ActivityShape>(activity.Format.ToString()) };
        }

        change = change with
        {
            Physical = to == ActivityShape.Digital ? null : ActivitySeats.NewSeats(request, activity, to, AttendanceMode.Physical, "plasser"),
            Digital = to == ActivityShape.Physical ? null : ActivitySeats.NewSeats(request, activity, to, AttendanceMode.Digital, "nettplasser"),
            Starts = starts,
            Ends = request.Time("til"),
            Meeting = request.Has("mote") ? request.Address("mote") ?? "" : null,
            Place = IsChanged(request, "sted") ? request.Line("sted", ActivityProfileLimits.Place) : null,
            Location = IsChanged(request, LocationField.Name) ? LocationField.In(request) : null,
        };
        if (activity.Doubts.IsScheduleLost && change is { Location.Centre: not null, Place: null })
        {
            // The form showed no room, so the one from before the restore is not meant.
            change = change with { Place = "" };
        }

        return change switch
        {
            { Starts: null, Ends: null, Days.IsEmpty: true } when isMoved => DeskWords.Unreadable(request.At.Words.SayWhen),
            { Place: null, Location: null } when button == Relocated => DeskWords.Unreadable(request.At.Words.SayWhere),
            _ => change,
        };
    }

    /// <summary>A field that was left as the page showed it must not undo what others have saved since.</summary>
    private static bool IsChanged(DeskRequest request, string name) => request.Has(name) && request.Text(name) != request.Text($"var-{name}");

    private static ImmutableArray<DayMove> DaysIn(DeskRequest request) =>
    [
        .. from name in request.Form.Keys
           where name.StartsWith(MoveDay, StringComparison.Ordinal)
           let date = name[MoveDay.Length..]
           let day = HoursForm.Day(date)
           let isDropped = request.Has(DropDay + date)
           where day is not null && (isDropped || request.Time(name) is not null)
           select new DayMove(day.Value, isDropped ? null : request.Time(name)),
    ];
}
