namespace NetworkBackend.Minutes;

/// <summary>The refusals for an activity's proceedings. Their codes are public and never change.</summary>
internal static class MinutesRefusals
{
    public static Refusal NotFound { get; } = new(
        RefusalKind.NotFound, "proceedings.not_found",
        "The text does not exist, or you may not see it. Before the activity is reported, only organisers can read its texts.");
    public static Refusal NoVersion { get; } = new(RefusalKind.NotFound, "proceedings.no_version", "The text has no such version.");
    public static Refusal NotReported { get; } = new(
        RefusalKind.NotFound, "report.not_found",
        "The report does not exist, or you may not see it. Before the activity is reported, only organisers can read it.");
    public static Refusal NoQuestion { get; } = new(
        RefusalKind.Conflict, "proceedings.no_question", "The question does not exist. Create it first, with `PUT …/groupwork/{question}`.");
    public static Refusal NotOneLine { get; } = new(
        RefusalKind.Invalid, "proceedings.not_one_line", "Questions, and the titles of tables and minutes, must be a single line, and not empty.");
    public static Refusal TooLong { get; } = new(RefusalKind.Invalid, "proceedings.too_long", "A text has at most 200,000 bytes in UTF-8. Shorten it.");
    public static Refusal NotAParticipant { get; } = new(
        RefusalKind.Forbidden, "minutes.not_participant", "Only participants can approve the minutes. Use the key of a person with a seat.");
    public static Refusal NotHeld { get; } = new(RefusalKind.Conflict, "minutes.not_held", "You can approve the minutes after the activity has taken place.");
    public static Refusal Changed { get; } = new(
        RefusalKind.Conflict, "minutes.changed", "The minutes have changed since you read them. Read them again, and approve the current version.");

    public static Refusal FindingsOpen { get; } = new(
        RefusalKind.Conflict, "report.findings_open",
        "A person has to confirm possible personal data first, at the desk or with a key of their own and `confirmedFindings`. "
        + "They have the task `activity.findings`, and `GET …/findings` lists the passages.");
    public static Refusal FindingsInCorrection { get; } = new(
        RefusalKind.Conflict, "proceedings.findings_open",
        "The report is public, and the text adds passages that may be personal data, so it was not saved. "
        + "Remove them, or let a person make the change at the desk.");

    public static Refusal Redacted { get; } = new(
        RefusalKind.Gone, "proceedings.redacted", "This version was erased. The list of versions says when and why.");
    public static Refusal TextRedacted { get; } = new(
        RefusalKind.Conflict, "proceedings.text_redacted", "This text was erased and cannot be written again. Leave out what was erased.");
    public static Refusal TextStillStands { get; } = new(
        RefusalKind.Conflict, "proceedings.text_still_stands", "This is the current text. Change it first, and then erase the earlier version.");
    public static Refusal NoReason { get; } = new(RefusalKind.Invalid, "proceedings.no_reason", "Give the reason for the erasure.");

    /// <summary>Returned after several attempts; until then, the grain decides again.</summary>
    public static Refusal WrittenMeanwhile { get; } = new(
        RefusalKind.Conflict, "proceedings.written_meanwhile", "The texts kept changing, and nothing was erased. Send the same request again.");

    public static Refusal StaleVersion(int version) => CommonRefusals.StaleVersion(version);
}
