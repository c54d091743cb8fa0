using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Networks;

internal static class NetworkApiRules
{
    public static ApiRule WhoMayCreateOrChange =>
        new(
            [NetworkOperations.PutNetwork, NetworkOperations.PatchNetwork],
            """
            Sets a network's profile. Any leader can start a regional or learning network, and their organisation
            becomes its coordinator. A leader cannot take the name of another network or an organisation; case, spaces
            and punctuation do not count.

            Only operators create the national network, change its period or any network's `kind`, set a last day in the
            past, or change a network after its last day.
            """
        );

    public static ApiRule WhoMayPublishInNetwork =>
        new(
            [NetworkOperations.PutNetwork],
            """
            If a network has `membersPublish: true`, its member organisations (those that are not centres) can publish
            their own updates and activities in it. If you switch `membersPublish` off, or a member leaves, existing
            updates and activities stay in the network.

            You can add an update, activity, offering or consultation to a network only if its owner belongs to the
            network, and the network has not closed. Operators are exempt from that rule. To remove an update from the
            network permanently, a coordinator sends a `reason` to `POST /v1/networks/{id}/updates/{update}/remove`.
            Activities, offerings and consultations have the same operation.
            """
        );

    public static ApiRule RestrictionsAfterLastDay =>
        new(
            [NetworkOperations.PutNetwork, NetworkOperations.PatchNetwork],
            """
            After a network's last day, attempts to join, leave, synchronise members or add updates return
            `409 network.closed`. Coordinators can still add updates and activities. Centres can still correct and
            withdraw their updates.
            Operators can still record past memberships, and reopen the network by setting a later last day.
            """
        );

    public static ApiRule JoiningNeedsBothSides =>
        new(
            [NetworkOperations.InviteMember, NetworkOperations.ApplyForMembership],
            """
            An organisation belongs to a network when both sides agree. Either the network's coordinator invites the
            organisation (`POST /v1/networks/{id}/invitations`), or the organisation applies (`POST …/applications`). The other
            side then accepts (`POST …/members/{member}/accept`). A membership goes through the states `invited` or `applied` →
            `active` → `left`. An organisation that has left can join again.
            """
        );

    public static ApiRule SyncingManyMemberships =>
        new(
            [NetworkOperations.SyncMemberships],
            """
            Adds or changes many memberships in one request. The memberships of organisations that are not in the list
            stay as they are.
            """
        );

    public static ApiRule MembershipSyncResults =>
        new(
            [NetworkOperations.SyncMemberships],
            """
            The table shows the `result` of an entry, which depends on the membership's current state and on who sends the
            list.

            | current state | leader of an organisation that coordinates the network | operator, who imports existing agreements |
            |---|---|---|
            | none, `left` | `invited` | `added`: active immediately, from `since` or today |
            | `invited` | `invited` if the list has another role, otherwise `unchanged` | `added` |
            | `applied` | `accepted`: active from today | `added` |
            | `active` | `role-changed` if the list has another role, otherwise `unchanged` | as for a leader; `since` changes nothing |

            An organisation gets the role that its entry names, even if it applied for another one. The whole list is
            refused if it has an unknown or repeated organisation, or a `since` in the future. Unless you are an operator,
            it is also refused if it has `since`, or if the network's [last day](/docs/networks#putNetwork)
            has passed. Otherwise each entry has its own `result`, and a refused entry has an error `code`.
            """
        );

    public static ApiRule ReportContents =>
        new(
            [NetworkOperations.GetNetworkReport],
            """
            The report lists the organisations that have belonged to the network, and in which periods. A period without
            `until` is still running, or ended with the network.
            """
        );

    public static ApiRule ApplicationAndInvitationVisibility =>
        new(
            [NetworkOperations.ListMemberships, NetworkOperations.GetMembership],
            """
            Only the organisation itself, the network's coordinators and operators see an application or invitation. One
            that ended without a membership has the state `left`. Everybody else sees a former member as `left`, with its
            last role, until it is accepted again.
            """
        );

    public static ApiRule KeepingTheLastCoordinator =>
        new(
            [NetworkOperations.LeaveNetwork],
            """
            Ends a membership, an invitation or an application. Only an operator can remove the last coordinator.
            Everybody else gets `409 membership.last_coordinator`, which is also the result of such an entry in
            `members:sync`.
            """
        );

    public static ApiRule AcceptanceRecordedByCoordinator =>
        new(
            [NetworkOperations.RecordYes, NetworkOperations.LeaveNetwork],
            """
            A coordinator can record that an invited organisation without an editor or leader has agreed. It stays
            `invited` and gets no rights, but the network's public page names it, and so does `accordingToCoordinator`
            in its report. Its leader or an operator declines with `…/leave`, also after the network's last day. No
            agreement can be recorded after that.
            """
        );

    public static ApiRule RemovingUpdatesAndActivities =>
        new(
            [NetworkOperations.RemoveUpdate, NetworkOperations.RemoveActivity],
            """
            The item can never name the network again. A member's update, or one for members only, is withdrawn if it has no
            other network. An activity keeps its page and its participants, and its announcement leaves with it.
            Removing only the announcement leaves the activity in the network.

            The owner gets a task, and reads the reason in the item's `removedFrom`. It erases the reason of an update with
            `DELETE /v1/updates/{id}/consents/{owner}/comment`, and that of an activity with its earlier texts.
            Acknowledging the task at the desk erases it, too.
            """
        );

    public static ApiRule RemovingOfferingsAndConsultations =>
        new(
            [NetworkOperations.RemoveOffering, NetworkOperations.RemoveConsultation],
            """
            The item keeps its page, but can never name the network again in `shownIn` or `network`. The announcement of a
            joint text leaves the network, too.

            The owner, or the lead of a joint text, gets a task with the reason in `removedFrom`. The reason is erased when
            staff acknowledge that task at the desk.
            """
        );
}
