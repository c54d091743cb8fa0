using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Offerings;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>The entries of one group or activity, which share a choice. A group with sign-up is one row.</summary>
/// <param name="Key">The id of the group, or else of the activity.</param>
/// <param name="Entries">At least one, earliest first.</param>
public sealed record ProgrammeRow(string Key, ImmutableArray<ProgrammeEntry> Entries)
{
    internal Occurrence First => Entries[0].Occurrence;

    /// <summary>True if staff have said that it goes ahead although the house is closed.</summary>
    internal bool IsExempt => Entries.All(it => it.Closing == ClosingEffect.Exempt);

    internal IEnumerable<ActivityView> Activities =>
        Entries.Select(it => it.Occurrence.Activity).OfType<ActivityView>().DistinctBy(it => it.Id);

    internal static ImmutableArray<ProgrammeRow> GroupEntries(IEnumerable<ProgrammeEntry> entries) =>
        [.. entries.GroupBy(it => it.Item, (key, same) => new ProgrammeRow(key, [.. same]))];

    /// <summary>True for a trip or a gathering that has no separate days, so that it can only be cancelled as a whole.</summary>
    internal static bool SpansSeveralDays(Occurrence occurrence) =>
        occurrence.LastsDays
        && occurrence.Activity is { CourseDays.IsEmpty: true } and ({ Days.IsEmpty: false } or { Starts: null });

    internal static (string Text, string? Language) TitleOf(Occurrence occurrence, DeskContext at)
    {
        if (occurrence.Activity is { } activity)
        {
            return (activity.Profile.Title, activity.Profile.Language);
        }

        var text = at.ChooseTranslation(occurrence.Offering!.Facts.Texts);
        return (text?.Title ?? "…", text?.Language);
    }

    internal ImmutableArray<DateOnly> DaysOf(ActivityView activity) =>
        [.. Entries.Where(it => it.Occurrence.Activity?.Id == activity.Id).Select(it => it.Occurrence.Day)];
}
