using System.Globalization;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpeningHours;

namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>The URL of an attendance list, with what it shows.</summary>
/// <param name="Day">The day of an activity over several; null for one day.</param>
/// <param name="Filter">One of <see cref="AttendanceFilters"/>; null for everybody.</param>
/// <param name="Person">The participant whose forms are shown.</param>
/// <param name="OpenForm">The one of <see cref="AttendanceButtons"/> whose form is unfolded.</param>
public sealed record AttendanceListAddress(
    string Path,
    DateOnly? Day,
    string? Filter,
    RegistrationId? Person = null,
    string? OpenForm = null
)
{
    /// <summary>The same list with all forms closed, to which the forms are sent.</summary>
    public string ListUrl => (this with { Person = null, OpenForm = null }).Url;

    public string Url
    {
        get
        {
            KeyValuePair<string, string?>[] parameters =
            [
                new("dag", Day is { } day ? FormatDay(day) : null),
                new("vis", Filter),
                new("hvem", Person?.Value),
                new("apne", OpenForm),
            ];
            return $"{Path}{QueryString.Create(parameters.Where(it => it.Value is not null))}";
        }
    }

    /// <summary>A form that was sent stays open, to show its result or what was typed.</summary>
    internal static AttendanceListAddress Read(DeskRequest request, ActivityId activity)
    {
        var filter = request.Query["vis"].ToString();
        var person = request.ReadTextOrNull("hvem") ?? request.Query["hvem"].ToString();
        var button = AttendanceButtons.PressedIn(request);
        return new(
            request.Context.Links.Activity(activity).AttendanceList,
            HoursForm.ParseDate(request.Query["dag"].ToString()),
            AttendanceFilters.All.Contains(filter) ? filter : null,
            RegistrationId.TryFrom(person, out var id) ? id : null,
            button.Length > 0 ? button : request.Query["apne"].FirstOrDefault()
        );
    }

    /// <summary>A day as forms and query strings have it.</summary>
    public static string FormatDay(DateOnly day) => day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    /// <summary>Opens one of a participant's forms.</summary>
    public string FormUrl(RegistrationId person, string button) =>
        $"{(this with { Person = person, OpenForm = button }).Url}#{person}";

    public string FilterUrl(string? filter) => $"{(this with { Filter = filter }).ListUrl}#liste";
}

/// <summary>The filters of an attendance list, as its URL has them.</summary>
internal static class AttendanceFilters
{
    public const string Confirmed = "plass";
    public const string Waiting = "venter";
    public const string NoEmail = "uten-epost";

    public static ImmutableArray<string> All { get; } = [Confirmed, Waiting, NoEmail];
}
