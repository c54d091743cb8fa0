namespace NetworkBackend.Deadlines;

/// <summary>Decides how pages, forms, e-mails and letters write a deadline.</summary>
public static class WrittenDeadline
{
    /// <summary>The time of a deadline for which only the day was given.</summary>
    public static TimeOnly EndOfDay { get; } = new(23, 59);

    /// <summary>
    /// The last day, with the hour unless the deadline is the end of that day. Midnight ends the day before it.
    /// </summary>
    /// <param name="local">The deadline in Norwegian local time.</param>
    public static (DateOnly Day, TimeOnly? Hour) Of(DateTime local)
    {
        var (day, time) = local;
        if (time == TimeOnly.MinValue)
        {
            return (day.AddDays(-1), null);
        }

        return (day, time >= EndOfDay ? null : time);
    }
}
