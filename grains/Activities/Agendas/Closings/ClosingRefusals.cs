namespace NetworkBackend.Agendas;

/// <summary>The refusals of closings and reopenings. Their codes are public and never change.</summary>
internal static class ClosingRefusals
{
    public static Refusal Overtaken { get; } = new(
        RefusalKind.Stale, "closing.overtaken", "The hours or the programme of these days have changed since they were read. Read them again.");
    public static Refusal NoReason { get; } = new(
        RefusalKind.Invalid, "closing.no_reason", "The participants of a cancelled activity read why. Send a `reason`.");
    public static Refusal NotClosed { get; } = new(
        RefusalKind.Conflict, "closing.not_closed",
        "These days are open, with hours of their own. To give them the usual hours, remove their exception with `PATCH /v1/centres/{id}/hours`.");
    public static Refusal OutOfScope { get; } = new(
        RefusalKind.Forbidden, "closing.out_of_scope",
        "A choice for an activity needs the permission `activities.write`, and one for an offering needs `offerings.write`. Use such a key, or leave the choice out.");

    public static Refusal UnknownItem(string item) => new(
        RefusalKind.Invalid, "closing.unknown_item",
        $"`{item}` is none of the centre's own offerings and activities on these days, or has two choices. `/v1/agenda` has the ids.");

    public static Refusal ChoiceMissing(string items) => new(
        RefusalKind.Conflict, "closing.choice_missing",
        $"These are cancelled on the days to reopen: {items}. Say in `choices` for each whether it goes ahead after all.");

    public static Refusal ChoiceImpossible(string item) => new(
        RefusalKind.Conflict, "closing.choice_impossible",
        $"The choice for `{item}` does not fit its state. Only a reopening undoes a cancellation, and only before the start. A cancelled course needs all its days. Only a closing cancels.");
}
