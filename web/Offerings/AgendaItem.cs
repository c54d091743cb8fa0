using NetworkBackend.Agendas;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Offerings;

/// <summary>An occurrence in words for other websites.</summary>
/// <param name="Title">When it is, and what.</param>
/// <param name="Text">Where it is, how to take part, whom it is for and its price; empty if nothing is known.</param>
/// <param name="Address">The path of its page, where people sign up.</param>
/// <param name="Key">Differs for each date, because readers show an item once for each key.</param>
public sealed record AgendaItem(string Title, string Text, string Address, string Key)
{
    /// <summary>Names the day, not "today", because other websites show a feed for hours. Some show only titles, so these have the state.</summary>
    public static AgendaItem Of(Occurrence occurrence, SiteContext at)
    {
        var entry = DayEntry.Of(occurrence, at);
        var when = entry.Period is { } period ? NorwegianDates.Period(period, at.Words) : StartAndEnd(occurrence, at);
        var isOn = occurrence.State == OccurrenceState.On;
        var title = string.Join(": ", new[] { isOn ? null : entry.Say, when, entry.Title }.OfType<string>());
        string?[] toJoin = [entry.Say, at.Words.ForPeople(occurrence.ForWhom()), at.Words.Costs(occurrence.Price())];
        string?[] text = [entry.Where, entry.Note?.TrimEnd('.'), .. occurrence.IsCancelled ? [] : toJoin];
        var key = occurrence.Id == occurrence.Activity?.Id.Value ? entry.Address : $"{entry.Address}#{occurrence.Id}";
        return new(NorwegianDates.Capital(title), string.Join(". ", text.OfType<string>()), entry.Address, key);
    }

    /// <summary>A link to what is on elsewhere, because an empty feed looks like an error.</summary>
    public static AgendaItem Elsewhere(SiteContext at) =>
        new(at.Words.WhatIsOnElsewhere, "", at.Links.Offerings, at.Links.Offerings);

    private static string StartAndEnd(Occurrence occurrence, SiteContext at)
    {
        if (occurrence.LastsDays)
        {
            return NorwegianDates.Span(occurrence.Starts, occurrence.Ends, at.Words, at.Now);
        }

        var start = NorwegianDates.DayAndTime(occurrence.Starts, at.Words, at.Now);
        return occurrence.Ends > occurrence.Starts ? $"{start}–{NorwegianDates.End(occurrence.Ends, at.Words)}" : start;
    }
}

internal static class AgendaItemWords
{
    extension(SiteWords words)
    {
        public string WhatIsOnElsewhere =>
            words["Se hva som skjer på sentrene", "Sjå kva som skjer på sentera", "See what’s on at the centres"];

        /// <summary>The title of the feed.</summary>
        public string WhatHappensNext => words["Hva skjer", "Kva skjer", "What’s on"];
    }
}
