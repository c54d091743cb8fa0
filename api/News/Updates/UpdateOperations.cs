using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Updates;

internal static class UpdateOperations
{
    private static readonly Access editors = Access.RoleInOrganisationOrOperator(Role.Editor, "the update's owner");
    private static readonly Access editorsOfInvited = Access.RoleInOrganisationOrOperator(Role.Editor, "the centre that was invited");

    public static Operation DraftUpdate { get; } = Operation.CreateWrite(
        "draftUpdate", "Creates an update as a draft, or published at once, and invites centres to co-publish it.", "updates.write", 201).WithAccess(editors)
        with { MayBeMissing = true };
    public static Operation ListUpdates { get; } = Operation.CreateRead(
        "listUpdates", "Lists the updates that the caller may see, newest first.")
        with { Cost = RequestCosts.Page, PermissionForMore = UpdatePermissions.Read };
    public static Operation GetUpdate { get; } = Operation.CreateRead("getUpdate", "Returns an update.")
        with { MayBeGone = true, PermissionForMore = UpdatePermissions.Read };
    public static Operation ListRevisions { get; } = Operation.CreateRead(
        "listRevisions", "Lists an update's revisions, oldest first.")
        with { MayBeGone = true, Cost = RequestCosts.Page, PermissionForMore = UpdatePermissions.Read };
    public static Operation GetRevision { get; } = Operation.CreateRead("getRevision", "Returns a revision of an update, with its texts.")
        with { MayBeGone = true, PermissionForMore = UpdatePermissions.Read };
    public static Operation ReviseUpdate { get; } = Operation.CreateConditionalWrite(
        "reviseUpdate", "Changes an update, or invites more centres.", "updates.write").WithAccess(editors) with { MayBeGone = true };
    public static Operation PutUpdateText { get; } = Operation.CreateConditionalWrite(
        "putUpdateText", "Changes an update's text in one language.", "updates.write").WithAccess(editors) with { MayBeGone = true };
    public static Operation DeleteDraft { get; } = Operation.CreateConditionalWrite(
        "deleteDraft", "Deletes an update that was never published, with all its revisions.", "updates.write", 204).WithAccess(editors) with { MayBeGone = true };
    public static Operation PublishUpdate { get; } = Operation.CreateConditionalWrite(
        "publishUpdate", "Publishes an update.", "updates.publish").WithAccess(editors) with { MayBeGone = true };
    public static Operation ScheduleUpdate { get; } = Operation.CreateConditionalWrite(
        "scheduleUpdate", "Schedules an update for publication.", "updates.publish").WithAccess(editors) with { MayBeGone = true };
    public static Operation UnscheduleUpdate { get; } = Operation.CreateConditionalWrite(
        "unscheduleUpdate", "Cancels the scheduled publication of an update.", "updates.publish").WithAccess(editors) with { MayBeGone = true };
    public static Operation WithdrawUpdate { get; } = Operation.CreateConditionalWrite(
        "withdrawUpdate", "Withdraws an update permanently.", "updates.publish").WithAccess(editors) with { MayBeGone = true };
    public static Operation RedactUpdate { get; } = Operation.CreateWrite(
        "redactUpdate", "Permanently removes the texts of a revision of an update.", "updates.publish").WithAccess(editors)
        with { MayBeGone = true };
    public static Operation ReviewSimilarUpdates { get; } = Operation.CreateWrite(
        "reviewSimilarUpdates", "Erases or keeps the updates that have a text or photo which was erased from this one.", "updates.publish")
        .WithAccess(editors) with { MayBeGone = true };
    public static Operation AnswerInvitation { get; } = Operation.CreateWrite(
        "answerInvitation", "Accepts or declines an invitation to co-publish an update, or withdraws consent.", "consents.write").WithAccess(editorsOfInvited)
        with { MayBeGone = true };
    public static Operation TakeBackInvitation { get; } = Operation.CreateWrite(
        "takeBackInvitation", "Takes back an invitation to co-publish an update, while the centre has not answered.", "updates.write").WithAccess(editors)
        with { MayBeGone = true };
    public static Operation ReinviteCoPublisher { get; } = Operation.CreateWrite(
        "reinviteCoPublisher", "Invites a centre again that declined, withdrew or was removed from an update.", "updates.write").WithAccess(editors)
        with { MayBeGone = true };
    public static Operation RemoveCoPublisher { get; } = Operation.CreateWrite(
        "removeCoPublisher", "Removes a co-publisher from an update, or takes back its invitation.", "updates.write").WithAccess(editors)
        with { MayBeGone = true };
    public static Operation RedactAnswer { get; } = Operation.CreateWrite(
        "redactAnswer", "Permanently removes everything that a centre wrote with its answers about an update.", "consents.write")
        .WithAccess(Access.RoleInOrganisationOrOperator(Role.Editor, "the update's owner, or the centre that wrote it")) with { MayBeGone = true };
    public static Operation ReadAnswers { get; } = Operation.CreateWrite(
        "readAnswers", "Marks the answers about an update, or its corrections, as read by a centre.", "consents.write")
        .WithAccess(Access.RoleInOrganisationOrOperator(Role.Editor, "the centre that has read them")) with { MayBeGone = true };
    public static Operation FollowOriginal { get; } = Operation.CreateConditionalWrite(
        "followOriginal", "Lets an update that the centre has taken over follow its original again.", "updates.publish").WithAccess(editors)
        with { MayBeGone = true };
    public static Operation MergeUpdate { get; } = Operation.CreateConditionalWrite(
        "mergeUpdate", "Merges an imported update into the centre's own update on the same news, permanently.", "updates.publish").WithAccess(editors)
        with { MayBeGone = true };
}
