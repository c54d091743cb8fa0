using NetworkBackend.Agendas;

namespace NetworkBackend.ExternalCalendars;

/// <summary>A row of the preview, with what it takes to answer it. Pure.</summary>
/// <param name="Keys">What is stored if a new row stays unticked; for a followed entry, the id of its item.</param>
/// <param name="Readings">One for each item that the row is about. A new item has no id yet.</param>
internal sealed record CalendarProposal(
    CalendarRow Row,
    ImmutableArray<string> Keys,
    ImmutableArray<LinkReading> Readings
)
{
    /// <summary>True if it is about entries that no item follows.</summary>
    public bool IsOffer => Row.Kind is CalendarRowKind.New or CalendarRowKind.Existing || Readings.IsEmpty;

    /// <summary>True if a tick publishes the place of the item, or of one of its dates.</summary>
    private bool PublishesPlace =>
        Row.Fields.Contains(ProgrammeField.Place)
        || (Row.Fields.Contains(ProgrammeField.Dates) && Row.InCalendar!.Notes.Except(Row.InProgramme!.Notes).Any());

    /// <summary>The row of a followed entry; null if its item is off and nothing waits.</summary>
    /// <param name="comparison">Of the item with what the calendar would send after a tick.</param>
    public static CalendarProposal? ForLink(LinkReading reading, ProgrammeItem item, ProgrammeComparison comparison)
    {
        var ticked = reading.Answered(isTicked: true);
        var isPresent = ticked.Presence == LinkPresence.Present;
        var waiting = comparison.Differences.Where(it => it.IsNew).ToList();
        var fields = waiting.Where(it => it.CanChange).Select(it => it.Field).Union(reading.UnansweredTexts).ToList();
        var kind = KindOf(reading, hasChanges: waiting.Count + fields.Count > 0);
        var comesBack = fields.Contains(ProgrammeField.State);
        if (item.Facts.IsOff && !comesBack && kind != CalendarRowKind.Private)
        {
            return null;
        }

        CalendarRow row = new(kind, item.Facts, isPresent ? ticked.ToFacts(item.Facts.Title) : null)
        {
            Fields = isPresent ? [.. fields.Order()] : [],
            IsDeclined = reading.Link.IsKept,
            LacksSeries = reading.Presence == LinkPresence.PartlyMissing,
            NeedsOwnForm = waiting.Exists(it => !it.CanChange),
        };
        return new CalendarProposal(row, [item.Id], [reading]).WithItem(item, comparison);
    }

    /// <summary>An offer to let an existing item follow, with all that differs apart from its state.</summary>
    public CalendarProposal ComparedWith(ProgrammeItem item, ProgrammeComparison comparison)
    {
        var differences = comparison.Differences.Where(it => it.Field != ProgrammeField.State).ToList();
        var fields = differences.Where(it => it.CanChange).Select(it => it.Field);

        // One tick cannot both let it follow and keep its address withheld, so its place stays as it is.
        var hasOtherPlace = Row.InCalendar!.Place is { } place && !item.IsAt(place) && !item.WithholdsAddress;
        var row = Row with
        {
            Fields = [.. hasOtherPlace ? fields.Append(ProgrammeField.Place) : fields],
            NeedsOwnForm = differences.Exists(it => !it.CanChange),
        };
        return (this with { Row = row }).WithItem(item, comparison);
    }

    /// <summary>Names the row by its content. One more sign-up does not make it another row.</summary>
    public CalendarProposal WithId()
    {
        var content = JournalJson.Write(Row with { SignUps = 0, IsDeclined = false });
        return this with { Row = Row with { Id = CalendarLink.DigestOf($"{Keys[0]} {content}") } };
    }

    private CalendarProposal WithItem(ProgrammeItem item, ProgrammeComparison comparison) =>
        this with
        {
            Row = Row with
            {
                InCalendar = WithDatesOfStaff(Row.InCalendar, comparison),
                HasSignUps = comparison.HasSignUps,
                SignUps = item.SignUps,
                MayRevealPlace = item.WithholdsAddress && PublishesPlace,
            },
        };

    /// <summary>The cancellations and notes of staff stay after a tick, so the row shows them as staying.</summary>
    private static CalendarFacts? WithDatesOfStaff(CalendarFacts? facts, ProgrammeComparison comparison) =>
        facts?.Week is { } week && comparison.WithWantedDates is { } after
            ? facts with
            {
                Week = week with { Exceptions = after.Times.Exceptions },
                Notes = after.Notes,
            }
            : facts;

    private static CalendarRowKind KindOf(LinkReading reading, bool hasChanges) =>
        reading.Presence switch
        {
            LinkPresence.Present => hasChanges ? CalendarRowKind.Changed : CalendarRowKind.Unchanged,
            LinkPresence.PartlyMissing => CalendarRowKind.Changed,
            LinkPresence.Private or LinkPresence.PartlyPrivate => CalendarRowKind.Private,
            LinkPresence.Unreadable => CalendarRowKind.Unreadable,
            _ => CalendarRowKind.Missing,
        };
}
