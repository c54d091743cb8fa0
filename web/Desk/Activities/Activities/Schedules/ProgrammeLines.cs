using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Deadlines;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Desk.Activities.Schedules;

/// <summary>
/// Converts a programme to and from text with one line for each session, such as <c>10.00–11.30 Velkommen</c>. With
/// several days, the date stands on a line of its own above its sessions.
/// </summary>
internal static class ProgrammeLines
{
    /// <summary>Formats the programme, one line for each session.</summary>
    public static string Format(ActivityView activity, InterfaceWords words) =>
        Format(activity.Programme, activity.Starts, words);

    /// <inheritdoc cref="Format(ActivityView, InterfaceWords)"/>
    public static string Format(ImmutableArray<ShownSession> programme, DateTimeOffset? starts, InterfaceWords words)
    {
        var days = programme.GroupBy(it => NorwegianDates.ToLocal(it.Starts).Date).ToArray();
        var isOneDay =
            days.Length == 0
            || (days.Length == 1 && (starts is null || days[0].Key == NorwegianDates.ToLocal(starts.Value).Date));
        return string.Join(
            "\n\n",
            days.Select(day =>
                string.Join(
                    '\n',
                    [
                        .. isOneDay ? [] : new[] { NorwegianDates.FormatDateWithoutYear(day.Key, words) },
                        .. day.Select(it => FormatLine(it, words)),
                    ]
                )
            )
        );
    }

    /// <summary>Moves the programme with the activity's start, unchanged otherwise.</summary>
    public static ImmutableArray<ProgrammeSession> ShiftSessions(
        ImmutableArray<ShownSession> programme,
        DateTimeOffset? from,
        DateTimeOffset starts
    ) => ShiftSessions(programme, NorwegianDates.ToLocal(starts) - NorwegianDates.ToLocal(from ?? starts));

    public static ImmutableArray<ProgrammeSession> ShiftSessions(
        ImmutableArray<ShownSession> programme,
        TimeSpan later
    ) => [.. programme.Select(it => ShiftSession(it, later))];

    /// <summary>
    /// Parses the programme. Sessions keep the room, track and speakers that their lines do not show.
    /// </summary>
    /// <param name="before">The stored activity; null for a new one.</param>
    /// <param name="starts">The start of the activity.</param>
    /// <returns>The sessions, or the first line that is no session.</returns>
    public static (ImmutableArray<ProgrammeSession> Sessions, string? Wrong) Parse(
        string text,
        ActivityView? before,
        DateTime starts,
        DateTime ends,
        string activityTitle
    )
    {
        var days = before?.Starts is { } was ? starts.Date - NorwegianDates.ToLocal(was).Date : TimeSpan.Zero;
        var (lines, wrong) = ProgrammeParser.Parse(text, starts, ends, days, activityTitle);
        return (MatchStoredSessions(lines, ShiftSessions(before?.Programme ?? [], days)), wrong);
    }

    /// <summary>Pairs lines with stored sessions that have their title or overlap them, the most alike first.</summary>
    public static ImmutableArray<ProgrammeSession> MatchStoredSessions(
        ImmutableArray<ProgrammeParser.Session> lines,
        ImmutableArray<ProgrammeSession> storedSessions
    )
    {
        var hasDetails = storedSessions.Any(it => it is not { Track: null, Room: null, Speakers.IsEmpty: true });
        var pairs =
            from session in (hasDetails ? storedSessions : []).Index()
            let previousSession = new ProgrammeParser.Session(
                session.Item.Starts.Local!.Value,
                session.Item.Ends.Local!.Value,
                session.Item.Title
            )
            from line in lines.Index()
            let rank = SessionMatchDistance(line.Item, previousSession)
            where rank is not null
            orderby rank, CommonPrefixAndSuffixLength(line.Item.Title, previousSession.Title) descending, (
                line.Item.Starts - previousSession.Starts
            ).Duration()
            select (Line: line.Index, Session: session.Index);
        Dictionary<int, ProgrammeSession> inherited = [];
        HashSet<int> taken = [];
        foreach (var (line, session) in pairs)
        {
            if (!inherited.ContainsKey(line) && taken.Add(session))
            {
                inherited[line] = storedSessions[session];
            }
        }

        return [.. lines.Select((line, number) => ToSession(line, inherited.GetValueOrDefault(number)))];
    }

    /// <summary>The lower, the surer it is that a line means this session; null if it does not.</summary>
    private static int? SessionMatchDistance(ProgrammeParser.Session line, ProgrammeParser.Session previousSession) =>
        (line.Title == previousSession.Title) switch
        {
            true when line == previousSession => 0,
            true when line.Starts.Date == previousSession.Starts.Date => 1,
            _ when line.Starts == previousSession.Starts && line.Ends == previousSession.Ends => 2,
            true => 3,
            _ when line.Starts == previousSession.Starts
                    || (line.Starts < previousSession.Ends && previousSession.Starts < line.Ends) => 4,
            _ => null,
        };

    /// <summary>The length of the common beginning and end, which a correction leaves.</summary>
    private static int CommonPrefixAndSuffixLength(string one, string other) =>
        one.AsSpan().CommonPrefixLength(other)
        + one.Reverse().Zip(other.Reverse()).TakeWhile(it => it.First == it.Second).Count();

    private static ProgrammeSession ToSession(ProgrammeParser.Session line, ProgrammeSession? previousSession) =>
        new(
            new Moment(null, line.Starts),
            new Moment(null, line.Ends),
            line.Title,
            previousSession?.Track,
            previousSession?.Room,
            previousSession?.Speakers ?? []
        );

    private static ProgrammeSession ShiftSession(ShownSession session, TimeSpan later) =>
        new(
            new Moment(null, NorwegianDates.ToLocal(session.Starts) + later),
            new Moment(null, NorwegianDates.ToLocal(session.Ends) + later),
            session.Title,
            session.Track,
            session.Room,
            session.Speakers
        );

    private static string FormatLine(ShownSession session, InterfaceWords words) =>
        FormatLine(NorwegianDates.ToLocal(session.Starts), NorwegianDates.ToLocal(session.Ends), session.Title, words);

    public static string FormatLine(DateTime from, DateTime to, string title, InterfaceWords words)
    {
        var clocks = new[] { from, to }
            .Distinct()
            .Select(it => it.ToString(words["HH.mm", "HH.mm", "HH:mm"], CultureInfo.InvariantCulture));
        return $"{string.Join('–', clocks)} {title}";
    }
}
