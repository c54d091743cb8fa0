namespace NetworkBackend.Audit;

/// <summary>Reads the audit log. Stateless; any key works.</summary>
[Alias("audit-queries"), GrainKey('q', "audit")]
public interface IAuditQueries : IGrainWithStringKey
{
    /// <summary>
    /// Returns entries before a position, newest first. Operators see all; leaders see what concerns their own
    /// organisation. The result is empty both for an unknown stream and for one that the caller may not see.
    /// </summary>
    [Alias("list")]
    Task<Outcome<AuditPage>> List(
        Caller by,
        AuditFilter filter,
        long before,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>
    /// Verifies a part of the journal, for a few seconds at most. Operators can verify all of it, or one stream;
    /// leaders one stream that concerns their organisation. Any other stream gives <c>audit.no_stream</c>. Only a
    /// verification of the whole journal detects a truncated stream.
    /// </summary>
    [Alias("verify"), ResponseTimeout("00:00:30")]
    Task<Outcome<VerifiedSlice>> VerifyJournal(
        Caller by,
        string? stream,
        string? place,
        CancellationToken cancellation
    );
}
