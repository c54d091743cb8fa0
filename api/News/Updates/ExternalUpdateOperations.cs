using NetworkBackend.Api.Files;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Api.Pictures;
using NetworkBackend.Callers;

namespace NetworkBackend.Api.Updates;

internal static class ExternalUpdateOperations
{
    private static readonly Access editors = Access.Of(Role.Editor, "the update's owner");

    public static Operation Put { get; } = Operation.Write(
        "putExternalUpdate", "Creates or corrects an update from a post of your website.", "updates.write", 201)
        .For(editors) with { MayBeThere = true, MayBeGone = true };
    public static Operation Get { get; } = Operation.Read(
        "getExternalUpdate", "Returns an update by your id for the post.", "updates.write").For(editors);
    public static Operation List { get; } = Operation.Read(
        "listExternalUpdates", "Lists the posts that were sent for an owner, except erased ones.", "updates.write")
        .For(editors) with { Cost = RequestCosts.Page };
    public static Operation Delete { get; } = Operation.Write(
        "deleteExternalUpdate", "Withdraws an update until you send the post again.", "updates.publish", 204).For(editors);

    public static ApiRule Mirroring => new([Put], """
        Send every post as often as you like, without `If-Match` or `Idempotency-Key`. `result` says what happened. The
        `externalId` belongs to the owner, so it also holds with another API key. It has up to 500 characters, and letter
        case counts. It can be a URL: percent-encode it, also its slashes. Publishing, and changing what is published, also
        need `updates.publish`. A member organisation has to name one of its `networks`.

        Once the update was edited, withdrawn or erased at the desk or under `/v1/updates`, it is `locked`: this request
        changes nothing, and returns `200` with the result `ignored`. A post with a text that was erased is ignored too.
        Changing tags, topics or networks, publishing a draft, deleting a picture or erasing only an earlier revision
        does not lock the update. Labels that staff added stay, and those that they removed stay away.

        `originalUrl` identifies the post among those that a source or the WordPress import has brought. That update is
        then `changed`, and keeps its id, files, gallery and labels. The post is `ignored` if staff have edited,
        withdrawn or erased that update, if they wrote the same news here, or if it is published and you send a draft.
        Relative links in the texts are resolved against `originalUrl`.

        With `"publish": false`, your own published post is still corrected at once. If you have deleted it, or send it
        under a new id, the draft is `ignored`.

        A changed `originalDate` has no effect after the publication. Each organisation is invited only once, and a network
        that has removed the update is left out. If you send back what you read, give `files` as ids, and add
        `"publish": false` to keep a draft.
        """);

    public static ApiRule Withdrawing => new([Delete], """
        A later `PUT` undoes this withdrawal, and no other. An update that staff have edited is withdrawn too, and then
        stays withdrawn. The texts are not erased: staff can still read them. Meanwhile, co-publishers can take their
        names off it, and coordinators their network.
        """);

    public static ApiRule Uploading => new([PictureOperations.UploadPicture, FileOperations.UploadFile], """
        An owner's `externalId` is used once. A repeat returns the first upload with `200`, whatever its bytes and
        description, so give a changed file a new id. After an erasure it returns `410`, and stores nothing.
        """);
}
