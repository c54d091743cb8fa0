namespace NetworkBackend.Shared.Journals;

/// <summary>Refusals that every aggregate can return.</summary>
internal static class CommonRefusals
{
    public static Refusal InProgress { get; } = new(
        RefusalKind.InProgress, "idempotency.in_progress",
        "The first request with this `Idempotency-Key` is still running. Wait for `Retry-After`, and send the same request again to get its response.");

    public static Refusal Mismatch { get; } = new(
        RefusalKind.Mismatch, "idempotency.mismatch",
        "This `Idempotency-Key` was used for another request. Use a new key for a new request. Repeat a request without any changes.");

    public static Refusal NotAnEditor { get; } = new(
        RefusalKind.Forbidden, "role.editor_required",
        "The key has only read access to the organisation. Use one with the role editor or leader.");

    /// <summary>Refuses a command that is based on another version than the current one.</summary>
    public static Refusal? CheckExpectedVersion(Command command, long current) => command.Expected switch
    {
        null => null,
        var expected when expected == current => null,
        0 => AlreadyExists(current),
        _ => StaleVersion(current),
    };

    /// <summary>The command creates what exists already.</summary>
    public static Refusal AlreadyExists(long current) => new(
        RefusalKind.Stale, "precondition.exists", "It exists already. Read it, and send its `ETag` as `If-Match` to change it.", current);

    /// <summary>
    /// The command is based on another version than the current one, or on one of something that does not exist (0).
    /// </summary>
    public static Refusal StaleVersion(long current) => new(
        RefusalKind.Stale, "precondition.failed",
        "The resource has changed since you read it, or does not exist. Read it again, and repeat your change on the current version. "
        + "A response without an `ETag` means that nothing exists there.", current);

    /// <summary>The refusal for a violated database constraint.</summary>
    public static Refusal ConstraintViolation(string rule) =>
        rules.FirstOrDefault(it => it.Code == rule) ?? new(RefusalKind.Conflict, rule, "A rule does not allow this.");

    private static readonly Refusal[] rules =
    [
        new(RefusalKind.Conflict, "organisation.id_taken",
            "Another organisation has this id, because centres and members share one id space. Choose another id."),
        new(RefusalKind.Conflict, "comment.no_open_thread",
            "The section has no such thread, or somebody has just resolved it. Leave `thread` out to start a new one, or send your reply again."),
        new(RefusalKind.Conflict, "evaluation.answered",
            "This registration or code has been used already. Answers are anonymous, so they cannot be found or changed."),
        new(RefusalKind.Conflict, "staff.last_leader",
            "The centre would have no leader left. Make somebody else a leader first, or ask the operator."),
        new(RefusalKind.Conflict, "membership.last_coordinator",
            "The network would have no coordinator left. Make another organisation a coordinator first."),
        new(RefusalKind.Conflict, "source.address_taken", "The centre imports this feed already. Change the existing source."),
        new(RefusalKind.Conflict, "identity.taken",
            "The identity is linked to another person. Sign in with another one, or ask that person to unlink it first."),
        new(RefusalKind.Conflict, "member.number_taken",
            "Another member has this organisation number. Look it up in `/v1/members`; it may be the same organisation."),
    ];
}
