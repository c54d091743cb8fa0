using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Audit;

internal static class AuditApiRules
{
    public static ApiRule Filters => new([AuditOperations.ListAudit], """
        You can combine the filters `stream`, `organisation`, `person`, `type`, `from` and `to` ([dates or
        times](/docs/manual/partners/selections#parameters)). A stream is the events of one resource, such as
        `centre/kbt`. A feed's events, other than pinning and unpinning, are listed only if an operator asks for its
        stream, such as `?stream=feed/joint`.
        """);

    public static ApiRule Verification => new([AuditOperations.VerifyAudit], """
        Verification checks the hash chain of every stream, the numbering of events (`position`), the
        [anchors](/docs/manual/operate/security#verify-the-event-log) of the server that responds, and all texts. A
        redacted text that has reappeared is also reported in `broken`. Derived data, such as lists and feeds, is not
        checked. Only a verification of the whole log, followed to its end, detects that the last events of a stream
        were removed.

        Operators can verify the whole log or one `stream`. Leaders can verify only a stream whose events appear in
        their own audit log.
        """);
}
