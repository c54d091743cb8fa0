namespace NetworkBackend.OpeningHours;

/// <summary>The refusals for opening hours. Their codes are public and never change.</summary>
internal static class HoursRefusals
{
    public static Refusal NotFound { get; } = new(
        RefusalKind.NotFound, "hours.not_found", "Nobody has written this centre's opening hours yet. Its contact details may have them as text.");
    public static Refusal NotAnEditor { get; } = new(
        RefusalKind.Forbidden, "hours.not_editor",
        "Only the centre's editors, its leaders and operators can change its opening hours. Use a key with the role editor or leader for that centre.");
    public static Refusal CheckedLater { get; } = new(
        RefusalKind.Invalid, "hours.checked_later", "`checked` cannot be in the future. Give the day of the last check, or omit it to keep the current one.");
}
