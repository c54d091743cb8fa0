using System.Globalization;

namespace NetworkBackend.Shared.Removals;

/// <summary>
/// A step that took access, publicity or words away. Its names are stored in <c>erased.log</c> permanently.
/// </summary>
/// <param name="ActionCode">What happened, e.g. <c>role-removed</c>.</param>
/// <param name="AffectedIdsOrDates">
/// The ids or dates that it is about, with commas between them. Never a name or a text.
/// </param>
internal sealed record Removal(string ActionCode, string AffectedIdsOrDates = "")
{
    /// <summary>True if this gives back what the step took, so that a restore must not repeat it.</summary>
    public bool IsReversed { get; init; }

    /// <summary>Kind and subject as one word of ASCII.</summary>
    public string ErasureLogKey =>
        AffectedIdsOrDates.Length == 0
            ? ActionCode
            : $"{ActionCode}:{string.Join(',', SubjectParts.Select(Uri.EscapeDataString))}";

    public string[] SubjectParts => AffectedIdsOrDates.Split(',');

    /// <summary>Reads a part that has an instant, in seconds since 1970.</summary>
    public DateTimeOffset TimeInSubjectPart(int part) =>
        DateTimeOffset.FromUnixTimeSeconds(long.Parse(SubjectParts[part], CultureInfo.InvariantCulture));

    public static Removal Parse(string step) =>
        step.Split(':', 2) is [var kind, var subject] ? new(kind, Uri.UnescapeDataString(subject)) : new(step);

    /// <summary>The difference between the steps that are in force before a change and after it.</summary>
    public static IEnumerable<Removal> RemovalsAndReversalsBetween(
        IEnumerable<Removal> before,
        IEnumerable<Removal> after
    ) => after.Except(before).Concat(before.Except(after).Select(it => it with { IsReversed = true }));

    /// <summary>The same for one step.</summary>
    public static IEnumerable<Removal> ForFlagChange(string kind, bool wasInForce, bool isInForce) =>
        wasInForce == isInForce ? [] : [new(kind) { IsReversed = wasInForce }];

    /// <summary>A step for each subject that a list has lost.</summary>
    public static IEnumerable<Removal> ForLostSubjects<T>(string kind, IEnumerable<T> before, IEnumerable<T> after) =>
        before.Except(after).Select(it => new Removal(kind, $"{it}"));

    /// <summary>A reversal for each subject that a list has gained.</summary>
    public static IEnumerable<Removal> ForRegainedSubjects<T>(
        string kind,
        IEnumerable<T> before,
        IEnumerable<T> after
    ) => ForLostSubjects(kind, after, before).Select(it => it with { IsReversed = true });

    /// <summary>A step for each subject that a list has lost, and a reversal for each that it has gained.</summary>
    public static IEnumerable<Removal> ForListChange<T>(string kind, IEnumerable<T> before, IEnumerable<T> after) =>
        ForLostSubjects(kind, before, after).Concat(ForRegainedSubjects(kind, before, after));
}
