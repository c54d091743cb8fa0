namespace NetworkBackend.Networks;

/// <summary>The refusals for networks. Their codes are public and never change.</summary>
internal static class NetworkRefusals
{
    public static Refusal NotFound { get; } = new(
        RefusalKind.NotFound, "network.not_found", "No network has this id. `/v1/networks` lists the networks.");
    public static Refusal NotTheOperator { get; } = new(
        RefusalKind.Forbidden, "network.not_operator",
        "Leaders start regional and learning networks, and leaders of coordinators change them. Ask an operator to "
        + "create the national network, to change its period or a network's `kind`, or to reopen a network.");
    public static Refusal NoName { get; } = new(RefusalKind.Invalid, "network.no_name", "Give the network a name.");
    public static Refusal EndsBeforeItBegins { get; } = new(RefusalKind.Invalid, "network.dates", "The last day is before the first one. Correct the dates.");
    public static Refusal NoEnd { get; } = new(RefusalKind.Invalid, "network.no_end", "A learning network needs a last day. Give it in `to`.");

    public static Refusal NameTaken { get; } = new(
        RefusalKind.Conflict, "network.name_taken", "Another network or an organisation has this name. Choose another one.");

    public static Refusal EndsInThePast { get; } = new(
        RefusalKind.Invalid, "network.ends_in_the_past", "The last day has passed. Give today or a later day in `to`.");

    public static Refusal CentresOnly { get; } = new(
        RefusalKind.Forbidden, "network.centres_only",
        "Only centres can own new items in this network. Ask its coordinator to switch `membersPublish` on.");

    public static Refusal NotOpenToOwner { get; } = new(
        RefusalKind.Forbidden, "network.not_a_member",
        "The owner is not a member of this network, or its last day has passed. Leave `network` out, or join it.");

    public static Refusal Removed { get; } = new(
        RefusalKind.Conflict, "network.removed",
        "A coordinator has removed the network from this item for good. Leave the network out.");

    public static Refusal NoSuchItem { get; } = new(
        RefusalKind.NotFound, "network.no_such_item", "The network has no published item with this id. Check both ids.");

    public static Refusal NoReason { get; } = new(
        RefusalKind.Invalid, "network.no_reason", "Tell the item's owner why, in `reason`.");
}
