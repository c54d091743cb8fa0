using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.OpeningHours;

/// <summary>The addresses of opening hours and help words.</summary>
internal static class HoursPaths
{
    /// <summary>The last part of the path, by which a form names the page to return to.</summary>
    public const string Segment = "apningstider";

    /// <summary>The id of the form for closed days and other hours.</summary>
    public const string OtherDaysAnchor = "andre-dager";

    extension(DeskLinks links)
    {
        public string HelpWords => $"{links.HomePath}/hjelpeord";

        public HoursLinks Hours => new($"{links.HomePath}/{Segment}");
    }
}

/// <summary>The page of the opening hours, and the addresses below it.</summary>
internal sealed record HoursLinks(string Path) : DeskAddress(Path)
{
    public string ExceptionDaysForm => $"{Path}/unntak";

    public string ConfirmStillCorrect => $"{Path}/{DeskLinks.Confirm}";

    public string ResolveContactConflict => $"{Path}/kontakt";

    public string ClosedPeriod(string? from, string? until) => $"{Path}/stengt/{from}/{until}";
}
