using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Formats.DocumentWriters.Markup;
using NetworkBackend.Formats.DocumentWriters.Passages;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>The text of the joint update that announces an activity, in the activity's language.</summary>
/// <remarks>
/// <para>An activity should appear in the news feeds of its organisers, but feeds contain only updates. The server
/// therefore publishes one update for each activity, the announcement, and keeps it up to date. A joint text, such as a
/// consultation response, is announced in the same way once it is submitted.</para>
/// <para>When a fact in the announcement changes, such as the date, the server overwrites any edits that staff have
/// made to the text. An outdated text could make people come on the wrong day. The edited text remains as an earlier
/// revision. If only a centre's name changes, the edits are kept.</para>
/// <para>Rejected alternative: A separate kind of entry in feeds. Every client would have to support that kind of
/// entry.</para>
/// <para>Rejected alternative: A new update for each change to the activity. The original announcement would stay in
/// the feed beside the cancellation.</para>
/// <para>Rejected alternative: Merging the staff's edits with the changes to the activity. If the two gave different
/// dates, the server could not tell which is right.</para>
/// </remarks>
internal static partial class ActivityAnnouncement
{
    private const int DigestLength = 20;

    /// <summary>The id of the activity's announcement, after it was unlisted a number of times.</summary>
    public static UpdateId IdFor(ActivityId id, int timesUnlisted = 0) =>
        new(
            $"upd-{Digest.Of($"announcement of {id}", DigestLength)}{(timesUnlisted == 0 ? "" : timesUnlisted.ToString(CultureInfo.InvariantCulture))}"
        );

    /// <summary>The ids of all announcements that an activity can have had, the current one last.</summary>
    public static IEnumerable<UpdateId> IdsFor(ActivityId id, Activity activity) =>
        Enumerable.Range(0, activity.IsAnnounced ? activity.TimesUnlisted + 1 : 0).Select(it => IdFor(id, it));

    /// <param name="organisers">The organisers' names, the owner's first.</param>
    /// <param name="reason">The reason for the last format or schedule change.</param>
    /// <param name="house">The name of the centre on whose premises it takes place.</param>
    /// <param name="inDoubt">The coming days on which people should ring first.</param>
    public static UpdateText Compose(
        Activity activity,
        IReadOnlyList<string> organisers,
        string? reason,
        string? house = null,
        DateOnly[]? inDoubt = null
    )
    {
        var profile = activity.Facts!.Profile;
        AnnouncementWords words = new(profile.Language);
        var place =
            house is not null && profile.Place is not null ? $"{house}, {profile.Place}" : house ?? profile.Place;
        var heading = activity.HaltState switch
        {
            ActivityHaltState.Cancelled => $"{words.Cancelled}: {profile.Title}",
            ActivityHaltState.Postponed => $"{words.Postponed}: {profile.Title}",
            _ => profile.Title,
        };
        var time = activity.HaltState == ActivityHaltState.Postponed ? null : words.FormatTimes(activity.Times);
        var organisersLabel = organisers.Count == 1 ? words.Organiser : words.Organisers;
        var signUp = activity.Timeline.IsRegistrationOpen
            ? words.SignUpDeadlineSentence(activity.Facts.SignUpUntil)
            : null;
        var summary = (profile.Summary ?? "").Split('\n').Select(EscapeMarkdown);
        var link = profile.Url is { } url ? $"{words.More}: <{new Uri(url).AbsoluteUri}>" : null;
        string?[] paragraphs =
        [
            LabelledLine(words.RingFirst, words.FormatDays(inDoubt ?? [])),
            DescribeChange(activity, words),
            activity.LastFormatChangeEffects is null ? null : LabelledLine(words.Reason, reason),
            $"{words.KindName(profile.Kind)}.",
            LabelledLine(words.When, time),
            LabelledLine(words.CourseDays, DescribeCourseDays(activity, words)),
            LabelledLine(words.Where, DescribePlace(activity.Format, place, words)),
            LabelledLine(organisersLabel, words.JoinWithAnd(organisers)),
            LabelledLine(words.Price, profile.Price),
            signUp,
            .. summary,
            link,
        ];
        return new(
            profile.Language,
            StoredTextFactory.TruncateTitle(heading),
            $"{string.Join("\n\n", paragraphs.Where(it => !string.IsNullOrEmpty(it)))}\n"
        );
    }

    private static string? DescribeChange(Activity activity, AnnouncementWords words) =>
        activity switch
        {
            { LastFormatChangeEffects: null } => null,
            { HaltState: ActivityHaltState.Cancelled } => words.IsCancelled,
            { HaltState: ActivityHaltState.Postponed } => words.IsPostponed,
            { LastFormatChangeEffects: var reshaping } => string.Join(
                " ",
                new[]
                {
                    reshaping.IsResumed ? words.IsResumed : null,
                    reshaping.HasOtherFormat ? words.NewFormatSentence(activity.Format) : null,
                    reshaping.IsMoved ? words.IsMoved : null,
                    reshaping.HasOtherPlace ? words.HasOtherPlace : null,
                    reshaping is { IsResumed: false, HasOtherFormat: false, IsMoved: false, HasOtherPlace: false }
                        ? words.HasOtherSeats
                        : null,
                }.OfType<string>()
            ),
        };

    /// <summary>A course's start and end stay the same if a day between them moves.</summary>
    private static string? DescribeCourseDays(Activity activity, AnnouncementWords words)
    {
        var days = activity.Schedule.MeetingDays;
        if (days.Length < 2 || activity.HaltState != ActivityHaltState.None)
        {
            return null;
        }

        return string.Join("; ", days.Select(it => words.FormatTimes(new(it.Starts, it.Ends, Period: null))));
    }

    private static string? DescribePlace(ActivityFormat format, string? place, AnnouncementWords words) =>
        format switch
        {
            ActivityFormat.Digital => words.Online,
            ActivityFormat.Hybrid => place is null ? words.Both : words.JoinWithAnd([place, words.Online]),
            _ => place,
        };

    /// <summary>One line of text, escaped for Markdown, that ends with a punctuation mark.</summary>
    private static string? LabelledLine(string label, string? text)
    {
        if (string.IsNullOrWhiteSpace(text))
        {
            return null;
        }

        var line = WhitespacePattern().Replace(text, " ").Trim();
        var hasPunctuation = line[^1] is '.' or '!' or '?';
        return hasPunctuation ? EscapeMarkdown($"{label}: {line}") : EscapeMarkdown($"{label}: {line}.");
    }

    private static string EscapeMarkdown(string text) =>
        string.Join('\n', MarkdownInlines.RenderLines([new TextInline(text)]));

    [GeneratedRegex(@"\s+")]
    private static partial Regex WhitespacePattern();
}
