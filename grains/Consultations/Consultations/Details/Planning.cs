using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Consultations;

/// <summary>Calculates the times of a response's reminders, counted back from the deadline.</summary>
internal static class Planning
{
    private const int MaxDays = 1000;

    /// <summary>The rule of an op-ed, whose deadline is only its authors' aim.</summary>
    public static PlanRule RuleWithoutReminders { get; } = new(0, 0, 0, []);

    /// <summary>Keeps only the reminders, which then count from the deadline.</summary>
    public static PlanRule WithRemindersOnly(PlanRule rule) =>
        RuleWithoutReminders with
        {
            ReminderDays = rule.ReminderDays,
        };

    public static ConsultationPlan CalculatePlan(DateTimeOffset deadline, PlanRule rule) =>
        new(
            Oslo.SameLocalTimeDaysBefore(deadline, rule.DraftFreezeDays),
            Oslo.SameLocalTimeDaysBefore(deadline, rule.CommentStopDays),
            Oslo.SameLocalTimeDaysBefore(deadline, rule.SignOffStopDays)
        );

    /// <summary>The times of the reminders to those without a verdict, earliest first.</summary>
    public static ImmutableArray<DateTimeOffset> ReminderTimes(DateTimeOffset deadline, PlanRule rule) =>
        [.. rule.ReminderDays.Order().Reverse().Select(days => Oslo.SameLocalTimeDaysBefore(deadline, days))];

    /// <summary>True if the rule is the timetable of an earlier release.</summary>
    public static bool HasStops(PlanRule rule) =>
        rule is not { DraftFreezeDays: 0, CommentStopDays: 0, SignOffStopDays: 0 };

    /// <summary>True if each reminder is at least a day before the deadline.</summary>
    public static bool AreRemindersBeforeDeadline(PlanRule rule) =>
        rule.ReminderDays.All(it => it is >= 1 and <= MaxDays);
}
