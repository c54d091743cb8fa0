using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Changes;

internal static class ChangeApiRules
{
    public static ApiRule DeletedFlagAndRelatedUrls =>
        new(
            [ChangeOperations.ListChanges],
            """
            Each item has the `url` of its resource. `related` has other paths whose content can appear, change or disappear
            with the resource.

            | `resource` | `url` | `related` |
            |---|---|---|
            | `centre` | `/v1/centres/{id}` | its [opening hours](/docs/centres#putHours), `…/hours`. `hours.changed` has the centre's `url`, because the centre's `contact.openingHours` can be computed from the hours |
            | `update` | `/v1/updates/{id}` | `…/recommendations`, which are published and removed together with the update |
            | `consultation` | `/v1/consultations/{id}` | `…/submission`, which has the `text` of the submitted response |
            | `activity` | `/v1/activities/{id}` | all four paths of the next two rows |
            | `proceedings` | `/v1/activities/{id}/minutes` | `/v1/activities/{id}/groupwork` |
            | `evaluation` | `/v1/activities/{id}/evaluation` | `…/results` |
            | `membership` | `/v1/networks/{network}/members/{member}`; the `id` is `{network}/{member}` | |
            | `recommendations` | `/v1/updates/{id}/recommendations` | |
            | the others | `/v1/offerings/{id}` and so on | |

            `deleted` is true when the resource is gone, as for `update.withdrawn`, `update.merged`, `page.removed`,
            `picture.removed`, `file.removed`, `offering.ended`, and the last `activity.changed` of an activity that is [no
            longer listed](/docs/activities#proposeActivity). For `update.redacted`, `deleted` means only that one revision
            was erased: read the update again instead of deleting it.
            """
        );

    public static ApiRule ExportPartContents =>
        new(
            [ChangeOperations.ListExportParts],
            """
            `leftOut` lists public data that is not included, with URLs. Exported activities have no numbers of
            participants, because these change without an entry in the change log.

            You can read the parts in any order, in parallel and more than once. A part omits data that was withdrawn after
            the export began, and always has the current version of each resource. Its hash can therefore differ from the
            listed `sha256`. The change log has each of these changes too.
            """
        );

    public static ApiRule MembersOnlyChanges =>
        new(
            [ChangeOperations.ListChangesOfMembers],
            """
            Lists, in the format of `/v1/changes`, the changes to content that only the network's centres and member
            organisations may see. An update that no longer belongs to the network appears as `update.revised` with
            `deleted: true`. Keep one cursor for each network.
            """
        );
}
