using System.Globalization;

namespace NetworkBackend.Shared.Removals;

/// <summary>A step that took access, publicity or words away. Its names are stored in <c>erased.log</c> permanently.</summary>
/// <param name="Kind">What happened, e.g. <c>role-removed</c>.</param>
/// <param name="Subject">The ids or dates that it is about, with commas between them. Never a name or a text.</param>
internal sealed record Removal(string Kind, string Subject = "")
{
    /// <summary>True if this gives back what the step took, so that a restore must not repeat it.</summary>
    public bool IsReversed { get; init; }

    /// <summary>Kind and subject as one word of ASCII.</summary>
    public string Step => Subject.Length == 0 ? Kind : $"{Kind}:{string.Join(',', Parts.Select(Uri.EscapeDataString))}";

    public string[] Parts => Subject.Split(',');

    /// <summary>Reads a part that has an instant, in seconds since 1970.</summary>
    public DateTimeOffset TimeAt(int part) =>
        DateTimeOffset.FromUnixTimeSeconds(long.Parse(Parts[part], CultureInfo.InvariantCulture));

    public static Removal Parse(string step) =>
        step.Split(':', 2) is [var kind, var subject] ? new(kind, Uri.UnescapeDataString(subject)) : new(step);

    /// <summary>The difference between the steps that are in force before a change and after it.</summary>
    public static IEnumerable<Removal> Between(IEnumerable<Removal> before, IEnumerable<Removal> after) =>
        after.Except(before).Concat(before.Except(after).Select(it => it with { IsReversed = true }));

    /// <summary>The same for one step.</summary>
    public static IEnumerable<Removal> When(string kind, bool wasInForce, bool isInForce) =>
        wasInForce == isInForce ? [] : [new(kind) { IsReversed = wasInForce }];

    /// <summary>A step for each subject that a list has lost.</summary>
    public static IEnumerable<Removal> Lost<T>(string kind, IEnumerable<T> before, IEnumerable<T> after) =>
        before.Except(after).Select(it => new Removal(kind, $"{it}"));

    /// <summary>A reversal for each subject that a list has gained.</summary>
    public static IEnumerable<Removal> Regained<T>(string kind, IEnumerable<T> before, IEnumerable<T> after) =>
        Lost(kind, after, before).Select(it => it with { IsReversed = true });

    /// <summary>Both for the same list.</summary>
    public static IEnumerable<Removal> OfList<T>(string kind, IEnumerable<T> before, IEnumerable<T> after) =>
        Lost(kind, before, after).Concat(Regained(kind, before, after));
}
