namespace NetworkBackend.VisitCounts;

/// <summary>The refusals for numbers of visits. Their codes are public and never change.</summary>
internal static class VisitRefusals
{
    public static Refusal NotStaff { get; } = new(
        RefusalKind.Forbidden, "visits.not_staff", "Only the centre's staff and operators can read its visits. Use a key of that centre.");
    public static Refusal NotAnEditor { get; } = new(
        RefusalKind.Forbidden, "visits.not_editor",
        "Only the centre's editors, its leaders and operators can count its visits. Use a key with the role editor or leader for that centre.");
    public static Refusal NoSuchCentre { get; } = new(
        RefusalKind.NotFound, "visits.no_such_centre", "Only centres count visits, and none has this id. `/v1/centres` has the ids of all.");
    public static Refusal NoSuchGroup { get; } = new(
        RefusalKind.Invalid, "visits.no_such_offering",
        "`offering` must be one of the centre's own, and its `period` a month. Send a group's single dates to `PUT /v1/offerings/{id}/dates/{date}`.");
    public static Refusal TooEarly { get; } = new(
        RefusalKind.Invalid, "visits.too_early", "A day must have begun, and a month must be over. Send the current month day by day.");
    public static Refusal TooOld { get; } = new(
        RefusalKind.Invalid, "visits.too_old", "Only visits of this year and the last can be changed. Check the year.");
    public static Refusal OutOfRange { get; } = new(
        RefusalKind.Invalid, "visits.out_of_range", "A number of visits must be from 0 to 100,000. Check the number.");
    public static Refusal Twice { get; } = new(
        RefusalKind.Invalid, "visits.twice", "The same day or month is named twice. Send one number for each.");
    public static Refusal CountedMeanwhile { get; } = new(
        RefusalKind.Conflict, "visits.counted_meanwhile", "Somebody has saved another number since you read it. Read it again.");
}
