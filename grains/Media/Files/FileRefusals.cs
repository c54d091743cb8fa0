namespace NetworkBackend.Files;

/// <summary>The refusals for files. Their codes are public and never change.</summary>
internal static class FileRefusals
{
    public static Refusal NotFound { get; } = new(RefusalKind.NotFound, "file.not_found", "The file does not exist, or was erased.");
    public static Refusal NotAnEditor { get; } = new(
        RefusalKind.Forbidden, "file.not_editor",
        "Only editors and leaders of a centre can manage its files. Use a key of that centre with one of these roles.");
    public static Refusal OwnerNotACentre { get; } = new(
        RefusalKind.Invalid, "file.owner_not_a_centre", "Give a centre in `owner`, or a member of a network with `membersPublish`.");
    public static Refusal Erased { get; } = new(
        RefusalKind.Gone, "file.erased",
        "The file with this `externalId` was erased, or deleted because nothing used it within 29 days. Go on without it.");
    public static Refusal Exists { get; } = new(
        RefusalKind.Conflict, "file.exists", "A file with this id exists already. Leave the `Idempotency-Key` out, or use a new one for each file.");
    public static Refusal NothingToReplace { get; } = new(
        RefusalKind.Invalid, "file.nothing_to_replace", "The centre does not have the file in `replaces`. Leave it out to store a new file.");
    public static Refusal IsShown { get; } = new(
        RefusalKind.Conflict, "file.is_shown", "An update or a page shows the file. Remove it there first, or replace it with a new version.");
}
