using System.Globalization;

namespace NetworkBackend.Api.Weekly;

/// <summary>Names the field that a refusal of weekly times is about.</summary>
internal static class WeeklyErrors
{
    /// <summary>The fields by code; a star stands for the position of the element.</summary>
    private static readonly ImmutableDictionary<string, string> fields = new Dictionary<string, string>(
        StringComparer.Ordinal
    )
    {
        ["weekly.period"] = "$.until",
        ["weekly.ends"] = "$.times[*].ends",
        ["weekly.rhythm"] = "$.times[*].ofMonth",
        ["weekly.from"] = "$.from",
        ["weekly.no_date"] = "$.times[*].days",
        ["weekly.exception_days"] = "$.exceptions[*].until",
        ["weekly.exception_ends"] = "$.exceptions[*].times",
        ["weekly.exception_as_usual"] = "$.exceptions[*].asUsual",
        ["weekly.exception_twice"] = "$.exceptions[*].date",
        ["hours.checked_later"] = "$.checked",
    }.ToImmutableDictionary(StringComparer.Ordinal);

    private static readonly Problem noSuchDay = new(
        422,
        "weekly.no_such_day",
        "The calendar has no such day, for example 31 February. `errors` names the field."
    );

    /// <summary>The problem with days that do not exist, such as 31 February; null if all do.</summary>
    public static Problem? CheckDaysExist(IEnumerable<(string Field, string? Day)> days)
    {
        var wrong = days.Where(it => it.Day is not null && DayAttribute.ParseOrNull(it.Day) is null)
            .Select(it => KeyValuePair.Create(it.Field, ImmutableArray.Create("is no day of the calendar")))
            .ToArray();
        return wrong.Length > 0 ? noSuchDay.WithErrors(wrong) : null;
    }

    /// <summary>The problem with an exception that would cancel its days only because it omits <c>times</c>.</summary>
    public static Problem? CheckCancellationsAreMeant(ImmutableArray<WeeklyExceptionRecord> exceptions)
    {
        var unmeant = exceptions
            .Index()
            .Where(it => it.Item is { HasTimes: false, Reason: null or "", AsUsual: false });
        ImmutableArray<string> errors =
        [
            "is required without reason or asUsual: send an empty list to cancel the days",
        ];
        var fields = unmeant.Select(it => KeyValuePair.Create($"$.exceptions[{it.Index}].times", errors)).ToArray();
        return fields.Length == 0 ? null : GatewayProblems.Shape.WithErrors(fields);
    }

    /// <summary>The same problem with the field that it is about.</summary>
    public static Problem? WithFieldNamedByRefusal(this Problem? problem, Refusal? refusal) =>
        problem is null || refusal is null || !fields.TryGetValue(refusal.Code, out var field)
            ? problem
            : problem.WithErrors([
                new(field.Replace("*", FirstRefusedIndexText(refusal), StringComparison.Ordinal), [refusal.Detail]),
            ]);

    private static string FirstRefusedIndexText(Refusal refusal) =>
        (refusal.Elements?.FirstOrDefault() ?? 0).ToString(CultureInfo.InvariantCulture);
}
