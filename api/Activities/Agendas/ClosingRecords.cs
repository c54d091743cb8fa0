using System.ComponentModel.DataAnnotations;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Api.Weekly;
using NetworkBackend.Offerings;
using NetworkBackend.Weekly;

namespace NetworkBackend.Api.Agendas;

/// <summary>What becomes of an offering or an activity on these days.</summary>
internal sealed record ProgrammeChoiceRecord
{
    /// <summary>The id of one of the centre's own offerings or activities.</summary>
    [StringLength(100)]
    public required string Item { get; init; }

    /// <summary>True if it takes place, and false if it is cancelled.</summary>
    public required bool GoesAhead { get; init; }

    public ProgrammeChoice ToChoice() => new(Item, GoesAhead);
}

/// <summary>Days on which a centre is closed or has other hours, and what becomes of its programme.</summary>
internal sealed record CloseDaysRequest
{
    /// <summary>The day, or the first one.</summary>
    [Day]
    public required string Date { get; init; }

    /// <summary>The last day, if there are several.</summary>
    [Day]
    public string? Until { get; init; }

    /// <summary>The opening hours on these days; empty for closed.</summary>
    [MaxLength(10)]
    public ImmutableArray<TimeOfDayRecord> Times { get; init; } = [];

    /// <summary>Whether <c>times</c> also apply to days that are usually closed, and to public holidays.</summary>
    public bool? OnClosedDays { get; init; }

    /// <summary>What becomes of shorter exceptions among these days.</summary>
    public Overlap Overlap { get; init; }

    /// <summary>Why the centre closes. Required if an activity is cancelled.</summary>
    [StringLength(WeeklyExceptionLimits.Reason)]
    public string? Reason { get; init; }

    /// <summary>True to publish <c>reason</c>. Otherwise people read a general sentence instead of a new one.</summary>
    public bool? ReasonIsPublic { get; init; }

    /// <summary>The offerings and activities that are cancelled or go ahead.</summary>
    [MaxLength(200)]
    public ImmutableArray<ProgrammeChoiceRecord> Choices { get; init; } = [];

    public DayClosing ToClosing()
    {
        WeeklyException hours = new(
            DayAttribute.ParseOrNull(Date)!.Value,
            Until == Date ? null : DayAttribute.ParseOrNull(Until),
            [.. Times.Select(it => it.ToTime())],
            OnClosedDays: OnClosedDays
        );
        var reason = string.IsNullOrWhiteSpace(Reason) ? null : Reason.Trim();
        return new(new(hours.Date, hours.Last, hours, Overlap), [.. Choices.Select(it => it.ToChoice())], reason)
        {
            ReasonIsPublic = ReasonIsPublic,
        };
    }
}

/// <summary>Days on which a centre opens after all, and which cancellations are undone.</summary>
internal sealed record ReopenDaysRequest
{
    /// <summary>The day, or the first one.</summary>
    [Day]
    public required string Date { get; init; }

    /// <summary>The last day, if there are several.</summary>
    [Day]
    public string? Until { get; init; }

    /// <summary>The cancelled offerings and activities that go ahead after all, or stay cancelled.</summary>
    [MaxLength(200)]
    public ImmutableArray<ProgrammeChoiceRecord> Choices { get; init; } = [];

    public DayReopening ToReopening()
    {
        var first = DayAttribute.ParseOrNull(Date)!.Value;
        var last = DayAttribute.ParseOrNull(Until) ?? first;
        return new(new(first, last), [.. Choices.Select(it => it.ToChoice())], House: new(first, last));
    }
}

/// <summary>A date of an offering or a day of an activity that had a choice.</summary>
/// <param name="Offering">The offering of which it is a date.</param>
/// <param name="Activity">The activity. An activity that gives seats to a date of an offering has both ids.</param>
/// <param name="Starts">When this date or day begins. It tells the dates of one offering or activity apart.</param>
/// <param name="State">Whether people can count on it now.</param>
internal sealed record ChosenOccurrenceRecord(
    OfferingId? Offering,
    ActivityId? Activity,
    DateTimeOffset Starts,
    OccurrenceState State
);

/// <summary>What has become of a closing or a reopening.</summary>
/// <param name="Finished">False if a fault has interrupted it. The server then finishes it by itself.</param>
/// <param name="Occurrences">The dates of the chosen items, as they are now. Empty until it is finished.</param>
/// <param name="Reason">What the public and the participants read about a closing.</param>
internal sealed record ClosedDaysResponse(
    bool Finished,
    ImmutableArray<ChosenOccurrenceRecord> Occurrences,
    string? Reason
)
{
    public static ClosedDaysResponse From(ClosingResult result)
    {
        var occurrences =
            from entry in result.Chosen
            let it = entry.Occurrence
            select new ChosenOccurrenceRecord(it.Offering?.Id, it.Activity?.Id, it.Starts, it.State);
        return new(result.IsFinished, [.. occurrences], result.Reason);
    }
}
