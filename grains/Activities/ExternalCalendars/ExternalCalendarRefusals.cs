namespace NetworkBackend.ExternalCalendars;

/// <summary>The refusals of a followed calendar. Their codes never change, and no detail has its address.</summary>
internal static class ExternalCalendarRefusals
{
    public static Refusal NotAnEditor { get; } = new(
        RefusalKind.Forbidden, "calendar.not_an_editor", "Only the centre's editors can see or change its calendar.");
    public static Refusal NotFollowed { get; } = new(RefusalKind.Conflict, "calendar.not_followed", "The centre follows no calendar.");
    public static Refusal NotAnAddress { get; } = new(
        RefusalKind.Invalid, "calendar.not_an_address", "Send a URL that begins with `https://` or `webcal://`, without a user name or password.");
    public static Refusal NotPublished { get; } = new(
        RefusalKind.Invalid, "calendar.not_published", "The server has no published calendar at this URL. Publish it again, and send the new URL.");
    public static Refusal TooLarge { get; } = new(
        RefusalKind.Invalid, "calendar.too_large", "The calendar has more than 20 MB, or takes too long to evaluate. Use a separate one.");
    public static Refusal AddressLost { get; } = new(
        RefusalKind.Conflict, "calendar.address_lost", "The stored URL cannot be decrypted with the server's present secret. Send it again.");
    public static Refusal PlaceUnanswered { get; } = new(
        RefusalKind.Invalid, "calendar.place_unanswered", "Say whether the place is in the centre's house.");
}
