using NetworkBackend.Api.Files;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Api.Pictures;

namespace NetworkBackend.Api.Updates;

internal static class ExternalUpdateOperations
{
    private static readonly Access editors = Access.RoleInOrganisationOrOperator(Role.Editor, "the update's owner");

    public static Operation Put { get; } = Operation.CreateWrite(
        "putExternalUpdate", "Creates or corrects an update from a post of your website.", "updates.write", 201)
        .WithAccess(editors) with { MayBeThere = true, MayBeGone = true };
    public static Operation Get { get; } = Operation.CreateRead(
        "getExternalUpdate", "Returns an update by your id for the post.", "updates.write").WithAccess(editors);
    public static Operation List { get; } = Operation.CreateRead(
        "listExternalUpdates", "Lists the posts that were sent for an owner, except erased ones.", "updates.write")
        .WithAccess(editors) with { Cost = RequestCosts.Page };
    public static Operation Delete { get; } = Operation.CreateWrite(
        "deleteExternalUpdate", "Withdraws an update until you send the post again.", "updates.publish", 204).WithAccess(editors);

    public static ApiRule Mirroring => new([Put], """
        Send every post as often as you like, without `If-Match` or `Idempotency-Key`. `result` says what happened. The
        `externalId` belongs to the owner, so it also holds with another API key. It has up to 500 characters, and letter
        case counts. It can be a URL: percent-encode it, also its slashes. Publishing, and changing what is published, also
        need `updates.publish`. A member organisation has to name one of its `networks`.

        | event | effect | `result` |
        |---|---|---|
        | You send a new post. | It is published with its `originalDate`, among the news of that time. With `publish: false`, staff get a draft. | `created` |
        | You send it again. | Nothing happens, also with another key. | `unchanged` |
        | You send it with changes. | It is corrected. [Consent](/docs/manual/api/updates#consent) works as for any update. | `changed` |
        | The same, but it is published or scheduled, and you send `publish: false`. | It keeps its content. If you removed words or a picture, it is `withdrawn` until staff have compared the two, or you send it without that. | `ignored` |
        | You delete it, and send it later. | It is withdrawn, and then returns with the same id and date. | `changed` |
        | The same, but it was published and you send `publish: false`. | It stays withdrawn until you send it without that. | `ignored` |
        | A source or the WordPress import has brought it. | You take that update over, and it keeps its id, date, files, topics and networks. Its tags and gallery stay unless you send `tags` or `pictures`. | `changed` |
        | The same, but it is published and you send `publish: false`. | It keeps its content. You can delete it. | `ignored` |
        | Staff change its tags, topics, networks or kind of material. | Those that they added stay, and those that they removed stay away. Your corrections still arrive. | `changed` |
        | Staff translate it. | Your corrections still arrive. After a new text, the translation waits for staff. | `changed` |
        | Staff edit anything else, or withdraw or erase it. | It is `locked`, and no longer follows your website. You can still delete it, and it then stays withdrawn. | `ignored` |
        | You remove words or a picture that a `locked` update still shows. | It is `withdrawn` until staff have compared the two. | `ignored` |
        | You remove a file, link or tag from a `locked` update. | It is removed here too, and the update stays public. | `ignored` |
        | Staff have written the same news here. | Their update stays, also if you delete the post. | `ignored` |

        An ignored post returns `200`. A post with a text that was erased is ignored too. Changes under `/v1/updates`
        lock an update just as taking it over at the desk does, until it [follows again](/docs/updates#followOriginal).
        Publishing a draft, deleting a picture or erasing only an earlier revision does not lock it.

        `originalUrl` identifies the post among those that a source or the WordPress import has brought. Relative links
        in the texts are resolved against it. An erasure of earlier texts or pictures also erases it, and it is then not
        stored again. An `externalId` that is such an address, or a part of it, is erased too. It still works, but is
        listed only with `erased=true`.

        A post without `originalUrl` is [checked for identity numbers](/docs/manual/api/updates#personal-data) like
        other news. One with it is not, so send only what is public at that address.

        If you send your published post under a new id with `"publish": false`, the draft is `ignored`.

        A `PUT` removes what you sent before and now omit. Your request decides the main picture, so an imported one is
        removed even if you send none. The first picture of an imported gallery then takes its place. `tags` and
        `pictures`, also empty, replace those that an import has brought.

        A changed `originalDate` has no effect after the publication. Each organisation is invited only once, and a network
        that has removed the update is left out. If you send back what you read, give `files` as ids, and add
        `"publish": false` to keep a draft.
        """);

    public static ApiRule Withdrawing => new([Delete], """
        A later `PUT` undoes this withdrawal, and no other. An update that staff have edited is withdrawn too, and then
        stays withdrawn. The texts are not erased: staff can still read them. Meanwhile, co-publishers can take their
        names off it, and coordinators their network.

        The list with `erased=true` has a stand-in for each erased `externalId`, which only this operation takes. Send
        all your posts, and then delete those in that list whose `id` no `PUT` has returned.
        """);

    public static ApiRule Uploading => new([PictureOperations.UploadPicture, FileOperations.UploadFile], """
        An owner's `externalId` is used once. A repeat returns the first upload with `200`, whatever its bytes and
        description, so give a changed file a new id. After an erasure it returns `410`, and stores nothing.
        """);
}
