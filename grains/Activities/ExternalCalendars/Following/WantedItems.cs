using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Formats.CalendarReading;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.ExternalCalendars;

/// <summary>The texts that staff have ticked. No other text of a calendar reaches an item.</summary>
internal sealed record TickedTexts(string? Title, WantedPlace? Place)
{
    public static TickedTexts None { get; } = new(Title: null, Place: null);
}

/// <summary>Says how a calendar wants an offering or an activity to be. Pure.</summary>
internal static class WantedItems
{
    /// <summary>The calendar says nothing about an entry that is absent, or between two terms.</summary>
    public static WantedOffering ToOffering(LinkReading reading, TickedTexts texts)
    {
        if (reading.Presence != LinkPresence.Present || reading.Series.IsEmpty)
        {
            return new();
        }

        var week = reading.Week;

        // A date's title becomes its reason only after staff have ticked it.
        var dates = week.Exceptions.Select(it => it with { ReasonIsPublic = true }).ToImmutableArray();
        return new()
        {
            Title = texts.Title,
            Place = texts.Place,
            Times = week.Times,
            Period = new(From: null, Until: null),
            Dates = reading.IsCancelled ? null : dates,
            Notes = reading.PlaceNotes,
            State = StateOf(reading),
        };
    }

    public static WantedActivity ToActivity(LinkReading reading, TickedTexts texts)
    {
        if (reading is not { Presence: LinkPresence.Present, Date: { } date })
        {
            return new();
        }

        return new()
        {
            Title = texts.Title,
            Place = texts.Place is null ? null : CentrePlaces.ToOneLine(texts.Place),
            Location = texts.Place?.Location,
            Time = reading.IsCancelled ? null : TimeOf(date),
            State = StateOf(reading),
        };
    }

    /// <summary>A further date of a series gets what staff have made of an earlier one, with its audience.</summary>
    public static WantedActivity ToActivityLike(ActivityView model, EntryDate date) =>
        new()
        {
            Title = model.Profile.Title,
            Summary = model.Profile.Summary,
            Language = model.Profile.Language,
            Kind = model.Profile.Kind,
            Format = model.Format,
            Place = model.Profile.Place,
            Location = model.Profile.Location,
            Price = model.Profile.Price,
            Access = model.Profile.Access,
            Seats = model.Pools.FirstOrDefault()?.Capacity,
            SignUpUrl = model.Profile.SignUpUrl,
            Topics = model.Profile.Topics,
            Tags = model.Profile.Tags,
            IsUnlisted = model.IsUnlisted,
            Time = TimeOf(date),
            State = model.State == ActivityState.Proposed ? WantedState.Draft : WantedState.Published,
        };

    private static WantedState StateOf(LinkReading reading) =>
        reading.IsCancelled ? WantedState.Ended : WantedState.Published;

    private static ActivityTime TimeOf(EntryDate date)
    {
        if (!date.IsWholeDays)
        {
            var starts = Oslo.InstantOfLocalTime(date.Starts);
            var ends = Oslo.InstantOfLocalTime(date.Ends);
            return new(new(starts, Local: null), new(ends, Local: null), Period: null);
        }

        DateOnly[] days = [date.Day, ProgrammeItem.LastDayOf(date.Ends)];
        var period = string.Join('/', days.Distinct().Select(it => it.ToString("O", CultureInfo.InvariantCulture)));
        return new(Starts: null, Ends: null, period);
    }
}
