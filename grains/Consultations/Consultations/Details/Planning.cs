using NetworkBackend.Shared.Calendars;

namespace NetworkBackend.Consultations;

/// <summary>Calculates the planned times of a response, counted back from the deadline.</summary>
internal static class Planning
{
    private const int MaxDays = 1000;

    /// <summary>The rule of a text without automatic steps.</summary>
    public static PlanRule RuleWithoutAutomaticSteps { get; } = new(0, 0, 0, []);

    /// <summary>A plan in which nothing is ever too late.</summary>
    public static ConsultationPlan UnlimitedPlan { get; } =
        new(DateTimeOffset.MaxValue, DateTimeOffset.MaxValue, DateTimeOffset.MaxValue);

    /// <summary>Keeps only the reminders, which then count from the deadline.</summary>
    public static PlanRule WithRemindersOnly(PlanRule rule) =>
        RuleWithoutAutomaticSteps with
        {
            ReminderDays = rule.ReminderDays,
        };

    public static ConsultationPlan CalculatePlan(DateTimeOffset deadline, PlanRule rule) =>
        new(
            Oslo.SameLocalTimeDaysBefore(deadline, rule.DraftFreezeDays),
            Oslo.SameLocalTimeDaysBefore(deadline, rule.CommentStopDays),
            Oslo.SameLocalTimeDaysBefore(deadline, rule.SignOffStopDays)
        );

    /// <summary>
    /// The rule for work that begins now. If the usual time for writing is over or ends within a day, the steps share
    /// the days that are left: more than half of them for writing, the next for amendments, and the last but one for
    /// signing. Below two days, the lead takes each step by hand.
    /// </summary>
    public static PlanRule FitRuleToTimeLeft(DateTimeOffset deadline, PlanRule rule, DateTimeOffset now)
    {
        if (now >= deadline || CalculatePlan(deadline, rule).DraftFreeze > now.AddDays(1))
        {
            return rule;
        }

        var days = (int)(deadline - now).TotalDays;
        if (days < 2)
        {
            return WithRemindersOnly(rule);
        }

        var signOff = Math.Min(
            rule.SignOffStopDays,
            days switch
            {
                >= 14 => 3,
                >= 3 => 1,
                _ => 0,
            }
        );
        var comments = Math.Min(rule.CommentStopDays, Math.Max(signOff + 1, days * 2 / 5));
        return rule with
        {
            DraftFreezeDays = Math.Max(comments, days * 3 / 5),
            CommentStopDays = comments,
            SignOffStopDays = signOff,
        };
    }

    /// <summary>The times of the reminders to those without a verdict, earliest first.</summary>
    public static ImmutableArray<DateTimeOffset> ReminderTimes(DateTimeOffset deadline, PlanRule rule) =>
        [
            .. rule
                .ReminderDays.Order()
                .Reverse()
                .Select(days => Oslo.SameLocalTimeDaysBefore(deadline, rule.SignOffStopDays + days)),
        ];

    /// <summary>True if the steps are in their order: draft freeze, comment stop, sign-off stop.</summary>
    public static bool IsInOrder(PlanRule rule) =>
        rule.DraftFreezeDays >= rule.CommentStopDays
        && rule.CommentStopDays >= rule.SignOffStopDays
        && rule.SignOffStopDays >= 0
        && rule.DraftFreezeDays <= MaxDays;

    /// <summary>True if each reminder is at least a day before the sign-off stop.</summary>
    public static bool AreRemindersBeforeSignOffStop(PlanRule rule) =>
        rule.ReminderDays.All(it => it is >= 1 and <= MaxDays);
}
