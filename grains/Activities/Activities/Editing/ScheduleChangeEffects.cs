namespace NetworkBackend.Activities;

/// <summary>What a format or schedule change altered.</summary>
/// <param name="IsResumed">The activity takes place after a postponement or cancellation.</param>
/// <param name="HasOtherFormat">The format changed.</param>
/// <param name="IsMoved">The date changed.</param>
/// <param name="HasOtherPlace">The place changed.</param>
internal sealed record ScheduleChangeEffects(
    bool IsResumed,
    bool HasOtherFormat,
    bool IsMoved,
    bool HasOtherPlace = false
)
{
    /// <inheritdoc cref="LastScheduleChange.MovesStart"/>
    public bool MovesStart { get; init; }

    /// <inheritdoc cref="LastScheduleChange.DropsDay"/>
    public bool DropsDay { get; init; }

    public static ScheduleChangeEffects Of(Activity before, ActivityReshaped change)
    {
        var restoresDays = OnlyRestoresDays(before, change);
        var hasOtherTimes =
            change.Times != before.Times
            || !change.Programme.Select(it => it.Starts).SequenceEqual(before.Facts!.Programme.Select(it => it.Starts));
        return new(
            IsResumed: restoresDays || before.HaltState != ActivityHaltState.None,
            HasOtherFormat: change.Format != before.Format,
            IsMoved: hasOtherTimes && !restoresDays,
            change.HasOtherPlace
        )
        {
            MovesStart = SetsMovedFrom(before, change),
            DropsDay = AddsDroppedDay(before, change),
        };
    }

    private static bool OnlyRestoresDays(Activity before, ActivityReshaped change)
    {
        var earlier = before.Schedule.MeetingDays;
        var later = PlannedDays.MeetingDays(change.Times, change.Programme);
        var dropped = before.CourseHistory?.Dropped ?? [];
        return later.Length > earlier.Length
            && earlier.All(later.Contains)
            && later.Except(earlier).All(day => dropped.Any(it => (it.Starts, it.Ends) == (day.Starts, day.Ends)));
    }

    private static bool SetsMovedFrom(Activity before, ActivityReshaped change)
    {
        var movedFrom = before.Schedule.OriginalStartAfterMove(change.Times, change.Programme);
        return movedFrom is not null && movedFrom != before.Facts!.MovedFrom;
    }

    private static bool AddsDroppedDay(Activity before, ActivityReshaped change)
    {
        var history = before.Schedule.CourseHistoryAfterChange(
            change.Times,
            change.Programme,
            before.Format,
            change.At
        );
        return history is not null && history.Dropped.Except(before.CourseHistory?.Dropped ?? []).Any();
    }
}
