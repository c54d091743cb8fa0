namespace NetworkBackend.Pictures;

/// <summary>The refusals for pictures. Their codes are public and never change.</summary>
internal static class PictureRefusals
{
    public static Refusal NotFound { get; } = new(RefusalKind.NotFound, "picture.not_found", "The picture does not exist, or was deleted.");
    public static Refusal NotAnEditor { get; } = new(
        RefusalKind.Forbidden, "picture.not_editor",
        "Only editors and leaders of a centre can manage its pictures. Use a key of that centre with one of these roles.");
    public static Refusal OwnerNotACentre { get; } = new(
        RefusalKind.Invalid, "picture.owner_not_a_centre", "Give a centre in `owner`, or a member of a network with `membersPublish`.");
    public static Refusal Erased { get; } = new(
        RefusalKind.Gone, "picture.erased", "The picture with this `externalId`, or the same photo, was erased and stays erased. Go on without it.");
    public static Refusal CopyInUse { get; } = new(
        RefusalKind.Conflict, "picture.copy_in_use",
        "Nothing uses this picture, but the items in `errors` use a copy of it. Send `everywhere=true` to erase the photo there too, or `everywhere=false` to delete only this picture.");
    public static Refusal NoSuchLogo { get; } = new(
        RefusalKind.Invalid, "picture.no_such_logo", "`logo` is no picture of your organisation. Upload it with `POST /v1/pictures`.");
    public static Refusal Exists { get; } = new(
        RefusalKind.Conflict, "picture.exists", "A picture with this id exists already. Leave the `Idempotency-Key` out, or use a new one for each picture.");
}
