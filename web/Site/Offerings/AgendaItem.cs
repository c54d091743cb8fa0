using NetworkBackend.Agendas;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Offerings;

/// <summary>An occurrence in words for other websites.</summary>
/// <param name="Title">When it is, and what.</param>
/// <param name="PracticalDetails">
/// Where it is, how to take part, whom it is for and its price; empty if nothing is known.
/// </param>
/// <param name="PagePath">The path of its page, where people sign up.</param>
public sealed record AgendaItem(string Title, string PracticalDetails, string PagePath)
{
    /// <summary>
    /// Names the day, not "today", because other websites show a feed for hours. Some show only titles, so these have
    /// the state.
    /// </summary>
    public static AgendaItem Of(Occurrence occurrence, SiteContext at)
    {
        var entry = DayEntry.Of(occurrence, at);
        var when = entry.ApproximatePeriod is { } period
            ? NorwegianDates.FormatPeriod(period, at.Words)
            : FormatStartAndEnd(occurrence, at);
        var isOn = occurrence.State == OccurrenceState.On;
        var title = string.Join(": ", new[] { isOn ? null : entry.HowToJoin, when, entry.Title }.OfType<string>());
        string?[] toJoin =
        [
            entry.HowToJoin,
            at.Words.DescribeAudience(occurrence.ForWhom()),
            at.Words.DescribePrice(occurrence.Price()),
        ];
        string?[] text =
        [
            entry.LocationAndLastDay,
            entry.Remark?.TrimEnd('.'),
            .. occurrence.IsCancelled ? [] : toJoin,
        ];
        return new(NorwegianDates.Capitalise(title), string.Join(". ", text.OfType<string>()), entry.PagePath);
    }

    /// <summary>A link to what is on elsewhere, because an empty feed looks like an error.</summary>
    public static AgendaItem EmptyFeedPlaceholder(SiteContext at) =>
        new(at.Words.WhatIsOnElsewhere, "", at.Links.Offerings);

    private static string FormatStartAndEnd(Occurrence occurrence, SiteContext at)
    {
        if (occurrence.LastsDays)
        {
            return NorwegianDates.FormatDateTimeRange(occurrence.Starts, occurrence.Ends, at.Words, at.Now);
        }

        var start = NorwegianDates.FormatDateAndTime(occurrence.Starts, at.Words, at.Now);
        return occurrence.Ends > occurrence.Starts
            ? $"{start}–{NorwegianDates.FormatEndTime(occurrence.Ends, at.Words)}"
            : start;
    }
}

internal static class AgendaItemWords
{
    extension(SiteWords words)
    {
        public string WhatIsOnElsewhere =>
            words["Se hva som skjer på sentrene", "Sjå kva som skjer på sentera", "See what’s on at the centres"];

        public string AgendaFeedTitle => words["Hva skjer", "Kva skjer", "What’s on"];
    }
}
