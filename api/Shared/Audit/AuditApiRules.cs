using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Audit;

internal static class AuditApiRules
{
    public static ApiRule WhoMayListEntries =>
        new(
            [AuditOperations.ListAudit],
            """
            Lists the entries, newest first. Operators see everything. An organisation's leaders see what was done on
            behalf of their organisation. Staff with the role editor or reader cannot read the audit log, but can list
            an update's versions with `…/revisions`.

            `data` is the stored event, which can contain ids, hashes of texts, organisations' profiles, descriptions of
            activities, and section titles of joint responses.
            """
        );

    public static ApiRule ListFilters =>
        new(
            [AuditOperations.ListAudit],
            """
            You can combine the filters `stream`, `organisation`, `person`, `type`, `from` and `to` ([dates or
            times](/docs/manual/partners/feeds#parameters)). A stream is the events of one resource, such as
            `centre/kbt`. A feed's events, other than pinning and unpinning, are listed only if an operator asks for its
            stream, such as `?stream=feed/joint`.
            """
        );

    public static ApiRule EntriesVisibleToLeaders =>
        new(
            [AuditOperations.ListAudit],
            """
            Besides what was done on its behalf, an organisation's leaders see changes to its profile, memberships, staff,
            keys and updates. For an update that their organisation was invited to co-publish, they see the changes since
            the invitation.

            `data` never has a meeting link, an op-ed's headline or a participant's details. After your organisation has
            declined or left an unpublished activity or a joint text, the entries with the texts of others have an empty
            `data`.

            A request searches at most 1,000 events, so a page can be short or empty and still have a `next`.
            """
        );

    public static ApiRule ContinuingVerification =>
        new(
            [AuditOperations.VerifyAudit],
            """
            Checks that nobody has altered the stored events, by computing their hashes again. Each request checks as
            many events as it can in about two seconds. To continue, request the URL in the response's field `next`. The
            field `broken` is `null` if the checked events are intact, and otherwise names the first altered event:
            `{ "stream", "version", "position", "problem" }`. The log is intact if you reach the end (`next` is `null`)
            and `broken` was `null` in every response.
            """
        );

    public static ApiRule VerificationScopeAndRights =>
        new(
            [AuditOperations.VerifyAudit],
            """
            Verification checks the hash chain of every stream, the numbering of events (`position`), the
            [anchors](/docs/manual/operate/security#verify-the-event-log) of the server that responds, and all texts. A
            redacted text that has reappeared is also reported in `broken`. Derived data, such as lists and feeds, is not
            checked. Only a verification of the whole log, followed to its end, detects that the last events of a stream
            were removed.

            Operators can verify the whole log or one `stream`. Leaders can verify only a stream whose events appear in
            their own audit log.
            """
        );
}
