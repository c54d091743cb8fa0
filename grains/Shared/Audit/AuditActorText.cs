namespace NetworkBackend.Shared.Audit;

/// <summary>Describes the caller who caused an event.</summary>
internal static class AuditActorText
{
    public static string Describe(RecordedEvent recorded) =>
        (recorded.Role, recorded.Organisation, recorded.Person) switch
        {
            ("operator", _, { } person) => $"An operator ({person})",
            ("operator", _, null) => "An operator, or the installation itself,",
            ("none", _, { } person) => $"Somebody without a role ({person})",
            ("none", _, null) => "Somebody who is not named",
            (var role, var organisation, { } person) =>
                $"{IndefiniteArticleFor(role)} {role} of {organisation} ({person})",
            (var role, var organisation, null) => $"A machine client of {organisation}, as {role},",
        };

    /// <summary>Joins names with commas, and “and” before the last.</summary>
    public static string JoinWithAnd<T>(IEnumerable<T> names) =>
        names.Select(it => $"{it}").ToArray() switch
        {
            [] => "nobody",
            [var one] => one,
            [.. var first, var last] => $"{string.Join(", ", first)} and {last}",
        };

    private static string IndefiniteArticleFor(string role) =>
        role is ['a' or 'e' or 'i' or 'o' or 'u', ..] ? "An" : "A";
}
