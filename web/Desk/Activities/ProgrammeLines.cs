using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>
/// Converts a programme to and from text with one line for each session, such as <c>10.00–11.30 Velkommen</c>. With several days, the date stands on a line of
/// its own above its sessions.
/// </summary>
internal static class ProgrammeLines
{
    /// <summary>Formats the programme, one line for each session.</summary>
    public static string Of(ActivityView activity, InterfaceWords words) => Of(activity.Programme, activity.Starts, words);

    /// <inheritdoc cref="Of(ActivityView, InterfaceWords)"/>
    public static string Of(ImmutableArray<ShownSession> programme, DateTimeOffset? starts, InterfaceWords words)
    {
        var days = programme.GroupBy(it => NorwegianDates.Local(it.Starts).Date).ToArray();
        var isOneDay = days.Length == 0 || (days.Length == 1 && (starts is null || days[0].Key == NorwegianDates.Local(starts.Value).Date));
        return string.Join(
            "\n\n",
            days.Select(day => string.Join('\n',
                [.. isOneDay ? [] : new[] { NorwegianDates.DayAlone(day.Key, words) }, .. day.Select(it => LineOf(it, words))])));
    }

    /// <summary>Moves the programme with the activity's start, unchanged otherwise.</summary>
    public static ImmutableArray<ProgrammeSession> Moved(ImmutableArray<ShownSession> programme, DateTimeOffset? from, DateTimeOffset starts) =>
        Moved(programme, NorwegianDates.Local(starts) - NorwegianDates.Local(from ?? starts));

    public static ImmutableArray<ProgrammeSession> Moved(ImmutableArray<ShownSession> programme, TimeSpan later) =>
        [.. programme.Select(it => Kept(it, later))];

    /// <summary>Parses the programme. Sessions of unchanged lines keep their speakers, and move with the activity.</summary>
    /// <param name="text">The text.</param>
    /// <param name="before">The stored activity; null for a new one.</param>
    /// <param name="starts">The start of the activity.</param>
    /// <param name="ends">Its end.</param>
    /// <returns>The sessions, or the first line that is no session.</returns>
    public static (ImmutableArray<ProgrammeSession> Sessions, string? Wrong) Read(string text, ActivityView? before, DateTime starts, DateTime ends)
    {
        var days = before?.Starts is { } was ? starts.Date - NorwegianDates.Local(was).Date : TimeSpan.Zero;
        var (lines, wrong) = ProgrammeText.Read(text, starts, ends, days);
        var known = (before?.Programme ?? []).ToLookup(it => LineOf(it, SiteWords.Bokmal));
        return ([.. lines.Select(it => Same(it) is { } same ? Kept(same, days) : New(it))], wrong);

        ShownSession? Same(ProgrammeText.Session it) =>
            known[LineOf(it.Starts, it.Ends, it.Title, SiteWords.Bokmal)].FirstOrDefault(one => NorwegianDates.Local(one.Starts) + days == it.Starts);
    }

    private static ProgrammeSession New(ProgrammeText.Session it) => new(new(null, it.Starts), new(null, it.Ends), it.Title, null, null, []);

    private static ProgrammeSession Kept(ShownSession it, TimeSpan later) =>
        new(new(null, NorwegianDates.Local(it.Starts) + later), new(null, NorwegianDates.Local(it.Ends) + later), it.Title, it.Track, it.Room, it.Speakers);

    private static string LineOf(ShownSession session, InterfaceWords words) =>
        LineOf(NorwegianDates.Local(session.Starts), NorwegianDates.Local(session.Ends), session.Title, words);

    private static string LineOf(DateTime from, DateTime to, string title, InterfaceWords words)
    {
        var clocks = new[] { from, to }.Distinct().Select(it => it.ToString(words["HH.mm", "HH.mm", "HH:mm"], CultureInfo.InvariantCulture));
        return $"{string.Join('–', clocks)} {title}";
    }
}
