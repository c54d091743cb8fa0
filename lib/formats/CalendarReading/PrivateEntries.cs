using System.Collections.Frozen;

namespace NetworkBackend.Formats.CalendarReading;

/// <summary>
/// Recognises private appointments: by their class, or by the title that is published in their place.
/// </summary>
internal static class PrivateEntries
{
    public const string Class = "PRIVATE";

    private static readonly FrozenSet<string> busyTitles = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase,
        "Busy",
        "Free",
        "Tentative",
        "Away",
        "Working elsewhere",
        "Opptatt",
        "Oppteken",
        "Ledig",
        "Foreløpig",
        "Førebels",
        "Borte",
        "Arbeider et annet sted"
    );

    private static readonly FrozenSet<string> privateTitles = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase,
        "Private",
        "Private Appointment",
        "Privat",
        "Privat avtale"
    );

    /// <summary>True for a calendar that is published with its busy times only.</summary>
    public static bool HideAllTitles(ImmutableArray<CalendarBlock> events)
    {
        var unmarked = events.Where(it => !IsMarked(it)).ToList();
        var areAllBusy = !events.IsEmpty && events.All(SaysOnlyBusy);
        return areAllBusy || (unmarked.Exists(SaysOnlyBusy) && unmarked.TrueForAll(IsPrivate));
    }

    /// <summary>True if only a title like «Busy» makes the events of a UID look private.</summary>
    public static bool IsOnlyBusy(IEnumerable<CalendarBlock> blocks)
    {
        var byIsException = blocks.ToLookup(it => it.Has("RECURRENCE-ID"));
        var deciding = byIsException.Contains(false) ? byIsException[false] : byIsException[true];
        return deciding.All(IsPrivate) && deciding.Any(it => SaysOnlyBusy(it) && !IsMarked(it));
    }

    public static bool IsPrivate(CalendarBlock block) =>
        IsMarked(block) || SaysOnlyBusy(block) || privateTitles.Contains(block.ValueOf("SUMMARY") ?? "");

    /// <summary>A private date of a public series says only that the series does not meet then.</summary>
    public static CalendarBlock AsCancelledIfPrivate(CalendarBlock block)
    {
        var date = block.Lines.Where(it => CalendarLines.NameOf(it) is "RECURRENCE-ID" or "SEQUENCE");
        return IsPrivate(block) ? new([.. date, "STATUS:CANCELLED", $"CLASS:{Class}"]) : block;
    }

    /// <summary>An unknown class counts as private (RFC 5545, 3.8.1.3).</summary>
    private static bool IsMarked(CalendarBlock block) =>
        block.Lines.Any(it =>
            CalendarLines.NameOf(it) == "CLASS" && !it.TrimEnd().EndsWith(":PUBLIC", StringComparison.OrdinalIgnoreCase)
        );

    private static bool SaysOnlyBusy(CalendarBlock block) => busyTitles.Contains(block.ValueOf("SUMMARY") ?? "");
}
